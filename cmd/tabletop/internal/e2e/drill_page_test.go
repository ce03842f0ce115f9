package e2e

import (
	"testing"

	"tabletop/scenes/drill"
)

// tellsOfACut looks at all that the page holds, hidden or not, and at its address and state.
const tellsOfACut = `/link between . and . was cut|link (is )?cut|partition [ABC]/i.test(document.body.textContent + location.href + JSON.stringify(tabletop.state()))`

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
	p.sees("#note", "so it is not isolated")
	p.press("#step")
	p.press("#step")
	p.sees(`#closing [href="#scene=etcd-flaky-link"]`, "One bad link")
	p.press("#step")
	p.sees("#closing .scores", "1 of 1 drills right")
	p.press("#back")
	p.press(`[data-key="another"]`)
	p.until(`tabletop.state().seed === 8 && !tabletop.state().drill.revealed && document.querySelector("#closing").hidden`)
	p.quiet()
}
