package stopsubject

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/scenes/internal/condition"
)

// Finder searches the trace of a finished run for the things that a stop's picture points at, such as a message or a
// node.
type Finder struct {
	Marks map[string]trace.Time
	Group trace.GroupID // the main raft group
	// Fill replaces the placeholders in a point's label, using the state at the cursor.
	Fill func(c *trace.Cursor, text string) string
}

// Subjects returns what a stop's picture points at, given the stop's Points and a cursor at the picture's event. The
// argument before is the event of the previous stop's picture. A Point from a negated condition, or from a condition
// that was true already at that event, is used only if the stop has nothing else to point at.
func (f Finder) Subjects(c *trace.Cursor, points []Resolved, before trace.EventID) []query.Subject {
	var fresh, older []query.Subject
	for _, p := range points {
		subject, made, found := f.find(c, p)
		if found && p.Kind == query.MessageSubject && p.Phrase != "" {
			subject = f.preferCause(c, p, subject, points, before)
		}
		subject.Words, subject.Phrase = f.Fill(c, p.Label), f.Fill(c, p.Phrase)
		switch {
		case !found || p.Passes || slices.Contains(fresh, subject):
		case p.Condition == nil || made > before && !p.Condition.Not:
			fresh = append(fresh, subject)
		case !slices.Contains(older, subject):
			older = append(older, subject)
		}
	}
	if fresh == nil {
		return older
	}
	return fresh
}

// Played returns what is to be seen only during the step to a stop. If the trace has nothing for a point's phrase, the
// result has a subject without a kind, which no picture draws, so that the author can be warned.
func (f Finder) Played(c *trace.Cursor, points []Resolved) (all []query.Subject) {
	for _, p := range points {
		if p.Phrase == "" {
			continue
		}
		switch subject, _, found := f.find(c, p); {
		case !found:
			all = append(all, query.Subject{Phrase: f.Fill(c, p.Phrase)})
		case p.Passes:
			subject.Phrase = f.Fill(c, p.Phrase)
			all = append(all, subject)
		}
	}
	return all
}

// find returns the node, message or other subject that p describes, as of the cursor. The result made is the event that
// brought the subject into its current state.
func (f Finder) find(c *trace.Cursor, p Resolved) (s query.Subject, made trace.EventID, found bool) {
	t := c.Trace()
	s = query.Subject{Kind: p.Kind, Node: p.From, Peer: p.To, Index: p.Index, Measured: p.Measured}
	if p.Shelf == trace.Memory.String() {
		s.Shelf = trace.Memory
	} else if p.Shelf != "" {
		s.Shelf = trace.Disk
	}
	switch p.Kind {
	case query.NodeSubject:
		if p.From == 0 || p.Condition != nil && t.Node(p.From).Kind == trace.Client {
			return s, 0, false
		}
		if p.Condition == nil {
			break
		}
		if g := c.Node(p.From).In(f.Group); p.Condition.Name == condition.Role && g != nil {
			return s, g.Role.Source, true
		}
		if p.Condition.Name == condition.Process {
			return s, c.Node(p.From).Process.Source, true
		}
	case query.MessageSubject:
		return f.findMessage(c, p)
	case query.OutageSubject:
		s.Event = t.At(f.Marks[p.Since])
	case query.AnswerSubject:
		return findAnswer(c, p)
	case query.CellSubject:
		return findCell(c, p, s)
	case query.HoldersSubject:
		s.Name = p.Name
	case query.EntrySubject:
		s.Name = p.Name
		if p.Condition != nil {
			e := p.Condition.FirstEvent(c, f.Marks[p.Condition.Mark], p.From, 0, f.Group)
			if e == trace.NoEvent {
				return s, e, false
			}
			s.Index = t.Events[e].Index
		}
	}
	return s, c.Event(), true
}

// findMessage returns the message that p describes. If p comes from a stop's condition, that is the message that met
// the condition. If p comes from a line "point", it is the latest message that matches.
func (f Finder) findMessage(c *trace.Cursor, p Resolved) (s query.Subject, made trace.EventID, found bool) {
	t, send := c.Trace(), c.Event()
	made = send
	if p.Condition == nil {
		for ; send >= 0; send-- {
			if p.matches(t, send) {
				break
			}
		}
	} else {
		node, peer := p.From, p.To
		if p.Condition.Name == condition.Received {
			node, peer = peer, node
		}
		made = p.Condition.FirstEvent(c, f.Marks[p.Condition.Mark], node, peer, f.Group)
		send = query.MessageOf(t, made)
	}
	if send < 0 {
		return s, made, false
	}
	e := t.Events[send]
	isToSelf := e.Node == e.Peer // The picture has no link on which to draw such a message.
	if isToSelf || e.At < f.Marks[p.Since] {
		return s, made, false
	}
	return query.Subject{Kind: query.MessageSubject, Node: e.Node, Peer: e.Peer, Event: send}, made, true
}

// findAnswer returns the latest answer that matches a point. If the cursor is at the event that sends the answer, the
// client has not received it yet, so the subject is the message.
func findAnswer(c *trace.Cursor, p Resolved) (s query.Subject, made trace.EventID, found bool) {
	t := c.Trace()
	var last *trace.Operation
	for _, o := range trace.Operations(t) {
		fits := p.Condition == nil || p.Condition.FitsAnswer(o)
		isOfClient := p.From == 0 || o.Client == p.From
		if !fits || !isOfClient || o.Open() {
			continue
		}
		isVisible := o.End <= c.Event() || answerSent(t, o) == c.Event()
		if isVisible && (last == nil || o.End > last.End) {
			last = &o
		}
	}
	switch {
	case last == nil:
		return s, trace.NoEvent, false
	case last.End > c.Event():
		return query.Subject{Kind: query.MessageSubject, Node: last.Server, Peer: last.Client, Event: c.Event()}, c.Event(), true
	}
	return query.Subject{Kind: query.AnswerSubject, Node: last.Client, Event: answerSent(t, *last)}, last.End, true
}

// answerSent returns the event that sent the answer to an operation, or NoEvent if no message ended the operation.
func answerSent(t *trace.Trace, o trace.Operation) trace.EventID {
	for id := o.End; id > o.Invoke && t.TimeOf(id) == o.Return; id-- {
		if e := &t.Events[id]; e.Kind == trace.Receive && e.Node == o.Client {
			return e.Cause
		}
	}
	return trace.NoEvent
}

// findCell completes the subject s with the cell that p names. A cell is a value that a node keeps on its disk or in
// its memory. If the node lacks the cell, the picture points at the place where the cell would be.
func findCell(c *trace.Cursor, p Resolved, s query.Subject) (_ query.Subject, made trace.EventID, found bool) {
	t := c.Trace()
	cells := condition.Cells(c.Node(p.From), p.Shelf, p.Name, t.Text)
	if prefix, _, several := strings.Cut(p.Name, "*"); several {
		s.Name = prefix + "*"
	} else {
		s.Name = p.Name
	}
	// A star within a key stands for a space, which a line cannot have.
	if p.Condition == nil && len(cells) == 1 && !strings.HasSuffix(p.Name, "*") {
		s.Name = t.Text(cells[0].Key)
	}
	if p.Condition != nil && p.Condition.Want != condition.Absent {
		hasOtherText := func(cell trace.Cell) bool { return !condition.Matches(p.Condition.Want, t.Text(cell.Text)) }
		cells = slices.DeleteFunc(cells, hasOtherText)
		if len(cells) == 1 {
			s.Name = t.Text(cells[0].Key)
		}
	}
	if len(cells) == 0 {
		if p.Shelf == "" {
			s.Shelf = usualShelf(p.Name)
		}
		return s, c.Event(), true
	}
	s.Shelf, made = cells[0].Shelf, trace.NoEvent
	for _, cell := range cells {
		if cell.Shelf == s.Shelf {
			made = max(made, cell.Source)
		}
	}
	if made >= 0 && t.Events[made].Kind == trace.Apply {
		s.Index = t.Events[made].Index
	}
	return s, made, true
}

// usualShelf returns where a node would store a cell: soft state in memory, and anything else on disk.
func usualShelf(key string) trace.Shelf {
	for _, soft := range []vocab.Family{vocab.Server, vocab.Reported, vocab.Replicas, vocab.Tasks} {
		if _, ok := soft.Name(key); ok {
			return trace.Memory
		}
	}
	return trace.Disk
}
