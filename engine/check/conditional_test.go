package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

func TestConditionalWritesOfASimulatedRing(t *testing.T) {
	const timeout = "CasWriteTimeoutException: received 1 of 2 required responses"
	for _, c := range []struct {
		history      string // The operations do not overlap.
		outcome      check.Outcome
		linearizable bool
	}{
		{"insert 0 a → applied; insert 0 b → not applied: a; cas 0 a b → applied; read 0 → b", check.Clean, true},
		{"insert 0 a → applied; insert 0 b → applied", check.Anomaly, false},
		{"insert 0 a → applied; insert 0 b → not applied: c", check.Anomaly, false},
		{"insert 0 a → applied; read 0 → <not found>", check.Anomaly, false},
		{"insert 0 a → " + timeout + "; read 0 → <not found>; read 0 → a", check.Timeout, true},
		{"insert 0 a → " + timeout + "; insert 0 b → applied; read 0 → a", check.Anomaly, false},
		{"read 0 → <not found>; insert 0 a → UnavailableException: 2 required; read 0 → a", check.Anomaly, false},
		{"insert 0 a → applied; read 0 → UnavailableException: 2 required", check.Clean, true},
		{"insert 0 a → applied; read 0 → ReadFailureException: 1 failure", check.Timeout, true},
	} {
		var history []trace.Operation
		for i, line := range strings.Split(c.history, "; ") {
			text, result, _ := strings.Cut(line, " → ")
			o := trace.ParseOperation(text)
			o.Invoke, o.End, o.Result = trace.EventID(2*i), trace.EventID(2*i+1), result
			history = append(history, o)
		}
		assert.Equal(t, c.outcome, check.OutcomeOfOperations(history), c.history)
		assert.Equal(t, &c.linearizable, check.Linearizable(history), c.history)
	}
}
