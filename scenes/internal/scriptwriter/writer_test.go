package scriptwriter

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine"
	"tabletop/scenes/internal/condition"
)

func TestKeepProseCopiesOnlyTheTextsAndPictureOfOneStop(t *testing.T) {
	var w writer
	w.keepProse([]string{
		"caption A leads.",
		"[other] note For another variant.",
		"[own,other] note For both.",
		"ask Who is next?",
		"show beliefs A with lanes",
		"knob pause 1s 2s : The pause lasts",
		"caption Drag it.",
		"stop ready B",
		"note Of the next stop.",
	}, "own")
	assert.Equal(t, "  caption A leads.\n  note For both.\n  show beliefs A with lanes\n", w.out.String())
	assert.Equal(t, "show beliefs A", w.show)
}

func TestLinesAfterTheLastStopThatOccurredAreDropped(t *testing.T) {
	lines := []ExecutedLine{
		{Number: 1}, {Number: 2, IsStop: true}, {Number: 3, IsStop: true}, {Number: 4}, {Number: 5, IsStop: true},
	}
	w := writer{run: Run{StopLines: []int{3}}}
	assert.Equal(t, []ExecutedLine{lines[0], lines[2]}, w.linesToKeep(Lesson{Executed: lines}))
}

func TestARunDivergesAtItsFirstDifferentCommand(t *testing.T) {
	action := func(at engine.Position, verb string) Action {
		return Action{Position: at, Command: engine.Command{Verb: verb}}
	}
	first, second, end := engine.Position{At: 1}, engine.Position{At: 2}, engine.Position{At: 9}
	lesson := Lesson{Journal: []Action{action(first, "heal"), action(second, "heal")}}
	for name, c := range map[string]struct {
		journal []Action
		shared  int
		at      engine.Position
	}{
		"the same commands": {lesson.Journal, 2, end},
		"another verb":      {[]Action{action(first, "heal"), action(second, "split")}, 1, second},
		"another time":      {[]Action{action(second, "heal")}, 0, second},
	} {
		w := writer{run: Run{Journal: c.journal, End: end}}
		shared, at := w.divergence(lesson)
		assert.Equal(t, c.shared, shared, name)
		assert.Equal(t, c.at, at, name)
	}
}

func TestAsOneWordMatchesItsTextAndIsNoKeyword(t *testing.T) {
	for _, text := range []string{"OK", "not applied: red", "and", "within", "to", "by"} {
		pattern := asOneWord(text)
		assert.True(t, condition.Matches(pattern, text), text)
		assert.Len(t, strings.Fields(pattern), 1, text)
		assert.NotContains(t, []string{"and", "within", "to", "by"}, pattern)
	}
}
