//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/site"
)

func TestPresenterWindowFromAFile(t *testing.T) {
	t.Parallel()
	command(t)
	browser := sharedBrowser(t)
	room := person{openFile(t, browser, filepath.Join(work, "site", site.SingleName)), "mouse"}
	room.run(offline())
	room.press(`[data-scene="kudu-3266"]`)
	room.shows("kudu-3266")
	opened := chromedp.WaitNewTarget(room.ctx, func(info *target.Info) bool { return info.Type == "page" })
	room.run(chromedp.KeyEvent("s"))
	ctx, cancel := chromedp.NewContext(room.ctx, chromedp.WithTargetID(<-opened))
	t.Cleanup(cancel)
	require.NoError(t, chromedp.Do(ctx))
	notes := &tab{t: t, ctx: ctx}
	at := func(stop string) {
		t.Helper()
		room.until(`tabletop.state().step === ` + stop + ` && !tabletop.state().moving`)
		notes.until(fmt.Sprintf(`document.querySelector("#now small").textContent.endsWith(%q)`, strings.ToLower(room.text("#position"))))
	}

	notes.run(chromedp.KeyEvent(kb.PageDown + kb.PageDown + kb.PageDown + kb.PageUp))
	at("2")
	room.run(chromedp.KeyEvent(kb.PageDown + kb.PageDown))
	at("4")
	lesson := room.state()
	assert.Equal(t, lesson.Caption, notes.text("#now h1"))
	assert.Contains(t, notes.text("#now"), "wait in its inbox until it wakes")
	assert.Contains(t, notes.text("#now aside"), "That it still leads. ✓")
	assert.Contains(t, notes.text("#next"), "is elected in term 2")
	notes.until(`document.querySelector("#timer").textContent !== "0:00" && getComputedStyle(document.body).display === "grid"`)
	notes.shot("presenter")

	for i, improvise := range []func(){
		func() { room.verb("B", "crash"); room.run(chromedp.KeyEvent(kb.PageDown)) },
		func() { room.pick("#variant", "r"); room.run(chromedp.KeyEvent(kb.End)) },
		func() { room.press("#sandbox"); room.shows("kudu-live") },
		func() { room.run(chromedp.KeyEvent(kb.End + " ")) },
	} {
		improvise()
		room.run(chromedp.Focus(chromedp.CSS("#stage")))
		[]*tab{notes, room.tab}[i%2].run(chromedp.KeyEvent(kb.Backspace))
		at("4")
		back := room.state()
		assert.Equal(t, []any{lesson.TraceHash, lesson.Event, "main", false},
			[]any{back.TraceHash, back.Event, back.Branch, back.Playing}, i)
	}
	room.alone()
}
