package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// FocusOf returns what the picture should show and highlight at a stop of the lesson that is stored in a trace.
func FocusOf(t *trace.Trace, s trace.Stop) (f Focus) {
	if s.Turn != nil {
		f = focusOfTurn(t, s.Turn, s.Event)
		f.Omit |= OmitIdleServers
		return f
	}
	e := &t.Events[s.Event]
	if s.Log {
		f.Diagram = LogDiagram
	}
	if e.Node == 0 {
		return f
	}
	f.Nodes = []trace.NodeID{e.Node}
	if e.Kind.IsSend() && e.Peer != 0 {
		f.Subjects = append(f.Subjects, Subject{Kind: MessageSubject, Node: e.Node, Peer: e.Peer, Event: s.Event})
	} else {
		f.Subjects = append(f.Subjects, Subject{Kind: NodeSubject, Node: e.Node})
	}
	if s.Log && s.Index > 0 {
		f.Subjects = append(f.Subjects, Subject{Kind: EntrySubject, Node: e.Node, Index: s.Index})
	}
	return f
}

// focusOfTurn returns what the picture should show and highlight at a turning point of an incident. A trace file may
// name nodes that it does not contain, and those are skipped.
func focusOfTurn(t *trace.Trace, turn *trace.TurningPoint, at trace.EventID) (f Focus) {
	f.Waiting = turn.Waiting
	for _, about := range turn.Subjects {
		s := Subject{Kind: NodeSubject, Node: t.Lookup(about.Node), Peer: t.Lookup(about.Peer), Words: about.Words}
		s.Phrase = about.Phrase
		switch {
		case s.Node == 0:
			continue
		case about.Part == trace.PartMemory:
			s.Kind, s.Shelf = ShelfSubject, trace.Memory
		case about.Part == trace.PartReplica:
			s.Kind, s.Shelf, s.Name = CellSubject, trace.Disk, vocab.Replica.Key(about.Tablet)
		case about.Part == trace.PartReport:
			if s.Kind, s.Event = MessageSubject, lastFullReport(t, s.Node, s.Peer, at); s.Event == trace.NoEvent {
				continue
			}
		case t.Node(s.Node).Kind == trace.Client:
			s.Kind, s.Event = AnswerSubject, trace.NoEvent
		case s.Peer != 0:
			s.Kind = LinkSubject
		}
		f.Subjects = append(f.Subjects, s)
	}
	if len(f.Subjects) > 0 && t.Node(f.Subjects[0].Node).Kind != trace.Client {
		f.Nodes = []trace.NodeID{f.Subjects[0].Node}
	}
	isServer := func(n trace.Node) bool { return n.Kind == trace.TabletServer }
	switch d := Diagram(turn.Diagram); {
	case d == TabletsDiagram || d == MapDiagram:
		f.Diagram = d
	case slices.ContainsFunc(t.Nodes(), isServer):
		// In a cluster with tablet servers, focus on no node. Focusing on a master changes the layout, so the nodes
		// would jump from one stop to the next.
		f.Nodes = nil
	}
	return f
}

// lastFullReport returns the last registration or full report that a server has sent to a master by an event, or NoEvent.
func lastFullReport(t *trace.Trace, server, master trace.NodeID, by trace.EventID) trace.EventID {
	for id := by; id >= 0; id-- {
		if e := &t.Events[id]; e.Kind == trace.Request && e.Node == server && e.Peer == master {
			if kind := vocab.KindOf(t, e); kind == vocab.Register || kind == vocab.FullReport {
				return id
			}
		}
	}
	return trace.NoEvent
}

// WrongAnswers returns the lesson's wrong answers as a set.
func WrongAnswers(l *trace.Lesson) map[trace.EventID]bool {
	wrong := map[trace.EventID]bool{}
	for _, e := range l.Wrong {
		wrong[e] = true
	}
	return wrong
}
