//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestALearnersOwnMoveIsJudgedAndTheLessonGoesOn(t *testing.T) {
	p := sharedPage(t, "#scene=kudu-3266&at=3")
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
	p.sees("#note", "Step goes on from your run")
	p.press("#step")
	p.until(`tabletop.state().step > 4`)
	assert.NotEqual(t, hash, p.state().TraceHash)
	p.quiet()
}

func TestATasksMoveStandsAtItsNode(t *testing.T) {
	t.Parallel()
	onLaptopAndPhone(t, func(t *testing.T, size window) {
		p := learner(t, "#scene=keeping-copies&at=1", size.width, size.height)
		p.sees("#task-move", "Crash A")
		node := p.place("A")
		p.until(fmt.Sprintf(`((box, x, y) => {
			const gap = Math.hypot(Math.max(box.left - x, x - box.right, 0), Math.max(box.top - y, y - box.bottom, 0));
			return gap > 10 && gap < 80;
		})(document.querySelector("#task-move").getBoundingClientRect(), %f, %f)`, node[0], node[1]))
		p.press("#task-move")
		p.sees("#solved", "You solved the task")
		p.holds(`document.querySelector("#task-move").hidden && document.activeElement.id === "step"`)
		p.quiet()
	})
}

func TestTheStoryGoesOnFromTheLearnersRunUntilThePageSaysOtherwise(t *testing.T) {
	p := sharedPage(t, "#scene=keeping-copies&at=1")
	lesson := p.state().TraceHash
	p.chooseOn("A", "Pause")
	p.sees("#note", "Step goes on from your run")
	for !strings.Contains(p.text("#caption"), "Step leaves your run") {
		require.Empty(t, p.do(`{type: "next"}`))
		require.NotEqual(t, lesson, p.state().TraceHash)
	}
	p.press("#step")
	p.until(fmt.Sprintf(`tabletop.state().trace_hash === %q`, lesson))
	p.quiet()
}

func TestWhatAStopAsksForIsTheFirstStopOfTab(t *testing.T) {
	p := sharedPage(t, "#scene=raft-partition&at=1")
	p.sees("#task-move", "Cut off A")
	p.run(chromedp.KeyEvent(kb.Tab))
	p.holds(`document.activeElement.id === "task-move"`)

	for !p.is(`!!document.querySelector("#ask .answer")`) {
		require.Empty(t, p.do(`{type: "next"}`))
		require.True(t, p.is(`tabletop.state().screen === "stop"`), "the lesson has a question")
	}
	p.holds(`document.activeElement.id === "step"`)
	for _, answer := range []string{":first-of-type", ":nth-of-type(2)"} {
		p.run(chromedp.KeyEvent(kb.Tab))
		p.holds(fmt.Sprintf(`document.activeElement.matches("#ask .answer%s")`, answer))
	}
	p.quiet()
}

func TestASecondMoveAddsToTheFirst(t *testing.T) {
	p := sharedPage(t, "#scene=raft-partition&at=1")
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
	p := sharedPage(t, "#scene=kudu-3266&at=refused-vote")
	p.sees("#lines", "RequestConsensusVote")

	article := p.readAsOnePage()
	article.sees("main", "A's inbox has no news of term 2")
	article.sees(".answers", "That it still leads.")
	article.holds(`location.pathname === "/lessons/kudu-3266/"`)
	article.accessible()
	p.run(send(page.BringToFront, cdp.Empty{}))

	p.press("#more")
	p.press(`#menu [data-key="Glossary"]`)
	p.sees("#reader", "idempotent")
	p.quiet()
}
