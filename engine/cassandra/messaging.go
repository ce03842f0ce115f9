package cassandra

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/proc"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// request is a message that is being handled.
type request struct {
	*netsim.Message
	verb verb
	at   trace.EventID // of reading it
}

// response is what became of a request.
type response struct {
	from    trace.NodeID
	body    body // nil if it failed
	expired bool // it failed because no answer came
	at      trace.EventID
}

type callback struct {
	call    uint64
	to      trace.NodeID
	expires trace.Time
	handle  func(response)
}

// send puts a message on the wire and returns its event. One to the sender itself goes the same way, as with
// cassandra.paxos.use_self_execution=false, so that a filter can drop it.
func (s *System) send(from *proc.Process, m netsim.Message, v verb, b body, cause trace.EventID) trace.EventID {
	m.Body, m.Conn = &envelope{verb: v, body: b}, s.conn(from.ID, m.To, v.stage() == gossipStage)
	if !s.record.Outline() {
		m.Name = vocab.WithVerb(b.label(), v.String())
	}
	from.Send(&m, cause)
	return s.last()
}

// ask sends a request. Its handler is called once: with the response, or when the sweep finds it expired.
func (n *node) ask(to trace.NodeID, v verb, b body, number ballot, cause trace.EventID, handle func(response)) trace.EventID {
	s := n.system
	timeout := s.options.WriteTimeout
	if v == readRequest || v == streamRequest || v == echoRequest {
		timeout = readTimeout
	}
	s.calls++
	n.callbacks = append(n.callbacks, callback{s.calls, to, n.now() + timeout, handle})
	n.scheduleSweep()
	return s.send(n.process, netsim.Message{To: to, Call: s.calls, Kind: trace.Request, Term: uint32(number)}, v, b, cause)
}

func (n *node) respond(r request, b body) trace.EventID {
	m, v := netsim.Message{To: r.From, Call: r.Call, Kind: trace.Answer, Term: r.Term}, r.verb.response()
	if no, ok := b.(refuser); ok && no.refuses() {
		m.Kind = trace.Refusal
	}
	if _, failed := b.(notReplica); failed {
		v = failureResponse
	}
	if r.verb == echoRequest {
		m.Hold = n.system.options.EchoDelay
	}
	return n.system.send(n.process, m, v, b, r.at)
}

func (n *node) receiveResponse(m *netsim.Message, e *envelope, at trace.EventID) {
	i := slices.IndexFunc(n.callbacks, func(c callback) bool { return c.call == m.Call })
	if i < 0 {
		n.system.record.Explain(at, nil, "%s no longer waits for this response, and ignores it.", n.name())
		return
	}
	handle, r := n.callbacks[i].handle, response{from: m.From, body: e.body, at: at}
	if n.callbacks = slices.Delete(n.callbacks, i, i+1); e.verb == failureResponse {
		r.body = nil
	}
	handle(r)
}

// scheduleSweep arms the next sweep for expired callbacks. Cassandra sweeps at half its shortest timeout, so a request fails up to
// that much after its own.
func (n *node) scheduleSweep() {
	if n.sweeping || len(n.callbacks) == 0 {
		return
	}
	n.sweeping = true
	interval := min(n.system.options.WriteTimeout, readTimeout) / 2
	n.at((n.now()/interval+1)*interval, n.sweep)
}

func (n *node) sweep() {
	var expired []callback
	n.callbacks = slices.DeleteFunc(n.callbacks, func(c callback) bool {
		if c.expires <= n.now() {
			expired = append(expired, c)
		}
		return c.expires <= n.now()
	})
	n.sweeping = false
	n.scheduleSweep()
	for _, c := range expired {
		c.handle(response{from: c.to, expired: true, at: trace.NoEvent})
	}
}
