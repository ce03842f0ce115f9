package query

import (
	"iter"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Cell is one key and value of a node's state, with its string ids resolved to text.
type Cell struct {
	Name   string // Name is the part of the key after the family's prefix. Only Cells sets it.
	Text   string
	Group  trace.GroupID
	Source trace.EventID
}

// Find returns a node's first cell with the given key, in any group.
func Find(t *trace.Trace, n *trace.NodeState, shelf trace.Shelf, key string) (Cell, bool) {
	for i := range n.Cells {
		if c := &n.Cells[i]; c.Shelf == shelf && t.Text(c.Key) == key {
			return Cell{Text: t.Text(c.Text), Group: c.Group, Source: c.Source}, true
		}
	}
	return Cell{Source: trace.NoEvent}, false
}

// Cells yields those of a node's cells whose keys belong to a family.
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

// Logged reports whether the trace was made from logs. In such a trace, state that no line mentions is unknown rather
// than absent.
func (s State) Logged() bool { return s.Trace().Header.Origin.Known }

// Absent reports whether a process has never been started, given its state and the time at which it entered that state.
// A simulation represents that as a crash at time 0.
func Absent(t *trace.Trace, p trace.Process, since trace.Time) bool {
	return p == trace.Crashed && since == 0 && !t.Header.Origin.Known
}

// Process returns the state of a node's process, and whether it is known to have started.
func (s State) Process(n trace.NodeID) (p trace.Process, started bool) {
	v := s.Node(n).Process
	p = trace.Process(v.V)
	return p, v.Known() && !Absent(s.Trace(), p, s.Trace().TimeOf(v.Source))
}

// Role returns the role and the term that a node believes it has in a group, and whether the role is known.
func (s State) Role(n trace.NodeID, g trace.GroupID) (role trace.Role, term uint64, known bool) {
	in := s.Node(n).In(g)
	if in == nil {
		return 0, 0, false
	}
	p, _ := s.Process(n)
	return trace.Role(in.Role.V), in.Term.V, in.Role.Known() && p != trace.Crashed
}

// NodesOf returns the nodes that have one of the given kinds.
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

// named returns the node with the given name or id, or 0. The cells of simulations use ids, and those from logs use
// names.
func (s State) named(name string) trace.NodeID {
	for i, n := range s.Trace().Nodes() {
		if n.Name == name || n.ID == name {
			return trace.NodeID(i + 1)
		}
	}
	return 0
}
