package navigator

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/drill"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

func TestNothingThatWouldRunTheDrillAgainIsDone(t *testing.T) {
	n := learning(t, "drill&seed=1")
	hash := n.ShortState().TraceHash
	for _, x := range []script{
		{Type: "act", Text: "put x 3"}, {Type: "command", Text: "put x 3"}, {Type: "cure", Variant: drill.Revealed},
		{Type: "try", Variant: drill.Revealed},
		{Type: "beside", Variant: drill.Revealed}, {
			Type: "open", Scene: drill.ID, Acts: []protocol.Act{{After: 5, Text: "put x 3"}},
		},
		{Type: "open", Scene: drill.ID, Until: "9s"}, {Type: "answer", Cause: "pause", Node: "D", Change: "restart"},
	} {
		assert.NotEmpty(t, n.Do(x).Error, x.Type)
		assert.Equal(t, hash, n.ShortState().TraceHash)
		assert.Equal(t, &protocol.Drill{}, n.ShortState().Drill)
	}
}

func TestAnAnswerIsTriedAndThenGraded(t *testing.T) {
	t.Parallel()
	n := learning(t, "drill&seed=1")
	do(t, n, script{Type: "answer", Cause: "crash", Node: "C", Change: drill.Restart})
	assert.Empty(t, n.ShortState().Drill.Trial.Effect, "no verdict before the runs")
	countAll(t, n)
	assert.Equal(t, drill.Helps, n.ShortState().Drill.Trial.Effect)
	assert.Nil(t, n.ShortState().Drill.Revealed)

	do(t, n, script{Type: "reveal"})
	state := n.ShortState()
	assert.Equal(t, &protocol.DrillReveal{
		Truth: "C was paused.", Graded: "Right place, wrong cause. You said: C had crashed.", Lesson: "kudu-3266",
	}, state.Drill.Revealed)
	assert.Equal(t, "paused", state.Nodes[2].Process)
	assert.NotEmpty(t, n.Do(script{Type: "answer", Cause: "pause", Node: "C", Change: drill.Restart}).Error)

	do(t, n, script{Type: "open", Scene: drill.ID, Seed: 2})
	assert.Equal(t, &protocol.Drill{}, n.ShortState().Drill)
	assert.Equal(t, "kudu", n.Session().Lesson().System)
}

func TestALearnerAnswersTheDrillAndARoomNeedNot(t *testing.T) {
	n := learning(t, "drill&seed=7&at=6")
	assert.Equal(t, []string{"drill-cause"}, pressAll(t, n, "next"))
	assert.Contains(t, n.Do(script{Type: "choose", Text: "fire"}).Error, "no cause")
	do(t, n, script{Type: "choose", Text: string(drill.Nothing)})
	assert.Equal(t, screen.DrillTrial, n.ShortState().Screen, "nothing has no place, and needs no change")
	do(t, n, previous)
	assert.Equal(t, string(drill.Nothing), n.View().Question.Chosen)

	room := visit(t, present, "#scene=drill&seed=7&at=6")
	assert.Equal(t, []string{"drill-cause", "drill-solution", "remember"}, pressAll(t, room, "next"))
}

func TestNoScreenBeforeTheSolutionTellsTheFault(t *testing.T) {
	n, truth := learning(t, "drill&seed=7"), drill.Of(7).Sentence()
	told := func() string {
		text, err := json.Marshal([]any{n.State(), n.View(), n.Place().String()})
		require.NoError(t, err)
		return string(text)
	}
	for n.ShortState().Screen != screen.Solution {
		assert.NotContains(t, told(), truth)
		assert.Equal(t, n.ShortState().Screen == screen.DrillTrial, n.NextJob() != nil, "a job has the fault's script")
		require.True(t, goOn(t, n))
	}
	assert.Contains(t, told(), truth)
}

func TestChecksAreMadeInAnyOrderAndTheCauseIsNamedAtAnyTime(t *testing.T) {
	n := learning(t, "drill&seed=7")
	do(t, n, script{Type: "check", Step: new(6)}, script{Type: "check", Step: new(3)})
	assert.Equal(t, "#scene=drill&variant=default&seed=7&checks=6,3&at=3", n.Place().String())
	assert.Equal(t, 2, n.View().Progress.At)

	n = visit(t, desktop, n.Place().String())
	do(t, n, script{Type: "screen", Screen: "drill-cause"})
	var stops []int
	for _, press := range []script{previous, previous, previous, next, next, next} {
		do(t, n, press)
		stops = append(stops, n.ShortState().Step)
	}
	assert.Equal(t, []int{3, 6, 0, 6, 3, 1}, stops)

	for _, step := range []*int{nil, new(0), new(7)} {
		assert.NotEmpty(t, n.Do(script{Type: "check", Step: step}).Error)
	}
	assert.Equal(t, []int{6, 3, 1}, n.Place().Drill.Checks)
	assert.Contains(t, learning(t, "kudu-3266").Do(script{Type: "check", Step: new(1)}).Error, "only in a drill")
}

func TestTheUsefulChangeIsNamedAfterAUselessOne(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for address, want := range map[string]string{
		"drill&seed=1&cause=pause&node=A&change=restart":                   "What helps: Restart C.",
		"drill&seed=1&cause=pause&node=C&change=restart":                   "",
		"drill&seed=2&cause=nothing":                                       "What helps: Repair the link between A and C.",
		"drill&seed=4&cause=pause&node=A&change=restart":                   "",
		"drill-kudu&seed=2&cause=paused-leader&node=C&change=check-quorum": "What helps: Use read index.",
	} {
		n := learning(t, address)
		for n.NextJob() != nil {
			require.Empty(t, n.ShortState().Drill.Trial.Advice, "it is not measured yet")
			require.True(t, n.Count(func() bool { return true }))
		}
		trial := n.ShortState().Drill.Trial
		assert.Equal(t, want, trial.Advice, address)
		assert.Equal(t, want != "", trial.Useful != nil, address)
	}
}

func TestACourseEndsAfterTheThirdIncidentOfTheKuduDrill(t *testing.T) {
	assert.Equal(t, drill.LessonsID, learning(t, "drill").View().Onward.Next.ID)
	for seed, left := range map[string]int{"1": 2, "2": 1, "3": 0, "9": 0} {
		n := learning(t, "drill-kudu&screen=remember&seed="+seed)
		do(t, n, script{Type: "course", List: []string{drill.LessonsID}})
		assert.Equal(t, left, n.ShortState().Drill.Revealed.Left)
		assert.Equal(t, left == 0, n.View().Step)
	}
}
