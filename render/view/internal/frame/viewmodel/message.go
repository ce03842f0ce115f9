package viewmodel

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Message is a message between two nodes that are both in the picture.
type Message struct {
	Send  trace.EventID
	Event *trace.Event
	Text  string
	Form  Form
	Done  float32 // Done is the fraction of its path that the message has covered, from 0 to 1.
	Count int     // Count is that of Flight.

	OfClient bool // The sender or the receiver is a client.
	Stale    bool // The message's term is older than its receiver's term.
	Faint    bool // The message is routine traffic, and is drawn faintly.
	Arrived  bool // The message has reached its receiver.
	Wordless bool // The message is drawn without a label.
	Failed   bool // The client's operation timed out at this message, or the message is a wrong answer.

	// Line is set for a message that a chronicle tells of. Send and Event are then not in the trace.
	Line     *chronicle.Event
	OnlySent bool // Only the sender's log shows the message, so it does not quite arrive.
	lost     bool
}

// Form is a coarse kind of message, which decides how the message is drawn.
type Form uint8

// The forms.
const (
	Heartbeat Form = iota
	Report         // a tablet server's report to a master
	Call           // any other request
	Answer
	Refusal
)

func formOf(t *trace.Trace, e *trace.Event) Form {
	switch {
	case vocab.KindOf(t, e).IsReport():
		return Report
	case e.Kind == trace.Heartbeat:
		return Heartbeat
	case e.Kind == trace.Answer:
		return Answer
	case e.Kind == trace.Refusal:
		return Refusal
	}
	return Call
}

// IsReply reports whether the message answers or refuses another.
func (m *Message) IsReply() bool {
	return m.Event.Kind == trace.Answer || m.Event.Kind == trace.Refusal
}

// Subject returns the subject by which a lesson's stop points at the message.
func (m *Message) Subject() query.Subject {
	return query.Subject{Kind: query.MessageSubject, Node: m.Event.Node, Event: m.Send}
}

// Lost reports whether a message will not arrive.
func (f *Frame) Lost(m *Message) bool {
	if m.Line != nil {
		return m.lost
	}
	end := f.Trace().Arrival(m.Send)
	return end != trace.NoEvent && f.Trace().Events[end].Kind == trace.Drop
}

// ReadAt returns the event at which a message's receiver reads it. If the trace has none, the result lies behind its end.
func (f *Frame) ReadAt(m *Message) trace.EventID {
	const reach = 4096 // reach limits how many events one frame searches.
	t := f.Trace()
	from := max(m.Send, t.Arrival(m.Send))
	for id := from; int(id) < min(len(t.Events), int(from)+reach); id++ {
		if e := &t.Events[id]; e.Kind == trace.Receive && e.Cause == m.Send {
			return id
		}
	}
	return trace.EventID(len(t.Events))
}

// Still reports whether a message is drawn at rest. That is so before it leaves, after it arrives, and while playback
// is paused. Playback counts as paused if no message is being animated and the time shown is exactly that of the
// current event. With AllMessages set, the time does not matter.
func (f *Frame) Still(m *Message) bool {
	if f.Playback != nil {
		return m.Arrived
	}
	atRest := len(f.Flights) == 0 && (f.AllMessages || f.At == f.Trace().TimeOf(f.State.Event()))
	return m.Arrived || m.Done == 0 || atRest
}

// OnlySubjects reports whether the picture is limited to the messages that matter to the current stop. It is when
// playback is at a stop that points at something. Other messages are then hidden or, if AllMessages is set, drawn
// without labels.
func (f *Frame) OnlySubjects() bool { return len(f.Focus.Subjects) > 0 && f.AtStop() }

// Feature adds a message to the picture because it explains the stop, even if its receiver read it long ago.
func (f *Frame) Feature(send trace.EventID) {
	f.featured = append(f.featured, send)
	f.addArrived(send)
}

// Features reports whether a message matters to the stop: the stop points at it, or it was passed to Feature.
func (f *Frame) Features(send trace.EventID) bool {
	return f.IsSubject(send) || slices.Contains(f.featured, send)
}

// SinglesOut reports whether the viewer has stepped to a message's event, or has clicked the message.
func (f *Frame) SinglesOut(send trace.EventID) bool { return send == f.current || send == f.Inspected }

func (f *Frame) prominence(send trace.EventID) query.Prominence {
	if f.Logs != nil && !f.AllMessages && !f.IsSubject(send) { // The chronicle has chosen the messages that matter.
		return query.Hidden
	}
	if f.AllMessages || send == f.Inspected || slices.Contains(f.featured, send) {
		return query.Shown
	}
	p := f.Prominence(send)
	if p == query.Shown && f.Followed != nil && !f.IsSubject(send) && !f.Followed(send) {
		return query.Faint
	}
	return p
}

// add appends a message to the frame and returns it. It returns nil if the message is to stay hidden.
func (f *Frame) add(send trace.EventID, done float32) *Message {
	t := f.Trace()
	e := &t.Events[send]
	if !f.OnStage(e.Node) || !f.OnStage(e.Peer) || e.Node == e.Peer {
		return nil
	}
	prominence := f.prominence(send)
	matters := f.Features(send) || f.SinglesOut(send)
	unrelated := f.OnlySubjects() && !matters
	if prominence == query.Hidden || unrelated && !f.AllMessages {
		return nil
	}
	if f.ReducedMotion && done < 1 {
		done = 0.5
	}
	f.Messages = append(f.Messages, Message{}) // Fill the message in place to save a copy: thousands may be in flight.
	m := &f.Messages[len(f.Messages)-1]
	m.Send, m.Event, m.Done = send, e, done
	m.Text, m.Form = vocab.WithoutVerb(t.Text(e.Text)), formOf(t, e)
	m.OfClient = t.Node(e.Node).Kind == trace.Client || t.Node(e.Peer).Kind == trace.Client
	m.Faint = prominence == query.Faint || f.isOfRival(send) || f.isLeftOver(send)
	// Paxos ballots are per partition, so they cannot be compared here.
	if to := f.Node(e.Peer); to != nil && to.TermKnown && !to.IsBallot {
		m.Stale = e.Group == f.Group && e.Term != 0 && e.Term < to.Term
	}
	m.Wordless = unrelated || f.Crowded && !m.Stale && !matters
	return m
}

// isLeftOver reports whether a message of a live run would suggest that its sender is in a state that it has left: a
// leader's request for a vote, or the refusal that stands for a crashed node's closed port.
func (f *Frame) isLeftOver(send trace.EventID) bool {
	e := &f.Trace().Events[send]
	sender := f.Node(e.Node)
	if !f.Unscripted() || f.AllMessages || f.SinglesOut(send) || sender == nil {
		return false
	}
	kind := vocab.KindOf(f.Trace(), e)
	asksForVote := e.Kind == trace.Request && (kind == vocab.Vote || kind == vocab.PreVote) && e.Group == f.Group
	isOfClosedPort := e.Kind == trace.Refusal && sender.Process == trace.Crashed && f.Trace().Node(e.Peer).Kind != trace.Client
	return asksForVote && sender.Leads() || isOfClosedPort
}

// isOfRival reports whether a message of a ring belongs to another request or coordinator than the narrated one.
func (f *Frame) isOfRival(send trace.EventID) bool {
	isNarrated := f.Narrated.Client != 0 && f.Coordinated.IsShown()
	if !isNarrated || f.AllMessages || f.SinglesOut(send) {
		return false
	}
	request := &f.Trace().Events[vocab.RequestOf(f.Trace(), send)]
	if f.Trace().Node(request.Node).Kind == trace.Client {
		return query.InvokeBehind(f.Trace(), send) != f.Narrated.Invoke
	}
	return request.Node != f.Coordinated.Coordinator
}

// addArrived adds a message at the end of its path, unless the frame already has it.
func (f *Frame) addArrived(send trace.EventID) {
	for i := range f.Messages {
		if f.Messages[i].Send == send {
			return
		}
	}
	if m := f.add(send, 1); m != nil {
		m.Arrived = true
	}
}

// Operation returns what a client's request asks for.
func (m *Message) Operation() label.Operation { return label.ParseOperation(m.Text) }

// Refusal returns why a request is refused. It is the zero value for any other message.
func (m *Message) Refusal() label.Refusal {
	if m.Event.Kind != trace.Refusal {
		return label.Refusal{}
	}
	return label.ParseRefusal(m.Text)
}

// Task returns what a master's request asks a server to do with a tablet.
func (m *Message) Task(tablet string) label.Task { return label.ParseTask(m.Text, tablet) }

// IsPromise reports whether the message grants a prepare of Paxos.
func (m *Message) IsPromise() bool {
	return m.Form == Answer && strings.HasPrefix(m.Text, vocab.PromiseLabel)
}
