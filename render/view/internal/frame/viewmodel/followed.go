package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

// noticedWait is the shortest wait that a followed client's card shows.
const noticedWait trace.Time = 1_000_000

// Followed reports whether the lesson follows this client. Its card then stays on the stage, keeps a failure until the next
// request, and shows how long the client has waited.
func (c *Client) Followed() bool {
	f := c.Frame
	return !f.Unscripted() && !f.Finding() && !c.Stranger() && f.Focus.Theme.Follows(f.Trace().Node(c.ID))
}

// Failed reports whether the client's latest request has ended with a wrong answer, with none, or with a refusal to change a
// table or the members.
func (c *Client) Failed() bool { return c.Return != trace.NoEvent && c.Frame.isFailure(c.Return) }

func (f *Frame) isFailure(end trace.EventID) bool {
	t := f.Trace()
	result := t.Text(t.Events[end].Text)
	isUnanswered := result == vocab.ResultTimedOut || result == vocab.ResultUnavailable
	isRefused := result != vocab.ResultOK && label.OperationOf(t, t.Events[end].Cause).Verb.ChangesTable()
	return f.Illegal[end] || isUnanswered || isRefused || vocab.IsMemberRefusal(result)
}

// FailedTries counts how often in a row the client's latest request has been tried and has failed. It also returns the first
// of those tries, or the latest request if none has failed.
func (c *Client) FailedTries() (count int, first trace.EventID) {
	f, t := c.Frame, c.Frame.Trace()
	first = c.Invoke
	if c.Failed() {
		count++
	}
	for _, call := range slices.Backward(f.History.UpTo(c.ID, Calls, c.Invoke)) {
		if e := &t.Events[call]; e.Kind == trace.Return {
			if !c.asksTheSame(e.Cause) || !f.isFailure(call) {
				break
			}
			count, first = count+1, e.Cause
		}
	}
	return count, first
}

func (c *Client) asksTheSame(invoke trace.EventID) bool {
	events := c.Frame.Trace().Events
	return events[invoke].Text == events[c.Invoke].Text
}

// stillWaits reports whether the client's request is open, or has failed and is going to be made again.
func (c *Client) stillWaits() bool {
	if c.Return == trace.NoEvent {
		return true
	}
	later := c.Frame.History.Between(c.ID, Calls, c.Return, trace.EventID(len(c.Frame.Trace().Events)))
	return c.Failed() && len(later) > 0 && c.asksTheSame(later[0])
}

// Waited returns how long a followed client has waited for what it last asked for, since its first try. It is 0 if the wait
// is too short to matter.
func (c *Client) Waited() trace.Time {
	if c.Invoke == trace.NoEvent || !c.Followed() {
		return 0
	}
	t, until := c.Frame.Trace(), c.Frame.Now()
	if !c.stillWaits() {
		until = t.TimeOf(c.Return)
	}
	if _, first := c.FailedTries(); until-t.TimeOf(first) >= noticedWait {
		return until - t.TimeOf(first)
	}
	return 0
}

// WaitsDuringStep reports whether the time on a followed client's card runs on the way from the previous stop.
func (c *Client) WaitsDuringStep() bool {
	return c.Waited() > 0 && (c.stillWaits() || c.Return > c.Frame.Since)
}
