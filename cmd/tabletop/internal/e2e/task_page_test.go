//go:build e2e

package e2e

import (
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/stretchr/testify/assert"
)

func TestALearnersOwnMoveIsJudgedAndTheLessonGoesOn(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=3", 1280, 720)
	p.sees("#in-course", "Lesson ")
	hash := p.state().TraceHash

	p.tabTo(`#node-buttons [aria-label="Act on B"]`)
	p.typeInto(`#node-buttons [aria-label="Act on B"]`, "\r")
	p.press(`#menu [data-verb="crash"]`)
	p.sees("#caption", "nobody else is elected")
	p.accessible()
	p.press("#try-again")
	p.seesState("#turn", "turn.text")

	p.chooseOn("A", "Cut off")
	p.sees("#caption.good", "A believes that it still leads")
	p.press("#step")
	p.until(`tabletop.state().step === 4`)
	assert.Equal(t, hash, p.state().TraceHash)
	p.quiet()
}

func TestASecondMoveAddsToTheFirst(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=raft-partition&at=1", 1280, 720)
	p.chooseOn("B", "Crash")
	p.sees("#caption", "still reaches a follower")
	p.shot("task-first-move")
	p.chooseOn("C", "Crash")
	p.sees("#caption.good", "reaches no follower")
	p.shot("task-second-move")
	assert.Empty(t, p.state().Selected)
	p.quiet()
}

func TestTheMenuOffersTheLessonAsOnePageAndTheGlossary(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&at=refused-vote", 1280, 720)
	p.sees("#lines", "RequestConsensusVote")

	article := p.readAsOnePage()
	article.sees("main", "A's inbox has no news of term 2")
	article.sees(".answers", "That it still leads.")
	article.holds(`location.pathname === "/lessons/kudu-3266/"`)
	article.accessible()
	p.run(page.BringToFront())

	p.press("#more")
	p.press(`#menu [data-key="Glossary"]`)
	p.sees("#reader", "idempotent")
	p.quiet()
}
