package check_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// versionedCall is a call on a register with versions. A value of -1 means nil, a version of -1 is not reported, and a
// ret of -1 means that the call got no answer.
type versionedCall struct {
	verb                           string
	old, value, version, call, ret int
}

// explains reports whether some order of the calls is valid. It tries every order, and may leave out any unanswered
// call.
func explains(calls []versionedCall, value, version int) bool {
	if !slices.ContainsFunc(calls, func(c versionedCall) bool { return c.ret >= 0 }) {
		return true
	}
	for i, c := range calls {
		after, next := c.value, version+1
		if c.verb == "read" {
			after, next = value, version
		}
		switch {
		case slices.ContainsFunc(calls, func(d versionedCall) bool { return d.ret >= 0 && d.ret < c.call }):
		case c.verb == "read" && c.value >= 0 && c.value != value, c.verb == "cas" && c.old != value:
		case c.ret >= 0 && c.version >= 0 && c.version != next:
		case explains(slices.Delete(slices.Clone(calls), i, i+1), after, next):
			return true
		}
	}
	return false
}

func versionedTrace(calls []versionedCall) *trace.Trace {
	b := trace.NewBuilder(trace.Header{})
	client := b.AddNode(trace.Node{ID: "c", Kind: trace.Client})
	emit := func(at int, kind trace.Kind, number int, text string) {
		b.Emit(trace.Event{At: trace.Time(at), Kind: kind, Node: client, Index: uint64(number),
			Text: b.Intern(text), Cause: trace.NoEvent, Prov: trace.Logged})
	}
	emit(0, trace.Note, 0, check.StartNote("read k"))
	for at := range 40 {
		for i, c := range calls {
			text, result := fmt.Sprint("write k ", c.value), "OK"
			switch {
			case c.verb == "cas":
				text = fmt.Sprint("cas k ", c.old, c.value)
			case c.verb == "read" && c.value < 0:
				text, result = "read k", check.NilRead
			case c.verb == "read":
				text, result = "read k", fmt.Sprint(c.value)
			}
			if c.version >= 0 {
				result = check.WithVersion(result, int64(c.version))
			}
			if c.call == at {
				emit(at, trace.Invoke, i+1, text)
			} else if c.ret == at {
				emit(at, trace.Return, i+1, result)
			}
		}
	}
	return b.Trace()
}

func TestJepsenRegistersAgainstEveryOrder(t *testing.T) {
	random, passed := rand.New(rand.NewPCG(1, 2)), 0
	runs := testsize.Choose(t, 500, 5000)
	for range runs {
		calls := make([]versionedCall, 1+random.IntN(10))
		for i := range calls {
			c := versionedCall{verb: []string{"read", "write", "write", "cas"}[random.IntN(4)],
				old: random.IntN(3), value: random.IntN(3), version: -1, call: 2 * i}
			c.ret = c.call + 1 + 2*random.IntN(4)
			if i > 0 && random.IntN(3) == 0 {
				c.ret = -1
			}
			if random.IntN(2) == 0 {
				c.version = i/2 + random.IntN(2)
			}
			if c.verb == "read" {
				c.value = random.IntN(4) - 1
			}
			calls[i] = c
		}
		want := explains(calls, -1, 0) || explains(calls, 0, 0)
		report := check.Check(versionedTrace(calls))
		require.Equal(t, &want, report.Linearizable, "%+v", calls)
		if want {
			passed++
			require.Empty(t, report.Findings, "%+v", calls)
			needsZero := slices.ContainsFunc(report.Caveats,
				func(c check.Caveat) bool { return c.Kind == check.InitialValue })
			require.Equal(t, !explains(calls, -1, 0), needsZero, "%+v", calls)
		}
	}
	require.Greater(t, min(passed, runs-passed), runs/10, "both verdicts must be common")
}
