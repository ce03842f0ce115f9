//go:build e2e

package e2e

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"tabletop/scenes/drill"
)

// tellsOfACut is true if the drill's hidden fault appears anywhere in the page's text, visible or not, or in its
// address or state.
const tellsOfACut = `/link between . and . was cut|link (is )?cut|partition [ABC]/i.test(document.body.textContent ` +
	`+ location.href + JSON.stringify(tabletop.state()))`

func TestADrillIsSolvedByMouse(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=drill&seed=7", 1280, 720)
	p.sees("#caption", "Users say that writes fail.")
	for range drill.Checks {
		p.press("#step")
		p.holds("!" + tellsOfACut)
	}
	p.press("#step")
	p.sees("#caption", "What is the cause?")
	p.sees("#closing .checks", "A read 9 of 9. C read 0 of 10.")
	p.holds(`document.querySelector("#step").disabled`)
	p.accessible()
	p.press(`[data-choice="crash"]`)
	p.press("#back")
	p.press(`[data-choice="link"]`)
	p.press(`[data-choice="B-C"]`)
	p.reload()
	p.press(`[data-choice="hand-over"]`)
	p.until(`tabletop.state().drill.trial.sides[1].bad.length > 0`)
	p.holds("!" + tellsOfACut)
	p.sees("#caption", "Your change helps.")
	p.sees("#closing", "100 of 100 runs")
	p.sees("#closing", "none in 100 runs")

	p.press("#step")
	p.sees("#caption", "Your answer was right.")
	p.holds(tellsOfACut)
	p.press("#step")
	p.sees("#caption", "so it is not isolated")
	p.press("#step")
	p.press("#step")
	p.sees(`#closing [href="#scene=etcd-flaky-link"]`, runOf(t, "etcd-flaky-link").Scene.Title)
	p.press(`[data-key="another"]`)
	p.until(`tabletop.state().seed === 8 && !tabletop.state().drill.revealed && document.querySelector("#closing").hidden`)
	p.quiet()
}

func TestBothDrillsCountInTheResults(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=drill", 390, 844)
	for _, c := range []struct {
		complaint, check, finding string
		choices                   []string
		verdict                   string
		clues                     int
	}{
		{"writes fail", "3", "C stays silent", []string{"pause", "C", "restart"}, "Your change helps.", 2},
		{"hangs", "7", "names no server", []string{"missing-report", "B", "none"}, "What helps: Send full reports.", 3},
		{"was not there", "5", "nothing", []string{"cut-off-leader", "C", "read-index"}, "Your change helps.", 2},
		{"hangs", "6", "only from ts-3", []string{"no-majority", "ts-1,ts-2", "restart"}, "Your change helps.", 1},
	} {
		if p.is(`tabletop.state().screen === "remember"`) {
			p.press("#step:enabled, #onward .main")
		}
		p.sees("#caption", c.complaint)
		p.press(`[data-key="check-` + c.check + `"]`)
		p.sees("#caption", c.finding)
		p.accessible()
		p.press(`[data-key="answer"]`)
		p.sees("#closing .checks li:only-child", c.finding)
		for _, choice := range c.choices {
			p.press(`[data-choice="` + choice + `"]`)
		}
		p.sees("#caption", c.verdict)
		p.holds(`!/engine|seed/i.test(document.body.innerText)`)
		for range c.clues + 2 {
			p.press("#step")
		}
		p.seesCard("remember")
	}
	require.Empty(t, p.do(`{type: "screen", screen: "results"}`))
	p.sees("#closing .scores", "3 of 4 drills right")
	p.quiet()
}

func TestADrillIsInvestigatedByKeys(t *testing.T) {
	p := sharedPage(t, "#scene=drill&seed=1")
	p.run(chromedp.Focus(chromedp.CSS(`[data-key="check-5"]`)), chromedp.KeyEvent(kb.Tab+kb.Enter))
	p.sees("#caption", "C sent the other two nothing")
	p.run(chromedp.KeyEvent(kb.Tab + kb.Enter))
	p.sees("#caption", "What is the cause?")
	p.run(chromedp.KeyEvent(kb.ArrowLeft))
	p.sees("#caption", "C sent the other two nothing")
	p.quiet()
}
