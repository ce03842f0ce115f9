package seedcache

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

var scene = &scenes.Scene{Text: "a scene that is never run"}

// finished returns a job whose runs go wrong as given.
func finished(first uint64, bad ...bool) *protocol.Job {
	job := Demand{Scene: scene}.job(scenes.Options{})
	job.First, job.Seeds = first, len(bad)
	for _, b := range bad {
		job.Results = append(job.Results, scenes.Result{Bad: b})
	}
	return job
}

func TestOnlySeedsWithoutAGapAreCounted(t *testing.T) {
	c := Counter{}
	for _, step := range []struct {
		name      string
		job       *protocol.Job
		runs, bad int
	}{
		{"later seeds wait", finished(3, true, false), 0, 0},
		{"the gap is filled", finished(1, true, true), 4, 3},
		{"repeated seeds count once", finished(4, false, true), 5, 4},
	} {
		require.NoError(t, c.Add(step.job))
		counts := c.Of(scene, scenes.Options{}, 100)
		assert.Equal(t, []int{step.runs, step.bad}, []int{len(counts), counts.Bad()}, step.name)
	}
	assert.Len(t, c.Of(scene, scenes.Options{}, 2), 2)
	assert.Empty(t, c.Of(scene, scenes.Options{Variant: "other"}, 100))
	assert.Empty(t, c.AtKnob(scene, scenes.Options{}), "a knob's runs are counted separately")
	assert.Error(t, c.Add(nil))
	assert.Error(t, c.Add(finished(0, true)))
}

func TestJobsGrowAndAlternateBetweenCounts(t *testing.T) {
	type span struct {
		variant string
		first   uint64
		seeds   int
	}
	c, demand := Counter{}, Demand{Scene: scene, Options: []scenes.Options{{Variant: "a"}, {Variant: "b"}}, Runs: 130}
	var running []*protocol.Job
	var got, want []span
	for job := c.NextJob(demand, nil); job != nil; job = c.NextJob(demand, running) {
		require.Less(t, len(running), 50)
		running, got = append(running, job), append(got, span{job.Variant, job.First, job.Seeds})
	}
	first := uint64(1)
	for _, seeds := range []int{10, 10, 20, 40, 40, 10} {
		want = append(want, span{"a", first, seeds}, span{"b", first, seeds})
		first += uint64(seeds)
	}
	assert.Equal(t, want, got)
	assert.Equal(t, running[0], c.NextJob(demand, running[1:]), "the seeds of a lost job are given out again")
}
