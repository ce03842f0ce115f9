package text

import "cmp"

// Timeouts are a system's timers at their default settings, in microseconds. The stages judge by them what a node that ran would have done.
type Timeouts struct {
	LeaderFailure   int64 // after a leader's last message, when its followers campaign
	Election        int64 // the shortest that a member waits for its leader, where no Start gives it
	Heartbeat       int64 // between two calls of a leader to a follower, at most
	Call            int64 // until a leader has logged that a follower does not answer
	Negotiation     int64 // how long a node waits for the first word on a connection that it has made
	FailureRepeat   int64 // between two lines that say that a peer cannot be reached
	Stream          int64 // how long a node waits for something on a stream of a peer
	StreamHeartbeat int64 // between two writes to a stream, at most
	Gossip          int64 // a round of gossip, at most
	GCReport        int64 // from the end of a garbage collection to its line, at most
	Campaign        int64 // the longest that a member waits for its leader, where that is more than two election timeouts
	Dial            int64 // how long a call has waited that timed out, where its line does not say
}

// Or returns the timeouts, with those of another system for the ones that are zero.
func (t Timeouts) Or(o Timeouts) Timeouts {
	return Timeouts{cmp.Or(t.LeaderFailure, o.LeaderFailure), cmp.Or(t.Election, o.Election), cmp.Or(t.Heartbeat, o.Heartbeat), cmp.Or(t.Call, o.Call),
		cmp.Or(t.Negotiation, o.Negotiation), cmp.Or(t.FailureRepeat, o.FailureRepeat), cmp.Or(t.Stream, o.Stream), cmp.Or(t.StreamHeartbeat, o.StreamHeartbeat),
		cmp.Or(t.Gossip, o.Gossip), cmp.Or(t.GCReport, o.GCReport), cmp.Or(t.Campaign, o.Campaign), cmp.Or(t.Dial, o.Dial)}
}

// Overstatement is how much too long a pause may be that a failure detector states: by the round in which nobody was looked at before it,
// and by one more where that round was skipped because the node was busy.
func (t *Timeouts) Overstatement() int64 { return 2 * t.Gossip }
