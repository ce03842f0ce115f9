package proc

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// priority is the time after a resume in which only one sender's connections are read. A scheduler is free to do that:
// it runs one reactor, and the others later.
type priority struct {
	sender      trace.NodeID
	connections []priorityConn  // on which something waits or is expected
	awake       bool            // the reactor has been scheduled
	current     *netsim.Message // being served; one at a time keeps the order within a connection
	needsOther  bool            // serving it has sent something to a third node
	event       uint64          // the Arg of the one kernel event that counts
}

type priorityConn struct {
	conn netsim.Conn
	left int // how many more of its messages come first
}

// mostFollowUps bounds the messages that come first although they were sent after the resume. It is enough for a
// handshake, the question who leads and the request. A client that asks again and again must not starve the others.
const mostFollowUps = 8

// ResumeFirst is Resume in an order that is chosen. What a sender has sent is served before all other connections and
// all timers, with the rest of a handshake that it has begun, until it is answered or needs a third node.
func (p *Process) ResumeFirst(sender trace.NodeID, cause trace.EventID) bool {
	if p.state != trace.Paused {
		return false
	}
	scheduled := p.resume(sender, cause)
	first := &priority{sender: sender}
	var waiting []*netsim.Message
	for _, s := range p.sockets {
		waiting = append(waiting, s.waiting...)
	}
	for _, m := range p.network.Pending(sender, p.ID, waiting) {
		if first.find(m.Conn) < 0 {
			first.connections = append(first.connections, priorityConn{conn: m.Conn, left: mostFollowUps})
		}
		first.connections[first.find(m.Conn)].left++
	}
	p.priority = first
	p.schedulePriority(scheduled + p.options.Machine.Wake.Draw(p.waking))
	return true
}

func (first *priority) find(c netsim.Conn) int {
	return slices.IndexFunc(first.connections, func(have priorityConn) bool { return have.conn == c })
}

func (p *Process) schedulePriority(at trace.Time) {
	p.priority.event = p.next()
	p.kernel.Schedule(sim.Event{At: at, Proc: p.proc, Kind: priorityDue, Arg: p.priority.event})
}

// handlePriority starts to serve the sender, or gives up waiting for it.
func (p *Process) handlePriority(event uint64) {
	switch first := p.priority; {
	case first == nil || first.event != event:
	case !first.awake:
		first.awake = true
		p.servePriority()
	case first.current == nil:
		p.endPriority()
	}
}

// arriveWithPriority goes on if a message is the one that was waited for.
func (p *Process) arriveWithPriority(m *netsim.Message) {
	first := p.priority
	if first != nil && first.awake && first.current == nil && first.find(m.Conn) >= 0 {
		p.servePriority()
	}
}

// servePriority reads the sender's next message. Without one it waits for as long as a round trip can take: a sender
// that has given up on a handshake does not say so.
func (p *Process) servePriority() {
	first := p.priority
	if first.needsOther || len(first.connections) == 0 {
		p.endPriority()
		return
	}
	for _, c := range first.connections {
		if s := p.socket(c.conn, first.sender); len(s.waiting) > 0 {
			first.current = s.waiting[0]
			s.waiting = s.waiting[1:]
			p.read(first.current)
			p.serve()
			return
		}
	}
	p.schedulePriority(p.Now() + p.options.Machine.longestRoundTrip())
}

// servedWithPriority goes on behind a message that was handled or dropped, if it was the sender's.
func (p *Process) servedWithPriority(m *netsim.Message) {
	first := p.priority
	if first == nil || m == nil || first.current != m {
		return
	}
	first.current = nil
	i := first.find(m.Conn)
	first.connections[i].left--
	preparesRequest := m.Handshake || m.Name == vocab.DiscoveryLabel
	moreWaits := slices.ContainsFunc(p.sockets, func(s socket) bool { return s.conn == m.Conn && len(s.waiting) > 0 })
	if first.connections[i].left == 0 || !preparesRequest && !moreWaits {
		first.connections = slices.Delete(first.connections, i, i+1)
	}
	p.servePriority()
}

// sentWithPriority notes that the sender's message needs a third node.
func (p *Process) sentWithPriority(m *netsim.Message) {
	first := p.priority
	if first == nil || first.current == nil || p.handling != first.current {
		return
	}
	if m.To != first.sender && m.To != p.ID {
		first.needsOther = true
	}
}

func (p *Process) endPriority() {
	p.priority = nil
	p.wakeReactors(p.Now())
}

func (m *Machine) longestRoundTrip() trace.Time {
	return 2*longest(m.Wire) + max(longest(m.Handshake), longest(m.Service))
}

// longest is 0 for a duration that a machine does not have.
func longest(t sim.Table) trace.Time {
	if len(t) == 0 {
		return 0
	}
	return slices.Max(t)
}
