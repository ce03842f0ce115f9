package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/testsize"
	"tabletop/wasm/internal/protocol"
)

func TestAKnobShowsATypicalRunAndLeavesTheLessonAsItWas(t *testing.T) {
	testsize.NeedsFull(t)
	n := learning(t, "kudu-3266")
	assert.Nil(t, n.NextJob())
	do(t, n, script{Type: "seek", Step: new(10)}, next)
	lesson := n.ShortState()
	assert.Nil(t, lesson.Knob)
	assert.NotNil(t, n.NextJob(), "counting begins at the last stop")

	do(t, n, script{Type: "knob", Value: "0.01s"})
	countAll(t, n)
	state := n.ShortState()
	assert.Equal(t, protocol.Bar{Value: "10ms", Label: "10 ms", Runs: 100, Bad: 38}, state.Knob.Bars[2])
	assert.Equal(t, []string{"10ms", "10ms", "connected"}, []string{
		state.Knob.Value, state.Settings["client-delay"], state.Settings["client"],
	})
	assert.False(t, state.Knob.Bad, "most runs are not")
	assert.Equal(t, &protocol.Leaving{Variant: "default", Seed: 4334, Changed: []string{}}, state.Leaving)

	do(t, n, script{Type: "knob", Value: "10ms", Seed: state.Knob.Other})
	assert.True(t, n.ShortState().Knob.Bad)
	assert.Contains(t, n.ShortState().Knob.Sentence, "old memory")
	assert.Contains(t, n.Do(script{Type: "knob", Value: "7ms"}).Error, "want one of 0s, 5ms")
	assert.True(t, n.ShortState().Knob.Chosen, "an error changes nothing")

	do(t, n, script{Type: "leave"})
	assert.Nil(t, n.ShortState().Knob)
	assert.Equal(t, []any{lesson.TraceHash, lesson.Step}, []any{n.ShortState().TraceHash, n.ShortState().Step})
}

func TestACureIsCountedAndCanBeLeftForItsWholeRun(t *testing.T) {
	testsize.NeedsFull(t)
	n := ownScene(t, "racer ", "race  ", "outcome ")
	do(t, n, script{Type: "cure", Variant: "read-index"})
	assert.Contains(t, drawnWords(n), "“C, do I lead?”")
	countAll(t, n)
	cure := n.ShortState().Cure
	assert.Equal(t, []string{"160 of 200 runs", "none in 200 runs"}, []string{cure.Original.Share, cure.Changed.Share})
	assert.Equal(t, "A healthy read takes", cure.Changed.Costs[0].Label)

	do(t, n, script{Type: "seek", Step: new(1)})
	assert.Nil(t, n.ShortState().Cure, "the run stands alone")
	assert.Equal(t, "read-index", n.ShortState().Variant)
	assert.Contains(t, n.Do(script{Type: "cure", Variant: "default"}).Error, "another variant is expected")
}

func TestOnlyASimulatedLessonHasAKnobOrACure(t *testing.T) {
	assert.Contains(t, learning(t, "sandbox").Do(script{Type: "knob"}).Error, "only in a lesson")
	assert.Contains(t, learning(t, "raft-partition").Do(script{Type: "knob"}).Error, "this lesson has none")
}

func TestACountDoesNotDenyTheRareFailureAboveIt(t *testing.T) {
	n := learning(t, "kudu-3266-test&seed=318")
	do(t, n, script{Type: "cure", Variant: "retry", On: true})
	cure := n.ShortState().Cure
	assert.Equal(t, "this one, and none in 0 other runs", cure.Original.Share)
	assert.NotContains(t, cure.Changed.Share, "this one")
}
