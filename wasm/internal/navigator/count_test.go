package navigator

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/teaching/compare"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/impact"
	"tabletop/wasm/internal/lesson"
	"tabletop/wasm/internal/protocol"
)

func TestTheCensusCountsWhatARunEndsAs(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	n := learning(t, "kudu-3266&set=client:connected")
	do(t, n, script{Type: "learn", On: false})
	require.True(t, n.NextJob().Idle)
	require.True(t, n.Count(func() bool { return false }))
	assert.Equal(t, 1, lesson.Census(n.Session(), n.Page.Counter).Done, "a slice has at least one seed")
	assert.Contains(t, lesson.Census(n.Session(), n.Page.Counter).Settings, "machine slow-build")

	countAll(t, n)
	anomalies := 0
	for seed := uint64(1); seed <= 1000; seed++ {
		sample, err := n.Session().Tree.Scene.Measure(scenes.Options{Seed: seed, Settings: n.Session().Tree.Scene.Knob.With})
		require.NoError(t, err)
		if sample.Outcome == n.Session().Data().Run.Outcome {
			anomalies++
		}
	}
	assert.Equal(t, anomalies, lesson.Census(n.Session(), n.Page.Counter).Same)

	do(t, n, script{Type: "cure", Variant: "read-index"})
	assert.Equal(t, "160 of 200 runs", n.ShortState().Cure.Original.Share, "a cure uses the same seeds, and only its first")
	do(t, n, script{Type: "learn", On: false})
	assert.Zero(t, lesson.Census(n.Session(), n.Page.Counter).Done, "another variant has a count of its own")
	assert.Nil(t, lesson.Census(learning(t, "sandbox").Session(), n.Page.Counter))
}

// Step picks a lesson's cures from a single run of each variant, so the full counts must agree with that.
func TestTheCuresThatStepShowsAreThoseThatTheCountsConfirm(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	cures := 0
	for _, sc := range scenes.Outlines() {
		sampled := sc.ID == "kudu-3266" || sc.ID == "cassandra-echo-race" || testsize.Takes(sc.ID, 12)
		if sc.Sandbox || sc.Kind == scenes.Recorded || !sampled {
			continue
		}
		n := learning(t, sc.ID)
		lesson, err := n.Session().Tree.Scene.Run(scenes.Options{})
		require.NoError(t, err)
		require.True(t, lesson.AsDocumented, sc.ID)
		for _, v := range lesson.Scene.Changes() {
			variant := v.ID
			do(t, n, script{Type: "cure", Variant: variant})
			countAll(t, n)
			bad := func(side protocol.Side) int {
				return len(slices.DeleteFunc(side.Bad, func(bad bool) bool { return !bad }))
			}
			counted := impact.Of(bad(n.ShortState().Cure.Original), bad(n.ShortState().Cure.Changed), compare.PairRuns)
			isTooRare := counted == impact.Unclear || counted == impact.NotNeeded
			if isTooRare && slices.Contains(curesOf(t, n), variant) {
				counted = impactOnARareFailure(t, n.Session().Tree.Scene, variant)
			}
			if counted == impact.Cures {
				cures++
			}
			assert.Equal(t, counted == impact.Cures && !v.Luck, slices.Contains(curesOf(t, n), variant),
				"%s %s", sc.ID, variant)
		}
	}
	assert.Positive(t, cures)
}

// impactOnARareFailure counts ten times the page's seeds.
func impactOnARareFailure(t *testing.T, sc *scenes.Scene, variant string) impact.Impact {
	const runs = 10 * compare.PairRuns
	without, err := compare.Count(sc, scenes.Options{}, 1, runs)
	require.NoError(t, err)
	with, err := compare.Count(sc, scenes.Options{Variant: variant}, 1, runs)
	require.NoError(t, err)
	return impact.Of(without.Bad(), with.Bad(), runs)
}

func TestWorkersShareTheSeedsAndFinishInAnyOrder(t *testing.T) {
	testsize.NeedsFull(t)
	n := learning(t, "keeping-copies&cure=ask-majority")
	var running []*protocol.Job
	seeds := 0
	for job := n.NextJob(); job != nil; job = n.NextJob(running...) {
		running = append(running, job)
		seeds += job.Seeds
	}
	assert.Equal(t, 2*compare.PairRuns, seeds, "no seed is given out twice")

	for i, job := range slices.Backward(running) {
		var err error
		job.Results, err = compare.Count(n.Session().Tree.Scene, scenes.Options{Variant: job.Variant}, job.First, job.Seeds)
		require.NoError(t, err)
		do(t, n, script{Type: "counted", Job: job})
		assert.Nil(t, n.NextJob(running[:i]...))
	}
	alone := learning(t, "keeping-copies&cure=ask-majority")
	countAll(t, alone)
	assert.Equal(t, alone.ShortState().Cure, n.ShortState().Cure)
}
