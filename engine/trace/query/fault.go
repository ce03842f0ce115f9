package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
)

// LinkFault is a link that loses or delays messages.
type LinkFault struct {
	A, B    trace.NodeID
	Verb    vocab.LinkVerb
	Value   string
	Severed bool          // Severed is true if the link is cut in both directions.
	Since   trace.EventID // Since is the command that caused the fault.

	Effect     fault.Effect
	AroundNode bool // AroundNode is true if the command cut off A as a whole, as isolate does, and not just this link.
	Wall       bool // Wall is true if the link crosses the line between the two sides of a partition.
}

// Links reports whether the faulty link joins two nodes, in either direction.
func (f LinkFault) Links(a, b trace.NodeID) bool { return f.A == a && f.B == b || f.A == b && f.B == a }

// LinkFaults returns the links that are faulty just after an event. It reads the trace's Command events, which
// simulations and the playback of an incident have.
func LinkFaults(t *trace.Trace, after trace.EventID) (all []LinkFault) {
	var state fault.State
	for _, id := range t.Commands() {
		if id > after {
			break
		}
		state.Read(t.Text(t.Events[id].Text), id, t.Nodes())
	}
	for _, f := range state.Faulty {
		if f.Verb.Effect == fault.Duplicates { // Such a link still carries all that is sent.
			continue
		}
		all = append(all, LinkFault{
			A: f.From, B: f.To, Verb: vocab.LinkVerb(f.Verb.Name), Value: f.Value, Since: f.Since,
			Severed: f.Verb.Effect == fault.Cuts && f.BothWays,
			Effect:  f.Verb.Effect, AroundNode: f.Verb.AroundNodes(), Wall: f.Verb.Wall,
		})
	}
	return all
}

// CutOff reports whether a node's links to all other masters and members are severed, and since when.
func CutOff(t *trace.Trace, faults []LinkFault, node trace.NodeID) (since trace.Time, ok bool) {
	for i, other := range t.Nodes() {
		id := trace.NodeID(i + 1)
		if id == node || other.Kind != trace.Master && other.Kind != trace.Member {
			continue
		}
		cut := slices.IndexFunc(faults, func(f LinkFault) bool { return f.Severed && f.Links(node, id) })
		if cut < 0 {
			return 0, false
		}
		since, ok = max(since, t.Events[faults[cut].Since].At), true
	}
	return since, ok
}
