//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This is the only browser test in the short run, because startBrowser and sharedBrowser skip all others.
func TestALessonIsSteppedThrough(t *testing.T) {
	t.Parallel()
	browser, stop := launch(t)
	t.Cleanup(stop)
	walk(t, browser, sharedServer(t))
}

// chosenIsLegible is true if the header's lists are as wide with the leaders shown as without. The leaders may take
// only the remaining space.
const chosenIsLegible = `(() => {
	const widths = () => [...document.querySelectorAll(".bar select")].map((s) => s.offsetWidth).join(), leaders = document.querySelector("#leaders")
	const beside = widths()
	leaders.style.display = "none"
	const alone = widths()
	leaders.style.display = ""
	return beside === alone
})()`

func walk(t *testing.T, browser context.Context, base string) {
	p := openTab(t, browser, base, "#scene=kudu-3266", 1280, 720)
	p.ready()
	p.shot("desktop-0")
	start := p.state()
	require.Equal(t, "kudu-3266", start.Scene)
	require.Zero(t, start.Step)
	require.Greater(t, start.Steps, 3)
	require.Equal(t, "ebitengine", start.Frame.Backend)
	var events []int
	lesson := runOf(t, "kudu-3266")
	for n := 1; n <= len(lesson.Stops); n++ {
		p.click(`button[aria-label="Step"]`)
		p.until(fmt.Sprintf(`(s => s.step === %d && s.caption === %q && !s.moving)(tabletop.state())`, lesson.Reached(n),
			lesson.Stops[n-1].Caption))
		s := p.state()
		p.until(fmt.Sprintf(`document.querySelector("#caption").textContent.includes(%q)`, s.Caption))
		assert.NotEmpty(t, s.Caption)
		events = append(events, s.Event)
		p.shot(fmt.Sprintf("desktop-%d", n))
		p.holds(chosenIsLegible)
		// All leaders must fit.
		p.holds(`((box) => box.scrollHeight <= box.clientHeight)(document.querySelector("#leaders"))`)
	}
	for n := len(lesson.Stops) - 1; n >= 0; n-- {
		p.click(`button[aria-label="Back"]`)
		p.until(fmt.Sprintf(`tabletop.state().step === %d`, lesson.Reached(n)))
		if n > 0 {
			p.until(fmt.Sprintf(`tabletop.state().caption === %q`, lesson.Stops[n-1].Caption))
			assert.Equal(t, events[n-1], p.state().Event, "back at stop %d", n)
		}
	}
	scrub(t, p)
	p.click(`button[aria-label="Reset"]`)
	p.until(`tabletop.state().step === 0 && tabletop.state().event === 0`)
	p.click(`button[aria-label="Play"]`)
	p.until(`tabletop.state().step === 1 && !tabletop.state().playing`)
	// Freeze the clock, so that the run cannot stop before the click.
	p.run(execute(`{ const now = performance.now(); performance.now = () => now; }`))
	p.click(`button[aria-label="Play"]`)
	p.until(`tabletop.state().playing`)
	p.click(`button[aria-label="Stop"]`)
	p.until(`!tabletop.state().playing`)
	p.quiet()
}

// scrub drags along the tape with the mouse.
func scrub(t *testing.T, p *tab) {
	var box struct{ X, Y, W, H float64 }
	p.run(evaluate(`(({x, y, width, height}) => ({X: x, Y: y, W: width, `+
		`H: height}))(document.querySelector("#tape").getBoundingClientRect())`, &box))
	y := box.Y + 28
	p.run(chromedp.MouseEvent("mousePressed", box.X+box.W*0.3, y, chromedp.Button("left"), chromedp.ClickCount(1)))
	p.until(`tabletop.state().at_us > 0`)
	early := p.state().AtUs
	p.run(chromedp.MouseEvent("mouseMoved", box.X+box.W*0.8, y, chromedp.Button("left")),
		chromedp.MouseEvent("mouseReleased", box.X+box.W*0.8, y, chromedp.Button("left"), chromedp.ClickCount(1)))
	p.until(fmt.Sprintf(`tabletop.state().at_us > %d`, early))
	p.shot("desktop-scrubbed")
	assert.Equal(t, "slider", p.attribute("#tape", "role"))
}
