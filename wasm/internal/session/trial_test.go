package session

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/render/draw"
	"tabletop/wasm/internal/protocol"
)

// countAll runs what the session asks for, as the page does without a worker, and sends it back as the page would.
func countAll(t *testing.T, s *Session, variants ...string) {
	for job := s.NextJob(variants); job != nil; job = s.NextJob(variants) {
		intent, err := json.Marshal(map[string]any{"type": "counted", "job": s.RunJob(variants, func() int64 { return 0 }, 1)})
		require.NoError(t, err)
		require.NoError(t, s.Ask(intent))
	}
}

func TestAKnobShowsATypicalRunAndLeavesTheLessonAsItWas(t *testing.T) {
	s := learning(t, "kudu-3266")
	assert.Nil(t, s.NextJob(nil))
	do(t, s, protocol.Intent{Type: "seek", Step: new(10)})
	lesson := s.Place()
	assert.Nil(t, lesson.Knob)
	assert.NotNil(t, s.NextJob(nil), "counting begins at the last stop")

	do(t, s, protocol.Intent{Type: "knob", Value: "0.01s"})
	countAll(t, s)
	state := s.Place()
	assert.Equal(t, protocol.Bar{Value: "10ms", Label: "10 ms", Runs: 100, Bad: 38}, state.Knob.Bars[2])
	assert.Equal(t, []string{"10ms", "10ms", "connected"}, []string{state.Knob.Value, state.Settings["client-delay"], state.Settings["client"]})
	assert.False(t, state.Knob.Bad, "most runs are not")
	assert.Equal(t, &protocol.Leaving{Variant: "default", Seed: 4334, Changed: []string{}}, state.Leaving)

	do(t, s, protocol.Intent{Type: "knob", Value: "10ms", Seed: state.Knob.Other})
	assert.True(t, s.Place().Knob.Bad)
	assert.Contains(t, s.Place().Knob.Sentence, "old memory")
	assert.ErrorContains(t, s.perform(protocol.Intent{Type: "knob", Value: "7ms"}), "want one of 0s, 5ms")
	assert.True(t, s.Place().Knob.Chosen, "an error changes nothing")

	do(t, s, protocol.Intent{Type: "leave"})
	assert.Nil(t, s.Place().Knob)
	assert.Equal(t, []any{lesson.TraceHash, lesson.Step}, []any{s.Place().TraceHash, s.Place().Step})
}

func TestSeedsThatAreCountedTwiceCountOnce(t *testing.T) {
	s := learning(t, "raft-election")
	job := s.RunJob([]string{"default"}, func() int64 { return 0 }, 1)
	do(t, s, protocol.Intent{Type: "counted", Job: job}, protocol.Intent{Type: "counted", Job: job})
	assert.Equal(t, protocol.BadRuns{Name: "Healthy leaders that step down", Share: "10 of 10 runs", Bad: 10, Done: 10, Of: 200}, s.BadRuns("default"))
	job.First = 50
	do(t, s, protocol.Intent{Type: "counted", Job: job})
	assert.Equal(t, 10, s.BadRuns("default").Done, "the seeds between are missing")
}

func TestACureDrawsBothRunsOrOneInTurn(t *testing.T) {
	s := learning(t, "kudu-3266")
	places := func(text string) (xs []float32) {
		var l draw.List
		s.Display.Draw(&l)
		for _, op := range l.Ops {
			if op.Kind == draw.TextOp && op.String == text {
				xs = append(xs, op.At.X)
			}
		}
		return xs
	}
	s.Display.Arrange(draw.Point{X: 1280, Y: 400}, draw.Rect{})
	do(t, s, protocol.Intent{Type: "cure", Variant: "read-index", On: true})
	countAll(t, s)
	cure := s.Place().Cure
	assert.Equal(t, []string{"both", "10 of 200 runs", "none in 200 runs"}, []string{cure.Shown, cure.Original.Share, cure.Changed.Share})
	assert.Contains(t, cure.Price, "a read takes")
	require.Len(t, places("STALE"), 1)
	assert.Less(t, places("STALE")[0], float32(640))
	require.Len(t, places("“I lead. Do you agree?”"), 1)
	assert.Greater(t, places("“I lead. Do you agree?”")[0], float32(640))
	assert.Contains(t, s.Display.DiagramText(), "With the change:")

	s.Display.Arrange(draw.Point{X: 390, Y: 440}, draw.Rect{})
	assert.Equal(t, "original", s.Place().Cure.Shown)
	assert.Len(t, places("STALE"), 1)
	do(t, s, protocol.Intent{Type: "cure", Variant: "read-index"})
	assert.Empty(t, places("STALE"))

	do(t, s, protocol.Intent{Type: "seek", Step: new(1)})
	assert.Nil(t, s.Place().Cure, "the run stands alone")
	assert.Equal(t, "read-index", s.Place().Variant)
	assert.ErrorContains(t, s.perform(protocol.Intent{Type: "cure", Variant: "default"}), "another variant is expected")
}

func TestOnlyASimulatedLessonHasAKnobOrACure(t *testing.T) {
	assert.ErrorContains(t, learning(t, "sandbox").perform(protocol.Intent{Type: "knob"}), "only a simulated lesson")
	assert.ErrorContains(t, learning(t, "raft-partition").perform(protocol.Intent{Type: "knob"}), "this lesson has none")
}
