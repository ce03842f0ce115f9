package raftnode

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// This test sends random requests to a voter in random states. Every reason for a refusal, in the trace and on the
// answer, must be true of raft's own state before the request.
func TestReasonsAgreeWithRaftsState(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		g := newGroup(t, Options{PreVote: true, Etcd: seed%2 == 0, Reads: ReadMode(seed % 3)})
		voter := g.nodes[1]
		heard, started := -forever, g.now
		for range 30 {
			g.now += trace.Time(random.IntN(1_500_000))
			if random.IntN(10) == 0 {
				voter.start()
				heard, started = -forever, g.now
			}
			before := voter.node.raft.BasicStatus()
			term, vote := before.HardState.GetTerm(), before.HardState.GetVote()
			last, lastTerm := voter.disk.lastEntry()
			near := func(v uint64) *uint64 { return new(max(v+random.Uint64N(3), 1) - 1) }
			m := &pb.Message{Type: []pb.MessageType{pb.MsgVote, pb.MsgPreVote, pb.MsgApp}[random.IntN(3)].Enum(),
				From: new(2 + random.Uint64N(2)), To: new(uint64(1)), Term: new(max(1, *near(term))), Index: near(last),
				LogTerm: near(lastTerm)}
			if m.GetType() == pb.MsgApp {
				m.Entries = []*pb.Entry{{Term: m.Term, Index: new(m.GetIndex() + 1)}}
			}
			holds := map[string]bool{
				"leader is alive":       g.now-heard < voter.node.timeout(),
				"just restarted":        heard < 0 && g.now-started < voter.node.timeout(),
				"its term is newer":     term > m.GetTerm(),
				"term is " + utoa(term): term > m.GetTerm(),
				"already voted":         term == m.GetTerm() && vote != 0 && vote != m.GetFrom(),
				"follows a leader":      term == m.GetTerm() && before.Lead != 0,
				"its log is newer":      lastTerm > m.GetLogTerm() || lastTerm == m.GetLogTerm() && last > m.GetIndex(),
				"log does not match":    m.GetIndex() > last || voter.disk.termAt(m.GetIndex()) != m.GetLogTerm(),
				"vote denied":           m.GetType() != pb.MsgApp,
			}
			from := g.record.Len()
			answer, answered := voter.node.Handle(nodeOf(m.GetFrom()), Request{m})
			var reasons []string
			if kind, name, _ := answer.Describe(Request{m}); answered && kind == trace.Refusal {
				reasons = append(reasons, name)
			}
			for _, e := range g.record.Events()[from:] {
				if e.Kind == trace.VoteDenied {
					reasons = append(reasons, g.record.Text(e.Text))
				}
			}
			for _, reason := range reasons {
				require.True(t, holds[reason], "seed %d: %q for %v in %v", seed, reason, m, before)
				seen[reason] = true
			}
			if m.GetType() == pb.MsgApp && m.GetTerm() >= term {
				heard = g.now
			}
		}
	}
	all := []refusal{
		leaderAlive, justRestarted, staleTerm, alreadyVoted, followsLeader, staleLog, "log does not match", "term is 2",
	}
	for _, reason := range all {
		require.True(t, seen[string(reason)], "%q never occurred", reason)
	}
}
