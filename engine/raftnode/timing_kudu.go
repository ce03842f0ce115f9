package raftnode

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// kuduTiming is Kudu's (raft_consensus.cc). Raft draws every timeout from [E, 2E); Kudu detects a failure exactly E after the
// last accepted update, and the follower that noticed last wins. A leader has a heartbeat timer and one update under way for
// each peer.
type kuduTiming struct{ n *Node }

func (kuduTiming) configure(c *raft.Config) {
	c.ElectionTick, c.HeartbeatTick, c.MaxInflightMsgs = electionTicks, ticksPerHeartbeat, 1
}

func (k kuduTiming) timeout() trace.Time   { return missed * k.n.Heartbeat }
func (kuduTiming) withholdsVotes() bool    { return true }
func (kuduTiming) answersOldLeaders() bool { return true } // with INVALID_TERM
func (k kuduTiming) needsHeartbeats() bool { return k.n.CheckQuorum }

func (kuduTiming) campaignRule() (string, []trace.EventID) {
	return "A voter campaigns when its election timer runs out", nil
}

func (k kuduTiming) started() {
	n := k.n
	// A sole voter has no other leader to wait for (RaftConsensus::Start). Its very first start keeps the short random wait
	// of every new member, on which the runs of stored scenes depend.
	isFirstStart := n.term == 0 && n.Generation == 0
	switch {
	case n.isSoleVoter() && !isFirstStart:
		k.armElection(0)
	case n.term == 0:
		k.armElection(n.Random.Between(0, n.Heartbeat-1))
	default:
		k.armElection(n.Random.Around(k.timeout()))
	}
}

func (kuduTiming) reset() {}

// campaigned stops the failure detector, a one-shot timer, until the election is decided.
func (k kuduTiming) campaigned() {
	k.n.drawn = k.n.backoff()
	k.n.disarmElection()
}

// elected ends failure detection, and votes for anybody.
func (k kuduTiming) elected() {
	k.n.withhold, k.n.failed = forever, 0
	k.n.disarmElection()
}

func (k kuduTiming) acceptedUpdate() {
	k.n.withhold = k.n.heard + k.timeout()
	k.armElection(k.timeout())
}

// granted snoozes the voter's own detector, if it runs, even for a pre-vote.
func (k kuduTiming) granted(*pb.Message) {
	if k.n.detecting {
		k.armElection(k.n.backoff())
	}
}

// voteFailed makes a call that timed out once more, after which it counts as a no. One that was refused counts at once.
func (k kuduTiming) voteFailed(v voteCall, to trace.NodeID, timedOut bool) {
	if n := k.n; timedOut && !v.again {
		n.asked = append(n.asked, voteCall{call: n.host.Call(to, Request{v.message}, n.drawn), message: v.message, again: true})
	} else {
		n.step(deny(v.message))
	}
}

func (k kuduTiming) armElection(after trace.Time) {
	n := k.n
	if !n.votes {
		return // nobody would vote for it
	}
	at := n.Clock.Local() + after
	n.detecting = true
	n.host.Arm(Timer{Kind: ElectionTimer}, at)
	n.record(trace.FieldTimer, uint64(n.Clock.When(at)))
}

func (k kuduTiming) armHeartbeat(p *peer) {
	n := k.n
	n.host.Arm(Timer{Kind: HeartbeatTimer, Peer: p.id}, n.Clock.Local()+n.Phases.For(uint64(p.id)).Around(n.Heartbeat))
}

// armTick keeps raft's clock going only while something reads it: check-quorum, its in-lease test, and the end of a transfer
// that fails.
func (k kuduTiming) armTick() {
	if n := k.n; n.CheckQuorum || n.raft.BasicStatus().LeadTransferee != 0 {
		n.host.Arm(Timer{Kind: TickTimer}, n.Clock.Local()+n.Heartbeat/ticksPerHeartbeat)
	}
}

func (k kuduTiming) tick() {
	n := k.n
	if n.role != trace.Leader && n.Clock.Local()-n.heard >= k.timeout() {
		return // a follower's lease is over E after its last leader contact
	}
	n.tickRaft()
	k.armTick()
	n.advance()
}

// periodicHeartbeat drops it: the peer's own timer sends one.
func (kuduTiming) periodicHeartbeat(*peer, *pb.Message) {}

// mustWait also holds what raft sends on reading an answer behind an append that waited for that answer: the peer would refuse
// an update that builds on entries it has not got.
func (kuduTiming) mustWait(p *peer) bool {
	return p.outstanding || slices.ContainsFunc(p.held, isAppend)
}

func (kuduTiming) awaits(p *peer, call uint64, _ trace.NodeID) bool {
	return p.outstanding && p.call == call
}
