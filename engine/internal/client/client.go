// Package client is a client that sends each operation once, to one server, and waits for its result until a deadline. Systems
// whose clients need no more share it, with the options at=, by= and within= of their verbs.
package client

import (
	"slices"

	"tabletop/engine/internal/rpc"
	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Order is what a client is told to do.
type Order struct {
	Text       string // as in the trace: "put x = 1"
	Body       any    // what the server gets
	Server     trace.NodeID
	Within     trace.Time
	MayTimeOut bool
}

// Request is the body of a client's message.
type Request struct {
	Number uint64     // of the operation, unique for its client
	Within trace.Time // how long the client waits
	Body   any
}

// result is the body of a server's answer.
type result string

// Reply answers the message of a Request with the operation's result.
func Reply(server *proc.Process, to *netsim.Message, text string, cause trace.EventID) {
	kind := trace.Answer
	if text == vocab.ResultTimedOut || text == vocab.ResultUnavailable || text == vocab.ResultDropped {
		kind = trace.Refusal
	}
	server.Send(&netsim.Message{To: to.From, Conn: to.Conn, Call: to.Call, Kind: kind, Name: text, Body: result(text)}, cause)
}

// Describe returns the fields of a client's request, of the answer to one, or of a reset connection. It fails on other messages.
func Describe(m *netsim.Message) (trace.Message, bool) {
	switch body := m.Body.(type) {
	case Request:
		return trace.Message{Type: "request", Attributes: []trace.Attribute{{Name: "operation", Value: m.Name},
			{Name: "deadline", Value: trace.Duration(body.Within)}}}, true
	case result:
		return trace.Message{Type: "response", Attributes: []trace.Attribute{{Name: "result", Value: string(body)}}}, true
	case proc.Reset:
		return trace.Message{Type: "TCP reset"}, true
	}
	return trace.Message{}, false
}

// Client is a client's process.
type Client struct {
	Process *proc.Process
	record  *trace.Builder
	rpc     *rpc.Endpoint
	numbers uint64 // operations so far, crashes included
	open    []operation
	loop    *workload
}

type operation struct {
	Order
	call, number uint64
	invoke       trace.EventID
	loop         *workload // that goes on behind it
}

// workload is operations that follow one another.
type workload struct {
	since trace.Time
	next  func() (o Order, pause trace.Time)
	wait  trace.Time // behind the one under way
}

const workloadTimer = rpc.OwnTimers

// New returns the client that runs in a process.
func New(p *proc.Process, record *trace.Builder) *Client {
	c := &Client{Process: p, record: record}
	c.rpc = rpc.New(p, rpc.Options{Answered: c.answered, Failed: c.failed})
	return c
}

// Begin starts an operation. The process must be running.
func (c *Client) Begin(o Order, cause trace.EventID) { c.begin(o, nil, cause) }

// Repeat has the client do one operation after the other, each followed by its pause, until it crashes or is given others. Nil ends that.
func (c *Client) Repeat(next func() (o Order, pause trace.Time), cause trace.EventID) {
	c.Process.Disarm(proc.Timer{Kind: workloadTimer})
	if c.loop = nil; next != nil {
		c.loop = &workload{next: next, since: c.Process.Now()}
		c.goOn(cause)
	}
}

// Repeats reports whether the client has a workload.
func (c *Client) Repeats() bool { return c.loop != nil }

func (c *Client) goOn(cause trace.EventID) {
	var o Order
	o, c.loop.wait = c.loop.next()
	c.begin(o, c.loop, cause)
}

func (c *Client) begin(o Order, loop *workload, cause trace.EventID) {
	c.numbers++
	invoke := trace.Event{At: c.Process.Now(), Kind: trace.Invoke, Node: c.Process.ID, Index: c.numbers, Cause: cause}
	if o.MayTimeOut {
		invoke.Digest = trace.MayTimeOut
	}
	op := operation{Order: o, number: c.numbers, invoke: c.record.EmitText(invoke, o.Text), loop: loop}
	if loop != nil && c.record.Detailed() {
		c.record.Annotate(c.Process.ID, 0, vocab.Workload{Since: loop.since})
	}
	op.call = c.rpc.Call(&netsim.Message{To: o.Server, Kind: trace.Request, Name: o.Text, Body: Request{op.number, o.Within, o.Body}}, 0, o.Within, op.invoke)
	c.open = append(c.open, op)
}

// Start does nothing: a client acts when it is asked to.
func (c *Client) Start(trace.EventID) {}

// Crash ends the operations under way without an answer.
func (c *Client) Crash() {
	c.rpc.Forget()
	c.open, c.loop = nil, nil
}

// Receive handles a message.
func (c *Client) Receive(m *netsim.Message, at trace.EventID) { c.rpc.Receive(m, at) }

// Fire handles a timer.
func (c *Client) Fire(t proc.Timer) {
	if t.Kind == workloadTimer {
		c.goOn(trace.NoEvent)
	} else {
		c.rpc.Fire(t)
	}
}

func (c *Client) answered(m *netsim.Message, at trace.EventID) {
	if _, end := c.finish(m.Call, string(m.Body.(result)), m.From); c.record.Detailed() {
		c.record.Explain(end, []trace.EventID{at}, "The client takes the answer of %s as final.", c.record.Info(m.From).Name)
	}
}

func (c *Client) failed(call rpc.Call, timedOut bool) {
	server := c.record.Info(call.Request.To).Name
	if !timedOut {
		_, end := c.finish(call.Request.Call, vocab.ResultUnavailable, 0)
		c.record.Explain(end, []trace.EventID{c.record.Node(call.Request.To).Process.Source}, "The connection to %s was refused or reset.", server)
		return
	}
	o, end := c.finish(call.Request.Call, vocab.ResultTimedOut, 0)
	c.record.Explain(end, nil, "The client gives up after %s without an answer from %s. It cannot tell whether the operation took effect.",
		trace.Duration(o.Within), server)
}

func (c *Client) finish(call uint64, text string, server trace.NodeID) (operation, trace.EventID) {
	i := slices.IndexFunc(c.open, func(o operation) bool { return o.call == call })
	o := c.open[i]
	c.open = slices.Delete(c.open, i, i+1)
	if o.loop != nil && o.loop == c.loop {
		c.Process.Arm(proc.Timer{Kind: workloadTimer}, c.Process.Local()+o.loop.wait)
	}
	return o, c.record.EmitText(trace.Event{At: c.Process.Now(), Kind: trace.Return, Node: c.Process.ID, Peer: server, Index: o.number,
		Digest: 1, Cause: o.invoke}, text)
}
