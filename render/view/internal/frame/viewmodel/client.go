package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
)

// Client is a client in the picture, with its latest operation.
type Client struct {
	Frame   *Frame
	ID      trace.NodeID
	Process trace.Process
	// Invoke is the first event of the operation that started or ended most recently, or NoEvent if there is none.
	Invoke trace.EventID
	Return trace.EventID // Return ended that operation. It is NoEvent while the operation is open.
}

// Certainty is Inferred if the operation was pieced together from log lines, so that its key and value may be missing.
func (c *Client) Certainty() Certainty { return inferredIf(c.Frame.Logged) }

func (f *Frame) readClient(id trace.NodeID) Client {
	c := Client{Frame: f, ID: id, Invoke: trace.NoEvent, Return: trace.NoEvent}
	c.Process = trace.Process(f.State.Node(id).Process.V)
	if c.Stranger() || c.Process == trace.Paused && f.Lens {
		c.Process = trace.Running
	}
	if f.Narrated.Client == id {
		c.Invoke, c.Return = f.Narrated.Invoke, f.Narrated.Return
		return c
	}
	for _, call := range slices.Backward(f.History.UpTo(id, f.callsShown(id), f.State.Event())) {
		e := &f.Trace().Events[call]
		switch {
		case f.isStagedCall(call):
		case c.Invoke != trace.NoEvent && e.At < f.Now():
			return c
		case e.Kind == trace.Return: // Requests may overlap, so this answer need not belong to the latest request.
			c.Invoke, c.Return = e.Cause, call
			return c
		case c.Invoke == trace.NoEvent:
			// Keep looking: an answer at this same instant takes precedence over this request.
			c.Invoke = call
		}
	}
	return c
}

// callsShown says which of a client's operations the picture shows: all of them (Calls), or only those that are not
// part of a workload (UserCalls), since a workload's answers change faster than anybody can read, and would be taken for
// those of the client's other requests. A lesson shows a workload's operations if the stop points at the answer to one, or if
// the client has no others and nobody keeps writing to tablets.
func (r *Request) callsShown(client trace.NodeID) Topic {
	if r.AsSandbox() {
		return UserCalls
	}
	isAnswer := func(s query.Subject) bool { return s.Kind == query.AnswerSubject && s.Node == client }
	hasOwn := !r.History.HasWriters() && len(r.History.events[client][UserCalls]) > 0
	if slices.ContainsFunc(r.Focus.Subjects, isAnswer) {
		if invoke := query.InvokeBehind(r.Trace(), r.About); !hasOwn || invoke == trace.NoEvent || vocab.FromWorkload(r.Trace(), invoke) {
			return Calls
		}
	}
	if hasOwn || r.History.HasWriters() {
		return UserCalls
	}
	return Calls
}

// SumsUpWorkload reports whether the client runs a workload whose single operations the picture leaves out.
func (c *Client) SumsUpWorkload() bool {
	return c.Frame.callsShown(c.ID) == UserCalls && c.HasWorkload()
}

// longestRest is how long a workload may make no request, and still count as running.
const longestRest = 2_500_000

// HasWorkload reports whether the client is running a workload: one of the workload's operations is open, or has just
// ended.
func (c *Client) HasWorkload() bool {
	f, t := c.Frame, c.Frame.Trace()
	if c.Process != trace.Running || len(f.History.events[c.ID][Calls]) == len(f.History.events[c.ID][UserCalls]) {
		return false
	}
	started := f.History.Last(c.ID, Lifecycle, f.State.Event())
	for _, call := range slices.Backward(f.History.Between(c.ID, Calls, started, f.State.Event())) {
		if vocab.FromWorkload(t, call) {
			return t.Events[call].Kind == trace.Invoke || f.Now()-t.TimeOf(call) < longestRest
		}
	}
	return false
}

// Unserved counts the workload's requests that are stuck, and those that have failed, since its last success of each kind.
func (c *Client) Unserved() (stuck, failed int) {
	f := c.Frame
	log, now := &f.History.requests, service.Instant{Event: f.State.Event(), At: f.Now()}
	log.Read(f.Trace())
	started := f.History.Last(c.ID, Lifecycle, now.Event)
	for _, series := range log.Series {
		if series.Client != c.ID {
			continue
		}
		for _, r := range slices.Backward(series.MadeBy(now)) {
			outcome := r.OutcomeAt(now)
			if outcome == service.Succeeded || outcome == service.Slow || r.Invoke < started {
				break
			}
			if outcome == service.Waiting {
				stuck++
			} else if outcome == service.Failed && now.At-r.Return < longestRest {
				failed++
			}
		}
	}
	return stuck, failed
}

// OpensAreStuck reports whether a workload's latest request to open a table has waited for service.SlowFrom, or has timed
// out. Kudu's workload opens its tables beside its writes, which need no master and may go on.
func (c *Client) OpensAreStuck() bool {
	const longestOpen = 31_000_000 // Every open has ended by its deadline, so the search need not go further back.
	f, t := c.Frame, c.Frame.Trace()
	for _, id := range slices.Backward(f.History.UpTo(c.ID, Calls, f.State.Event())) {
		e, invoke := &t.Events[id], id
		if e.Kind == trace.Return {
			invoke = e.Cause
		}
		switch {
		case f.Now()-e.At > longestOpen:
			return false
		case t.Events[invoke].Tablet() != 0 || !vocab.FromWorkload(t, invoke):
		case e.Kind == trace.Return:
			return t.Text(e.Text) == vocab.ResultTimedOut
		case f.Now()-e.At >= service.SlowFrom:
			return true
		}
	}
	return false
}

// IsIdle reports whether a client has no part in a lesson's stop, or in the step to it.
func (c *Client) IsIdle() bool {
	f := c.Frame
	isOfLesson := !f.Unscripted() && !f.AllMessages && !f.Finding()
	if !isOfLesson || f.Lens || c.Followed() || !slices.Contains(f.Focus.Unmentioned, c.ID) {
		return false
	}
	hasMessage := slices.ContainsFunc(f.Messages, func(m Message) bool { return m.Event.Node == c.ID || m.Event.Peer == c.ID })
	hasFault := slices.ContainsFunc(f.Faults, func(link Fault) bool { return link.A == c.ID || link.B == c.ID })
	isNamed := f.Names(c.ID) || c.ID == f.Selected || c.ID == f.Pointed || slices.Contains(f.Targets, c.ID)
	return c.Process == trace.Running && !hasMessage && !hasFault && !isNamed
}

// Rivals returns the client as it is for each other open request of the user's about the narrated request's key.
func (c *Client) Rivals() (all []Client) {
	const mostCalls = 8
	f := c.Frame
	if f.Narrated.Client != c.ID || !f.Traits.Ring {
		return nil
	}
	calls := f.History.UpTo(c.ID, UserCalls, f.State.Event())
	calls = calls[max(0, len(calls)-mostCalls):]
	for _, id := range calls {
		ends := func(other trace.EventID) bool {
			return f.Trace().Events[other].Kind == trace.Return && f.Trace().Events[other].Cause == id
		}
		isOpen := f.Trace().Events[id].Kind == trace.Invoke && !slices.ContainsFunc(calls, ends)
		if isOpen && id != c.Invoke && NarratedAt(f.State, id).Object == f.Narrated.Object {
			all = append(all, Client{Frame: f, ID: c.ID, Process: c.Process, Invoke: id, Return: trace.NoEvent})
		}
	}
	return all
}

// Stranger reports whether this client's state is hidden, because the picture shows only what another node believes.
func (c *Client) Stranger() bool { return c.Frame.Lens && c.Frame.Selected != c.ID }

// Wrong reports whether a checker found the client's last answer illegal.
func (c *Client) Wrong() bool { return c.Return != trace.NoEvent && c.Frame.Illegal[c.Return] }

// Answer returns the subject by which a lesson's stop points at the client's latest answer.
func (c *Client) Answer() query.Subject { return query.Subject{Kind: query.AnswerSubject, Node: c.ID} }

// AnticipateAnswer sets Return early if the current stop is about an answer that is still in flight. The client can
// then be drawn with the result of its operation.
func (c *Client) AnticipateAnswer() {
	f := c.Frame
	if !f.AtStop() || c.Invoke == trace.NoEvent || c.Return != trace.NoEvent {
		return
	}
	events := f.Trace().Events
	for _, id := range f.History.Between(c.ID, Calls, f.State.Event(), trace.EventID(len(events))) {
		if events[id].Kind != trace.Return || events[id].Cause != c.Invoke {
			continue
		}
		if read := &events[id-1]; read.Kind == trace.Receive && f.IsSubject(read.Cause) {
			c.Return = id
		}
		return
	}
}

// Before returns the client as it was at its previous answer. It reports false if there was no earlier answer.
func (c *Client) Before() (Client, bool) {
	before := *c
	for _, id := range slices.Backward(c.Frame.History.UpTo(c.ID, c.Frame.callsShown(c.ID), c.Return-1)) {
		// Skip a Return event without a peer: it means that the operation ended with no answer.
		if e := &c.Frame.Trace().Events[id]; e.Kind == trace.Return && e.Peer != 0 {
			before.Invoke, before.Return = e.Cause, id
			return before, true
		}
	}
	return before, false
}

// LastClient returns whichever of the clients most recently began or ended an operation, or 0 if none has. The
// client of the narrated request comes before all others.
func (r *Request) LastClient(clients []trace.NodeID) (client trace.NodeID) {
	if slices.Contains(clients, r.Narrated.Client) {
		return r.Narrated.Client
	}
	latest := trace.NoEvent
	for _, id := range clients {
		if call := r.History.Last(id, r.callsShown(id), r.State.Event()); call > latest {
			client, latest = id, call
		}
	}
	return client
}

// HasNews reports whether the client's latest operation is worth showing while a workload runs. That is so if the
// operation is narrated, is still open, has just ended, or got a wrong answer.
func (c *Client) HasNews() bool {
	const answerShown = 5_000_000
	if c.Invoke == trace.NoEvent {
		return false
	}
	if c.Frame.Narrated.Client == c.ID {
		return true
	}
	return c.Return == trace.NoEvent || c.Wrong() || c.Frame.Now()-c.Frame.Trace().TimeOf(c.Return) < answerShown
}
