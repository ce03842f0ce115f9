package raftnode

import (
	"cmp"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// etcdTicks is the default election timeout in ticks. In etcd that is ten heartbeat intervals.
const etcdTicks = 10

// etcdTiming follows raft's own rules. A leader sends heartbeats at each tick. Other members campaign after a random
// timeout of E to 2E-1 ticks, which is drawn again for each term or role. Time in a pause does not count, because its
// ticks are dropped.
type etcdTiming struct {
	n             *Node
	electionTicks int64      // the minimum election timeout E, in ticks
	next          trace.Time // the local time of the next tick
	elapsed       int64      // ticks since the timeout began
	drawn         int64      // the timeout, in ticks
}

func (t *etcdTiming) configure(c *raft.Config) {
	c.ElectionTick, c.HeartbeatTick, c.MaxInflightMsgs = int(t.electionTicks), 1, 256
}

func (t *etcdTiming) timeout() trace.Time   { return trace.Time(t.electionTicks) * t.n.Heartbeat }
func (t *etcdTiming) withholdsVotes() bool  { return t.n.CheckQuorum }
func (*etcdTiming) answersOldLeaders() bool { return false }
func (*etcdTiming) needsHeartbeats() bool   { return true }

func (t *etcdTiming) campaignRule() (string, []trace.EventID) {
	n := t.n
	rule := n.silence()
	if n.evidence.update != trace.NoEvent && n.Clock.Local()-n.heard < t.timeout() {
		rule += ", but it is counted in ticks of " + trace.Duration(n.Heartbeat) +
			", and one that had already begun counts in full"
	}
	return rule, []trace.EventID{n.evidence.update}
}

// started gives the node's ticks a random phase. If members ticked in step, they would split the vote whenever they
// drew the same timeout.
func (t *etcdTiming) started() {
	t.next = t.n.Clock.Local() + t.n.Phases.Between(1, t.n.Heartbeat)
	t.n.host.Arm(Timer{Kind: TickTimer}, t.next)
	t.reset()
}

func (t *etcdTiming) reset() {
	t.drawn = t.electionTicks + t.n.Random.Below(cmp.Or(int64(t.n.TimeoutLengths), t.electionTicks))
	t.restart()
}

// restart restarts the election timeout without drawing a new length.
func (t *etcdTiming) restart() {
	t.elapsed = 0
	t.recordTimeout()
}

// recordTimeout records the time of the tick that will end the timeout.
func (t *etcdTiming) recordTimeout() {
	var at trace.Time
	if n := t.n; n.votes && n.role != trace.Leader {
		at = n.Clock.When(t.next + trace.Time(max(t.drawn-t.elapsed-1, 0))*n.Heartbeat)
	}
	t.n.record(trace.FieldTimer, uint64(at))
}

func (t *etcdTiming) campaigned() { t.restart() }
func (*etcdTiming) elected()      {}

func (t *etcdTiming) acceptedUpdate() {
	// With clock leases, the voter must grant no vote for one election timeout, because the leader's lease relies on
	// that.
	if n := t.n; n.Reads == ReadClockLease {
		n.withhold = n.heard + t.timeout()
	}
	t.restart()
}

func (t *etcdTiming) granted(request *pb.Message) {
	if request.GetType() == pb.MsgVote {
		t.restart()
	}
}

// voteFailed does nothing, because a candidate in etcd just waits for its next timeout.
func (*etcdTiming) voteFailed(voteCall, trace.NodeID, bool) {}

func (*etcdTiming) armElection(trace.Time) {}
func (*etcdTiming) armHeartbeat(*peer)     {}

// armTick does nothing: the ticks never stop.
func (*etcdTiming) armTick() {}

func (t *etcdTiming) tick() {
	n := t.n
	// A late tick does not shift the later ones, as with a time.Ticker.
	t.next += ((n.Clock.Local()-t.next)/n.Heartbeat + 1) * n.Heartbeat
	n.host.Arm(Timer{Kind: TickTimer}, t.next)
	if n.loop.blocked() {
		n.loop.missedTick = true
		t.recordTimeout()
		return
	}
	t.count()
}

// count processes one tick, and starts a campaign if the election timeout has run out.
func (t *etcdTiming) count() {
	t.elapsed++
	t.n.tickRaft()
	t.n.advance()
	if t.elapsed >= t.drawn {
		t.n.campaign(false)
	}
	t.recordTimeout() // A pause may have postponed the deadline.
}

func (t *etcdTiming) periodicHeartbeat(p *peer, m *pb.Message) {
	if p.lost {
		m = t.n.probe(p)
	}
	t.n.update(p, m)
}

func (*etcdTiming) mustWait(*peer) bool { return false }

// awaits reports whether a call went to the peer p. The call's number does not matter, because in etcd many calls to
// one peer can be under way at once.
func (*etcdTiming) awaits(p *peer, _ uint64, to trace.NodeID) bool { return p.id.Node() == to }
