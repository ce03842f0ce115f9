package raftnode

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// timing is a policy of when a member campaigns and how a leader paces its updates: kuduTiming or etcdTiming.
//
// Raft draws its election timeout from crypto/rand and takes no other source, so that timeout must never decide anything.
// Only a leader, which does not use it, gets Tick. The others get TickQuiesced, which moves the clock of raft's in-lease
// test and starts no election; the policy calls for a campaign when its own timer runs out.
type timing interface {
	configure(*raft.Config)
	// timeout is the minimum election timeout E.
	timeout() trace.Time
	// withholdsVotes reports whether a voter grants no vote for E after an update, which a lease counts on.
	withholdsVotes() bool
	// answersOldLeaders reports whether an update of an earlier term is refused even where raft ignores it.
	answersOldLeaders() bool
	// needsHeartbeats reports whether raft has to see every heartbeat and its answer, because it counts ticks between them.
	needsHeartbeats() bool
	// campaignRule says why a timer started a campaign, and after which events.
	campaignRule() (string, []trace.EventID)

	// What has happened to the member.
	started()
	reset() // raft has entered a new term or role
	campaigned()
	elected()
	acceptedUpdate()
	granted(request *pb.Message)
	voteFailed(v voteCall, to trace.NodeID, timedOut bool)

	// Timers. A policy that counts ticks ignores the first two.
	armElection(after trace.Time)
	armHeartbeat(*peer)
	armTick()
	tick()

	// periodicHeartbeat is given the heartbeats that raft makes at its ticks.
	periodicHeartbeat(p *peer, m *pb.Message)
	// mustWait reports whether an update to a peer waits for the answer to an earlier one.
	mustWait(*peer) bool
	// awaits reports whether the failure of a call concerns a peer.
	awaits(p *peer, call uint64, to trace.NodeID) bool
}

func newTiming(n *Node) timing {
	if !n.Etcd {
		return kuduTiming{n}
	}
	t := &etcdTiming{n: n, electionTicks: etcdTicks}
	if n.ElectionTicks > 0 {
		t.electionTicks = int64(n.ElectionTicks)
	}
	return t
}

// timeout is the minimum election timeout E.
func (n *Node) timeout() trace.Time { return n.timing.timeout() }

func (n *Node) tickRaft() {
	if n.raft.BasicStatus().RaftState == raft.StateLeader {
		n.raft.Tick()
	} else {
		n.raft.TickQuiesced() // deprecated, but the pinned raft has no other tick that never campaigns
	}
}

// Clock is a process's own clock, which may be off.
type Clock interface {
	Local() trace.Time
	// When returns the true time at which the clock will read local.
	When(local trace.Time) trace.Time
}

// trueClock is the clock of a member that was given none.
type trueClock struct{ Host }

func (c trueClock) Local() trace.Time              { return c.Now() }
func (trueClock) When(local trace.Time) trace.Time { return local }
