package navigator

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/tour"
	"tabletop/wasm/internal/screen"
)

const tourAddress = "#scene=keeping-copies&variant=tour"

// wordsOnScreen returns what a learner reads at rest, with the question or the task.
func wordsOnScreen(n *Navigator) []string {
	position := n.ShortState().Position
	if position == 0 {
		return []string{n.Session().Tree.Scene.Question, n.Session().Tree.Scene.Story}
	}
	stop := n.Session().Data().Run.Stops[position-1]
	texts := []string{stop.Caption, stop.Note}
	if stop.Turn != nil {
		texts = append(texts, stop.Turn.Text)
	}
	if prompt := n.View().Prompt; prompt != nil {
		texts = append(append(texts, prompt.Text, stop.Question.Because), stop.Question.Options...)
	}
	return texts
}

// The time is that of the page's own clock, so it does not depend on the machine.
func TestOnTheTourAWriteSurvivesACrashWithinFiveMinutes(t *testing.T) {
	const tick, microsPerWord, fiveMinutes = 50_000, 250_000, 300_000_000
	n := newPage(t, desktop)
	follow(t, n, tourAddress, nil)
	var read []string
	var motion int64
	for n.stage.Screen == screen.Stop {
		read = append(read, wordsOnScreen(n)...)
		require.True(t, n.View().Step)
		for do(t, n, script{Type: "next", Animate: true}); n.isMoving(); motion += tick {
			n.Tick(motion + tick)
		}
	}
	text := strings.Join(read, " ")
	reading := microsPerWord * int64(len(strings.Fields(text)))
	t.Logf("%d s of motion and %d s of reading", motion/1e6, reading/1e6)
	assert.Positive(t, motion)
	assert.Less(t, motion+reading, int64(fiveMinutes))
	assert.Regexp(t, "That is a majority.*Crash the leader.*B leads term", text)
	assert.Contains(t, text, "Her write has survived the crash")
	assert.Equal(t, "keeping-copies", n.Session().Tree.Scene.ID)

	assert.Equal(t, screen.Remember, n.stage.Screen)
	assert.False(t, n.View().Step)
	assert.Len(t, n.View().Tour.Lessons, len(tour.Lessons()))
}

func TestBackRetracesTheTourAndEveryPlaceHasALink(t *testing.T) {
	n := newPage(t, desktop)
	follow(t, n, tourAddress, nil)
	var way []string
	for n.View().Step {
		way = append(way, n.Place().String())
		do(t, n, next)
	}
	for i := len(way) - 1; i >= 0; i-- {
		do(t, n, previous)
		require.Equal(t, way[i], n.Place().String())
		assert.Contains(t, way[i], "variant=tour")
	}
	assert.False(t, n.View().Back)
}

func TestTheToursRightAnswersAreNotAlwaysFirst(t *testing.T) {
	n := newPage(t, desktop)
	follow(t, n, tourAddress, nil)
	var answers []int
	for _, stop := range n.Session().Data().Run.Stops {
		if stop.Question != nil {
			answers = append(answers, stop.Question.Answer)
		}
	}
	assert.Subset(t, answers, []int{0, 1})
}
