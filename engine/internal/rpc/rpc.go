// Package rpc simulates remote calls between processes, with their connections and timeouts.
//
// A connection is opened when it is first used. Some systems negotiate a connection before they send a call on it. A
// frozen server never answers the negotiation, although its kernel accepts the connection. A call to such a server
// fails when the negotiation or the call times out, and the request never reaches the server's socket.
package rpc

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Endpoint is a process's side of its connections: the calls it makes and the ones it answers.
type Endpoint struct {
	Options
	process *proc.Process
	conns   []*conn
	calls   []Call
	number  uint64
}

// Options say how an endpoint opens connections, and which functions it calls when a call is answered or fails.
type Options struct {
	Negotiation
	Answered func(m *netsim.Message, at trace.EventID)
	Failed   func(c Call, timedOut bool)
}

// Negotiation describes the handshake that precedes the first call on a connection. With the zero value there is no
// handshake, and connections never expire.
type Negotiation struct {
	Rounds  int
	Timeout trace.Time
	// KeepAlive is how long a connection may be idle and still be reused. An expired connection is not closed. So if
	// the server's process ends later, the caller gets a reset for the expired connection too.
	KeepAlive trace.Time
}

// conn is a connection this process has opened.
type conn struct {
	id       netsim.Conn
	to       trace.NodeID
	session  uint64 // Only calls with the same session number share a connection. Session 0 is the process's default.
	rounds   int    // the rounds of negotiation that remain; 0 once the connection is open
	used     trace.Time
	deferred []uint64 // calls waiting for the negotiation
}

// Call is a request that has no answer yet. It may still be waiting for its connection. Request.Call is the call's
// number.
type Call struct {
	Request netsim.Message
	Cause   trace.EventID
}

// Negotiate is the body of a negotiation's requests and answers.
type Negotiate struct{}

// These are the kinds of timer that an endpoint sets. OwnTimers is the first number that is free for the other timers
// of the same process.
const (
	callTimer uint8 = iota
	negotiationTimer
	OwnTimers
)

// New returns the endpoint of a process.
func New(p *proc.Process, o Options) *Endpoint {
	const usual = 8 // Few endpoints have more connections or calls than this at a time.
	return &Endpoint{Options: o, process: p, conns: make([]*conn, 0, usual), calls: make([]Call, 0, usual)}
}

// Calls returns how many calls the endpoint has made. A crash does not reset the count.
func (e *Endpoint) Calls() uint64 { return e.number }

// Forget drops all memory of connections and calls.
func (e *Endpoint) Forget() { e.conns, e.calls = nil, nil }

// Call sends a request and returns the call's number. Calls to one server share a connection if they have the same
// session number. Pass 0 for the process's usual connections, or a new number to force a new connection.
func (e *Endpoint) Call(m *netsim.Message, session uint64, timeout trace.Time, cause trace.EventID) uint64 {
	e.number++
	m.Call = e.number
	e.process.Arm(proc.Timer{Kind: callTimer, Arg: m.Call}, e.process.Local()+timeout)
	k := e.connection(m.To, session, cause)
	m.Conn = k.id
	e.calls = append(e.calls, Call{*m, cause})
	if k.rounds > 0 {
		k.deferred = append(k.deferred, m.Call)
	} else {
		e.send(k, m, cause)
	}
	return m.Call
}

// Detach keeps a call open even if its connection is closed. It then ends with its answer or its timeout.
func (e *Endpoint) Detach(call uint64) { e.calls[e.find(call)].Request.Conn = 0 }

// Resend sends the request of an open call again, and keeps its timeout. The endpoint must not negotiate connections.
func (e *Endpoint) Resend(call uint64, to trace.NodeID) {
	c := &e.calls[e.find(call)]
	k := e.connection(to, 0, c.Cause)
	c.Request.To, c.Request.Conn = to, k.id
	e.send(k, &c.Request, c.Cause)
}

func (e *Endpoint) send(k *conn, m *netsim.Message, cause trace.EventID) {
	k.used = e.process.Local()
	e.process.Send(m, cause)
}

// connection returns the open connection to a server, or begins to open one.
func (e *Endpoint) connection(to trace.NodeID, session uint64, cause trace.EventID) *conn {
	now := e.process.Local()
	for _, k := range e.conns {
		isUsable := k.rounds > 0 || e.KeepAlive == 0 || now-k.used < e.KeepAlive
		if k.to == to && k.session == session && isUsable {
			return k
		}
	}
	k := &conn{id: e.process.Connect(), to: to, session: session, rounds: e.Rounds, used: now}
	e.conns = append(e.conns, k)
	if k.rounds > 0 {
		e.process.Arm(proc.Timer{Kind: negotiationTimer, Arg: uint64(k.id)}, now+e.Timeout)
		e.negotiate(k, cause)
	}
	return k
}

func (e *Endpoint) negotiate(k *conn, cause trace.EventID) {
	e.process.Send(&netsim.Message{To: k.to, Conn: k.id, Kind: trace.Request, Name: vocab.HandshakeLabel, Handshake: true,
		Body: Negotiate{}}, cause)
}

// Receive handles answers, negotiations and resets, and returns true for them. It returns false for a request, which
// the owner must answer.
func (e *Endpoint) Receive(m *netsim.Message, at trace.EventID) bool {
	switch m.Body.(type) {
	case proc.Reset:
		e.close(m.Conn, false)
		return true
	case Negotiate:
		if m.Kind == trace.Request {
			e.process.Send(&netsim.Message{To: m.From, Conn: m.Conn, Kind: trace.Answer, Name: "ok", Handshake: true,
				Body: Negotiate{}}, at)
		} else {
			e.negotiated(m.Conn, at)
		}
		return true
	}
	if m.Kind == trace.Request || m.Kind == trace.Heartbeat {
		return false
	}
	if _, ok := e.take(m.Call); ok {
		e.Answered(m, at)
	}
	return true
}

// Reply answers a request.
func (e *Endpoint) Reply(to *netsim.Message, kind trace.Kind, name string, term uint32, body any, cause trace.EventID) {
	e.process.Send(&netsim.Message{To: to.From, Conn: to.Conn, Call: to.Call, Group: to.Group, Kind: kind, Name: name,
		Term: term, Body: body}, cause)
}

func (e *Endpoint) negotiated(id netsim.Conn, at trace.EventID) {
	i := slices.IndexFunc(e.conns, func(k *conn) bool { return k.id == id })
	if i < 0 {
		return
	}
	k := e.conns[i]
	k.rounds--
	if k.rounds > 0 {
		e.negotiate(k, at)
		return
	}
	e.process.Disarm(proc.Timer{Kind: negotiationTimer, Arg: uint64(id)})
	deferred := k.deferred
	k.deferred = nil
	for _, id := range deferred {
		if j := e.find(id); j >= 0 {
			e.send(k, &e.calls[j].Request, at)
		}
	}
}

// Fire handles the endpoint's timers.
func (e *Endpoint) Fire(t proc.Timer) {
	if t.Kind == negotiationTimer {
		e.close(netsim.Conn(t.Arg), true)
		return
	}
	if c, ok := e.take(t.Arg); ok {
		e.Failed(c, true)
	}
}

// close ends a connection and fails the calls on it.
func (e *Endpoint) close(id netsim.Conn, timedOut bool) {
	i := slices.IndexFunc(e.conns, func(k *conn) bool { return k.id == id })
	if i < 0 {
		return
	}
	e.conns = slices.Delete(e.conns, i, i+1)
	e.process.Disarm(proc.Timer{Kind: negotiationTimer, Arg: uint64(id)})
	e.process.Close(id)
	var ends []Call
	for _, c := range e.calls {
		if c.Request.Conn == id {
			ends = append(ends, c)
		}
	}
	for _, c := range ends {
		if _, ok := e.take(c.Request.Call); ok {
			e.Failed(c, timedOut)
		}
	}
}

func (e *Endpoint) find(id uint64) int {
	return slices.IndexFunc(e.calls, func(c Call) bool { return c.Request.Call == id })
}

// take removes a call and returns it. It reports false if the call has already ended.
func (e *Endpoint) take(id uint64) (Call, bool) {
	i := e.find(id)
	if i < 0 {
		return Call{}, false
	}
	c := e.calls[i]
	e.calls = slices.Delete(e.calls, i, i+1)
	e.process.Disarm(proc.Timer{Kind: callTimer, Arg: id})
	return c, true
}
