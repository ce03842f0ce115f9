//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// idlePage is the page that the last caller of sharedPage has left, if that passed.
var idlePage atomic.Pointer[keptPage]

type keptPage struct {
	*tab
	close func()
}

// closeIdlePage frees the browser of the shared page, which would take processor time from other tests.
func closeIdlePage() {
	if page := idlePage.Swap(nil); page != nil {
		page.close()
	}
}

// sharedPage is like learner on a laptop, but follows a link in a page that other tests have used. That saves the two
// seconds of starting the simulator. It is for a test that leaves the page as a visitor would, and does not depend on an
// empty progress or on the numbers that a sandbox gives to new tables and values.
//
// Such a test must not be parallel, so that the tests come in a fixed order. Before a release, each of them
// gets a new page.
func sharedPage(t *testing.T, address string) person {
	t.Helper()
	testsize.NeedsFull(t)
	if testsize.IsRelease() {
		return learner(t, address, 1280, 720)
	}
	page := idlePage.Swap(nil)
	if page == nil {
		page = newSharedPage(t)
	}
	p := person{page.tab, "mouse"}
	p.t, p.wasAudited = t, false
	t.Cleanup(func() {
		defer func() {
			if idlePage.Store(page); t.Failed() {
				closeIdlePage()
			}
		}()
		if assert.Empty(t, p.takeUncaught(), "the page did not catch these errors") && !t.Failed() {
			p.leave()
		}
	})
	p.run(execute(fmt.Sprintf(`new Promise((followed) => {
		addEventListener("hashchange", () => requestAnimationFrame(followed), {once: true});
		location.hash = %q;
	})`, address), awaited))
	p.until(`tabletop.state().screen !== "front" && !document.querySelector("#stage[aria-busy=true]")`)
	return p
}

func newSharedPage(t *testing.T) *keptPage {
	browser, giveBack := borrowBrowser(t)
	ctx, closeTab := chromedp.NewContext(context.WithValue(browser, newcomer{}, true))
	p := &tab{t: t, ctx: ctx, base: sharedServer(t)}
	p.watch()
	p.open("#course", 1280, 720)
	p.ready()
	return &keptPage{tab: p, close: func() { closeTab(); giveBack() }}
}

// leave closes what a test has opened, and goes to the front page by way of a lesson that no test shares.
func (p person) leave() {
	p.run(chromedp.KeyEvent(kb.Escape), chromedp.MouseEvent("mouseMoved", 0, 0))
	require.Empty(p.t, p.do(`{type: "open", scene: "first-start"}`))
	p.insistOnLink("#course")
	p.until(`tabletop.state().screen === "front"`)
	p.run(execute(`document.querySelector("#forget").click(); document.activeElement.blur(); localStorage.clear()`))
	p.mu.Lock()
	defer p.mu.Unlock()
	p.problems = nil
}
