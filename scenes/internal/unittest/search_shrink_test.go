package unittest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/scenes/internal/search"
)

// scriptOf returns a script with one fault for each verb, at uneven times.
func scriptOf(verbs ...string) search.Script {
	s := search.Script{Seed: 1}
	for i, verb := range verbs {
		s.Steps = append(s.Steps, search.Step{At: trace.Time(i+1) * 1_234_567, Verb: verb, Unit: i})
	}
	s.End = s.Last() + 1e6
	return s
}

// failsWith returns a stand-in for a run, which fails if the script has all the given commands.
func failsWith(needed ...string) search.OneByOne {
	return func(s search.Script) string {
		for _, command := range needed {
			if !slices.Contains(s.Commands(), command) {
				return ""
			}
		}
		return "failure"
	}
}

func TestShrinkKeepsOnlyTheNeededCommandsAndWaits(t *testing.T) {
	const tail = 5e6
	got := search.Shrink(scriptOf("a", "b", "c", "d", "e"), search.Table{Timeout: 1e6}, tail, failsWith("b", "d"))
	assert.Equal(t, []string{"b", "d"}, got.Commands())
	assert.Zero(t, got.Last(), "the failure needs no wait")
	assert.EqualValues(t, tail, got.End)
}

func TestShrinkDoesNotTradeAFailureForAnother(t *testing.T) {
	fails := func(s search.Script) string {
		if slices.Contains(s.Commands(), "b") {
			return "the original failure"
		}
		return "another failure"
	}
	assert.Equal(t, []string{"b"}, search.Shrink(scriptOf("a", "b", "c"), search.Table{Timeout: 1e6}, 1e6, search.OneByOne(fails)).Commands())
}

func TestShrinkLeavesAPassingScriptAlone(t *testing.T) {
	s := scriptOf("a", "b")
	assert.Equal(t, s, search.Shrink(s, search.Table{Timeout: 1e6}, 1e6, failsWith("c")))
}

func TestDropSpareCommand(t *testing.T) {
	s := scriptOf("a", "b", "c")
	got, dropped := search.DropSpareCommand(s, failsWith("a", "c"))
	assert.True(t, dropped)
	assert.Equal(t, []search.Step{s.Steps[0], s.Steps[2]}, got.Steps, "the other steps keep their times")
	_, dropped = search.DropSpareCommand(got, failsWith("a", "c"))
	assert.False(t, dropped)
}
