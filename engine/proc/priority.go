package proc

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// priority holds the state of a process that ResumeFirst has resumed, and that for a while reads only one sender's
// connections. A real scheduler can cause the same order, by running one network thread before the others.
type priority struct {
	sender      trace.NodeID
	connections []priorityConn  // the sender's connections on which a message waits or is expected
	awake       bool            // The reactor thread has woken up.
	current     *netsim.Message // the message being served; serving one at a time keeps each connection in order
	// needsOther is true once the process has messaged a third node while serving the sender. That ends the priority.
	needsOther bool
	event      uint64 // the Arg of the latest scheduled kernel event; older events are ignored
}

type priorityConn struct {
	conn netsim.Conn
	left int // how many more messages on this connection get priority
}

// mostFollowUps limits how many messages on a connection are still read first, after ResumeFirst, although they were
// sent after the resume. It is enough for a handshake, the question of who leads, and the request itself. Without a
// limit, a client that keeps retrying would starve the other senders.
const mostFollowUps = 8

// ResumeFirst is like Resume, but serves one sender's messages before all other connections and all timers. That
// includes the rest of a handshake which the sender has begun. The priority ends when the sender has been answered, or
// when serving it involves a third node.
func (p *Process) ResumeFirst(sender trace.NodeID, cause trace.EventID) bool {
	if p.state != trace.Paused {
		return false
	}
	scheduled := p.resume(sender, 0, cause)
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

// handlePriority handles a timer of the period after ResumeFirst, in which one sender is served before all others. The
// first timer starts serving that sender. A later one ends the period, because the sender's next message has not come.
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

// arriveWithPriority is called when a message arrives. If ResumeFirst has given the message's connection priority, and
// the process is idle waiting for it, the message is served now.
func (p *Process) arriveWithPriority(m *netsim.Message) {
	first := p.priority
	isWaiting := first != nil && first.awake && first.current == nil
	if isWaiting && first.find(m.Conn) >= 0 {
		p.servePriority()
	}
}

// servePriority reads the next message from the sender that ResumeFirst has given priority, or ends the priority if it
// is no longer needed. If no message has arrived, it waits for at most one round trip, because a sender that has given
// up on a handshake sends no notice.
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

// servedWithPriority is called after a message has been handled or dropped. If the message was being served with the
// priority that ResumeFirst gives to one sender, the process moves on to that sender's next message.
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

// sentWithPriority is called when the process sends a message. If the process is serving the sender that ResumeFirst
// has given priority, and the message goes to a third node, it notes that the priority must end.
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

// longest returns the maximum of a distribution, or 0 if the machine does not define that distribution.
func longest(t sim.Table) trace.Time {
	if len(t) == 0 {
		return 0
	}
	return slices.Max(t)
}
