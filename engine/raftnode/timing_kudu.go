package raftnode

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// kuduTiming follows Kudu's rules for elections and heartbeats (raft_consensus.cc). Unlike in Raft, the election
// timeout is not random: a follower campaigns a fixed time after it last heard from the leader, and until then it
// grants no vote. So the follower that times out last wins the election. A leader has a heartbeat timer for each peer,
// and at most one update under way to it.
type kuduTiming struct{ n *Node }

func (kuduTiming) configure(c *raft.Config) {
	c.ElectionTick, c.HeartbeatTick, c.MaxInflightMsgs = electionTicks, ticksPerHeartbeat, 1
}

func (k kuduTiming) timeout() trace.Time   { return missed * k.n.Heartbeat }
func (kuduTiming) withholdsVotes() bool    { return true }
func (kuduTiming) answersOldLeaders() bool { return true } // Kudu answers with INVALID_TERM.
func (k kuduTiming) needsHeartbeats() bool { return k.n.CheckQuorum }

func (kuduTiming) campaignRule() (string, []trace.EventID) {
	return "A voter campaigns when its election timer runs out", nil
}

func (k kuduTiming) started() {
	n := k.n
	// A sole voter campaigns at once, because it has no other leader to wait for (RaftConsensus::Start). The exception
	// is its very first start, when it waits a short random time like every new member. Stored scenes depend on that
	// wait.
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

// campaigned stops the failure detector until the election is decided. In Kudu the detector is a one-shot timer.
func (k kuduTiming) campaigned() {
	k.n.drawn = k.n.backoff()
	k.n.disarmElection()
}

// elected stops the failure detector. From now on the leader withholds its vote from every candidate.
func (k kuduTiming) elected() {
	k.n.withhold, k.n.failed = forever, 0
	k.n.disarmElection()
}

func (k kuduTiming) acceptedUpdate() {
	k.n.withhold = k.n.heard + k.timeout()
	k.armElection(k.timeout())
}

// granted postpones the voter's own election timer, if that is running. Kudu does so even for a pre-vote.
func (k kuduTiming) granted(*pb.Message) {
	if k.n.detecting {
		k.armElection(k.n.backoff())
	}
}

// voteFailed repeats a vote request once if it timed out. A second timeout counts as a rejection, and so does a refused
// connection.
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
		return // A non-voter never campaigns.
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

// armTick schedules a tick only while raft needs to measure time. Raft needs that to time out a leadership transfer,
// and for check-quorum, which also makes a follower ignore vote requests soon after it has heard from its leader.
func (k kuduTiming) armTick() {
	if n := k.n; n.CheckQuorum || n.raft.BasicStatus().LeadTransferee != 0 {
		n.host.Arm(Timer{Kind: TickTimer}, n.Clock.Local()+n.Heartbeat/ticksPerHeartbeat)
	}
}

func (k kuduTiming) tick() {
	n := k.n
	if n.role != trace.Leader && n.Clock.Local()-n.heard >= k.timeout() {
		// A follower needs ticks only so that raft stops ignoring vote requests one election timeout after the last
		// contact with the leader. That time has passed.
		return
	}
	n.tickRaft()
	k.armTick()
	n.advance()
}

// periodicHeartbeat drops raft's heartbeat, because each peer's own timer sends the heartbeats.
func (kuduTiming) periodicHeartbeat(*peer, *pb.Message) {}

// mustWait is true while an update is outstanding, and also while an append is being held back. Otherwise an update
// that raft generates on reading an answer would overtake that append, and the peer would refuse it for lack of the
// earlier entries.
func (kuduTiming) mustWait(p *peer) bool {
	return p.outstanding || slices.ContainsFunc(p.held, isAppend)
}

func (kuduTiming) awaits(p *peer, call uint64, _ trace.NodeID) bool {
	return p.outstanding && p.call == call
}
