package query

import "tabletop/engine/trace"

// FocusOf returns what to look at in a stop that a trace carries.
func FocusOf(t *trace.Trace, s trace.Stop) (f Focus) {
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
