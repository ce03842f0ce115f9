package sequence

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// arrow is a message in the diagram.
type arrow struct {
	send     trace.EventID
	from, to lane
	text     string
	role     role
	racer    int // racer is the index in Race.Racers of the competing event that the message leads to or follows from.
	// These are the times at which the message is sent, leaves its sender, arrives and is read. It leaves later than it
	// is sent if the diagram's slider delays it. For a message that is never read, read equals arrived.
	sent, leaves, arrived, read trace.Time
	lost, unread                bool
	// connects is true if the message is a handshake that leads to one of the two competing events. The field read then
	// holds the time of that event.
	connects bool
	wrong    bool // The message gives a client a bad outcome.
}

// role says why a message is drawn.
type role uint8

const (
	ofRacer role = iota // One of the two competing events reads or sends the message.
	toClient
	cause
	effect
)

// mostHops limits how many messages back the causes of a competing event are followed.
const mostHops = 3

// readMessages adds an arrow for each message that matters to the race. These are the messages that led to either
// competing event, those sent at the risky event (Racers[0]), and the answers.
func (r *reader) readMessages() {
	for i, racer := range r.Racers {
		for _, e := range racer.Evidence {
			r.addCauses(e, i)
		}
		if racer.ByCopies {
			r.addCopies(i)
		}
	}
	if r.Racers[0].Happens() {
		r.addEffects(r.Racers[0].Event)
	}
	for _, o := range r.Outcomes {
		r.addAnswer(o.Event, o.Bad)
	}
	for _, request := range slices.Clone(r.arrows) {
		r.addOtherChecks(request)
		r.addReply(request)
	}
	sorting.SortStableFunc(r.arrows, func(a, b arrow) int { return int(a.role) - int(b.role) })
}

// isTooBrief reports whether two events are so close on the axis that drawing both messages would only add clutter.
func (r *reader) isTooBrief(earlier, later trace.EventID) bool {
	const leastShare = 200
	return r.timeOf(later)-r.timeOf(earlier) < r.length/leastShare
}

// lastMessageBefore follows an event's causes back to the nearest send, which may be the event itself. It returns
// NoEvent if there is none.
func (r *reader) lastMessageBefore(e trace.EventID) trace.EventID {
	for e != trace.NoEvent && !r.Trace.Events[e].Kind.IsSend() {
		e = r.Trace.Events[e].Cause
	}
	return e
}

func (r *reader) isClient(node trace.NodeID) bool { return r.Trace.Node(node).Kind == trace.Client }

// onlyPrepares reports whether a message sets up a connection, or looks for the leader.
func (r *reader) onlyPrepares(send trace.EventID) bool {
	routine := vocab.RoutineOf(r.Trace, send)
	return routine == vocab.Handshake || routine == vocab.Discovery
}

func (r *reader) addCauses(e trace.EventID, racer int) {
	if e == trace.NoEvent {
		return
	}
	send := r.lastMessageBefore(e)
	if request := r.causingRequest(send); racer == 0 && request != trace.NoEvent {
		send = request
	}
	if send == trace.NoEvent {
		return
	}
	if request := vocab.RequestOf(r.Trace, send); request != send && r.isClient(r.Trace.Events[send].Peer) {
		// The competing event comes from an answer to a client, so draw both the answer and its request.
		r.add(send, toClient, racer)
		send = request
	}
	if !r.add(send, ofRacer, racer) {
		return
	}
	for range mostHops {
		before := r.lastMessageBefore(r.Trace.Events[send].Cause)
		if before == trace.NoEvent || r.onlyPrepares(before) || r.isTooBrief(before, send) {
			return
		}
		if !r.add(before, cause, racer) {
			return
		}
		send = before
	}
}

// causingRequest follows a message's causes back to a client's request to the node of the risky event, Racers[0]. It
// returns NoEvent if there is none. The diagram skips the messages in between, because the replication of the request
// does not matter to the race.
func (r *reader) causingRequest(send trace.EventID) trace.EventID {
	t := r.Trace
	for range mostHops + 1 {
		if send < r.firstEvent() {
			break
		}
		if e := &t.Events[send]; r.isClient(e.Node) && e.Peer == r.racerLanes[0].node {
			return send
		}
		send = r.lastMessageBefore(t.Events[send].Cause)
	}
	return trace.NoEvent
}

// addEffects adds an arrow for the messages that a node sends at the instant of the given event, which is the race's
// risky event (Racers[0]).
func (r *reader) addEffects(racer trace.EventID) {
	t, at := r.Trace, r.Trace.TimeOf(racer)
	isSend := t.Events[racer].Kind.IsSend()
	for id := t.At(at-1) + 1; id <= t.At(at); id++ {
		e := &t.Events[id]
		if !e.Kind.IsSend() || e.Node != t.Events[racer].Node || vocab.RoutineOf(t, id) == vocab.Handshake {
			continue
		}
		switch {
		case isSend && e.Text == t.Events[racer].Text:
			r.add(id, ofRacer, 0)
		case id > racer && !r.isClient(e.Peer) && r.hasVisibleDelay(id):
			r.add(id, effect, 0)
		}
	}
}

// hasVisibleDelay reports whether a request's answer comes late enough to be told apart from it on the axis.
func (r *reader) hasVisibleDelay(request trace.EventID) bool {
	reply := r.replyTo(request)
	return reply != trace.NoEvent && !r.isTooBrief(request, reply)
}

func (r *reader) addReply(request arrow) {
	t := r.Trace
	e := &t.Events[request.send]
	isRequest := e.Kind == trace.Request || e.Kind == trace.Heartbeat
	if !isRequest || request.racer != 0 || vocab.RoutineOf(t, request.send) == vocab.Handshake {
		return
	}
	reply := r.replyTo(request.send)
	switch {
	case reply == trace.NoEvent:
	case r.isClient(e.Node):
		// Skip this reply if the same node's final answer to the client is already drawn. This reply then only says
		// that the work has begun.
		hasLastAnswer := slices.ContainsFunc(r.arrows, func(a arrow) bool { return a.role == toClient && a.from == request.to })
		if !hasLastAnswer {
			r.add(reply, toClient, 0)
		}
	case !r.isTooBrief(request.send, reply):
		r.add(reply, effect, 0)
	}
}

// replyTo returns the answer to a request, or NoEvent if none is sent on the axis. An answer to a client may have
// waited for other nodes, so that its causes do not lead back to the request. In that case the receiver's next answer
// to the client is taken.
func (r *reader) replyTo(request trace.EventID) trace.EventID {
	t := r.Trace
	asked, read := &t.Events[request], r.readingOf(request)
	if read == trace.NoEvent {
		return trace.NoEvent
	}
	for id, last := read+1, r.lastEvent(); id <= last; id++ {
		e := &t.Events[id]
		answers := (e.Kind == trace.Answer || e.Kind == trace.Refusal) && e.Node == asked.Peer && e.Peer == asked.Node
		if !answers {
			continue
		}
		asksForClient := r.isClient(asked.Node) && vocab.RequestOf(t, id) == id
		if asksForClient || vocab.RequestOf(t, id) == request {
			return id
		}
	}
	return trace.NoEvent
}

// readingOf returns the event that reads or drops a message, NoEvent if there is none on the axis.
func (r *reader) readingOf(send trace.EventID) trace.EventID {
	return r.endsBetween(send, max(send, r.firstEvent()), r.lastEvent())
}

func (r *reader) endsBetween(send, first, last trace.EventID) trace.EventID {
	for id := first; id <= last; id++ {
		if e := &r.Trace.Events[id]; e.Cause == send && (e.Kind == trace.Receive || e.Kind == trace.Drop) {
			return id
		}
	}
	return trace.NoEvent
}

// addAnswer adds the message whose arrival gave a client its outcome.
func (r *reader) addAnswer(outcome trace.EventID, bad bool) {
	t := r.Trace
	client := t.Events[outcome].Node
	if !r.isClient(client) {
		return
	}
	for id := outcome; id >= 0 && t.TimeOf(id) == t.TimeOf(outcome); id-- {
		if e := &t.Events[id]; e.Kind == trace.Receive && e.Node == client {
			r.add(e.Cause, toClient, 0)
			if i := r.indexOf(e.Cause); i >= 0 {
				r.arrows[i].wrong = bad
			}
			return
		}
	}
}

// addCopies adds an arrow for each tablet copy between the start of the race and the time at which it is decided.
func (r *reader) addCopies(racer int) {
	last := min(r.lastEvent(), r.Trace.At(r.Began+r.decided()))
	for id := r.firstEvent(); id <= last; id++ {
		if r.Trace.Events[id].Kind == trace.Answer && isFetch(r.Trace, vocab.RequestOf(r.Trace, id)) {
			r.add(id, cause, racer)
		}
	}
}

// isFetch reports whether a message asks for a copy of a tablet.
func isFetch(t *trace.Trace, send trace.EventID) bool {
	e := &t.Events[send]
	return e.Kind == trace.Request && strings.HasPrefix(t.Text(e.Text), vocab.FetchLabel)
}

func (r *reader) indexOf(send trace.EventID) int {
	return slices.IndexFunc(r.arrows, func(a arrow) bool { return a.send == send })
}

// add adds an arrow for a message, and reports whether it did. It skips a message that is outside the axis, already
// drawn, sent by a node to itself, or that only closes a connection.
func (r *reader) add(send trace.EventID, why role, racer int) bool {
	t := r.Trace
	e, arrival, read := &t.Events[send], t.Arrival(send), r.readingOf(send)
	isOver := read == trace.NoEvent && r.endsBetween(send, send, r.firstEvent()-1) != trace.NoEvent
	isLeftOut := send > r.lastEvent() || vocab.RoutineOf(t, send) == vocab.Closing
	if isOver || isLeftOut || r.indexOf(send) >= 0 || e.Node == e.Peer {
		return false
	}
	a := arrow{send: send, from: r.laneOf(send), to: r.laneOfNode(e.Peer), text: r.labelOf(send), role: why, racer: racer}
	a.sent, a.leaves, a.arrived = r.timeOf(send), r.timeOf(send), r.length
	if arrival != trace.NoEvent {
		a.arrived = min(r.timeOf(arrival), r.length)
	}
	if arrival == r.moved && arrival != trace.NoEvent {
		a.leaves = a.arrived
	}
	a.read, a.unread = a.arrived, read == trace.NoEvent
	switch {
	case a.unread && e.Peer == r.racerLanes[racer].node:
		a.to = r.racerLanes[racer]
	case a.unread:
	case t.Events[read].Kind == trace.Drop:
		a.lost = true
	default:
		a.to, a.read = r.laneOf(read), r.timeOf(read)
	}
	// The wait between arrival and reading is drawn only for a message that a competing event reads. Any other arrow
	// ends at the time when its message is read.
	if isReadByRacer := why == ofRacer && a.to == r.racerLanes[racer]; !isReadByRacer && !a.unread {
		a.arrived, a.read = r.timeOf(read), r.timeOf(read)
	}
	// The scene can give its own label to the message of a competing event. An unread handshake gets that label too,
	// because the real message is still waiting for the connection.
	isRacersMessage := why == ofRacer && (a.unread || vocab.RoutineOf(t, send) != vocab.Handshake)
	if isRacersMessage {
		a.text = cmp.Or(r.Racers[racer].Says, a.text)
	} else if why == ofRacer && r.Racers[racer].Happens() {
		a.connects, a.read = true, r.Racers[racer].At-r.Began
	}
	r.arrows = append(r.arrows, a)
	return true
}
