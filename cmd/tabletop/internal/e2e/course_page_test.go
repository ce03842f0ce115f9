//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
	"tabletop/scenes/chapter"
)

func TestCourse(t *testing.T) {
	t.Parallel()
	browser, base := sharedBrowser(t), sharedServer(t)
	t.Run("by next", func(t *testing.T) {
		leftToRelease(t)
		courseByNext(t, browser, base)
	})
	t.Run("without the simulator", func(t *testing.T) { frontPageAlone(t, browser) })
	t.Run("bad storage", func(t *testing.T) { badStorage(t, browser, base) })
	t.Run("markup", func(t *testing.T) { markupStaysText(t, browser) })
}

// firstLesson opens the whole of the first lesson. A newcomer's Start button leads to the short path.
const firstLesson = `#lesson-list [data-scene="keeping-copies"]`

func (p *tab) shows(scene string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`tabletop.state().scene === %q && document.querySelector("#front").hidden && `+
		`location.hash.includes("variant=")`, scene))
}

// readsEachStop shows the stops of the open lesson in turn, without their motions.
func (p *tab) readsEachStop() {
	p.t.Helper()
	for stop := range p.state().Steps {
		require.Empty(p.t, p.do(fmt.Sprintf(`{type: "seek", step: %d}`, stop+1)))
	}
}

func courseByNext(t *testing.T, browser context.Context, base string) {
	p := person{openTab(t, browser, base, "", 1280, 720), "mouse"}
	p.ready()
	p.holds(`location.hash === "" && tabletop.state().scene === "kudu-3266"`)
	p.shot("front")
	p.press(firstLesson)
	var course []*scenes.Scene
	for _, id := range chapter.CorePath() {
		course = append(course, runOf(t, id).Scene)
	}
	lessons, drills, next := 0, 0, "challenge-stale-answer"
	for i, sc := range course {
		if sc.Sandbox { // A challenge links to the next lesson only once it is solved.
			if p.shows(sc.ID); i+1 < len(course) {
				p.run(execute(fmt.Sprintf(`location.hash = "#scene=%s"`, course[i+1].ID)))
			}
			continue
		}
		if !sc.IsDrill() { // A drill counts as done only once it is answered.
			lessons++
		} else {
			drills++
		}
		p.shows(sc.ID)
		p.holds(`!document.querySelector("a.next")`)
		p.readsEachStop()
		p.run(chromedp.KeyEvent(kb.End))
		p.until(fmt.Sprintf(`document.querySelector(".remember")?.textContent.includes(%q)`, sc.Remember[0]))
		p.press("a.next")
	}
	p.sees("#closing .scores", fmt.Sprintf("%d of %d lessons done", lessons, lessons+drills))
	p.press("#onward .main")
	p.until(`!document.querySelector("#front").hidden`)
	p.run(chromedp.Reload())
	p.ready()
	p.holds(fmt.Sprintf(`document.querySelectorAll(".card.done").length === %d`, lessons))
	p.sees("#done", fmt.Sprintf("%d of %d done.", lessons, lessons+drills))
	assert.Equal(t, "#scene="+next, p.attribute("#start", "href"))
	p.holds(`JSON.parse(localStorage.getItem("tabletop-progress")).version === 3`)

	p.press(`[data-scene="raft-leader-election"]`)
	p.shows("raft-leader-election")
	require.Empty(t, p.do(`{type: "seek", step: 2}`)) // The first stop uses no word of the glossary.
	p.press(".term")
	glossary, word := scenes.Glossary(), p.text(".term")
	term := glossary[slices.IndexFunc(glossary, func(term scenes.Term) bool {
		return slices.ContainsFunc(term.Forms, func(form string) bool { return strings.EqualFold(form, word) })
	})]
	assert.Equal(t, term.Forms[0]+": "+term.Meaning, p.text(".meaning"))
	p.run(execute(`history.back()`))
	p.press("#forget")
	p.holds(`!document.querySelector(".card.done")`)
	p.quiet()
	p.accessible()
}

func frontPageAlone(t *testing.T, browser context.Context) {
	p := openTab(t, browser, serveWithoutSimulator(t), "", 1280, 720)
	p.until(`document.querySelector("#front .failed")?.checkVisibility()`)
	listed := slices.DeleteFunc(scenes.Outlines(), func(sc *scenes.Scene) bool { return sc.Unlisted })
	p.holds(fmt.Sprintf(`document.querySelectorAll("#front .card").length === %d`, len(listed)))
	assert.Contains(t, p.text(`[data-scene="raft-partition"]`),
		fmt.Sprintf("%d min", runOf(t, "raft-partition").Scene.Minutes()))
}

func badStorage(t *testing.T, browser context.Context, base string) {
	const later = `{"version":4,"lessons":"kept"}`
	for name, script := range map[string]string{
		"blocked": `Object.defineProperty(window, "localStorage", {get() { throw new DOMException("no", "SecurityError") }})`,
		"full":    `localStorage.clear(); Storage.prototype.setItem = () => { throw new DOMException("no", "QuotaExceededError") }`,
		"no JSON": `localStorage.setItem("tabletop-progress", "{")`,
		"odd parts": `localStorage.setItem("tabletop-progress", ` +
			`'{"version":1,"last":7,"lessons":{"failover":null,"__proto__":{"stop":"x"}}}')`,
		"later": `localStorage.setItem("tabletop-progress", '` + later + `')`,
	} {
		t.Run(name, func(t *testing.T) {
			p := person{openTab(t, context.WithValue(browser, newcomer{}, true), base, "wasm/page/icon.svg", 1280, 720), "mouse"}
			p.run(execute(`localStorage.clear()`), beforeEachPage(script), chromedp.Navigate(base))
			p.ready()
			p.press(firstLesson)
			p.shows("keeping-copies")
			p.readsEachStop()
			p.press("#home")
			p.until(`document.querySelectorAll(".card.done").length === 1`)
			if name == "later" {
				p.holds(`localStorage.getItem("tabletop-progress") === '` + later + `'`)
				p.run(execute(`localStorage.clear()`))
			}
			p.problems = slices.DeleteFunc(p.problems, func(problem string) bool { return strings.Contains(problem, "favicon") })
			p.quiet()
		})
	}
}

// markup is HTML that markedUpScenes puts into every text, to check that the page escapes it.
const markup = `<i id=planted>"'&amp;</i></script><!--`

func markedUpScenes(t *testing.T) (dir string) {
	dir = t.TempDir()
	const head = "-- scene --\nid %[2]s\ntitle %[1]s\nsystem kudu\nsource %[1]s\nstory %[1]s\nremember %[1]s\n" +
		"question %[1]s\nnext %[1]s\nhappened %[1]s\n%[3]s-- cluster --\nmasters A B C\n" +
		"-- variants --\ndefault clean linearizable a %[1]s\n-- script --\nlead A\n"
	for name, text := range map[string]string{
		"1 <b>&.scene": fmt.Sprintf(head+"stop ready A\ncaption %[1]s\nnote %[1]s\nask %[1]s\nbecause %[1]s\n"+
			"option role A leader : %[1]s\n"+
			"option otherwise : %[1]s\nwait 1s\nstop role A leader\ncaption %[1]s\n-- notes --\n%[1]s\n", markup, `a"><i/id=planted>`, ""),
		"2.scene": fmt.Sprintf(head+"wait 1s\n-- challenge --\ngoal %[1]s\nallow crash\nhint %[1]s\n"+
			"solved process A crashed : %[1]s\n", markup, "b", "mode sandbox\n"),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return dir
}

func markupStaysText(t *testing.T, browser context.Context) {
	own, out := markedUpScenes(t), t.TempDir()
	for _, args := range [][]string{{"bundle", "--scenes", own, "--out", out},
		{"export", filepath.Join(own, "1 <b>&.scene"), "--to", "handout", "--out", out + "/handout.html"}} {
		status, _, stderr := call(t, args...)
		require.Equal(t, exitOK, status, stderr)
	}
	plain := func(p *tab, selector string) {
		p.t.Helper()
		p.until(fmt.Sprintf(`document.querySelector(%q)?.textContent.includes(%q)`, selector, markup))
		assert.False(t, person{tab: p}.is(`!!document.querySelector("#planted")`))
	}
	plain(openTab(t, browser, "file://"+out+"/handout.html", "", 800, 600), ".answers")
	for _, base := range []string{"file://" + out + "/tabletop.html", plainServer(t, out).URL + "/course/"} {
		p := person{openTab(t, browser, base, "", 1280, 720), "mouse"}
		p.ready()
		plain(p.tab, ".card")
		p.press("#start")
		p.press("#step")
		plain(p.tab, ".quiz")
		p.press("#step")
		plain(p.tab, ".remember")
		plain(p.tab, ".happened p")
		p.press("a.next")
		p.press(`[data-key="hint"]`)
		plain(p.tab, ".challenge ol")
		p.verb("A", "crash")
		plain(p.tab, ".challenge [role=status]")
		assert.Empty(t, p.problems)
	}
}
