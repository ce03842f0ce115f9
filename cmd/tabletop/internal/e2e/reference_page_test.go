//go:build e2e

package e2e

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// stagePixels returns a screenshot of the upper half of the stage, once its latest frame is shown.
func (p person) stagePixels() string {
	p.run(execute(`tabletopHost.frames.shown().then(() => true)`, awaited))
	clip := &page.Viewport{Y: 60, Width: 1280, Height: 240, Scale: 1}
	picture, err := chromedp.Call(p.ctx, page.CaptureScreenshot, page.CaptureScreenshotParams{Clip: clip})
	require.NoError(p.t, err)
	return string(picture.Data)
}

// changesTheStage reports whether the stage differs after begin, and is as before after end. It tries several times,
// because the first picture may still be fading in.
func (p person) changesTheStage(begin, end func()) bool {
	const tries = 8
	for range tries {
		before := p.stagePixels()
		begin()
		during := p.stagePixels()
		end()
		if during != before && p.stagePixels() == before {
			return true
		}
	}
	return false
}

func TestPointingAtWordsOrFocusingThemLightsTheirThing(t *testing.T) {
	t.Parallel()
	const selector = "#caption .reference[tabindex]"
	const words = `document.querySelector("` + selector + `")`
	browser := context.WithValue(startBrowser(t), newcomer{}, true) // The shared browser does not paint the stage.
	p := person{openTab(t, browser, sharedServer(t), "#scene=kudu-3266&at=1", 1280, 720), "mouse"}
	p.ready()
	p.sees(selector, "its memory")
	assert.True(t, p.is(`getComputedStyle(`+words+`).color !== getComputedStyle(document.querySelector("#caption")).color`))

	var at [2]float64
	p.run(evaluate(`(r => [r.x + r.width / 2, r.y + r.height / 2])(`+words+`.getBoundingClientRect())`, &at))
	pointAt := func(x, y float64) func() { return func() { p.run(chromedp.MouseEvent(chromedp.MouseMoved, x, y)) } }
	assert.True(t, p.changesTheStage(pointAt(at[0], at[1]), pointAt(1, 719)), "under the pointer")
	assert.False(t, p.changesTheStage(pointAt(1, 710), pointAt(1, 719)), "beside the words")
	assert.True(t, p.changesTheStage(func() { p.tabTo(selector) }, func() { p.tabTo("#step") }), "with the focus")
	p.quiet()
}
