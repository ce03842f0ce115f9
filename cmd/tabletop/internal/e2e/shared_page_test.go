//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// openPage is the page that the last caller of sharedPage has left, if that passed. It has a browser of its own.
var openPage *tab

// sharedPage is like learner on a laptop, but follows a link in a page that other tests have used. That saves the two
// seconds of starting the simulator. It is for a test that leaves the page as a visitor would, and does not depend on an
// empty progress. Such a test must not be parallel, so that the tests come in a fixed order. Before a release, each of
// them gets a new page.
func sharedPage(t *testing.T, address string) person {
	t.Helper()
	testsize.NeedsFull(t)
	if testsize.IsRelease() {
		return learner(t, address, 1280, 720)
	}
	p := person{openPage, "mouse"}
	if openPage = nil; p.tab == nil {
		p.tab = newSharedPage(t)
	}
	p.t, p.wasAudited = t, false
	t.Cleanup(func() {
		if assert.Empty(t, p.takeUncaught(), "the page did not catch these errors") && !t.Failed() {
			p.leave()
			openPage = p.tab
		}
	})
	p.run(execute(fmt.Sprintf(`new Promise((followed) => {
		addEventListener("hashchange", () => requestAnimationFrame(followed), {once: true});
		location.hash = %q;
	})`, address), awaited))
	p.until(`tabletop.state().screen !== "front" && !document.querySelector("#stage[aria-busy=true]")`)
	return p
}

func newSharedPage(t *testing.T) *tab {
	browser, stop := launch(t, withoutWindows(t)...)
	atExit(stop)
	p := &tab{t: t, base: sharedServer(t)}
	p.ctx = context.WithValue(context.WithValue(browser, borrowed{}, map[string]bool{}), newcomer{}, true)
	require.NoError(t, chromedp.Listen(p.ctx, p.listen))
	p.open("#course", 1280, 720)
	p.ready()
	return p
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
