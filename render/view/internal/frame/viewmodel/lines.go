package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
)

// This file chooses the lines of a chronicle that a frame shows, and makes messages of those that tell of one.

// Line is an event of a chronicle in the picture. Done is the part of its way that its message has gone, from 0 to 1.
type Line struct {
	Index int
	Done  float32
}

// SendOfLine returns the id by which a Flight or a Message stands for an event of the chronicle. No event of the trace has
// that id.
func SendOfLine(index int) trace.EventID { return trace.NoEvent - 1 - trace.EventID(index) }

func lineOfSend(send trace.EventID) (index int, isLine bool) {
	return int(trace.NoEvent - 1 - send), send < trace.NoEvent
}

// IsRemark reports whether a line is shown as a tag at its writer.
func IsRemark(e *chronicle.Event) bool {
	kinds := []chronicle.EventKind{chronicle.TimedOut, chronicle.Dropped, chronicle.MarkedUp}
	isOfStaleLeader := e.Kind == chronicle.WrongAnswer && e.Inferred
	return slices.Contains(kinds, e.Kind) || isOfStaleLeader || e.Kind == chronicle.Remark && e.Words != ""
}

// Lines returns the lines that the picture shows. The last one is behind the motion, if there is any.
func (r *Request) Lines() (all []Line) {
	switch {
	case !r.Chronicled():
	case r.Playback != nil:
		for _, flight := range r.Playback.Messages {
			if index, isLine := lineOfSend(flight.Send); isLine {
				all = append(all, Line{Index: index, Done: flight.Progress})
			}
		}
	default:
		for _, index := range r.linesAtRest() {
			all = append(all, Line{Index: index, Done: 1})
		}
	}
	return all
}

// linesAtRest returns the lines of a story's stop. At any other time it returns the most recent ones, as far as they
// concern the nodes that the sentence is about.
func (r *Request) linesAtRest() []int {
	const recentMicros = 2_000_000
	now := r.Moment()
	if stop := r.StoryStop(); stop != nil {
		return slices.DeleteFunc(slices.Clone(stop.Events), func(i int) bool { return now.IsOutdated(&now.Events[i]) })
	}
	since := now.At - max(recentMicros, now.End/40)
	if r.About == trace.NoEvent || r.About != r.State.Event() {
		if r.AllMessages { // The trace has the messages of this very moment.
			return nil
		}
		return now.Recent(since)
	}
	if r.Since != trace.NoEvent {
		since = max(since, r.Trace().TimeOf(r.Since)-r.Logs.Offset)
	}
	return slices.DeleteFunc(now.Recent(since), func(i int) bool { return !r.concerns(&now.Events[i]) })
}

func (r *Request) concerns(e *chronicle.Event) bool {
	isAbout := func(n chronicle.NodeRef) bool {
		return n != 0 && r.Names(r.Logs.ID(n))
	}
	if e.Kind.IsOfClient() {
		return slices.ContainsFunc(r.Focus.Subjects, func(s query.Subject) bool { return s.Kind == query.AnswerSubject })
	}
	return isAbout(e.From) || isAbout(e.To)
}

// LastLine returns the last line in the picture that passes a test, and how far it has gone. The line is nil if there is none.
func (f *Frame) LastLine(wanted func(*chronicle.Event) bool) (line *chronicle.Event, done float32) {
	for _, shown := range slices.Backward(f.lines) {
		if e := &f.Logs.Events[shown.Index]; wanted(e) {
			return e, shown.Done
		}
	}
	return nil, 0
}

// IsUnderWay reports whether the message of a chronicle's event has yet to arrive.
func (f *Frame) IsUnderWay(event int) bool {
	return slices.ContainsFunc(f.lines, func(l Line) bool { return l.Index == event && l.Done < 1 })
}

// readLines adds the messages that the lines tell of.
func (f *Frame) readLines() {
	now := f.Moment()
	for _, shown := range f.lines {
		e := &now.Events[shown.Index]
		switch {
		case !e.IsMessage():
		case e.Kind == chronicle.Campaign:
			for _, voter := range now.Members() {
				f.addLine(shown, e, voter)
			}
			f.labelOnce(e)
		default:
			f.addLine(shown, e, e.To)
		}
	}
}

// labelOnce leaves a label to only one of the arrows of a line, if possible to one that does not fail.
func (f *Frame) labelOnce(line *chronicle.Event) {
	var labelled *Message
	for i := range f.Messages {
		if m := &f.Messages[i]; m.Line == line {
			m.Wordless = true
			if labelled == nil || labelled.lost && !m.lost {
				labelled = m
			}
		}
	}
	if labelled != nil {
		labelled.Wordless = false
	}
}

func (f *Frame) addLine(shown Line, e *chronicle.Event, to chronicle.NodeRef) {
	endOf := func(n chronicle.NodeRef) trace.NodeID {
		if n == 0 && len(f.Clients) > 0 {
			return f.Clients[0].ID
		}
		return f.Logs.ID(n)
	}
	m := Message{Send: SendOfLine(shown.Index), Line: e, Form: Call, Done: shown.Done, Arrived: shown.Done == 1}
	sent := &trace.Event{Kind: trace.Request, Node: endOf(e.From), Peer: endOf(to), Cause: trace.NoEvent}
	if !f.OnStage(sent.Node) || !f.OnStage(sent.Peer) || sent.Node == sent.Peer {
		return
	}
	m.Event, m.OfClient = sent, e.Kind.IsOfClient()
	switch e.Kind {
	case chronicle.FailedCall, chronicle.NoAnswer:
		m.Failed, m.lost = true, true
	case chronicle.Campaign:
		m.lost = f.Moment().Separates(e.From, to)
		m.Failed, m.OnlySent = m.lost, !m.lost
	case chronicle.Vote, chronicle.Answer:
		m.Form, sent.Kind = Answer, trace.Answer
	case chronicle.WrongAnswer, chronicle.HigherTerm:
		m.Form, m.Failed, sent.Kind = Answer, true, trace.Answer
	case chronicle.Refusal:
		m.Form, m.OnlySent, sent.Kind = Answer, true, trace.Answer
	case chronicle.Report:
		m.Form, m.OnlySent = Report, true
	case chronicle.Registration:
		m.Form = Report
	}
	// A second arrow on the same path would hide the first. The trace may have this very message, too.
	hasSameEnds := func(other Message) bool {
		return other.Event.Node == sent.Node && other.Event.Peer == sent.Peer && (other.Line != nil || !other.Wordless)
	}
	if i := slices.IndexFunc(f.Messages, hasSameEnds); i >= 0 && f.Messages[i].Line == nil {
		return
	} else if i >= 0 {
		f.Messages = slices.Delete(f.Messages, i, i+1)
	}
	if f.ReducedMotion && m.Done < 1 {
		m.Done = 0.5
	}
	f.Messages = append(f.Messages, m)
}
