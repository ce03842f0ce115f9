//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes/chapter"
)

func TestStoredProgressLeadsBackToTheSameSentence(t *testing.T) {
	t.Parallel()
	var progress struct{ Storage map[string]string }
	readJSON(t, "testdata/progress/32ed9a21/progress.json", &progress)
	p := person{openWithStorage(t, context.WithValue(sharedBrowser(t), newcomer{}, true), progress.Storage, ""), "mouse"}
	p.holds(`!!document.querySelector('.card.done[data-scene="soft-state"]')`)
	p.holds(`!document.querySelector('.card.done[data-scene="kudu-3266"]')`)
	assert.Equal(t, "#scene=failover", p.attribute("#start", "href"), "none of the sentences that the learner has read remains")

	stored := strings.Replace(progress.Storage["tabletop-progress"], `"last":"failover"`, `"last":"raft-partition"`, 1)
	p.run(execute(fmt.Sprintf(`localStorage.setItem("tabletop-progress", %q)`, stored)), chromedp.Reload())
	p.ready()
	p.press("#start")
	p.sees("#caption", "B and C are a majority, and elect B.")
	p.quiet()
}

func TestEachStoredLessonResumesAtItsOwnPlace(t *testing.T) {
	t.Parallel()
	var progress struct {
		Storage map[string]string
		Begun   []pageState
	}
	readJSON(t, "testdata/progress/dfda7545/progress.json", &progress)
	require.NotEmpty(t, progress.Begun)
	p := person{openWithStorage(t, context.WithValue(sharedBrowser(t), newcomer{}, true), progress.Storage, ""), "mouse"}
	for _, want := range progress.Begun {
		p.press(fmt.Sprintf(`#lesson-list a[data-start=%q]`, "#scene="+want.Scene))
		p.shows(want.Scene)
		got := p.state()
		assert.Equal(t, want, pageState{Scene: got.Scene, Variant: got.Variant, Step: got.Step, Caption: got.Caption})
		p.holds(`document.querySelector("#alert").hidden`)
		p.press("#home")
	}
	p.quiet()
}

func TestAStoredFindOpensWithItsCures(t *testing.T) {
	t.Parallel()
	var find struct {
		Storage        map[string]string
		Link           string
		State, Closing map[string]any
	}
	readJSON(t, "testdata/finds/beda305/finds.json", &find)
	p := person{openWithStorage(t, context.WithValue(sharedBrowser(t), newcomer{}, true), find.Storage, find.Link), "mouse"}
	var state, closing any
	p.run(evaluate(`tabletop.state()`, &state))
	keeps(t, "state", find.State, state)

	p.press("#step")
	p.sees("#closing", "Search again with this change")
	p.run(evaluate(`({
		resembles: document.querySelector("#closing .resembles").textContent,
		cures: [...document.querySelectorAll("#closing .again")].map((button) => button.dataset.key),
		tally: document.querySelector("#closing h3 .tally").textContent,
	})`, &closing))
	keeps(t, "closing card", find.Closing, closing)

	// A search from the find needs the settings and the faults that were stored with it.
	p.press(`#closing [data-key="again-read-index"]`)
	p.sees("#search", "With read=read-index.")
	p.quiet()
}

// openWithStorage opens the page in a browser whose localStorage has these items.
func openWithStorage(t *testing.T, browser context.Context, storage map[string]string, hash string) *tab {
	t.Helper()
	require.NotEmpty(t, storage)
	// This file has the page's origin, but runs none of its scripts.
	p := openTab(t, browser, sharedServer(t), "wasm/page/icon.svg", 1280, 720)
	for key, value := range storage {
		p.run(execute(fmt.Sprintf(`localStorage.setItem(%q, %q)`, key, value)))
	}
	p.run(chromedp.Navigate(p.base + hash))
	p.ready()
	return p
}

func TestStoredProgressKeepsItsMeaning(t *testing.T) {
	t.Parallel()
	for _, release := range []string{"564a4c5", "5e0a983e", "7d67e866", "dfda7545"} {
		t.Run(release, func(t *testing.T) { keepsProgress(t, "testdata/progress/"+release+"/") })
	}
}

func keepsProgress(t *testing.T, dir string) {
	var progress struct {
		Storage   map[string]string
		FrontPage struct {
			Done  []string
			Start string
		} `json:"front_page"`
	}
	readJSON(t, dir+"progress.json", &progress)
	p := openWithStorage(t, sharedBrowser(t), progress.Storage, "")
	want, got := progress.FrontPage, progress.FrontPage
	got.Done = nil
	for i, id := range want.Done {
		want.Done[i] = cmp.Or(chapter.Successor(id), id)
	}
	p.run(evaluate(`({done: [...document.querySelectorAll(".card.done")].map((card) => card.dataset.scene),
		start: document.querySelector("#start").getAttribute("href")})`, &got))
	assert.Equal(t, want, got)
}

func TestProgressInARetiredLessonBeginsItsSuccessor(t *testing.T) {
	t.Parallel()
	const progress = `{"version":1,"last":"kudu-basics","lessons":{"kudu-basics":{"stop":4,"done":false},` +
		`"soft-state":{"stop":3,"done":false},"hard-soft":{"stop":11,"done":true}}}`
	p := person{openWithStorage(t, sharedBrowser(t), map[string]string{"tabletop-progress": progress}, ""), "mouse"}
	assert.Equal(t, "#scene=kudu-tablets", p.attribute("#start", "href"))
	p.sees("#done", "1 of 16 done.")

	p.run(execute(`location.hash = "#scene=kudu-tablets&at=2"`))
	p.until(`JSON.parse(localStorage.getItem("tabletop-progress")).version === 3`)
	var stored string
	p.run(evaluate(`localStorage.getItem("tabletop-progress")`, &stored))
	assert.JSONEq(t, `{"version":3,"last":"kudu-tablets","lessons":{"kudu-tablets":{"stop":2,"done":false,"seen":[2],`+
		`"place":"#scene=kudu-tablets&variant=default&seed=1&at=2"},`+
		`"soft-state":{"stop":4,"done":true},"hard-soft":{"stop":11,"done":true}}}`, stored)
}

func TestStoredLayoutKeepsItsMeaning(t *testing.T) {
	t.Parallel()
	var layout struct {
		Storage map[string]string
		Learn   bool
	}
	readJSON(t, "testdata/layout/e6fb5be/layout.json", &layout)
	require.NotEmpty(t, layout.Storage)
	const inLearn = `"learn" in document.documentElement.dataset`
	p := openTab(t, context.WithValue(sharedBrowser(t), newcomer{}, true), sharedServer(t), "#scene=raft-leader-election", 1280, 720)
	p.ready()
	// The default must differ, or the stored choice would prove nothing.
	p.holds(fmt.Sprintf(`(%s) !== %t`, inLearn, layout.Learn))
	for key, value := range layout.Storage {
		p.run(execute(fmt.Sprintf(`localStorage.setItem(%q, %q)`, key, value)))
	}
	p.run(chromedp.Reload())
	p.ready()
	p.holds(fmt.Sprintf(`(%s) === %t`, inLearn, layout.Learn))
}
