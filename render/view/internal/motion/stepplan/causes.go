package stepplan

import (
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
)

const (
	// farthestCause is the number of exchanges by which a cause is followed back.
	farthestCause = 4
	// never stands for an event that is not in the step.
	never trace.EventID = math.MaxInt32
)

// message is a message that may be played.
type message struct {
	send    trace.EventID
	arrival trace.EventID // arrival is where its travel ends, or never.
	end     trace.EventID // end is where it leaves the picture, or never.
	// distance counts the exchanges between the message and a subject. The messages at distance 0 are always played.
	distance int
	// accompanies says that the message is only the copy of one that matters. Its effects are one exchange further away.
	accompanies bool
	// repeats says that the message is one of several equal heartbeats, which travel faster than a single message.
	repeats bool
	// repetitions has the sends of all equal requests, this one included, if there are enough to count them.
	repetitions []trace.EventID
}

// findCauses finds the messages that lead to the changes of each subject, and to the messages of the stop's picture.
// Of several alike, the first is always played, and the others as far as there is time.
func (p *planner) findCauses(changes [][]trace.EventID) {
	var alike []trace.EventID
	for _, m := range p.To.Messages {
		if p.IsSubject(m.Send) || p.Logged {
			p.addGoal(m.Send, 0)
		} else {
			alike = append(alike, m.Send)
		}
	}
	for _, s := range p.Focus.Subjects {
		if s.Kind == query.MessageSubject || s.Phrase != "" && s.Sends(s.Event) && s.Event != trace.NoEvent {
			p.addGoal(s.Event, 0)
			p.addHeartbeatsBefore(s)
		}
	}
	sorting.Sort(alike)
	for _, goals := range append(changes, alike, p.unread()) {
		for distance, id := range goals {
			// What a node simply reads has no further causes that would make the step long.
			if kind := p.trace.Events[id].Kind; kind == trace.Receive || kind == trace.Note {
				distance = 0
			}
			p.addGoal(id, distance)
		}
	}
	if len(p.changes)+len(p.messages) == 0 && !p.isIncidental(p.To.Event) {
		p.addGoal(p.To.Event, 0)
	}
	for _, m := range p.From.Messages { // The viewer has seen these leave, and should see them arrive.
		if _, ends := p.ends[m.Send]; ends {
			p.add(m.Send, 0)
		}
	}
	for _, m := range slices.Clone(p.messages) {
		p.addBroadcast(m)
	}
}

// addHeartbeatsBefore adds the heartbeats that precede one which the sentence refers to, so that it is seen to repeat.
func (p *planner) addHeartbeatsBefore(s query.Subject) {
	const timesSeen = 3
	last, seen := &p.trace.Events[s.Event], 1
	if last.Kind != trace.Heartbeat || s.Phrase == "" {
		return
	}
	for id := s.Event - 1; id > p.From.Event && seen < timesSeen; id-- {
		if e := &p.trace.Events[id]; e.Peer == last.Peer && saySame(e, last) && p.canTravel(id) {
			p.note(id, 0).repeats = true
			seen++
		}
	}
}

// isIncidental reports whether a stop's own event says nothing about it. A stop that waits for no event lies on
// whatever happened last.
func (p *planner) isIncidental(id trace.EventID) bool {
	kind := p.trace.Events[id].Kind
	isTraffic := kind.IsSend() || kind == trace.Arrive || kind == trace.Drop
	invoke := query.InvokeBehind(p.trace, id)
	return isTraffic || isFault(kind) || invoke != trace.NoEvent && vocab.FromWorkload(p.trace, invoke)
}

// unread returns the step's messages that wait in an inbox at which the stop points, if its node is paused.
func (p *planner) unread() (sends []trace.EventID) {
	for _, flight := range p.State.Flights() {
		inbox := query.Subject{Kind: query.InboxSubject, Node: p.trace.Events[flight.Send].Peer}
		isSubject := p.contains(flight.Arrive) && slices.ContainsFunc(p.Focus.Subjects, inbox.Includes)
		if isSubject && trace.Process(p.State.Node(inbox.Node).Process.V) == trace.Paused {
			sends = append(sends, flight.Send)
		}
	}
	return sends
}

// addGoal notes an event that the stop is about, and the messages that led to it.
func (p *planner) addGoal(id trace.EventID, distance int) {
	e := &p.trace.Events[id]
	if e.Kind.IsSend() && !p.canTravel(id) {
		return
	}
	if p.contains(id) && (distance == 0 || !e.Kind.IsSend()) {
		p.changes = append(p.changes, p.reaction(id))
	}
	p.follow(id, distance)
	if e.Kind == trace.Elected {
		p.addVotes(id)
	}
	// However long an operation takes, what it does makes no sense without the client's request.
	if request := p.requestBehind(id); request != trace.NoEvent {
		p.add(request, distance)
	}
}

// follow adds the messages on the chain of an event's causes.
func (p *planner) follow(goal trace.EventID, distance int) {
	const longestChain = 200
	later := trace.NoEvent // later is the message that the chain has passed last.
	for id, length := goal, 0; id >= 0 && length < longestChain; id, length = p.cause(id), length+1 {
		if !p.trace.Events[id].Kind.IsSend() {
			if !p.contains(id) {
				return
			}
			continue
		}
		if p.isOtherElection(id, goal, later) {
			return
		}
		if id == goal || p.explains(id, goal, later) {
			p.add(id, distance)
			if vocab.RequestOf(p.trace, id) == id { // A reply and its request are one exchange.
				distance++
			}
		}
		later = id
	}
}

// addVotes adds all the votes that a node has read before it was elected. Only the last one is its recorded cause.
func (p *planner) addVotes(elected trace.EventID) {
	won := &p.trace.Events[elected]
	for id := p.From.Event + 1; id < elected; id++ {
		read := &p.trace.Events[id]
		if read.Kind != trace.Receive || read.Node != won.Node || read.Cause < 0 {
			continue
		}
		vote := &p.trace.Events[read.Cause]
		isOfElection := vote.Group == won.Group && vote.Term == won.Term
		if isOfElection && viewmodel.GrantsVote(p.trace, vote) && p.Prominence(read.Cause) == query.Shown {
			p.follow(read.Cause, 0)
		}
	}
}

// requestBehind returns the latest message in which a client asked for the operation that led to an event, or NoEvent.
func (p *planner) requestBehind(goal trace.EventID) trace.EventID {
	invoke := query.InvokeBehind(p.trace, goal)
	if invoke == trace.NoEvent || vocab.FromWorkload(p.trace, invoke) {
		return trace.NoEvent
	}
	client, verb := p.trace.Events[invoke].Node, label.OperationOf(p.trace, invoke).Verb
	for id := goal; id > max(invoke, p.From.Event); id-- {
		if e := &p.trace.Events[id]; e.Kind == trace.Request && e.Node == client && label.OperationOf(p.trace, id).Verb == verb {
			return id
		}
	}
	return trace.NoEvent
}

// cause returns the event that directly led to another, or NoEvent.
func (p *planner) cause(id trace.EventID) trace.EventID {
	e := &p.trace.Events[id]
	if e.Kind != trace.Return {
		return e.Cause
	}
	// The recorded cause of a result is the call. Take the answer instead or, without one, the last request.
	for earlier := id - 1; earlier > max(e.Cause, p.From.Event); earlier-- {
		c := &p.trace.Events[earlier]
		isAnswer := c.Kind == trace.Receive && c.At == e.At
		if c.Node == e.Node && (isAnswer || c.Kind == trace.Request) {
			return earlier
		}
	}
	return e.Cause
}

// isOtherElection reports whether a message belongs to an election that only came before the goal. Everything that a
// leader does goes back to its election, and every vote to a pre-vote, so the chain of causes ends there.
func (p *planner) isOtherElection(send, goal, later trace.EventID) bool {
	if send == goal || !viewmodel.IsOfElection(p.trace, send) {
		return false
	}
	if later != trace.NoEvent {
		return vocab.RequestOf(p.trace, later) != send
	}
	kind := p.trace.Events[goal].Kind
	return kind == trace.Campaign || kind == trace.Append
}

// explains reports whether a message on the way to a goal is worth playing. Later is the next message on that way.
func (p *planner) explains(send, goal, later trace.EventID) bool {
	routine := vocab.RoutineOf(p.trace, send)
	switch prominence := p.Prominence(send); {
	case p.find(later) != nil && vocab.RequestOf(p.trace, later) == send:
		return routine != vocab.Polling
	case prominence == query.Hidden || viewmodel.IsOfElection(p.trace, send):
		return prominence == query.Shown
	case later == trace.NoEvent && prominence == query.Faint: // Routine traffic matters if it brings the change itself.
		return p.trace.Events[send].Kind != trace.Answer && len(p.effectsOf(p.reaction(goal))) > 0
	case later == trace.NoEvent:
		return true
	case later == p.To.Event && vocab.KindOf(p.trace, &p.trace.Events[later]) != vocab.Append:
		// The stop is about why the later message is sent. An append only waits for whichever reply is outstanding.
		return true
	default:
		return prominence == query.Shown && routine == vocab.NotRoutine
	}
}

func (p *planner) find(send trace.EventID) *message {
	if i := slices.IndexFunc(p.messages, func(m *message) bool { return m.send == send }); i >= 0 {
		return p.messages[i]
	}
	return nil
}

// add notes a message as one to play. Of a request that is repeated, it notes the first.
func (p *planner) add(send trace.EventID, distance int) {
	if !p.canTravel(send) || distance > farthestCause {
		return
	}
	const leastCounted = 3
	repetitions := p.repetitions(send)
	if len(repetitions) < leastCounted {
		p.note(send, distance)
		return
	}
	first := p.note(repetitions[0], distance)
	if len(repetitions) > len(first.repetitions) {
		first.repetitions = repetitions
	}
	if p.IsSubject(send) {
		p.note(send, distance)
	}
}

func (p *planner) note(send trace.EventID, distance int) *message {
	if known := p.find(send); known != nil {
		known.distance = min(known.distance, distance)
		return known
	}
	m := &message{send: send, arrival: never, end: never, distance: distance}
	if arrival := p.trace.Arrival(send); p.contains(arrival) {
		m.arrival = arrival
	}
	if end, ends := p.ends[send]; ends {
		m.arrival, m.end = min(m.arrival, end), p.reaction(end).last
		if effects := p.effectsOf(p.reaction(end)); len(effects) > 0 && p.trace.Events[end].Kind == trace.Receive {
			m.end = lastToNeed(send, effects)
		}
	} else if _, stays := p.To.message(send); !stays && p.trace.TimeOf(m.arrival)+longGap < p.To.At {
		m.end = m.arrival // From then on it is one of the receiver's unread messages.
	}
	p.messages = append(p.messages, m)
	return m
}

// canTravel reports whether a message is under way during the step, between two nodes of the picture.
func (p *planner) canTravel(send trace.EventID) bool {
	e, arrival := &p.trace.Events[send], p.trace.Arrival(send)
	_, ends := p.ends[send]
	isUnderWay := p.contains(send) || ends || send <= p.From.Event && arrival > p.From.Event
	areOnStage := slices.Contains(p.OnStage, e.Node) && slices.Contains(p.OnStage, e.Peer)
	hasPath := e.Node != e.Peer && areOnStage && p.Joins(e.Node, e.Peer) && !p.IsStaged(send)
	isStated := e.Prov != trace.Inferred || arrival != trace.NoEvent && p.trace.Events[arrival].Prov != trace.Inferred
	// The operating system resets a crashed node's connections. Played, that would look as if the node still ran.
	isReset := vocab.RoutineOf(p.trace, send) == vocab.Closing
	return isUnderWay && hasPath && isStated && !isReset
}

// repetitions returns the step's requests that equal the given one, up to and including it.
func (p *planner) repetitions(send trace.EventID) (all []trace.EventID) {
	e := &p.trace.Events[send]
	// Reports have the same label whatever they say.
	if e.Kind != trace.Request || vocab.KindOf(p.trace, e).IsReport() {
		return nil
	}
	for id := p.From.Event + 1; id <= send; id++ {
		other := &p.trace.Events[id]
		if other.Peer == e.Peer && saySame(e, other) && p.purpose(id) == p.purpose(send) {
			all = append(all, id)
		}
	}
	return all
}

// purpose tells apart requests that have the same label.
type purpose struct {
	invoke trace.EventID
	tablet string
}

func (p *planner) purpose(send trace.EventID) purpose {
	own := purpose{invoke: query.InvokeBehind(p.trace, send)}
	if tablets := vocab.ContentOf(p.trace, send).Tablets; len(tablets) > 0 {
		own.tablet = tablets[0].Tablet
	}
	return own
}

func saySame(a, b *trace.Event) bool {
	sameSender := a.Node == b.Node && a.Group == b.Group && a.Term == b.Term
	return sameSender && a.Kind == b.Kind && a.Text == b.Text
}

// addBroadcast adds the copies of a request that go to other nodes at the same time. Without them, a candidate would
// seem to ask only the voter that answers first.
func (p *planner) addBroadcast(m *message) {
	e := &p.trace.Events[m.send]
	if e.Kind != trace.Request {
		return
	}
	last := min(p.trace.At(e.At), p.To.Event)
	for id := p.trace.At(e.At-1) + 1; id <= last; id++ {
		isCopy := saySame(e, &p.trace.Events[id]) && p.Prominence(id) == query.Shown && p.canTravel(id)
		_, ends := p.ends[id]
		// An entry moves from log to log when it is stored, so one that is stored only later does not move yet.
		isEarly := vocab.KindOf(p.trace, e) == vocab.Append && !ends
		if isCopy && !isEarly && p.find(id) == nil {
			p.note(id, m.distance).accompanies = true
		}
	}
}
