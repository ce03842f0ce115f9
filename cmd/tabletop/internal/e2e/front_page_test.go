package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"

	"tabletop/scenes"
)

// exampleCaptions lists the captions of the front page's example until it begins again.
const exampleCaptions = `tabletop.ready.then(() => new Promise((resolve) => {
	const box = document.querySelector("#hero-caption"), captions = [box.textContent];
	new MutationObserver(() => {
		if (captions.length > 1 && box.textContent === captions[0]) resolve(captions);
		if (box.textContent !== captions.at(-1)) captions.push(box.textContent);
	}).observe(box, {childList: true});
}))`

func TestTheFrontPageGoesFromTheFailureToTheRebuild(t *testing.T) {
	t.Parallel()
	stops := runOf(t, "soft-state").Stops
	p := learner(t, "", 1280, 720)
	p.sees("#hero-caption", stops[1].Caption)
	p.prefers("prefers-reduced-motion", "no-preference")
	var seen []string
	p.run(beforeEachPage(`addEventListener("DOMContentLoaded", () => (globalThis.example = `+exampleCaptions+`))`),
		chromedp.Reload(),
		chromedp.Evaluate(`example`, &seen, awaited))
	assert.Subset(t, seen, []string{stops[1].Caption, stops[3].Caption, stops[5].Caption})
	assert.NotRegexp(t, raftsWords, p.text("#front header"))
	p.quiet()
}

// isDrawn waits until a lesson's picture has more than one colour.
func (p person) isDrawn(within, id string) {
	p.t.Helper()
	canvas := fmt.Sprintf(`document.querySelector('%s canvas[data-picture="%s"]')`, within, id)
	p.run(chromedp.Evaluate(canvas+`.scrollIntoView()`, nil))
	p.until(`(c => new Set(new Uint32Array(c.getContext("2d").getImageData(0, 0, c.width, c.height).data.buffer))` +
		`.size > 20)(` + canvas + `)`)
}

func TestTheCourseBeginsAndEndsWithItsPictures(t *testing.T) {
	t.Parallel()
	p := learner(t, "", 1280, 720)
	for _, chapter := range scenes.CoreChapters() {
		p.isDrawn("#front", chapter.Scenes[0])
		p.sees("#chapters", chapter.Title)
	}
	p.press(`.card[data-scene="create-through-failover"]`)
	p.until(`tabletop.state().variant === "today" && tabletop.state().screen === "stop"`)

	p.run(chromedp.Evaluate(`location.hash = "#scene=kudu-422&screen=remember"`, nil))
	p.press(`.leads a[href*="soft-state"]`)
	p.shows("soft-state")

	p.run(chromedp.Evaluate(`location.hash = "#scene=cassandra-17461&screen=course-end"`, nil))
	p.sees(".ideas", runOf(t, "kudu-422-masters").Scene.Remember[0])
	p.isDrawn(".ideas", "kudu-422-masters")
	p.accessible()
	p.press(".ideas header button")
	p.inSight("#closing .scores")
	p.quiet()
}

func TestAWrongMoveAtATurnPlaysOut(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-422&at=1", 1280, 720)
	assert.NotContains(t, p.text("#turn"), "M1")
	p.stroke(p.place("ts-1"))
	p.press(`#menu button[data-verb="crash"]`)
	p.until(`tabletop.state().attempt?.solved === false && tabletop.state().nodes.some((n) => n.id === "ts-1" && ` +
		`n.process === "crashed")`)
	p.press("#try-again")
	p.sees("#turn", "Crash or pause the leading master.")

	p.stroke(p.place("M1"))
	p.sees("#menu", "Pause")
	assert.NotContains(t, p.text("#menu"), "your turn")
	p.press(`#menu button[data-verb="crash"]`)
	p.until(`tabletop.state().screen === "stop" && tabletop.state().step === 2`)
	p.quiet()
}
