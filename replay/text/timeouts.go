package text

import "cmp"

// Timeouts holds a system's timers at their default settings, in microseconds. Inference uses them to work out what a
// running node would have logged, and by when.
type Timeouts struct {
	// LeaderFailure is the time from a leader's last message until its followers start an election.
	LeaderFailure int64
	// Election is the minimum election timeout. It is used if the node does not log its own setting.
	Election int64
	// Heartbeat is the longest interval between two messages from a leader to a follower.
	Heartbeat int64
	// Call is the longest time that a leader takes to log that a follower does not answer.
	Call int64
	// Negotiation is how long a node waits for the peer's first response on a new connection.
	Negotiation int64
	// FailureRepeat is the interval at which a node repeats its warning that a peer is unreachable.
	FailureRepeat int64
	// Stream is the read timeout on a long-lived stream from a peer.
	Stream int64
	// StreamHeartbeat is the longest interval between two writes to a stream between peers.
	StreamHeartbeat int64
	// Gossip is the longest duration of one gossip round.
	Gossip int64
	// GCReport is the longest delay between the end of a garbage collection and the line that reports it.
	GCReport int64
	// Campaign is the longest time that a follower waits for its leader before it starts an election. A profile sets
	// this field only if the wait can be longer than twice the election timeout.
	Campaign int64
	// Dial is how long we assume that a timed-out call has waited, if its log line does not say.
	Dial int64
}

// Or returns a copy of the timeouts in which each zero field is filled in from the argument.
func (t Timeouts) Or(o Timeouts) Timeouts {
	return Timeouts{
		LeaderFailure:   cmp.Or(t.LeaderFailure, o.LeaderFailure),
		Election:        cmp.Or(t.Election, o.Election),
		Heartbeat:       cmp.Or(t.Heartbeat, o.Heartbeat),
		Call:            cmp.Or(t.Call, o.Call),
		Negotiation:     cmp.Or(t.Negotiation, o.Negotiation),
		FailureRepeat:   cmp.Or(t.FailureRepeat, o.FailureRepeat),
		Stream:          cmp.Or(t.Stream, o.Stream),
		StreamHeartbeat: cmp.Or(t.StreamHeartbeat, o.StreamHeartbeat),
		Gossip:          cmp.Or(t.Gossip, o.Gossip),
		GCReport:        cmp.Or(t.GCReport, o.GCReport),
		Campaign:        cmp.Or(t.Campaign, o.Campaign),
		Dial:            cmp.Or(t.Dial, o.Dial),
	}
}

// Overstatement returns by how much Cassandra's failure detector may overstate a pause. The detector runs once per
// gossip round, and reports the whole time since its last run as a pause. That run may have been one round before the
// pause really began, or two rounds on a busy node.
func (t *Timeouts) Overstatement() int64 { return 2 * t.Gossip }
