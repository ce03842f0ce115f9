package cassandra_test

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
)

// These are the ways in which a request can fail, in the order of the columns of calibration.md.
const (
	unanswered = iota
	timedOutAtCoordinator
	refused
	kindsOfFailure
)

type failures [kindsOfFailure]int

// count takes a result of the model or of the Java driver, which use the same names for exceptions.
func (f *failures) count(result string) {
	switch {
	case result == vocab.ResultTimedOut, strings.HasPrefix(result, "OperationTimedOut"):
		f[unanswered]++
	case strings.Contains(result, "WriteTimeout"):
		f[timedOutAtCoordinator]++
	case strings.HasPrefix(result, "Unavailable"), strings.HasPrefix(result, "NoHostAvailable"):
		f[refused]++
	}
}

func recordedFailures(t *testing.T, recording string) (f failures) {
	lines, err := os.ReadFile(capturetest.Path(t, "trials/cassandra/"+recording+"/truth.ndjson"))
	require.NoError(t, err)
	for line := range bytes.Lines(lines) {
		var request struct{ Client, Result string }
		require.NoError(t, json.Unmarshal(line, &request))
		if request.Client == "alice" {
			f.count(request.Result)
		}
	}
	return f
}

func medianFailures(t *testing.T, faults string) (median failures) {
	var counts [kindsOfFailure][]int
	for seed := range testsize.ForRelease[uint64](5, 41) {
		r := start(t, seed+1, "n1 n2 n3", "n4=2305843009213693952", "ring-delay=30s")
		r.do("workload 1; wait 20s; " + faults + "; wait 20s")
		var f failures
		for _, o := range r.operations() {
			f.count(o.Result)
		}
		for kind, count := range f {
			counts[kind] = append(counts[kind], count)
		}
	}
	for kind, all := range counts {
		median[kind] = slices.Sorted(slices.Values(all))[len(all)/2]
	}
	return median
}

func TestCalibrationOfFailedRequests(t *testing.T) {
	testsize.NeedsFull(t)
	for _, plan := range []struct {
		recording, faults string
		// bootSeconds is how long a real process needed to start while it was missed. The model's need no time.
		bootSeconds int
	}{
		{recording: "pause", faults: "pause n3; wait 25s; resume n3"},
		// The model's n4 is started at the moment when the real one announced itself.
		{recording: "join-paused", faults: "pause n3; wait 49s; join n4; wait 95s; resume n3"},
		{
			recording: "two-down", bootSeconds: 19,
			faults: "crash n3; wait 5400ms; crash n2; wait 30200ms; restart n2; wait 35s; restart n3",
		},
	} {
		recorded, model := recordedFailures(t, plan.recording), medianFailures(t, plan.faults)
		t.Logf("%s: recorded %v, model %v", plan.recording, recorded, model)
		require.NotZero(t, recorded)
		model[refused] += plan.bootSeconds
		for kind := range recorded {
			assert.InDelta(t, recorded[kind], model[kind], float64(1+recorded[kind]/8), "%s, column %d", plan.recording, kind)
		}
	}
}
