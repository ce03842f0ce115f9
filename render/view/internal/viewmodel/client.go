package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Client is a client with its last operation.
type Client struct {
	Frame   *Frame
	ID      trace.NodeID
	Process trace.Process
	Invoke  trace.EventID // of the operation that began or ended last, NoEvent for none
	Return  trace.EventID // NoEvent while that is open
}

func (f *Frame) readClient(id trace.NodeID) Client {
	c := Client{Frame: f, ID: id, Invoke: trace.NoEvent, Return: trace.NoEvent}
	c.Process = trace.Process(f.State.Node(id).Process.V)
	if c.Stranger() || c.Process == trace.Paused && f.Lens {
		c.Process = trace.Running
	}
	for _, call := range slices.Backward(f.History.UpTo(id, f.callsShown(id), f.State.Event())) {
		e := &f.Trace().Events[call]
		switch {
		case c.Invoke != trace.NoEvent && e.At < f.Now():
			return c
		case e.Kind == trace.Return: // requests may overlap, so it need not answer the last one
			c.Invoke, c.Return = e.Cause, call
			return c
		case c.Invoke == trace.NoEvent: // an answer of this very instant still comes first
			c.Invoke = call
		}
	}
	return c
}

// callsShown leaves out the operations of a workload, whose answers would replace each other faster than anybody can
// read. A lesson shows them, but one with tablets only at a stop that is about the answer.
func (r *Request) callsShown(client trace.NodeID) Topic {
	isAnswer := func(s query.Subject) bool { return s.Kind == query.AnswerSubject && s.Node == client }
	if slices.ContainsFunc(r.Focus.Subjects, isAnswer) || !r.Unscripted() && !r.History.HasWriters() {
		return Calls
	}
	return UserCalls
}

// HasWorkload reports whether the client is busy with a workload: it waits for one of its operations, or has just had one.
func (c *Client) HasWorkload() bool {
	const longestRest = 2_500_000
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

// Stranger reports whether the lens of another node is on.
func (c *Client) Stranger() bool { return c.Frame.Lens && c.Frame.Selected != c.ID }

// Wrong reports whether a checker found the client's last answer illegal.
func (c *Client) Wrong() bool { return c.Return != trace.NoEvent && c.Frame.Illegal[c.Return] }

// Answer is the subject that stands for what the client was told last.
func (c *Client) Answer() query.Subject { return query.Subject{Kind: query.AnswerSubject, Node: c.ID} }

// AnticipateAnswer has the client know an answer that the stop is about while that is still on the wire.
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

// Before returns the client as it was when it had the answer before its last one, and false if there was none.
func (c *Client) Before() (Client, bool) {
	before := *c
	for _, id := range slices.Backward(c.Frame.History.UpTo(c.ID, c.Frame.callsShown(c.ID), c.Return-1)) {
		if e := &c.Frame.Trace().Events[id]; e.Kind == trace.Return && e.Peer != 0 { // else nobody answered
			before.Invoke, before.Return = e.Cause, id
			return before, true
		}
	}
	return before, false
}

// LastClient returns the one of some clients that called or was answered last, 0 if none has.
func (r *Request) LastClient(clients []trace.NodeID) (client trace.NodeID) {
	latest := trace.NoEvent
	for _, id := range clients {
		if call := r.History.Last(id, r.callsShown(id), r.State.Event()); call > latest {
			client, latest = id, call
		}
	}
	return client
}

// HasNews reports whether the client's last operation deserves attention beside a workload: it is still open, has just
// ended, or got a wrong answer.
func (c *Client) HasNews() bool {
	const answerShown = 5_000_000
	if c.Invoke == trace.NoEvent {
		return false
	}
	return c.Return == trace.NoEvent || c.Wrong() || c.Frame.Now()-c.Frame.Trace().TimeOf(c.Return) < answerShown
}
