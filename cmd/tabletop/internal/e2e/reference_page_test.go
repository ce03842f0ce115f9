//go:build e2e

package e2e

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
)

// stagePixels returns a screenshot of the stage alone, once its latest frame is shown.
func (p person) stagePixels() string {
	var picture []byte
	p.run(chromedp.Evaluate(`Promise.all([document.fonts.ready, tabletopHost.frames.shown()]).then(() => true)`, nil, awaited),
		chromedp.Screenshot("#stage", &picture, chromedp.ByQuery))
	return string(picture)
}

func TestPointingAtWordsOrFocusingThemLightsTheirThing(t *testing.T) {
	t.Parallel()
	const words = "#caption .reference[tabindex]"
	p := person{openTab(t, sharedBrowser(t), sharedServer(t), "#scene=kudu-3266&at=4", 1280, 720), "mouse"}
	p.sees(words, "its memory")
	assert.True(t, p.is(`getComputedStyle(document.querySelector("`+words+`")).color !== `+
		`getComputedStyle(document.querySelector("#caption")).color`), "the words have the colour of the memory")
	plain := p.stagePixels()

	var at [2]float64
	p.run(chromedp.Evaluate(`(r => [r.x + r.width / 2, r.y + r.height / 2])(`+
		`document.querySelector("`+words+`").getBoundingClientRect())`, &at))
	p.run(chromedp.MouseEvent(input.MouseMoved, at[0], at[1]))
	assert.True(t, plain != p.stagePixels(), "under the pointer")
	p.run(chromedp.MouseEvent(input.MouseMoved, 1, 719))
	assert.True(t, plain == p.stagePixels(), "after the pointer has left")

	p.tabTo(words)
	assert.True(t, plain != p.stagePixels(), "with the focus")
	p.quiet()
}
