package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/vocab"
)

// LinkFault is a link that does not carry all that is sent.
type LinkFault struct {
	A, B    trace.NodeID
	Verb    vocab.LinkVerb
	Value   string
	Severed bool          // it carries nothing, either way
	Since   trace.EventID // the command

	Effect     fault.Effect
	AroundNode bool // the command named A, and has changed its links to other nodes too
	Wall       bool // the link crosses the line between the two sides of a partition
}

// Links reports whether the link is that between two nodes.
func (f LinkFault) Links(a, b trace.NodeID) bool { return f.A == a && f.B == b || f.A == b && f.B == a }

// LinkFaults returns the faulty links behind an event. Simulations and the playback of an incident have the commands that tell of them.
func LinkFaults(t *trace.Trace, behind trace.EventID) (all []LinkFault) {
	var state fault.State
	for _, id := range t.Commands() {
		if id > behind {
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

// CutOff returns since when a node has reached no master or member but itself, false if it reaches one.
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
