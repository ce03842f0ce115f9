package raftnode

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// timing is the policy for when a member campaigns, and for how a leader paces its updates. It is kuduTiming or
// etcdTiming.
//
// Raft draws its own election timeout from crypto/rand and accepts no other source, so a deterministic run must never
// depend on that timeout. Therefore only a leader, which does not use the timeout, gets Tick. Other members get
// TickQuiesced, which advances the clock of raft's in-lease test but starts no election. The policy starts a campaign
// when its own timer runs out.
type timing interface {
	configure(*raft.Config)
	// timeout returns the minimum election timeout, which these comments call E.
	timeout() trace.Time
	// withholdsVotes reports whether a voter grants no vote for E after an update. Clock leases depend on that.
	withholdsVotes() bool
	// answersOldLeaders reports whether the node always refuses an append or a heartbeat from an earlier term. Raft by
	// itself ignores such a message, unless pre-vote or check-quorum is on.
	answersOldLeaders() bool
	// needsHeartbeats reports whether raft must see every heartbeat and its answer, because it counts the ticks between
	// them.
	needsHeartbeats() bool
	// campaignRule explains why a timer started a campaign, and returns the events that led to it.
	campaignRule() (string, []trace.EventID)

	// These methods notify the policy of what has happened to the member.
	started()
	reset() // Raft has entered a new term or role.
	campaigned()
	elected()
	acceptedUpdate()
	granted(request *pb.Message)
	voteFailed(v voteCall, to trace.NodeID, timedOut bool)

	// These methods handle timers. A policy that counts ticks ignores armElection and armHeartbeat.
	armElection(after trace.Time)
	armHeartbeat(*peer)
	armTick()
	tick()

	// periodicHeartbeat receives each heartbeat that raft generates at a tick, and decides whether to send it.
	periodicHeartbeat(p *peer, m *pb.Message)
	// mustWait reports whether an update to a peer has to wait for the answer to an earlier update.
	mustWait(*peer) bool
	// awaits reports whether the leader is waiting for this call as an update to the peer p. It is used to find the
	// peer that a failed or refused call was for.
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

// timeout returns the minimum election timeout.
func (n *Node) timeout() trace.Time { return n.timing.timeout() }

func (n *Node) tickRaft() {
	if n.raft.BasicStatus().RaftState == raft.StateLeader {
		n.raft.Tick()
	} else {
		// TickQuiesced is deprecated, but the pinned version of raft has no other tick that never starts a campaign.
		n.raft.TickQuiesced()
	}
}

// Clock is a process's own clock, which may differ from the simulation's true time.
type Clock interface {
	Local() trace.Time
	// When returns the true time at which the clock will read local.
	When(local trace.Time) trace.Time
}

// trueClock shows the true time. It is used if Options.Clock is nil.
type trueClock struct{ Host }

func (c trueClock) Local() trace.Time              { return c.Now() }
func (trueClock) When(local trace.Time) trace.Time { return local }
