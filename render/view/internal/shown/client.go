package shown

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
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
	for _, call := range slices.Backward(f.History.UpTo(id, Calls, f.State.Event())) {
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
	for _, id := range slices.Backward(c.Frame.History.UpTo(c.ID, Calls, c.Return-1)) {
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
		if call := r.History.Last(id, Calls, r.State.Event()); call > latest {
			client, latest = id, call
		}
	}
	return client
}
