package unittest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/replay/internal/calls/callfile"
	"tabletop/replay/internal/calls/infer"
)

// rpc is a call to s1 that is answered at once.
type rpc struct{ from, name, args, reply string }

func vote(from, name string, term int, granted bool) rpc {
	return rpc{from, name, fmt.Sprintf(`"Term":%d`, term), fmt.Sprintf(`"VoteGranted":%t`, granted)}
}

// appendOne returns an AppendEntries with the first entry of the log, which is of the leader's term.
func appendOne(from string, term, commit int, success bool) rpc {
	args := fmt.Sprintf(`"Term":%d,"PrevLogIndex":0,"LeaderCommit":%d,"Entries":[{"Term":%[1]d}]`, term, commit)
	return rpc{from, "AppendEntries", args, fmt.Sprintf(`"Success":%t`, success)}
}

// inferredAt returns the kinds of the events that the calls imply at a node.
func inferredAt(t *testing.T, node string, calls []rpc) (kinds []trace.Kind) {
	t.Helper()
	lines := []string{`{"tabletop":"calls","version":1,"nodes":["s0","s1","s2"]}`}
	for i, c := range calls {
		const form = `{"from":%q,"to":"s1","type":%q,"sent_us":%d,"returned_us":%d,"args":{%s},"reply":{%s}}`
		lines = append(lines, fmt.Sprintf(form, c.from, c.name, 10*i, 10*i+1, c.args, c.reply))
	}
	f, err := callfile.Read([]byte(strings.Join(lines, "\n")), nil)
	require.NoError(t, err)
	built := infer.Trace(f, f.Moments(), infer.Losses{}).Trace
	for _, e := range built.Events {
		if e.Prov == trace.Inferred && e.Kind != trace.Note && e.Node == built.Lookup(node) {
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}

func TestWhatCallsImplyOfANode(t *testing.T) {
	for name, c := range map[string]struct {
		node  string
		calls []rpc
		want  []trace.Kind
	}{
		"a candidate that sends entries has won": {"s0",
			[]rpc{vote("s0", "RequestVote", 1, true), appendOne("s0", 1, 0, true)},
			[]trace.Kind{trace.Campaign, trace.Elected, trace.Append}},
		"a granted vote raises the voter's term": {"s1",
			[]rpc{vote("s0", "RequestVote", 1, true)},
			[]trace.Kind{trace.TermAdvanced, trace.Vote}},
		"a refused vote need not": {"s1", []rpc{vote("s0", "RequestVote", 1, false)}, nil},
		"a pre-vote does not":     {"s1", []rpc{vote("s0", "PreVote", 1, true)}, nil},
		"a follower stores and commits what it accepts": {"s1",
			[]rpc{appendOne("s0", 1, 1, true)},
			[]trace.Kind{trace.TermAdvanced, trace.LeaderKnown, trace.Append, trace.Commit}},
		"a follower that refuses only learns of the leader": {"s1",
			[]rpc{appendOne("s0", 1, 1, false)},
			[]trace.Kind{trace.TermAdvanced, trace.LeaderKnown}},
		"a conflicting entry is replaced": {"s1",
			[]rpc{appendOne("s0", 1, 0, true), appendOne("s2", 2, 0, true)},
			[]trace.Kind{trace.TermAdvanced, trace.LeaderKnown, trace.Append,
				trace.TermAdvanced, trace.LeaderKnown, trace.Truncate, trace.Append}},
		"a late request of an old term changes nothing": {"s0",
			[]rpc{vote("s0", "RequestVote", 2, false), appendOne("s0", 1, 0, false)},
			[]trace.Kind{trace.Campaign}},
	} {
		assert.Equal(t, c.want, inferredAt(t, c.node, c.calls), name)
	}
}

func TestCommandText(t *testing.T) {
	for command, want := range map[string]string{
		`101`:                   "101",
		`"set x"`:               "set x",
		strings.Repeat("é", 20): strings.Repeat("é", 20),
		strings.Repeat("é", 99): strings.Repeat("é", 19) + "…",
	} {
		assert.Equal(t, want, infer.CommandText([]byte(command)))
	}
}
