//go:build e2e

package e2e

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// openTalk presents the manual's talk from its one file, without a network.
func openTalk(t testing.TB) person {
	source, err := filepath.Abs(root + "/docs/talk/stale-leader.course")
	require.NoError(t, err)
	return presentCourse(t, source, "--notes")
}

func presentCourse(t testing.TB, source string, flags ...string) person {
	file := filepath.Join(t.TempDir(), "talk.html")
	printed, err := command(t, append([]string{"export", source, "--to", "html", "--out", file}, flags...)...).CombinedOutput()
	require.NoError(t, err, "%s", printed)
	var browser context.Context
	if _, isBenchmark := t.(*testing.B); isBenchmark { // Its times include the painting.
		browser = startBrowser(t, chromedp.Flag("force-prefers-reduced-motion", true))
	} else {
		browser = sharedBrowser(t)
	}
	browser = context.WithValue(browser, newcomer{}, true)
	room := person{openTab(t, browser, "file://"+filepath.ToSlash(file)+"?present", "", 1024, 768), "mouse"}
	room.run(offline())
	room.ready()
	return room
}

const placeInTalk = `(s => s.screen === "card" ? "card" : s.cure ? s.variant : s.scene + " " + s.step)(tabletop.state())`

func TestTheTalkIsGivenByTwoKeys(t *testing.T) {
	t.Parallel()
	room := openTalk(t)
	places := []string{
		"card", "raft-partition 2", "raft-partition 3", "raft-partition 4", "raft-partition 6",
		"card", "kudu-3266 4", "kudu-3266 5", "kudu-3266 6", "kudu-3266 7", "kudu-3266 8",
		"check-quorum", "check-quorum", "read-index", "read-index",
		"card", "kudu-3266-recorded 2", "kudu-3266-recorded 3", "kudu-3266-recorded 4", "kudu-3266-recorded 5", "kudu-3266-recorded 7",
		"card",
	}
	for _, key := range []string{kb.PageDown, kb.PageUp} {
		for _, place := range places {
			require.True(t, room.is(placeInTalk+` === "`+place+`" && `+allRunsCounted), "at once: %s", place)
			room.until(`!tabletop.state().moving`)
			room.shot("talk " + place)
			// The body holds the packed WebAssembly too, so copying its text out of the browser would take a second.
			assert.False(t, room.is(`document.body.textContent.includes("If somebody asks")`))
			if place == "kudu-3266 6" {
				room.run(chromedp.KeyEvent("2x"))
				room.sees("#text", "no majority")
				room.run(chromedp.KeyEvent(map[string]string{kb.PageDown: kb.PageUp, kb.PageUp: kb.Backspace}[key]))
				room.until(`!tabletop.state().live && tabletop.state().step === 6`)
			}
			room.run(chromedp.KeyEvent(key))
		}
		slices.Reverse(places)
	}
	room.sees("#closing", "Can a table exist")
	room.accessible()
	room.alone()
}

// presenterOf waits for a presenter window other than an earlier one.
func presenterOf(room person, earlier target.ID) (notes person, id target.ID) {
	require.EventuallyWithT(room.t, func(t *assert.CollectT) {
		all, err := chromedp.Targets(room.ctx)
		require.NoError(t, err)
		for _, info := range all {
			if info.Title == "Tabletop: presenter" && info.TargetID != earlier {
				id = info.TargetID
			}
		}
		assert.NotEmpty(t, id, "among %d windows", len(all))
	}, patience, 100*time.Millisecond)
	notes = person{room.window(id), "mouse"}
	notes.run(chromedp.EmulateViewport(1200, 720))
	return notes, id
}

func TestThePresenterWindowActsAndSurvivesAReload(t *testing.T) {
	t.Parallel()
	room := openTalk(t)
	room.run(chromedp.KeyEvent("s"))
	notes, first := presenterOf(room, "")
	notes.press(`[data-part="4"]`)
	notes.run(chromedp.KeyEvent(kb.PageDown + kb.PageDown))
	notes.sees("#now .own", "If somebody asks")

	room.run(chromedp.Reload())
	room.ready()
	room.run(chromedp.KeyEvent("t")) // A browser may allow the pop-up only after a key press.
	notes, _ = presenterOf(room, first)
	notes.sees("#now .own", "If somebody asks")
	notes.press(`[data-node="B"]`)
	notes.shot("talk presenter")
	notes.press(`[data-verb="crash"]`)
	room.sees("#text", "no majority")
	notes.run(chromedp.KeyEvent(kb.Backspace))
	notes.sees("#now .own", "If somebody asks")
}

func TestThePresenterSeesTheNoteOfASandboxAndTheNextSlide(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	dir := t.TempDir()
	saveInto(t, dir, "demo.course", "version 3\nlesson sandbox-etcd\n note : Crash the leader.\ncard What we changed\n")
	room := presentCourse(t, filepath.Join(dir, "demo.course"), "--notes")
	room.run(chromedp.KeyEvent("s"))
	notes, _ := presenterOf(room, "")
	require.Empty(t, room.do(`{type: "seek", at_us: 30e6}`))
	require.Empty(t, room.do(`{type: "act", text: "crash leader"}`))
	require.Empty(t, room.do(`{type: "seek", at_us: 40e6}`))
	room.sees("#timeline-text", "failed, stopped for 1.")
	notes.sees("#now .own", "Crash the leader.")
	notes.sees("#next", "What we changed")
	notes.shot("talk presenter sandbox")
	room.shot("talk sandbox")
	notes.run(chromedp.KeyEvent(kb.PageDown))
	room.sees("#closing", "What we changed")
}

func TestThePresenterIsToldThatTheNotesWereLeftOut(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	saveInto(t, dir, "demo.course", "version 3\ncard What we changed\n note : Thank the team.\n")
	room := presentCourse(t, filepath.Join(dir, "demo.course"))
	room.run(chromedp.KeyEvent("s"))
	notes, _ := presenterOf(room, "")
	notes.sees("#now .left-out", "--notes")
	notes.holds(`!document.body.textContent.includes("Thank the team")`)
	notes.shot("talk presenter without notes")
}

func TestBothWindowsShowTheSameOnEitherWay(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	room := openTalk(t)
	room.run(chromedp.KeyEvent("s"))
	notes, _ := presenterOf(room, "")
	for way, ending := range map[string]string{"1": "For the client, the table is gone", "2": "steps down"} {
		notes.press(`[data-part="4"]`)
		for range 3 {
			room.until(`!tabletop.state().moving`)
			notes.sees("#now h1", room.text("#caption"))
			room.holds(`!document.querySelector("#ask fieldset, #turn p") && document.querySelector("#race").hidden`)
			notes.holds(`!document.querySelector("#prompt")`)
			room.run(chromedp.KeyEvent(kb.ArrowDown))
		}
		room.sees("#decision h2", "Which does A read first")
		notes.sees("#prompt", "Which does A read first")
		room.shot("talk decision")
		notes.shot("talk presenter decision")
		if way == "1" {
			notes.press("#prompt button:nth-child(1)")
		} else {
			room.run(chromedp.KeyEvent(way))
		}
		room.sees("#caption", ending)
		notes.sees("#now h1", ending)
		for room.is(`tabletop.state().screen === "stop"`) {
			room.until(`!tabletop.state().moving`)
			caption := strings.TrimSuffix(room.text("#caption"), "Now try the other order.")
			notes.sees("#now h1", strings.TrimSpace(strings.TrimSuffix(caption, "This is the other order.")))
			notes.run(chromedp.KeyEvent(kb.PageDown))
		}
		for range 2 { // Step through the race in both orders.
			room.until(`tabletop.state().screen === "knob"`)
			notes.sees("#now h1", room.text("#caption")[:30])
			notes.run(chromedp.KeyEvent(kb.PageDown))
		}
		room.sees("#caption", "Check-quorum does not help")
		notes.sees("#now h1", "Check-quorum does not help")
	}
	notes.press(`[data-part="7"]`)
	for _, window := range []person{room, notes} {
		window.sees(".card-body li strong", "majority")
		window.until(`document.querySelector(".card-body img").naturalWidth > 0`)
	}
	room.shot("talk last card")
	room.accessible()
	room.alone()
}

func TestATalkIsPreviewedAsItIsWritten(t *testing.T) {
	t.Parallel()
	const markup = "<img src=x> </script><b>one</b>"
	dir := t.TempDir()
	saveInto(t, dir, "own.course", "version 2\ncard "+markup+"\nlesson raft-partition stops=2-3\n")
	p := person{openTab(t, context.WithValue(sharedBrowser(t), newcomer{}, true), startServe(t, dir), "#part=1", 1280, 720), "mouse"}
	p.ready()
	p.sees("#closing", markup)
	p.press("#step")
	saveInto(t, dir, "own.course", "version 2\nlesson raft-partition stops=1-3\n caption 2 : "+markup+"\n")
	p.sees("#caption", markup)
	p.quiet()
}

// BenchmarkTalk measures the time from a key press on a card to the first frame of the next lesson.
func BenchmarkTalk(b *testing.B) {
	room := openTalk(b)
	for card, lesson := range map[string]string{"1": "raft-partition", "3": "kudu-3266", "5": "recording"} {
		require.Empty(b, room.do(`{type: "part", step: `+card+`}`))
		var ms float64
		room.run(evaluate(`(async (began) => {
			document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "PageDown", bubbles: true}));
			await tabletopHost.frames.shown();
			return performance.now() - began;
		})(performance.now())`, &ms, awaited))
		b.ReportMetric(ms, lesson+":ms")
	}
}
