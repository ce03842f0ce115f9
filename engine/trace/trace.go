package trace

import (
	"slices"
	"sort"
	"strings"
)

// Trace is a finished, immutable run or import. Cursors read it; any number may do so at once.
type Trace struct {
	Header  Header
	Events  []Event
	nodes   []Node   // NodeID n is nodes[n-1]
	groups  []string // GroupID g is groups[g-1]
	strings []string
	changes []Change
	starts  []uint32 // where the changes of each event begin
	keys    []keyframe
	ends    []EventID // for a send: its Arrive, Drop or Receive, whichever came first, else NoEvent
	orders  []EventID // the Commands
	invokes []EventID
	until   Time // the end of a snapshot
	details details

	annotations []Annotation
	builder     *int // tells the traces of one builder from those of another
}

// Nodes returns the nodes in the order of their ids; NodeID n stands at n-1.
func (t *Trace) Nodes() []Node { return t.nodes }

// Renamed returns the trace with other names for its nodes, in the order of Nodes. It shares all else, so the texts of
// its events keep the old names.
func (t *Trace) Renamed(names []string) *Trace {
	renamed := *t
	renamed.nodes = append([]Node(nil), t.nodes...)
	for i := range min(len(names), len(t.nodes)) {
		renamed.nodes[i].Name = names[i]
	}
	return &renamed
}

// Node returns what is constant about a node.
func (t *Trace) Node(n NodeID) Node { return t.nodes[n-1] }

// Lookup returns the first node with the given ID, or 0. Ids are unique within a cluster only.
func (t *Trace) Lookup(id string) NodeID {
	return NodeID(1 + slices.IndexFunc(t.nodes, func(n Node) bool { return n.ID == id }))
}

// Groups returns the names of the raft groups; GroupID g stands at g-1.
func (t *Trace) Groups() []string { return t.groups }

// Group returns a raft group's name, empty for 0.
func (t *Trace) Group(g GroupID) string {
	if g == 0 {
		return ""
	}
	return t.groups[g-1]
}

// Text returns an interned string.
func (t *Trace) Text(id StringID) string { return t.strings[id] }

// ShutDown reports whether a process ended with an event because it was told to.
func (t *Trace) ShutDown(e EventID) bool {
	return t.Events[e].Kind == Crash && t.Text(t.Events[e].Text) == ShutDown
}

// Doubtful reports whether a pause that began with an event may have been none.
func (t *Trace) Doubtful(e EventID) bool {
	return t.Events[e].Kind == Pause && strings.HasPrefix(t.Text(t.Events[e].Text), Doubtful)
}

// Changes returns what an event changed, in order.
func (t *Trace) Changes(e EventID) []Change {
	if e < 0 || int(e) >= len(t.starts) {
		return nil
	}
	from := int(t.starts[e])
	to := from
	for to < len(t.changes) && t.changes[to].Event == e {
		to++
	}
	return t.changes[from:to]
}

// Arrival returns the event in which a sent message reached its receiver's socket or was lost, or was read where nothing
// tells of its arrival, as in a log. It is NoEvent if none of that happened before the trace ends.
func (t *Trace) Arrival(send EventID) EventID {
	if end := t.ends[send]; int(end) < len(t.Events) { // a snapshot sees what its builder writes later
		return end
	}
	return NoEvent
}

// Commands returns the events of the kind Command, in order: they are few, and each stays in force until another ends it.
func (t *Trace) Commands() []EventID { return t.orders }

// Invokes returns the events of the kind Invoke, in order.
func (t *Trace) Invokes() []EventID { return t.invokes }

// At returns the last event that is not later than the given time, NoEvent if there is none.
func (t *Trace) At(at Time) EventID {
	return EventID(sort.Search(len(t.Events), func(i int) bool { return t.Events[i].At > at })) - 1
}

// TimeOf returns the time of an event, 0 for one that the trace does not have, as NoEvent.
func (t *Trace) TimeOf(e EventID) Time {
	if e < 0 || int(e) >= len(t.Events) {
		return 0
	}
	return t.Events[e].At
}

// End returns the time of the last event, or the time at which a snapshot was taken.
func (t *Trace) End() Time {
	if len(t.Events) == 0 {
		return 0
	}
	return max(t.until, t.Events[len(t.Events)-1].At)
}
