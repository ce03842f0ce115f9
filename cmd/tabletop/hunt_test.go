package main

import (
	"encoding/json"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/hunt"
	"tabletop/scenes"
)

func TestHunt(t *testing.T) {
	status, stdout, stderr := call("hunt", "kudu-3266", "--seeds", "60", "--from", "4300", "--json")
	require.Equal(t, exitOK, status, stderr)
	var r scenes.HuntReport
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	assert.Equal(t, 60, r.Runs)
	assert.Equal(t, r.Runs, r.Anomalies+r.Timeouts+r.Clean)
	assert.Contains(t, r.AnomalySeeds, uint64(4334), "the scene's own seed lies in the range")
	assert.Equal(t, r.Anomalies, r.NotLinearizable)
	assert.Zero(t, r.Disagreements)
	assert.Equal(t, r.Measures.StaleReads, r.Anomalies)

	_, whole, _ := call("hunt", "kudu-3266", "--seeds", "60", "--from", "4300", "--json", "--check")
	var checked scenes.HuntReport
	require.NoError(t, json.Unmarshal([]byte(whole), &checked))
	r.WallUS, checked.WallUS = 0, 0
	assert.Equal(t, r, checked, "a whole trace and an outline of it are worth the same, and no invariant is broken")

	status, stdout, _ = call("hunt", "kudu-3266", "--seeds", "20", "--set", "client-delay=1s")
	assert.Equal(t, exitOK, status, "a hunt that finds nothing is no failure")
	assert.Contains(t, stdout, "anomalies 0 (0.0 %)")
	for _, args := range [][]string{{"hunt"}, {"hunt", "none"}, {"hunt", "kudu-3266", "--seeds", "0"},
		{"hunt", "kudu-3266", "--set", "machine=fast"}, {"hunt", "kudu-3266", "--variant", "none"}} {
		status, _, stderr := call(args...)
		assert.Equal(t, exitUsage, status, args)
		assert.NotEmpty(t, stderr)
	}
}

func TestAHuntFindsTheSameOnAnyNumberOfProcessors(t *testing.T) {
	sc, err := scenes.Find("kudu-3266")
	require.NoError(t, err)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(3))
	for _, seeds := range []uint64{1, 41} {
		job := hunt.Job{From: 4300, Seeds: seeds}
		want, err := hunt.InProcess(sc, job, func(int) {})
		require.NoError(t, err)
		got, err := hunt.All(sc, job, nil)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}
