//go:build e2e

package e2e

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestContinueAndAReloadKeepADecisionAndALearnersFault(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=7", 1280, 720)
	returnsByContinue := func() {
		caption := p.text("#caption")
		p.press("#home")
		p.until(`location.hash === "#course"`)
		p.reload()
		p.sees("#start", "Continue")
		p.press("#start")
		p.sees("#caption", caption)
	}
	p.press(`[data-way="news-first"]`)
	p.until(`tabletop.state().step === 8 && !tabletop.state().moving`)
	p.press("#step")
	p.sees("#caption", "Now try the other order.")
	returnsByContinue() // The lesson is not done, because its failure has not been seen.

	p.run(execute(`location.hash = "#scene=kudu-3266&at=3"`))
	p.until(`!!tabletop.state().turn`)
	assert.Empty(t, p.do(`{type: "attempt", text: "split A"}`))
	p.press("#step")
	p.sees("#caption", "B is elected")
	returnsByContinue()
	assert.Equal(t, "running", p.state().process("A"), "the lesson would have paused A")
	p.quiet()
}

func TestADoubleClickOnADecisionPlaysThatChoice(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=soft-state&at=4", 1280, 800)
	const choice, other = `[data-way="ask-later"]`, "#other-way"
	boxOf := func(selector string) (box struct{ Left, Top, Right, Bottom float64 }) {
		p.until(`document.querySelector('` + selector + `')?.checkVisibility()`)
		p.run(evaluate(`document.querySelector('`+selector+`').getBoundingClientRect().toJSON()`, &box))
		return box
	}
	a := boxOf(choice)
	p.press(choice)
	b := boxOf(other)
	x, y := max(a.Left, b.Left)+3, max(a.Top, b.Top)+3
	require.True(t, x < min(a.Right, b.Right) && y < min(a.Bottom, b.Bottom), "the second button appears where the first was")

	p.run(execute(`location.hash = "#scene=soft-state&at=4"`))
	boxOf(choice)
	p.run(chromedp.MouseClickXY(x, y))
	boxOf(other)
	p.run(chromedp.MouseClickXY(x, y, chromedp.ClickCount(2)))
	assert.Equal(t, "ask-later", p.state().Variant)
	p.run(chromedp.MouseClickXY(x, y))
	p.until(`tabletop.state().variant === "default"`)
}

func TestAddingALogKeepsARewordedStopAndOffersAnother(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	logs, err := filepath.Abs(root + "/scenes/recorded/etcd-rejoin-recorded")
	require.NoError(t, err)
	p := learner(t, "#scene=failover", 1280, 720)
	p.drop(logs+"/m2.log", logs+"/m3.log")
	p.until(`tabletop.state().screen === "incident"`)
	assert.Empty(t, p.do(`{type: "next"}`))
	for _, caption := range []string{"Reads timed out", "waited too long"} {
		p.stepTo(caption)
		assert.Empty(t, p.do(`{type: "edit-stop", text: "Mine: `+caption+`"}`))
	}
	p.drop(logs + "/m1.log")
	p.sees("#toast", "Read both together")
	p.press("#toast button")
	p.until(`document.querySelector("#editor[open] textarea")?.value.includes("Mine: waited too long")`)
	p.shot("unplaced-edits")
	p.press("#editor .head button")
	assert.Empty(t, p.do(`{type: "next"}`))
	p.stepTo("Mine: Reads timed out")
}

func TestTheSimulatorStartsWithoutAHEADRequest(t *testing.T) {
	t.Parallel()
	command(t)
	browser, files := sharedBrowser(t), http.FileServer(http.Dir(filepath.Join(work, "site")))
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, http.MethodGet, r.Method, r.URL)
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(host.Close)
	p := openTab(t, browser, host.URL+"/", "#scene=keeping-copies", 1280, 720)
	p.ready()
	assert.Empty(t, p.do(`{type: "step"}`))
}
