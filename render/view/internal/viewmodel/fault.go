package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
)

// Fault is a link that does not carry all that is sent.
type Fault struct {
	query.LinkFault
	Inferred bool // no line of the logs states it
}

func (f *Frame) readFaults() {
	t := f.Trace()
	f.links = query.LinkFaults(t, f.State.Event())
	for _, link := range f.links {
		f.Faults = append(f.Faults, Fault{LinkFault: link, Inferred: t.Events[link.Since].Prov == trace.Inferred})
	}
}

// Links returns the faulty links as the trace has them.
func (f *Frame) Links() []query.LinkFault { return f.links }

// Blocks reports whether the fault lets no message through, or none of some kinds.
func (f Fault) Blocks() bool { return f.Effect == fault.Cuts || f.Effect == fault.Filters }

// OneWay reports whether nothing gets from A to B, while this fault leaves the way back alone.
func (f Fault) OneWay() bool { return f.Effect == fault.Cuts && !f.Severed }

// FaultsInferred reports whether any faulty link is inferred.
func (f *Frame) FaultsInferred() bool {
	return slices.ContainsFunc(f.Faults, func(link Fault) bool { return link.Inferred })
}

// Severed reports whether the link between two nodes carries nothing.
func (f *Frame) Severed(a, b trace.NodeID) bool {
	return slices.ContainsFunc(f.Faults, func(link Fault) bool { return link.Severed && link.Links(a, b) })
}

// Blocking returns the fault that keeps a message from being read, or nil. A filter drops it only on arrival.
func (f *Frame) Blocking(m *Message) *Fault {
	for i := range f.Faults {
		link := &f.Faults[i]
		if !link.Links(m.Event.Node, m.Event.Peer) || !link.Blocks() {
			continue
		}
		filters := link.Effect == fault.Filters && link.A == m.Event.Node && link.Since < m.Send
		if f.Lost(m) || filters && label.ParseFilter(link.Value).Discards(m.Text) {
			return link
		}
	}
	return nil
}
