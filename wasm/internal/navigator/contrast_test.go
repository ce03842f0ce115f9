package navigator

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// leaders names the main group's leaders in order, up to an event.
func leaders(run *scenes.Run, by trace.EventID) string {
	var names []string
	for _, e := range run.Trace.Events[:by+1] {
		serves := e.Kind == trace.Ready || e.Kind == trace.Elected && run.Scene.System != "kudu"
		if serves && e.Group == run.Trace.MainGroup() {
			names = append(names, run.Trace.Node(e.Node).ID)
		}
	}
	return strings.Join(slices.Compact(names), " ")
}

func TestKnobsKeepTheLessonsRolesAndTheirRacersAgreeWithTheOutcome(t *testing.T) {
	for _, sc := range scenes.Catalogue() {
		if sc.Knob == nil {
			continue
		}
		t.Run(sc.ID, func(t *testing.T) {
			testsize.NeedsFullExcept(t, "kudu-3266")
			t.Parallel()
			n := learning(t, sc.ID)
			lesson := n.Session().Data().Run
			check := func(value string) {
				run := n.Session().Data().Run
				assert.True(t, run.Roles.Match(lesson.Roles), "%s: %v", value, run.Roles)
				taught := leaders(lesson, trace.EventID(len(lesson.Trace.Events)-1))
				stop := run.KnobStop() - 1
				drawn := run.StopEvents()[stop] - run.Stops[stop].Focus().Moved
				assert.Contains(t, taught, leaders(run, drawn), value)
				if winner, found := n.stage.Race.Race.Winner(); found {
					assert.Equal(t, run.Bad, winner == 0, "%s, seed %d: %v", value, run.Seed, n.View().Race.Sentences)
				}
			}
			for _, value := range sc.Knob.Values {
				do(t, n, script{Type: "knob", Value: value})
				check(value)
			}
			// Without roles, no seed can assign them differently.
			if !testsize.IsRelease() || len(lesson.Roles) == 0 {
				return
			}
			countAll(t, n)
			for _, value := range sc.Knob.Values {
				do(t, n, script{Type: "knob", Value: value})
				check(value)
				if other := n.ShortState().Knob.Other; other != 0 {
					do(t, n, script{Type: "knob", Value: value, Seed: other})
					check(value)
				}
			}
		})
	}
}

func TestTheKnobAndTheCuresCountTheSameRuns(t *testing.T) {
	testsize.NeedsFull(t)
	n, roles := learning(t, "kudu-3266&cure=clock-lease"), learning(t, "kudu-3266").Session().Data().Roles
	countAll(t, n)
	cure := n.ShortState().Cure
	assert.Contains(t, cure.Price, "assumes that the leader's clock")
	bad := slices.DeleteFunc(cure.Original.Bad[:100], func(bad bool) bool { return !bad })
	do(t, n, script{Type: "knob", Value: "0s"})
	for n.ShortState().Knob.Bars[0].Runs < compare.KnobRuns {
		require.True(t, n.Count(func() bool { return true }))
	}
	assert.Len(t, bad, n.ShortState().Knob.Bars[0].Bad)

	for _, change := range n.Session().Tree.Scene.Changes() {
		do(t, n, script{Type: "cure", Variant: change.ID})
		assert.True(t, shownCure(n).Original.Run.Bad, change.ID)
		assert.True(t, shownCure(n).Changed.Run.Roles.Match(roles), change.ID)
		assert.Equal(t, n.Session().Tree.Scene.Knob.WithText, n.ShortState().Cure.Conditions)
	}
	do(t, n, script{Type: "cure", Variant: "read-index", Seed: 1})
	assert.Equal(t, "In this run B has the role that A has in the lesson.", n.ShortState().Cure.Conditions)
}
