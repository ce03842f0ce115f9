package query

import (
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Value is what a node holds under a key.
type Value struct {
	Key, Text string
	Outdated  bool // Outdated is true if a member that has applied more of the log holds another value, or none.
	Source    trace.EventID
}

// String returns the key and the value in the form of a log entry's name: "x = 1".
func (v Value) String() string { return v.Key + " = " + v.Text }

// WrittenValue returns the value that a log entry writes. It returns false if the entry is not a write.
func WrittenValue(e Entry) (Value, bool) {
	key, text, ok := strings.Cut(e.Name, " = ")
	return Value{Key: key, Text: text, Source: e.Source}, ok
}

// plainCells reports whether every cell in a node's state is just a stored value. That holds for a system without raft,
// Paxos, a ring or a catalog, each of which keeps its own state in cells.
func plainCells(t *trace.Trace) bool {
	traits := vocab.TraitsOf(t)
	return !traits.Raft && !traits.Ballots && !traits.Ring && !traits.Catalog
}

// valueKey returns the key whose value a cell holds. It returns false if the cell does not hold a value.
func valueKey(t *trace.Trace, cell trace.StringID) (string, bool) {
	key, ok := vocab.Value.Name(t.Text(cell))
	return key, ok || plainCells(t)
}

func (x *Index) readValues(id trace.EventID) {
	// A trace whose header has no traits was written before traces recorded stored values, so it has none.
	if traits := x.trace.Header.Traits; x.hasValues || traits == nil || traits.Catalog || traits.Ring {
		return
	}
	for _, c := range x.trace.Changes(id) {
		if c.Field == trace.FieldCell && x.trace.Node(c.Node).Kind != trace.Client {
			_, is := valueKey(x.trace, c.Key)
			x.hasValues = x.hasValues || is
		}
	}
}

// HasValues reports whether a server holds a value anywhere in the trace.
func (s State) HasValues() bool { return s.index.hasValues }

// Values returns the values that a node holds, sorted by key. They are the keys of a store, or all cells if the system
// uses neither raft nor Paxos. The group g is the one whose log the values are applied from.
func (s State) Values(n trace.NodeID, g trace.GroupID) []Value {
	if !s.HasValues() {
		return nil
	}
	all := s.ownValues(n)
	if latest := s.mostApplied(n, g); latest != n {
		newer := s.ownValues(latest)
		for i, v := range all {
			all[i].Outdated = !slices.ContainsFunc(newer, func(o Value) bool { return o.Key == v.Key && o.Text == v.Text })
		}
	}
	return all
}

func (s State) ownValues(n trace.NodeID) (all []Value) {
	for _, c := range s.Node(n).Cells {
		if key, ok := valueKey(s.Trace(), c.Key); ok {
			all = append(all, Value{Key: key, Text: s.Trace().Text(c.Text), Source: c.Source})
		}
	}
	sorting.SortStableFunc(all, func(a, b Value) int { return strings.Compare(a.Key, b.Key) })
	return all
}

// mostApplied returns the member that has applied the most entries and has not crashed. It returns n if no such member
// has applied more than n.
func (s State) mostApplied(n trace.NodeID, g trace.GroupID) trace.NodeID {
	if g == 0 {
		return n
	}
	for _, other := range s.Hosts(g) {
		if p, _ := s.Process(other); p != trace.Crashed && s.Log(other, g).Applied > s.Log(n, g).Applied {
			n = other
		}
	}
	return n
}

// valueBeliefs compares a member's values with those of the member that has applied the most entries.
func (s State) valueBeliefs(n trace.NodeID, g trace.GroupID) []Belief {
	if !s.HasValues() {
		return nil
	}
	named := func(n trace.NodeID) (names []string) {
		for _, v := range s.ownValues(n) {
			names = append(names, v.String())
		}
		return names
	}
	b := Belief{Topic: TheValues}
	b.judge(named(n), named(s.mostApplied(n, g)), true)
	return []Belief{b}
}
