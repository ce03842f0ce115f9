package viewmodel

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Message is one between two nodes on the stage.
type Message struct {
	Send  trace.EventID
	Event *trace.Event
	Text  string
	Form  Form
	Done  float32 // the part of its way that it has come, from 0 to 1

	OfClient bool // it goes to or comes from a client
	Stale    bool // its term is older than its receiver's
	Faint    bool // it is upkeep, in a picture for learners
	Arrived  bool // it stands at the end of its way
	Wordless bool // it is shown without what it carries
	Failed   bool // its client has given up on it
}

// Form is the kind of a message, as far as it decides how the message is shown.
type Form uint8

// The forms.
const (
	Heartbeat Form = iota
	Report         // of a tablet server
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

// Subject returns the subject that stands for the message.
func (m *Message) Subject() query.Subject {
	return query.Subject{Kind: query.MessageSubject, Node: m.Event.Node, Event: m.Send}
}

// Lost reports whether a message will not arrive.
func (f *Frame) Lost(m *Message) bool {
	end := f.Trace().Arrival(m.Send)
	return end != trace.NoEvent && f.Trace().Events[end].Kind == trace.Drop
}

// Still reports whether a message does not move. A player comes to rest at an event, or where the lanes were clicked.
func (f *Frame) Still(m *Message) bool {
	atRest := len(f.Flights) == 0 && (f.AllMessages || f.At == f.Trace().TimeOf(f.State.Event()))
	return m.Arrived || m.Done == 0 || atRest
}

// OnlySubjects reports whether the picture stands at a stop with subjects, which has no other messages in Learn.
func (f *Frame) OnlySubjects() bool { return len(f.Focus.Subjects) > 0 && f.AtStop() }

// Feature shows a message because it explains the stop. It may have been read long ago.
func (f *Frame) Feature(send trace.EventID) {
	f.featured = append(f.featured, send)
	f.land(send)
}

// Features reports whether a message belongs to what the stop is about.
func (f *Frame) Features(send trace.EventID) bool {
	return f.IsSubject(send) || slices.Contains(f.featured, send)
}

// SinglesOut reports whether the viewer has stepped to a message, or inspects it.
func (f *Frame) SinglesOut(send trace.EventID) bool { return send == f.current || send == f.Inspected }

func (f *Frame) prominence(send trace.EventID) query.Prominence {
	if f.AllMessages || send == f.Inspected || slices.Contains(f.featured, send) {
		return query.Shown
	}
	return f.Prominence(send)
}

// add shows a message, and returns it. It returns nil for one that is not to be seen.
func (f *Frame) add(send trace.EventID, done float32) *Message {
	t := f.Trace()
	e := &t.Events[send]
	if !f.OnStage(e.Node) || !f.OnStage(e.Peer) || e.Node == e.Peer {
		return nil
	}
	prominence := f.prominence(send)
	matters := f.Features(send) || f.SinglesOut(send)
	besideThePoint := f.OnlySubjects() && !matters
	if prominence == query.Hidden || besideThePoint && !f.AllMessages {
		return nil
	}
	if f.ReducedMotion && done < 1 {
		done = 0.5
	}
	f.Messages = append(f.Messages, Message{}) // filled in place: thousands of them may be under way
	m := &f.Messages[len(f.Messages)-1]
	m.Send, m.Event, m.Done = send, e, done
	m.Text, m.Form = vocab.WithoutVerb(t.Text(e.Text)), formOf(t, e)
	m.OfClient = t.Node(e.Node).Kind == trace.Client || t.Node(e.Peer).Kind == trace.Client
	m.Faint = prominence == query.Faint
	if to := f.Node(e.Peer); to != nil && to.TermKnown && !to.IsBallot { // each partition has ballots of its own
		m.Stale = e.Group == f.Group && e.Term != 0 && e.Term < to.Term
	}
	m.Wordless = besideThePoint || f.Crowded && !m.Stale && !matters
	return m
}

// land shows a message at the end of its way, unless it is shown already.
func (f *Frame) land(send trace.EventID) {
	for i := range f.Messages {
		if f.Messages[i].Send == send {
			return
		}
	}
	if m := f.add(send, 1); m != nil {
		m.Arrived = true
	}
}

// ThinOut prepares the frame for a brief picture. It leaves the inside of a ring to its quorums, and has each message
// at a stop rest in the middle of its way. A question and its answer each rest near who says it, or they would seem to
// be the other's words.
func (f *Frame) ThinOut(ring bool) {
	if !f.AtStop() {
		return
	}
	f.Messages = slices.DeleteFunc(f.Messages, func(m Message) bool { return ring && m.OfClient })
	for i := range f.Messages {
		m := &f.Messages[i]
		goesBack := func(other Message) bool { return other.Event.Node == m.Event.Peer && other.Event.Peer == m.Event.Node }
		switch {
		case !f.Still(m):
		case slices.ContainsFunc(f.Messages, goesBack):
			m.Done = 0.1
		default:
			m.Done = 0.4
		}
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
