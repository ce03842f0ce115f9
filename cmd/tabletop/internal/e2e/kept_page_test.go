//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests hold that nothing which a user has typed, answered or reached is dropped unless they say so.

func card(id string) string { return fmt.Sprintf(`a.card[data-scene=%q]`, id) }

func (p person) goTo(hash string) {
	p.t.Helper()
	p.run(execute(fmt.Sprintf(`location.hash = %q`, hash)))
}

func TestABegunLessonKeepsItsPlaceAndClearingItCanBeUndone(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	onLaptopAndPhone(t, func(t *testing.T, size window) {
		p := learner(t, "#scene=kudu-3266&at=7", size.width, size.height)
		require.Empty(t, p.do(`{type: "decide", variant: "news-first", on: true}`))
		left := p.state()
		resumes := func() {
			t.Helper()
			p.press(card("kudu-3266"))
			p.shows("kudu-3266")
			p.seesStop(left.Step)
			assert.Equal(t, "news-first", p.state().Variant)
			p.press("#home")
		}
		p.goTo("#scene=failover&at=3")
		p.seesStop(3)
		p.press("#home")
		resumes()

		p.goTo("#scene=kudu-3266") // A trainer's link opens the beginning.
		p.until(`tabletop.state().screen === "stop" && tabletop.state().step === 0`)
		p.press("#step")
		p.seesStop(1)
		p.press("#home")
		resumes()

		p.press("#forget")
		assert.Equal(t, "#scene=kudu-3266", p.attribute(card("kudu-3266"), "href"))
		p.sees("#forgotten", "Undo")
		p.shot(fmt.Sprint("cleared ", size.width))
		p.accessible()
		p.reload()
		p.press("#undo-forget")
		p.holds(`document.querySelector("#forgotten").hidden`)
		resumes()

		p.goTo("#scene=soft-state&screen=remember")
		p.press(`#onward a[data-start="#scene=failover"], #onward a[href="#scene=failover"]`)
		p.shows("failover")
		p.seesStop(3)
		p.quiet()
	})
}

func TestOnlyALessonThatWasReadIsDone(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=raft-partition&screen=remember", 1280, 720)
	isDone := func() bool {
		p.press("#home")
		p.sees("#front", "Your results")
		done := p.is(`!!document.querySelector(".card.done")`)
		p.press(card("raft-partition"))
		p.shows("raft-partition")
		return done
	}
	assert.False(t, isDone(), "after a link to the closing card")
	p.press("#stops i:last-child")
	assert.False(t, isDone(), "after a click on the last segment")
	p.until(`tabletop.state().screen === "stop" && tabletop.state().step === 0`)
	for p.state().Step < 3 {
		require.Empty(t, p.do(`{type: "next"}`))
	}
	assert.False(t, isDone(), "in the middle")
	p.reload()
	p.stepToScreen("remember")
	assert.True(t, isDone())
	p.quiet()
}

func TestTextTypedForAStopStaysWithThatStop(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	const sentence, note = "#editor label:nth-of-type(1) textarea", "#editor label:nth-of-type(2) textarea"
	p := learner(t, "#file=example-slow-disk&screen=watch&incident=1&at=2", 1280, 720)
	edit := func(field, text string) {
		p.press("#edit-stop")
		p.run(execute(fmt.Sprintf(`document.querySelector(%q).select()`, field)), chromedp.SendKeys(chromedp.CSS(field), text))
	}
	const isClosed = `!document.querySelector("#editor").open`
	edit(note, "We were paged.")
	p.shot("editor")
	p.run(chromedp.KeyEvent(kb.Escape))
	p.until(isClosed)
	p.sees("#text", "We were paged.")

	edit(note, "Never mind.")
	p.press(`#editor [data-key="Discard"]`)
	p.sees("#text", "We were paged.")

	p.press("#edit-stop")
	p.run(chromedp.SetValue(chromedp.CSS(sentence), strings.Repeat("long ", 500)), chromedp.KeyEvent(kb.Escape+kb.Escape+kb.Escape))
	p.until(`document.querySelector("#editor").open && document.querySelector("#editor textarea").value.length === 2500`)
	p.press(`#editor [data-key="Discard"]`)

	edit(sentence, "Our disk stalls.")
	other, err := filepath.Abs("testdata/post-mortems/8fa35f7e/post-mortem.html")
	require.NoError(t, err)
	p.drop(other)
	p.until(isClosed + ` && location.hash.includes("post-mortem.html")`)
	assert.NotContains(t, p.text("main"), "Our disk stalls.")
	p.run(execute(`history.back()`))
	p.sees("#caption", "Our disk stalls.")
	p.sees("#text", "We were paged.")
	p.quiet()
}

func TestLinesPastedIntoTheOpenDialogOutlastIt(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-3266")
	p.run(chromedp.KeyEvent("o"), chromedp.SendKeys(chromedp.CSS("#opener textarea"), "some lines"), chromedp.KeyEvent(kb.Escape))
	p.until(`!document.querySelector("#opener").open`)
	p.run(chromedp.KeyEvent("o"))
	p.holds(`document.querySelector("#opener[open] textarea").value === "some lines" &&
		!document.querySelector("#opener .foot button").disabled`)
}

func TestLogsThatAreDroppedWhileThePageLoadsAreOpened(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	onLaptopAndPhone(t, func(t *testing.T, size window) {
		command(t)
		files := http.FileServer(http.Dir(filepath.Join(work, "site")))
		gates := map[string]chan struct{}{"/main.wasm": make(chan struct{}), "/worker.wasm": make(chan struct{})}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if gate := gates[strings.TrimSuffix(r.URL.Path, ".gz")]; gate != nil {
				<-gate
			}
			files.ServeHTTP(w, r)
		}))
		t.Cleanup(server.Close)
		sendSimulator, sendReader := sync.OnceFunc(func() { close(gates["/main.wasm"]) }), sync.OnceFunc(func() { close(gates["/worker.wasm"]) })
		defer sendSimulator()
		defer sendReader()

		browser := context.WithValue(sharedBrowser(t), newcomer{}, true)
		p := person{openTab(t, browser, server.URL+"/", "", size.width, size.height), "mouse"}
		logs, err := filepath.Glob("testdata/histories/d374058/logs/m?.log")
		require.NoError(t, err)
		for _, name := range logs {
			path, err := filepath.Abs(name)
			require.NoError(t, err)
			p.drop(path)
		}
		assert.False(t, p.is(`document.dispatchEvent(new DragEvent("dragover", {dataTransfer: new DataTransfer(), cancelable: true}))`),
			"the browser must not open the file itself")
		p.sees("#toast", "will be opened")
		p.shot(fmt.Sprint("dropped early ", size.width))

		// A message that hides itself after some seconds now does so at once.
		p.run(execute(`{ const set = setTimeout; window.setTimeout = (call, ms) => set(call, ms === 8000 ? 0 : ms); }`))
		sendSimulator()
		p.sees("#toast", "Reading 3 files")
		p.run(execute(`new Promise((done) => setTimeout(done, 50))`, awaited))
		assert.True(t, p.is(`document.querySelector("#toast button").checkVisibility()`), "Cancel lasts as long as the wait")
		sendReader()
		p.until(`tabletop.state().source === "log" && document.querySelector("#front").hidden && document.querySelector("#toast").hidden`)
		p.quiet()
	})
}

func TestAnAnswerInARecordedLessonReachesTheTrainerByMail(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-3266-recorded&at=5")
	p.press("#ask .answer:nth-of-type(2)")
	p.seesStop(6)
	require.Empty(t, p.do(`{type: "next"}`))
	p.sees("#ask", "You expected")
	p.press("#home")
	p.press("#my-results")
	p.sees("#revisit", "A real cluster, the same failure")
	var link string
	p.run(into(&link, chromedp.Value(chromedp.CSS("#result-link"))))
	p.press("#back")

	// The learner has no name, and sends the link twice. The first mail is wrapped, and quoted.
	mail := []string{"> " + link[:74], "> " + link[74:148], "> " + link[148:], "> Thanks", link}
	p.pasteLinks(mail...)
	p.sees("#class-status", "1 learner. Left out as repeated: 1 link.")
	rows := p.classRows()
	require.Len(t, rows, 2)
	assert.Equal(t, "(no name)|0||0 of 1|0||", rows[0])
	assert.Contains(t, rows[1], "1 of 1|A real cluster, the same failure, stop 5|")

	dir := t.TempDir()
	saveInto(t, dir, "mail.txt", strings.Join(mail, "\r\n"))
	status, csv, stderr := call(t, "class", filepath.Join(dir, "mail.txt"), "--csv", "-")
	require.Equal(t, exitOK, status, stderr)
	assert.Regexp(t, `^name,.*kudu-3266-recorded, stop 5: .*\n\(no name\),0,,0 of 1,.*,0\n$`, csv)
	p.quiet()
}
