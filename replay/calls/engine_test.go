package calls_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
)

// faultyRun runs etcd under a random schedule of writes and faults, and lets it recover.
func faultyRun(t *testing.T, seed uint64, delay string, settings ...trace.Setting) *trace.Trace {
	random := rand.New(rand.NewPCG(seed, 55))
	members := []string{"s0", "s1", "s2", "s3", "s4"}[:3+2*random.IntN(2)]
	for _, key := range []string{"prevote", "check-quorum"} {
		settings = append(settings, trace.Setting{Key: key, Value: strconv.FormatBool(random.IntN(2) == 0)})
	}
	c, err := engine.New(engine.Config{System: "etcd", Nodes: map[string][]string{"members": members, "clients": {"client"}},
		Header: trace.Header{Seed: seed}, Settings: settings, Details: true})
	require.NoError(t, err)
	do := func(text string) {
		command, err := engine.ParseCommand(text)
		require.NoError(t, err)
		_ = c.Do(command) // The cluster may refuse a command, such as the restart of a running member.
	}
	wait := func(span trace.Time) {
		until := c.Now() + span
		for next, ok := c.Next(); ok && next <= until; next, ok = c.Next() {
			c.Step()
		}
		c.Advance(until)
	}
	faults := []string{"crash A", "power-off A", "power-off leader", "restart A",
		"restart A", "restart B", "pause leader", "resume A", "isolate leader", "cut A B",
		"partition A B", "heal", "drop A B 30%", "delay A B " + delay,
		"duplicate A B 50%", "slow-disk A 300ms", "campaign A"}
	for i := range 40 {
		order := random.Perm(len(members))
		do(fmt.Sprintf("put x %d at=%s", i, members[random.IntN(len(members))]))
		wait(trace.Time(random.IntN(pick(i%2 == 0, 5_000, 900_000))))
		do(strings.NewReplacer("A", members[order[0]], "B", members[order[1]]).Replace(faults[random.IntN(len(faults))]))
	}
	do("heal")
	for _, m := range members {
		do("resume " + m)
		do("restart " + m)
		do("slow-disk " + m + " 0s")
	}
	wait(10_000_000)
	return c.Record().Trace()
}

// callsOf converts the raft messages of a run to a file of calls.
func callsOf(t *trace.Trace) []byte {
	s := script{nodes: len(t.Nodes()) - 1}
	name := func(n trace.NodeID) string { return t.Node(n).ID }
	requests, replies := map[trace.EventID]object{}, map[trace.EventID]object{}
	for i, e := range t.Events {
		id := trace.EventID(i)
		m, _ := t.Message(id)
		field := func(name string) (n int) {
			for _, a := range m.Attributes {
				if a.Name == name {
					n, _ = strconv.Atoi(a.Value)
				}
			}
			return n
		}
		request := func(kind string, args object) {
			args["term"] = e.Term
			requests[id] = object{"from": name(e.Node), "to": name(e.Peer), "type": kind, "sent_us": e.At, "args": args}
			s.lines = append(s.lines, requests[id])
		}
		isResponse := strings.HasPrefix(m.Type, "Msg") && strings.HasSuffix(m.Type, "Resp")
		switch {
		case (e.Kind == trace.Crash || e.Kind == trace.Start) && t.Node(e.Node).Kind == trace.Member:
			s.lines = append(s.lines, object{"event": e.Kind.String(), "node": name(e.Node), "at_us": e.At})
		case m.Type == "MsgVote" || m.Type == "MsgPreVote":
			request(m.Type, object{"last_log_index": field("last log index"), "last_log_term": field("last log term")})
		case m.Type == "MsgHeartbeat":
			request("Heartbeat", object{"commit": field("commit index")})
		case m.Type == "MsgApp":
			entries := []object{}
			for text := range strings.SplitSeq(m.Attributes[2].Value, ", ") {
				first, command, _ := strings.Cut(text, " ")
				if entry, ok := vocab.ParseEntryID(first); ok {
					entries = append(entries, object{"term": entry.Term, "command": command})
				}
			}
			request("AppendEntries", object{"prev_log_index": field("previous index"),
				"prev_log_term": field("previous term"), "entries": entries,
				"leader_commit": field("commit index")})
		case e.Kind == trace.Receive && replies[e.Cause] != nil && replies[e.Cause]["returned_us"] == nil:
			replies[e.Cause]["returned_us"] = e.At
		case isResponse && e.Cause != trace.NoEvent && requests[t.Events[e.Cause].Cause] != nil:
			call := requests[t.Events[e.Cause].Cause]
			// A duplicated request is written as a separate call.
			if call["reply"] != nil {
				call = object{"from": call["from"], "to": call["to"], "type": call["type"],
					"sent_us": call["sent_us"], "args": call["args"]}
				s.lines = append(s.lines, call)
			}
			call["handled_us"], replies[id] = e.At, call
			call["reply"] = object{"term": e.Term, "success": e.Kind == trace.Answer, "match_index": field("match index")}
		}
	}
	return s.text()
}

// leaders returns who led each term.
func leaders(t *trace.Trace) map[uint32]string {
	all := map[uint32]string{}
	for _, e := range t.Events {
		if e.Kind == trace.Elected {
			all[e.Term] = t.Node(e.Node).ID
		}
	}
	return all
}

// endsWithoutLeader reports whether nobody won the last campaign of a run. etcd's library resets the election timer at
// each new term. Without pre-votes, members with outdated logs can therefore keep the others from campaigning for a
// while.
func endsWithoutLeader(t *trace.Trace) bool {
	last := uint32(0)
	for _, e := range t.Events {
		if e.Kind == trace.Campaign {
			last = max(last, e.Term)
		}
	}
	return leaders(t)[last] == ""
}

// committed returns the entries that each member knows to be committed in the end.
func committed(t *trace.Trace) map[string][]vocab.EntryID {
	all, cursor := map[string][]vocab.EntryID{}, t.Cursor()
	cursor.Seek(trace.EventID(len(t.Events) - 1))
	state := new(query.Index).At(cursor)
	for _, n := range state.NodesOf(trace.Member) {
		for _, e := range state.Log(n, 1).Entries(1) {
			if e.Committed {
				all[t.Node(n).ID] = append(all[t.Node(n).ID], e.EntryID)
			}
		}
	}
	return all
}

func schedules(t testing.TB) uint64 { return testsize.Seeds(testsize.Choose[uint64](t, 5, 25)) }

func TestTheEnginesCallsShowItsLeadersAndCommitsAndNoFindingOrStall(t *testing.T) {
	t.Parallel()
	terms, entries := 0, 0
	for seed := range schedules(t) {
		run := faultyRun(t, seed+1, "400ms")
		r := judge(t, callsOf(run))
		require.Empty(t, r.Findings, "seed %d", seed+1)
		if endsWithoutLeader(run) {
			t.Logf("seed %d ends without a leader, and has %d stalls", seed+1, len(r.Stalls))
		} else {
			require.Empty(t, r.Stalls, "seed %d", seed+1)
		}
		require.Empty(t, r.Warnings(), "seed %d", seed+1)
		assert.Equal(t, leaders(run), leaders(r.Trace), "seed %d", seed+1)
		assert.Equal(t, fmt.Sprint(committed(run)), fmt.Sprint(committed(r.Trace)), "seed %d", seed+1)
		// The command run checks a saved trace in the same way.
		for _, f := range check.Findings(r.Trace) {
			require.Contains(t, []string{check.DualLeader, check.StaleLeader, check.BurntTerm},
				f.Kind, "seed %d: %s", seed+1, f.Text)
		}
		terms, entries = terms+len(leaders(run)), entries+len(committed(run)["s0"])
	}
	t.Logf("%d leaders and %d committed entries in %d schedules", terms, entries, schedules(t))
	assert.Greater(t, terms, 2*int(schedules(t)))
	assert.Greater(t, entries, 5*int(schedules(t)))
}

func TestTheEnginesCallsGiveNoFindingOrStallWhenRepliesComeVeryLate(t *testing.T) {
	t.Parallel()
	for seed := range schedules(t) {
		r := judge(t, callsOf(faultyRun(t, seed+1, "2500ms")))
		isReceipt := func(e trace.Event) bool { return e.Kind == trace.Receive }
		require.True(t, slices.ContainsFunc(r.Trace.Events, isReceipt), "seed %d has calls", seed+1)
		require.Empty(t, r.Findings, "seed %d", seed+1)
		require.Empty(t, r.Stalls, "seed %d", seed+1)
	}
}

func TestTheSameSchedulesCatchAnEngineThatAnswersBeforeItSyncs(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for seed := range schedules(t) {
		run := faultyRun(t, seed+1, "400ms", trace.Setting{Key: "sync", Value: "after-ack"})
		if r := judge(t, callsOf(run)); len(r.Findings) > 0 {
			t.Logf("seed %d: %s", seed+1, r.Verdict())
			return
		}
	}
	t.Fatal("no schedule showed a broken rule")
}

// In this schedule a deposed leader sends entries that no earlier call has shown, and they are committed later.
func TestEntriesOfALateRequestStayInItsSendersLog(t *testing.T) {
	run := faultyRun(t, 135, "400ms")
	assert.Equal(t, committed(run), committed(judge(t, callsOf(run)).Trace))
}
