package calls_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/calls"
)

type object = map[string]any

// script writes a file of calls. Each call is over before the next is sent, unless a test moves its times.
type script struct {
	nodes, now int
	lines      []object
	test       object // test is written into the header.
}

func node(n int) string { return fmt.Sprint("s", n) }

func (s *script) call(from, to int, kind string, args, reply object) object {
	s.now += 100_000
	line := object{"id": len(s.lines), "from": node(from), "to": node(to), "type": kind, "args": args, "reply": reply,
		"sent_us": s.now, "handled_us": s.now + 10, "returned_us": s.now + 20}
	s.lines = append(s.lines, line)
	return line
}

func (s *script) vote(from, to, term, lastIndex, lastTerm int, granted bool) object {
	return s.call(from, to, "RequestVote", object{"Term": term, "LastLogIndex": lastIndex, "LastLogTerm": lastTerm},
		object{"Term": term, "VoteGranted": granted})
}

// send adds an accepted AppendEntries call, which carries one entry for each of the given terms.
func (s *script) send(from, to, term, prevIndex, prevTerm, commit int, terms ...int) object {
	entries := []object{}
	for i, t := range terms {
		entries = append(entries, object{"Term": t, "Command": 100*t + prevIndex + i})
	}
	return s.call(from, to, "AppendEntries", object{"Term": term, "PrevLogIndex": prevIndex,
		"PrevLogTerm": prevTerm, "Entries": entries, "LeaderCommit": commit},
		object{"Term": term, "Success": true})
}

func (s *script) event(kind string, n int) {
	s.now += 100_000
	s.lines = append(s.lines, object{"event": kind, "node": node(n), "at_us": s.now})
}

func lost(call object) object {
	delete(call, "handled_us")
	delete(call, "reply")
	return unreturned(call)
}

func unreturned(call object) object {
	delete(call, "returned_us")
	return call
}

func refused(call object) { call["reply"].(object)["Success"] = false }

func (s *script) text() []byte {
	var names []string
	for n := range max(3, s.nodes) {
		names = append(names, node(n))
	}
	var text strings.Builder
	for _, line := range append([]object{{"tabletop": "calls", "version": 1, "nodes": names, "test": s.test}}, s.lines...) {
		if err := json.NewEncoder(&text).Encode(line); err != nil {
			panic(err)
		}
	}
	return []byte(text.String())
}

func judge(t *testing.T, text []byte) *calls.Result {
	t.Helper()
	r, err := calls.Read(text, nil)
	require.NoError(t, err)
	return r
}

func kinds(r *calls.Result) (all []string) {
	for _, f := range r.Findings {
		all = append(all, f.Kind)
	}
	return all
}

func sample(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name + ".ndjson")
	require.NoError(t, err)
	return strings.ReplaceAll(string(text), "\r", "")
}
