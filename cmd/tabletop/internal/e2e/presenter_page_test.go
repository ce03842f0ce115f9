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

	"tabletop/cmd/tabletop/internal/site"
)

// openPresenter returns the window that the key S opens.
func (p person) openPresenter() person {
	p.t.Helper()
	opened := chromedp.WaitNewTarget(p.ctx, func(info *target.Info) bool { return info.Type == "page" })
	p.run(chromedp.KeyEvent("s"))
	notes := person{p.window(<-opened), "mouse"}
	notes.run(chromedp.EmulateViewport(1200, 720))
	notes.until(`!!document.querySelector("#timer")`)
	return notes
}

func TestTheSpeakersKeysStayInThePresenterWindow(t *testing.T) {
	t.Parallel()
	room := learner(t, "?present#scene=kudu-3266&at=1", 1280, 720)
	notes := room.openPresenter()
	const hasDialog = `!!document.querySelector("dialog[open]")`
	notes.run(chromedp.KeyEvent("?"))
	notes.sees("#keys", "blank the screen")
	notes.shot("presenter help")
	assert.False(t, room.is(hasDialog))
	notes.run(chromedp.KeyEvent(kb.Escape), chromedp.KeyEvent(kb.PageDown))
	room.seesStop(2)

	room.run(chromedp.KeyEvent("?"))
	notes.sees("footer", "The main window shows a dialog")
	notes.run(chromedp.KeyEvent(kb.PageDown))
	room.seesStop(3)
	assert.False(t, room.is(hasDialog))
	room.quiet()
}

func TestAnyKeyEndsTheBlackScreenOnACard(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	room := openTalk(t)
	notes := room.openPresenter()
	for i, key := range []string{" ", kb.Enter, "q", kb.PageDown} {
		window := []person{room, notes}[i%2]
		window.run(chromedp.KeyEvent("b"))
		notes.sees("footer", "Press any key")
		window.run(chromedp.KeyEvent(key))
		room.until(`!document.body.classList.contains("blank")`)
		room.seesCard("card")
		notes.until(`!document.querySelector("footer").textContent.includes("Press any key")`)
	}
}

func TestTheSpeakerAndTheRoomSeeTheVerdictOfKsck(t *testing.T) {
	t.Parallel()
	room := learner(t, "?present#scene=kudu-live&at=9s", 1280, 720)
	notes := room.openPresenter()
	notes.run(chromedp.KeyEvent("j"))
	const showsVerdict = `((panel, verdict) => verdict.top >= panel.top && verdict.bottom <= panel.bottom + 1)
		(...["#operator", "#operator .lines:last-child"].map((part) => document.querySelector(part).getBoundingClientRect()))`
	for _, command := range []string{"create-table table-1", "crash ts-1", "crash ts-3", "crash M2", "pause ts-2", "pause M3"} {
		room.after(command, 6)
		notes.until(fmt.Sprintf(`document.querySelector("#operator").textContent === %q`, room.text("#operator")))
		room.shot("ksck after " + command)
		notes.shot("presenter's ksck after " + command)
		assert.True(t, room.is(showsVerdict), command)
		assert.True(t, notes.is(showsVerdict), command)
	}
	notes.run(chromedp.KeyEvent("j"))
	notes.until(`document.querySelector("#operator").hidden`)
	room.quiet()
}

func TestPresenterWindowFromAFile(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	command(t)
	browser := sharedBrowser(t)
	room := person{openFile(t, browser, filepath.Join(work, "site", site.SingleName)), "mouse"}
	room.run(offline())
	room.press(`[data-scene="kudu-3266"]`)
	room.shows("kudu-3266")
	notes := room.openPresenter().tab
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
