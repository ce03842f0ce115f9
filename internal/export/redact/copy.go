package redact

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// This file copies a trace, and passes each of its texts through the replacer.

// copyOf returns a copy of a trace with placeholders. If needed is not nil, it has only the events that are marked there.
func (w *words) copyOf(t *trace.Trace, needed []bool) *trace.Trace {
	b := trace.NewBuilder(t.Header)
	for _, n := range t.Nodes() {
		n.ID, n.Name = w.in(n.ID), w.in(n.Name)
		b.AddNode(n)
	}
	for _, group := range t.Groups() {
		b.Group(w.in(group))
	}
	places := map[trace.EventID]trace.EventID{}
	for i, e := range t.Events {
		if needed != nil && !needed[i] {
			continue
		}
		if place, ok := places[e.Cause]; ok {
			e.Cause = place
		} else {
			e.Cause = trace.NoEvent
		}
		places[trace.EventID(i)] = b.EmitText(e, w.inEvent(e.Kind, t.Text(e.Text)))
		for _, c := range t.Changes(trace.EventID(i)) {
			w.change(b, t, c)
		}
	}
	copied, lesson := b.Trace(), renumbered(*t.Header.Lesson, places)
	lesson.Excerpt = lesson.Excerpt || needed != nil
	for i, stop := range lesson.Stops {
		lesson.Stops[i].Turn = w.turn(stop.Turn)
	}
	copied.Header.Lesson = lesson
	if c := chronicle.Of(t); c != nil {
		copied.Header.Chronicles = chronicle.Encode(w.chronicle(c))
	}
	return copied
}

// withheld is the text of a note that is not shown.
const withheld = "something that this file leaves out"

func (w *words) inEvent(kind trace.Kind, text string) string {
	switch {
	case kind == trace.Invoke, kind == trace.Return:
		return w.inRequest(text)
	case kind == trace.Command, kind >= trace.Request && kind <= trace.Drop:
		return w.in(text)
	case kind == trace.Note && text != w.whole(text):
		return withheld
	}
	return w.whole(text)
}

func (w *words) change(b *trace.Builder, t *trace.Trace, c trace.Change) {
	switch {
	case c.Field == trace.FieldCell:
		b.SetCell(c.Node, c.Group, c.Shelf, w.in(t.Text(c.Key)), w.in(t.Text(trace.StringID(c.Value))))
	case c.Field == trace.FieldCellGone:
		b.RemoveCell(c.Node, c.Group, c.Shelf, w.in(t.Text(c.Key)))
	case c.Field == trace.FieldProcess && c.Forget:
		b.ForgetProcess(c.Node)
	case c.Field == trace.FieldProcess:
		b.SetProcess(c.Node, trace.Process(c.Value))
	case c.Forget:
		b.ForgetField(c.Node, c.Group, c.Field)
	default:
		b.SetField(c.Node, c.Group, c.Field, c.Value)
	}
}

func (w *words) turn(original *trace.TurningPoint) *trace.TurningPoint {
	if original == nil {
		return nil
	}
	turn := *original
	turn.Subjects, turn.Waiting, turn.Lines = slices.Clone(turn.Subjects), slices.Clone(turn.Waiting), slices.Clone(turn.Lines)
	for i := range turn.Subjects {
		s := &turn.Subjects[i]
		s.Node, s.Peer, s.Tablet = w.in(s.Node), w.in(s.Peer), w.in(s.Tablet)
	}
	for i := range turn.Waiting {
		request := &turn.Waiting[i]
		request.Node, request.Name = w.in(request.Node), w.in(request.Name)
	}
	for i := range turn.Lines {
		turn.Lines[i].Node = w.in(turn.Lines[i].Node)
	}
	return &turn
}

// chronicle changes a chronicle in place, and returns it.
func (w *words) chronicle(c *chronicle.Chronicle) *chronicle.Chronicle {
	for i := range c.Nodes {
		n := &c.Nodes[i]
		n.ID, n.Name = w.in(n.ID), w.in(n.Name)
	}
	for i := range c.Events {
		e := &c.Events[i]
		if e.Result = w.inRequest(e.Result); e.Kind.IsOfClient() {
			e.Words = w.inRequest(e.Words)
		} else {
			e.Words = w.whole(e.Words)
		}
		if e.Line != nil {
			e.Line.Node = w.in(e.Line.Node)
		}
	}
	return c
}

// chart changes a chart in place, and returns it. Its lanes are named after nodes and tables.
func (w *words) chart(c *report.Chart) *report.Chart {
	if c != nil {
		for i := range c.Lanes {
			c.Lanes[i].Name = w.in(c.Lanes[i].Name)
		}
	}
	return c
}
