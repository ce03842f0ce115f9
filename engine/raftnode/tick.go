package raftnode

import "tabletop/engine/trace"

// Raft draws its election timeout from crypto/rand and takes no other source, so that timeout must never decide anything.
// Only a leader, which does not use it, gets Tick. The others get TickQuiesced, which moves the clock of raft's in-lease
// test and starts no election; the node calls Campaign when its own timer runs out.

// ticker is the clock and the election timer of the etcd profile. It follows raft's rule: a timeout of E to 2E-1 ticks,
// drawn anew with each term or role. Time in a pause does not count, since the ticks are dropped.
type ticker struct {
	next    trace.Time // of the next tick
	elapsed int64      // ticks since the timeout began
	timeout int64      // in ticks
}

// startTicker gives the node a phase of its own. Members that ticked in step would collide whenever they drew the same
// number of ticks.
func (n *Node) startTicker() {
	n.ticker.next = n.host.Now() + n.Phases.Between(1, n.Heartbeat)
	n.host.Arm(Timer{Kind: TickTimer}, n.ticker.next)
	n.drawTimeout()
}

// drawTimeout begins a timeout of a new length, in the etcd profile.
func (n *Node) drawTimeout() {
	if n.Etcd {
		n.ticker.timeout = etcdTicks + int64(n.Random.Below(etcdTicks))
		n.restartTimeout()
	}
}

// restartTimeout begins the timeout anew with the length that it has, in the etcd profile.
func (n *Node) restartTimeout() {
	if n.Etcd {
		n.ticker.elapsed = 0
		n.recordTimeout()
	}
}

// recordTimeout records the time of the tick that will end the timeout.
func (n *Node) recordTimeout() {
	var at trace.Time
	if t := &n.ticker; n.votes && n.role != trace.Leader {
		at = t.next + trace.Time(max(t.timeout-t.elapsed-1, 0))*n.Heartbeat
	}
	n.record(trace.FieldTimer, uint64(at))
}

func (n *Node) tick() {
	if n.Etcd {
		n.tickEtcd()
		return
	}
	// The Kudu profile needs raft's clock only for check-quorum, its in-lease test and the end of a transfer that fails. A
	// follower's lease is over E after its last leader contact.
	if n.role != trace.Leader && n.host.Now()-n.heard >= n.timeout() {
		return
	}
	n.tickRaft()
	n.armTick()
	n.advance()
}

func (n *Node) tickEtcd() {
	t := &n.ticker
	t.next += ((n.host.Now()-t.next)/n.Heartbeat + 1) * n.Heartbeat // a late tick keeps the phase, as a time.Ticker does
	n.host.Arm(Timer{Kind: TickTimer}, t.next)
	t.elapsed++
	n.tickRaft()
	n.advance()
	if t.elapsed >= t.timeout {
		n.campaign(false)
	}
	n.recordTimeout() // a pause has put it off
}

func (n *Node) tickRaft() {
	if n.role == trace.Leader {
		n.raft.Tick()
	} else {
		n.raft.TickQuiesced() // deprecated, but the pinned raft has no other tick that never campaigns
	}
}

// armTick keeps raft's clock going in the Kudu profile, while something reads it. The etcd profile's always goes.
func (n *Node) armTick() {
	if !n.Etcd && (n.CheckQuorum || n.raft.BasicStatus().LeadTransferee != 0) {
		n.host.Arm(Timer{Kind: TickTimer}, n.host.Now()+n.Heartbeat/ticksPerHeartbeat)
	}
}
