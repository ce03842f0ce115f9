package netsim

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
)

// Pending returns the unread messages from one node to another, in the order in which they were sent. It looks at the
// messages still in the network, and at arrived, which holds those that the receiver has not read yet.
func (n *Network) Pending(from, to trace.NodeID, arrived []*Message) []*Message {
	all := slices.Concat(arrived, n.kept)
	for _, p := range n.pipes {
		for m := p.first; m != nil; m = m.behind {
			all = append(all, m)
		}
	}
	all = slices.DeleteFunc(all, func(m *Message) bool { return m.withdrawn || m.serial == 0 || m.From != from || m.To != to })
	sorting.SortFunc(all, func(a, b *Message) int { return cmp.Compare(a.serial, b.serial) })
	return all
}

// Withdraw takes a message off the wire, so that it never arrives.
func (n *Network) Withdraw(m *Message) {
	m.withdrawn = true
	n.kept = slices.DeleteFunc(n.kept, func(k *Message) bool { return k == m })
}

// Delay makes a message in flight arrive later. The message leaves its connection's queue, so later messages on that
// connection can overtake it.
func (n *Network) Delay(m *Message, by trace.Time) {
	late := n.copy(m)
	n.Withdraw(m)
	late.behind, late.due = nil, max(m.due, n.kernel.Now())+by
	way := 2 * int(n.Connect())
	n.pipes[way] = pipe{first: late, final: late}
	n.describe(late)
	n.kernel.Schedule(sim.Event{At: late.due, Proc: n.proc, Kind: arrives, Arg: uint64(way)})
}

func (n *Network) describe(m *Message) {
	if describe := n.Describe; describe != nil {
		n.record.Describe(m.Sent, func() trace.Message {
			d := describe(m)
			d.Due = m.due
			return d
		})
	}
}

// lose drops a message because of a fault on its link. The parameter fault completes the sentence "The link from A to B
// …".
func (n *Network) lose(m *Message, fault string) {
	if drop := n.Drop(m); n.record.Detailed() {
		n.record.Explain(drop, []trace.EventID{n.link(m.From, m.To).Fault}, "The link from %s to %s %s.",
			n.record.Info(m.From).Name, n.record.Info(m.To).Name, fault)
	}
}
