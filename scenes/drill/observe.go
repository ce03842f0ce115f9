package drill

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Observe filters a trace down to what an operator could know: what the processes sent, read, stored and answered. It
// removes the commands, and the state of processes, links, disks and timers. A message that was never read appears as
// lost, whatever the cause. The page draws only from the filtered trace, so no drawing code needs to know that
// something is hidden.
//
// Observe also cuts off the end of the run, because a message that is unread there might still have been read later.
func Observe(t *trace.Trace) *trace.Trace {
	read, until := readMessages(t.Events), t.End()-tail
	return t.Filtered(t.Header, trace.Filter{
		Event: func(id trace.EventID) (trace.Event, trace.Reason, bool) {
			e := t.Events[id]
			if e.At > until {
				return e, trace.Reason{}, false
			}
			if (e.Kind == trace.Arrive || e.Kind == trace.Drop) && !read[e.Cause] {
				sent := t.Events[e.Cause]
				lost := trace.Event{
					At: e.At, Kind: trace.Drop, Node: sent.Peer, Peer: sent.Node,
					Group: sent.Group, Term: sent.Term, Cause: e.Cause, Text: sent.Text,
				}
				reason := trace.Reason{Rule: "it was sent and never read; the drill does not say why"}
				return lost, reason, t.Arrival(e.Cause) == id
			}
			reason := t.Reason(id)
			if slices.ContainsFunc(reason.Causes, func(c trace.EventID) bool { return c >= 0 && !observable(t, t.Events[c]) }) {
				reason = trace.Reason{} // The reason would reveal the hidden event that caused this one.
			}
			return e, reason, observable(t, e)
		},
		Change: func(c trace.Change) bool {
			return c.Field != trace.FieldTimer && t.Text(c.Key) != vocab.KeyPendingWrite
		},
	})
}

// observable reports whether Observe keeps an event. It lists the kinds to keep, so that a new kind of event is hidden
// by default.
func observable(t *trace.Trace, e trace.Event) bool {
	switch e.Kind {
	case trace.Start:
		return e.At == 0
	case trace.Arrive, trace.Receive, trace.Invoke, trace.Return, trace.Timer,
		trace.PreCampaign, trace.Campaign, trace.Elected, trace.ElectionLost, trace.StepDown, trace.TermAdvanced,
		trace.Vote, trace.VoteDenied, trace.LeaderKnown,
		trace.Append, trace.Truncate, trace.Commit, trace.Apply, trace.Load, trace.Ready:
		return true
	case trace.Note:
		text := t.Text(e.Text)
		return e.Node != 0 && !vocab.SyncBegins.Begins(text) && !vocab.SyncEnds.Begins(text) && !vocab.SyncLost.Begins(text)
	}
	return e.Kind.IsSend()
}

// readMessages reports, for each event in a prefix of a trace, whether the event sends a message that is read within
// that prefix.
func readMessages(events []trace.Event) []bool {
	read := make([]bool, len(events))
	for _, e := range events {
		if e.Kind == trace.Receive && e.Cause >= 0 {
			read[e.Cause] = true
		}
	}
	return read
}
