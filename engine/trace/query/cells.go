package query

import (
	"iter"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Cell is a cell with its strings resolved.
type Cell struct {
	Name   string // what it is about, in a family
	Text   string
	Group  trace.GroupID
	Source trace.EventID
}

// Find returns a node's first cell with a key, in whichever group.
func Find(t *trace.Trace, n *trace.NodeState, shelf trace.Shelf, key string) (Cell, bool) {
	for i := range n.Cells {
		if c := &n.Cells[i]; c.Shelf == shelf && t.Text(c.Key) == key {
			return Cell{Text: t.Text(c.Text), Group: c.Group, Source: c.Source}, true
		}
	}
	return Cell{Source: trace.NoEvent}, false
}

// Cells yields a node's cells of a family.
func Cells(t *trace.Trace, n *trace.NodeState, shelf trace.Shelf, family vocab.Family) iter.Seq[Cell] {
	return func(yield func(Cell) bool) {
		for i := range n.Cells {
			c := &n.Cells[i]
			if c.Shelf != shelf {
				continue
			}
			if name, ok := family.Name(t.Text(c.Key)); ok && !yield(Cell{name, t.Text(c.Text), c.Group, c.Source}) {
				return
			}
		}
	}
}

func (s State) cells(n trace.NodeID, shelf trace.Shelf, family vocab.Family) iter.Seq[Cell] {
	return Cells(s.Trace(), s.Node(n), shelf, family)
}

func (s State) diskCell(n trace.NodeID, g trace.GroupID, key string) (Cell, bool) {
	for _, c := range s.Node(n).Cells {
		if c.Group == g && c.Shelf == trace.Disk && s.Trace().Text(c.Key) == key {
			return Cell{Text: s.Trace().Text(c.Text), Group: g, Source: c.Source}, true
		}
	}
	return Cell{Source: trace.NoEvent}, false
}

// Logged reports whether the trace is from logs, where what no line says is unknown and not absent.
func (s State) Logged() bool { return s.Trace().Header.Origin.Known }

// Absent reports whether a process in a state since a time has not been started. A script says so by a crash at its very beginning.
func Absent(t *trace.Trace, p trace.Process, since trace.Time) bool {
	return p == trace.Crashed && since == 0 && !t.Header.Origin.Known
}

// Process returns the state of a node's process, and whether it is known to have started.
func (s State) Process(n trace.NodeID) (p trace.Process, started bool) {
	v := s.Node(n).Process
	p = trace.Process(v.V)
	return p, v.Known() && !Absent(s.Trace(), p, s.Trace().TimeOf(v.Source))
}

// Role returns what a node believes to be in a group and its term there, and whether the role is known.
func (s State) Role(n trace.NodeID, g trace.GroupID) (role trace.Role, term uint64, known bool) {
	in := s.Node(n).In(g)
	if in == nil {
		return 0, 0, false
	}
	p, _ := s.Process(n)
	return trace.Role(in.Role.V), in.Term.V, in.Role.Known() && p != trace.Crashed
}

// NodesOf returns the nodes of some kinds.
func (s State) NodesOf(kinds ...trace.NodeKind) (all []trace.NodeID) {
	for i, n := range s.Trace().Nodes() {
		for _, kind := range kinds {
			if n.Kind == kind {
				all = append(all, trace.NodeID(i+1))
			}
		}
	}
	return all
}

// named returns the node that a cell names: simulations use ids there, logs names.
func (s State) named(name string) trace.NodeID {
	for i, n := range s.Trace().Nodes() {
		if n.Name == name || n.ID == name {
			return trace.NodeID(i + 1)
		}
	}
	return 0
}
