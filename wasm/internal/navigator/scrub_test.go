package navigator

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/chapter"
)

func scrubTo(share float64) script { return script{Type: "scrub", Slider: &share} }

func TestScrubbingStaysWithinEachStepOfTheCourse(t *testing.T) {
	steps := 0
	for _, id := range testsize.Sample(t, chapter.CorePath(), 2) {
		s := inLearn(t, id)
		for stop := 1; !s.Session().Data().Growing() && stop <= len(s.Session().Data().Stops); stop++ {
			seekPosition(t, s, stop-1)
			before := s.ShortState()
			seekPosition(t, s, stop)
			end := s.ShortState()
			if s.Session().Transport.Scrubbed() == nil {
				require.Equal(t, before.AtUs, end.AtUs, "%s: time passes on the way to stop %d", id, stop)
				continue
			}
			require.True(t, s.Session().Data().Stops[stop-1].Occurred, "%s, stop %d", id, stop)
			steps++
			for part := range 10 {
				share := float64(part) / 10
				mustDo(t, s, scrubTo(share))
				at := s.ShortState()
				require.Equal(t, []any{end.InSight, share}, []any{at.InSight, *s.Session().Transport.Scrubbed()}, "%s, stop %d", id, stop)
				eventFits := before.Event <= at.Event && at.Event < end.Event
				timeFits := before.AtUs <= at.AtUs && at.AtUs <= end.AtUs
				require.True(t, eventFits && timeFits, "%s, stop %d at %v", id, stop, share)
				before = at
			}
			mustDo(t, s, scrubTo(1))
			require.Equal(t, end, s.ShortState())
		}
	}
	assert.Greater(t, steps, testsize.Choose(t, 10, 50))
}

func TestScrubbingLeavesRoomForMessages(t *testing.T) {
	s := inLearn(t, "raft-leader-election")
	mustDo(t, s, script{Type: "seek", Step: number(15)})
	// The step takes over a second, and a vote is on the wire for a few milliseconds of it.
	seen := map[string]bool{}
	for part := range 50 {
		mustDo(t, s, scrubTo(float64(part)/50))
		for _, m := range s.Session().Display.Messages() {
			seen[m.Label] = seen[m.Label] || !m.Queued
		}
	}
	assert.True(t, seen["vote"], seen)
}

func TestStepAndBackLeadFromWithinAStepToItsEnds(t *testing.T) {
	s := inLearn(t, "kudu-3266")
	for intent, want := range map[string]int{"step": 5, "back": 4} {
		for _, share := range []float64{-1, 0.01, 0.9} {
			mustDo(t, s, script{Type: "seek", Step: number(5)}, scrubTo(share), script{Type: intent})
			assert.Equal(t, []any{want, want, false}, []any{s.ShortState().Step, s.ShortState().InSight, s.ShortState().Between},
				"%s from %v", intent, share)
		}
	}
}

func TestScrubbingIsRefusedWithoutAStep(t *testing.T) {
	for _, scene := range []string{"kudu-3266", "sandbox"} {
		s := inLearn(t, scene)
		assert.Nil(t, s.Session().Transport.Scrubbed())
		assert.ErrorContains(t, s.try(scrubTo(0.5)), "no step here")
		assert.ErrorContains(t, s.try(script{Type: "scrub"}), "slider is missing")
	}
}
