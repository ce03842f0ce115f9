//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// scrub drags the scrubber from the end of the step to a fraction of it.
func (p person) scrub(share float64) {
	p.t.Helper()
	var box [3]float64
	p.until(`document.querySelector("#scrubber")`)
	p.run(evaluate(`(r => [r.x, r.width, r.y + r.height / 2])(document.querySelector("#scrubber")`+
		`.getBoundingClientRect())`, &box))
	at := func(share float64) [2]float64 { return [2]float64{box[0] + box[1]*share, box[2]} }
	p.stroke(at(0.99), at((1+share)/2), at(share))
	p.until(fmt.Sprintf(`Math.abs(document.querySelector("#scrubber").ariaValueNow - %f) <= 1`, 100*share))
}

func TestAStepIsDraggedThrough(t *testing.T) {
	stops := runOf(t, "kudu-3266").Stops
	p := sharedPage(t, "#scene=kudu-3266&at=5")
	end := p.state()
	p.scrub(0.85)
	late := p.state()
	p.scrub(0.45)
	early := p.state()
	assert.IsIncreasing(t, []int{int(stops[3].Event), early.Event, late.Event, end.Event})
	p.sees("#caption", stops[4].Watch)
	p.run(chromedp.KeyEvent(kb.ArrowRight)) // After a drag, the arrow keys must still step.
	p.sees("#caption", stops[4].Caption)
	p.until(`location.hash.endsWith("at=5")`)
	p.quiet()
}

func TestTheBarOfStopsIsDraggedAlongByMouseAndByTouch(t *testing.T) {
	t.Parallel()
	stops := runOf(t, "kudu-3266").Stops
	for _, size := range [][2]int64{{1280, 720}, {390, 844}} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			p := learner(t, "#scene=kudu-3266&at=5", size[0], size[1])
			middleOf := func(stop int) (at [2]float64) {
				p.run(evaluate(fmt.Sprintf(`(r => [r.x + r.width / 2, r.y + r.height / 2])`+
					`(document.querySelector('#stops [data-stop="%d"]').getBoundingClientRect())`, stop), &at))
				return at
			}
			p.stroke(middleOf(5), middleOf(4), middleOf(3), middleOf(2))
			p.until(`document.querySelector("#scrubber").ariaValueText.includes("of the way to stop 2")`)
			assert.Equal(t, 1, p.state().Step)
			p.run(chromedp.KeyEvent(kb.ArrowRight))
			p.sees("#caption", stops[1].Caption)
			p.quiet()
		})
	}
}

func TestAStepIsGoneThroughByKeys(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-3266&at=5")
	end := p.state()
	p.typeInto("#scrubber", kb.ArrowLeft+kb.ArrowLeft)
	p.until(`document.activeElement.ariaValueText.startsWith("92 % of the way to stop 5")`)
	assert.Less(t, p.state().Event, end.Event)
	assert.Equal(t, "scrollbar", p.attribute("#scrubber", "role"))
	p.accessible()
	p.run(chromedp.KeyEvent(kb.Home))
	p.until(`document.activeElement.ariaValueNow === "0"`)
	p.run(chromedp.KeyEvent(kb.End))
	p.until(`document.activeElement.ariaValueText === "Stop 5"`)
	assert.Equal(t, end.Event, p.state().Event)
	p.quiet()
}

func TestOnlyAStopOfLearnHasTheHandle(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	const none = `!document.querySelector("#scrubber")`
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	p.holds(none)
	require.Empty(t, p.do(`{type: "seek", step: tabletop.state().steps}`))
	p.scrub(0.5)
	p.press("#step") // This finishes the current step, and does not pass the last stop.
	p.until(`tabletop.state().step === tabletop.state().steps && !tabletop.state().moving && ` +
		`document.querySelector("#closing").hidden`)
	p.press("#step")
	p.until(`tabletop.state().variant === "ask-majority" && !!document.querySelector("#scrubber")`) // A cure has stops too.
	p.quiet()
	for _, address := range []string{"#scene=keeping-copies&cure=ask-majority&step=outcomes",
		"?present#scene=kudu-3266&at=5", "?embed#scene=kudu-3266&at=5",
		"?details#scene=kudu-3266&at=5", "#scene=sandbox&at=2s"} {
		t.Run(address, func(t *testing.T) { learner(t, address, 1280, 720).holds(none) })
	}
}
