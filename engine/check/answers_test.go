package check_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

func TestAnswersAgreeWithTheWholeHistoryAtEveryEvent(t *testing.T) {
	requests := []string{"create t", "open t", "delete t", "write t 1", "scan t", "get t", "write k 1", "write k 2", "get k", "put k = 2",
		"key c", "incr k"}
	results := []string{"OK", "OK", "NotFound", "TimedOut", "1", "2", "read 1", "read 2"}
	testsize.Check(t, func(t *rapid.T) {
		s := newStage()
		var answers check.Answers
		var open []trace.EventID
		for now := range trace.Time(40) {
			if i := rapid.IntRange(-1, len(open)-1).Draw(t, "answered"); i < 0 {
				request := s.Intern(rapid.SampledFrom(requests).Draw(t, "request"))
				open = append(open, s.at(now, trace.Invoke, s.client, trace.Event{Index: uint64(now), Text: request}))
			} else {
				result := s.Intern(rapid.SampledFrom(results).Draw(t, "result"))
				s.Emit(trace.Event{At: now, Kind: trace.Return, Node: s.client, Cause: open[i], Digest: 1, Text: result})
				open = slices.Delete(open, i, i+1)
			}
			if rapid.Bool().Draw(t, "asked") {
				soFar := s.Snapshot(now)
				require.Equal(t, check.OutcomeOfOperations(trace.Operations(soFar)) == check.Anomaly, answers.Contradict(soFar))
			}
		}
	})
}
