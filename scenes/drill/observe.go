package drill

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Observe returns what an operator could know of a run: what the processes sent, read, stored and answered. It has no commands, and
// nothing of the state of a process, a link, a disk or a timer. A message that was never read is lost, whatever kept it from its reader.
// All that the page shows is made from this trace, so no painter needs to know that something is hidden.
//
// The end of the run is left out, because a message that is unread there might still have been read.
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
				lost := trace.Event{At: e.At, Kind: trace.Drop, Node: sent.Peer, Peer: sent.Node, Group: sent.Group, Term: sent.Term, Cause: e.Cause, Text: sent.Text}
				return lost, trace.Reason{Rule: "it was sent and never read; the drill does not say why"}, t.Arrival(e.Cause) == id
			}
			reason := t.Reason(id)
			if slices.ContainsFunc(reason.Causes, func(c trace.EventID) bool { return c >= 0 && !observable(t, t.Events[c]) }) {
				reason = trace.Reason{} // it would tell of what it rests on
			}
			return e, reason, observable(t, e)
		},
		Change: func(c trace.Change) bool {
			return c.Field != trace.FieldTimer && t.Text(c.Key) != vocab.KeyPendingWrite
		},
	})
}

// observable lists what stays, so that a new kind of event is hidden until it is added here.
func observable(t *trace.Trace, e trace.Event) bool {
	switch e.Kind {
	case trace.Start:
		return e.At == 0
	case trace.Arrive, trace.Receive, trace.PreCampaign, trace.Campaign, trace.Elected, trace.ElectionLost, trace.StepDown, trace.TermAdvanced,
		trace.Vote, trace.VoteDenied, trace.LeaderKnown, trace.Append, trace.Truncate, trace.Commit, trace.Apply, trace.Load, trace.Ready,
		trace.Invoke, trace.Return, trace.Timer:
		return true
	case trace.Note:
		text := t.Text(e.Text)
		return e.Node != 0 && !vocab.SyncBegins.Begins(text) && !vocab.SyncEnds.Begins(text) && !vocab.SyncLost.Begins(text)
	}
	return e.Kind.IsSend()
}

// readMessages reports for each of a trace's first events whether it sends a message that is read among them.
func readMessages(events []trace.Event) []bool {
	read := make([]bool, len(events))
	for _, e := range events {
		if e.Kind == trace.Receive && e.Cause >= 0 {
			read[e.Cause] = true
		}
	}
	return read
}
