package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// deadline returns when a node's election timer runs out. That is normally the parameter recorded, which the trace has
// attached to the event set. With etcd's timing, however, a node restarts its timer just before it campaigns, so the
// trace attaches the new deadline to the previous event, which may be much earlier. In that case deadline returns the
// start of the campaign, which is when the old timer ran out.
func deadline(t *trace.Trace, set trace.EventID, n trace.NodeID, recorded trace.Time) trace.Time {
	if int(set)+1 >= len(t.Events) {
		return recorded
	}
	if next := &t.Events[set+1]; next.Node == n && next.At > t.TimeOf(set) && beginsCampaign(t, next) {
		return min(recorded, next.At)
	}
	return recorded
}

// beginsCampaign reports whether an event can be the first of a campaign that no message has caused.
func beginsCampaign(t *trace.Trace, e *trace.Event) bool {
	switch e.Kind {
	case trace.PreCampaign, trace.Campaign, trace.TermAdvanced:
		return e.Cause == trace.NoEvent
	case trace.Note: // etcd stores its term and its vote before it campaigns.
		return e.Cause == trace.NoEvent && t.Text(e.Text) == vocab.SyncBegins.Of(vocab.PendingWrite{})
	}
	return false
}

// readTimeouts records the longest election timeout that begins with a node's start or with a heartbeat. It ignores the
// timeouts after a lost election, because in Kudu those grow to many times the usual length.
func (x *Index) readTimeouts(id trace.EventID, e *trace.Event) {
	isHeartbeat := e.Kind == trace.Receive && e.Cause >= 0 && x.trace.Events[e.Cause].Kind == trace.Heartbeat
	if e.Kind != trace.Start && !isHeartbeat {
		return
	}
	for _, c := range x.trace.Changes(id) {
		if c.Field == trace.FieldTimer && c.Node == e.Node {
			length := deadline(x.trace, id, c.Node, trace.Time(c.Value)) - e.At
			x.longestTimeouts[c.Group] = max(x.longestTimeouts[c.Group], length)
		}
	}
}

// ElectionTimeout returns how much of a node's election timeout is left at a time. It also returns the group's longest
// timeout, as a common scale for drawing, so that the timer that looks shortest ends first. It returns false while the
// timer is stopped.
func (s State) ElectionTimeout(n trace.NodeID, g trace.GroupID, now trace.Time) (left, longest trace.Time, runs bool) {
	group := s.Node(n).In(g)
	if group == nil || !group.Timer.Known() || group.Timer.V == 0 {
		return 0, 0, false
	}
	ends := trace.Time(group.Timer.V)
	// An etcd member remains a follower while it syncs its vote for itself. Until it is a candidate, show its old
	// timeout as expired, and not its new one.
	campaignHasBegun := s.Event() > group.Timer.Source && trace.Role(group.Role.V) != trace.Follower
	if !campaignHasBegun {
		ends = deadline(s.Trace(), group.Timer.Source, n, ends)
	}
	longest = s.index.longestTimeouts[g]
	// The longest timeout is measured at starts and heartbeats, which an excerpt of a trace may lack. Then use the
	// length of this node's current timeout.
	if longest <= 0 {
		longest = max(1, ends-s.Trace().TimeOf(group.Timer.Source))
	}
	return max(0, ends-now), longest, true
}

// TimeoutOf is like ElectionTimeout, but freezes the timer of a paused node, as the picture does.
func (s State) TimeoutOf(n trace.NodeID, g trace.GroupID, now trace.Time) (left, longest trace.Time, runs bool) {
	if process, _ := s.Process(n); process == trace.Paused {
		now = min(now, s.Trace().TimeOf(s.Node(n).Process.Source))
	}
	return s.ElectionTimeout(n, g, now)
}

// LongestTimeout returns the length against which ElectionTimeout measures a group's timeouts, or 0 if none is known.
func (s State) LongestTimeout(g trace.GroupID) trace.Time { return s.index.longestTimeouts[g] }
