package shown

import (
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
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

// Blocks reports whether the fault lets no message through, or none of some kinds.
func (f Fault) Blocks() bool { return f.Severed || f.Verb == vocab.Cut || f.Verb == vocab.Filter }

// FaultsInferred reports whether any faulty link is inferred.
func (f *Frame) FaultsInferred() bool {
	return slices.ContainsFunc(f.Faults, func(fault Fault) bool { return fault.Inferred })
}

// Severed reports whether the link between two nodes carries nothing.
func (f *Frame) Severed(a, b trace.NodeID) bool {
	return slices.ContainsFunc(f.Faults, func(fault Fault) bool { return fault.Severed && fault.Links(a, b) })
}

// Blocking returns the fault that keeps a message from being read, or nil. A filter drops it only on arrival.
func (f *Frame) Blocking(m *Message) *Fault {
	for i := range f.Faults {
		fault := &f.Faults[i]
		if !fault.Links(m.Event.Node, m.Event.Peer) || !fault.Blocks() {
			continue
		}
		step, _, _ := strings.Cut(m.Text, " ")
		filters := fault.Verb == vocab.Filter && fault.A == m.Event.Node && fault.Since < m.Send
		if f.Lost(m) || filters && slices.Contains(strings.Split(fault.Value, ","), step) {
			return fault
		}
	}
	return nil
}
