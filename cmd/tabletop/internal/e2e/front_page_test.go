//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/scenes/chapter"
)

func TestTheFrontPageBreaksAClusterWithoutTheSimulator(t *testing.T) {
	t.Parallel()
	onLaptopAndPhone(t, func(t *testing.T, size window) {
		p := newSlowSite(t).visit(t, "", size)
		const picture = `#hero > [aria-hidden="false"]`
		p.sees("#hero-act", "Cut off server A")
		if size.width < 500 { // A phone's first screen has the buttons that lead to the lessons.
			p.run(execute(`document.querySelector("#front figure").scrollIntoView({block: "center"})`))
		}
		p.inSight(picture)
		p.inSight("#hero-act")
		assert.NotContains(t, p.text(picture), "cut off")
		assert.NotRegexp(t, raftsWords, p.text("#front header"))
		for _, drawn := range []string{"cut off", "price = 9", "Wrong"} {
			p.press("#hero-act")
			p.sees(picture, drawn)
		}
		p.sees("#hero-caption", "wrong price")
		p.press("#hero-act")
		p.sees("#hero-act", "Cut off server A")
		p.quiet()
		p.accessible()
	})
}

// noteHeroFrames collects the different frames that the front page's example shows.
const noteHeroFrames = `window.heroFrames = new Set();
	(function note() {
		const motion = document.querySelector("#hero-motion");
		if (motion) heroFrames.add(motion.shadowRoot.innerHTML);
		requestAnimationFrame(note);
	})()`

func TestTheFrontPagesPictureMovesOnceTheSimulatorHasArrived(t *testing.T) {
	t.Parallel()
	const moves, rests = `heroFrames.size > 3`, `!document.querySelector("#hero-motion")`
	site := newSlowSite(t)
	p := site.visit(t, "", laptopWindow)
	p.prefers("prefers-reduced-motion", "no-preference")
	p.sees("#hero-act", "Cut off server A")
	p.run(execute(noteHeroFrames))
	close(site.arrives)
	p.until(moves)

	p.press("#hero-act")
	p.run(execute(`heroFrames.clear()`))
	p.until(moves)
	p.until(rests)
	p.sees(`#hero > [aria-hidden="false"]`, "cut off")

	p.prefers("prefers-reduced-motion", "reduce")
	p.run(execute(`heroFrames.clear()`))
	p.press("#hero-act")
	p.sees("#hero-caption", "raises the price")
	p.holds(rests + ` && heroFrames.size === 0`)
	p.quiet()
}

func TestALessonsHeaderOpensTheListOfLessons(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=raft-partition&at=2", 390, 664)
	p.press("#home")
	p.sees("#front [aria-current]", "A leader in the minority")
	p.inSight("#front [aria-current]")
	p.sees(`#front [data-scene="kudu-1374"]`, "KUDU-1374")
	p.accessible()
	p.press(`#front [data-scene="kudu-1374"]`)
	p.shows("kudu-1374")
	p.quiet()
}

// isDrawn waits until a lesson's picture has more than one colour.
func (p person) isDrawn(within, id string) {
	p.t.Helper()
	canvas := fmt.Sprintf(`document.querySelector('%s canvas[data-picture="%s"]')`, within, id)
	p.run(execute(canvas + `.scrollIntoView()`))
	p.until(`(c => new Set(new Uint32Array(c.getContext("2d").getImageData(0, 0, c.width, c.height).data.buffer))` +
		`.size > 20)(` + canvas + `)`)
}

func TestTheCourseBeginsWithItsChaptersAndEndsWithItsPictures(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "", 1280, 720)
	for _, chapter := range chapter.Chapters()[:4] {
		p.sees("#chapters", chapter.Title)
	}
	p.isDrawn("#chapters", "raft-replication")
	p.press(`.card[data-scene="create-through-failover"]`)
	p.until(`tabletop.state().variant === "today" && tabletop.state().screen === "stop"`)

	p.run(execute(`location.hash = "#scene=kudu-422-masters&screen=remember"`))
	p.press(`.leads a[href*="scene=failover"]`)
	p.shows("failover")

	p.run(execute(`location.hash = "#scene=cassandra-echo-race&screen=course-end"`))
	p.sees(".ideas", runOf(t, "kudu-422-masters").Scene.Remember[0])
	p.isDrawn(".ideas", "kudu-422-masters")
	p.accessible()
	p.press(".ideas header button")
	p.inSight("#closing .scores")
	p.quiet()
}

func TestAWrongMoveAtATurnPlaysOut(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-422-masters&at=1")
	assert.NotContains(t, p.text("#turn"), "M1")
	p.stroke(p.place("ts-1"))
	p.press(`#menu button[data-verb="crash"]`)
	p.until(`tabletop.state().attempt?.solved === false && tabletop.state().nodes.some((n) => n.id === "ts-1" && ` +
		`n.process === "crashed")`)
	p.press("#try-again")
	p.sees("#turn", "Stop the master.")

	p.stroke(p.place("M1"))
	p.sees("#menu", "Pause")
	assert.NotContains(t, p.text("#menu"), "your turn")
	p.press(`#menu button[data-verb="crash"]`)
	p.until(`tabletop.state().screen === "stop" && tabletop.state().step === 2`)
	p.quiet()
}
