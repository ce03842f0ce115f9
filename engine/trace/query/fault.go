package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// LinkFault is a link that does not carry all that is sent.
type LinkFault struct {
	A, B    trace.NodeID
	Verb    vocab.LinkVerb
	Value   string
	Severed bool          // it carries nothing, either way
	Since   trace.EventID // the command
}

// Links reports whether the link is that between two nodes.
func (f LinkFault) Links(a, b trace.NodeID) bool { return f.A == a && f.B == b || f.A == b && f.B == a }

// LinkFaults returns the faulty links behind an event. Simulations and the playback of an incident have the commands that tell of them.
func LinkFaults(t *trace.Trace, behind trace.EventID) (all []LinkFault) {
	for _, id := range t.Commands() {
		if id > behind {
			break
		}
		if c, ok := vocab.ParseLinkCommand(t.Text(t.Events[id].Text)); ok {
			all = applyLinkCommand(t, all, c, id)
		}
	}
	return all
}

func applyLinkCommand(t *trace.Trace, all []LinkFault, c vocab.LinkCommand, id trace.EventID) []LinkFault {
	f := LinkFault{Verb: c.Verb, Value: c.Value, Since: id}
	switch c.Verb {
	case vocab.Heal:
		return nil
	case vocab.Duplicate:
		return all
	case vocab.Isolate, vocab.Split:
		for _, name := range c.Nodes {
			for i, other := range t.Nodes() {
				if !slices.Contains(c.Nodes, other.ID) && (c.Verb == vocab.Isolate || other.Kind != trace.Client) {
					f.A, f.B, f.Severed = t.Lookup(name), trace.NodeID(i+1), true
					all = append(all, f)
				}
			}
		}
		return all
	case vocab.Unclog:
		f.Verb = vocab.Clog
	}
	f.A, f.B = t.Lookup(c.Nodes[0]), t.Lookup(c.Nodes[1])
	if c.Verb == vocab.Filter { // filters add up
		return append(all, f)
	}
	replaced := func(o LinkFault) bool { return o.Links(f.A, f.B) && (o.Verb == f.Verb || c.Verb == vocab.HealLink) }
	f.Severed = c.Verb == vocab.Partition ||
		c.Verb == vocab.Cut && slices.ContainsFunc(all, func(o LinkFault) bool { return replaced(o) && (o.Severed || o.A != f.A) })
	if all = slices.DeleteFunc(all, replaced); c.Verb == vocab.HealLink || c.Verb == vocab.Unclog || c.Zero() {
		return all
	}
	return append(all, f)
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
