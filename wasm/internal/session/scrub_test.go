package session

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/chapter"
	"tabletop/internal/testkit/testsize"
	"tabletop/wasm/internal/protocol"
)

func scrubTo(share float64) protocol.Intent { return protocol.Intent{Type: "scrub", Slider: &share} }

func TestScrubbingStaysWithinEachStepOfTheCourse(t *testing.T) {
	steps := 0
	for _, id := range testsize.Sample(chapter.CorePath(), 2) {
		s := learning(t, id)
		for stop := 1; !s.run.Data().Growing() && stop <= len(s.run.Data().Stops); stop++ {
			seekPosition(t, s, stop-1)
			before := s.Place()
			seekPosition(t, s, stop)
			end := s.Place()
			if s.Scrubbed() == nil {
				require.Equal(t, before.AtUs, end.AtUs, "%s: time passes on the way to stop %d", id, stop)
				continue
			}
			require.True(t, s.run.Data().Stops[stop-1].Occurred, "%s, stop %d", id, stop)
			steps++
			for part := range 10 {
				share := float64(part) / 10
				do(t, s, scrubTo(share))
				at := s.Place()
				require.Equal(t, []any{end.InSight, share}, []any{at.InSight, *s.Scrubbed()}, "%s, stop %d", id, stop)
				eventFits := before.Event <= at.Event && at.Event < end.Event
				timeFits := before.AtUs <= at.AtUs && at.AtUs <= end.AtUs
				require.True(t, eventFits && timeFits, "%s, stop %d at %v", id, stop, share)
				before = at
			}
			do(t, s, scrubTo(1))
			require.Equal(t, end, s.Place())
		}
	}
	assert.Greater(t, steps, testsize.Choose(10, 50))
}

func TestScrubbingLeavesRoomForMessages(t *testing.T) {
	s := learning(t, "raft-leader-election")
	do(t, s, protocol.Intent{Type: "seek", Step: number(15)})
	// The step takes over a second, and a vote is on the wire for a few milliseconds of it.
	seen := map[string]bool{}
	for part := range 50 {
		do(t, s, scrubTo(float64(part)/50))
		for _, m := range s.Display.Messages() {
			seen[m.Label] = seen[m.Label] || !m.Queued
		}
	}
	assert.True(t, seen["vote"], seen)
}

func TestStepAndBackLeadFromWithinAStepToItsEnds(t *testing.T) {
	s := learning(t, "kudu-3266")
	for intent, want := range map[string]int{"step": 5, "back": 4} {
		for _, share := range []float64{-1, 0.01, 0.9} {
			do(t, s, protocol.Intent{Type: "seek", Step: number(5)}, scrubTo(share), protocol.Intent{Type: intent})
			assert.Equal(t, []any{want, want, false}, []any{s.Place().Step, s.Place().InSight, s.Place().Between},
				"%s from %v", intent, share)
		}
	}
}

func TestScrubbingIsRefusedWithoutAStep(t *testing.T) {
	for _, scene := range []string{"kudu-3266", "sandbox"} {
		s := learning(t, scene)
		assert.Nil(t, s.Scrubbed())
		assert.ErrorContains(t, s.Do(scrubTo(0.5)), "no step here")
		assert.ErrorContains(t, s.Do(protocol.Intent{Type: "scrub"}), "slider is missing")
	}
}
