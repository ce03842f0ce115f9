package netsim

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
)

// Apply changes links as a command demands. The change's value must be valid. Call Release afterwards, to deliver the
// messages that were waiting on a link which is no longer clogged.
func (n *Network) Apply(change fault.Change, command trace.EventID) {
	if change.HealsAll {
		n.Heal()
	}
	for _, l := range change.Links {
		n.Link(l.From, l.To).apply(change, command)
		if l.BothWays {
			n.Link(l.To, l.From).apply(change, command)
		}
	}
}

func (l *Link) apply(change fault.Change, command trace.EventID) {
	beginsLoss := !change.Ends && (change.Effect == fault.Cuts || change.Effect == fault.Loses)
	if beginsLoss && !l.Cut {
		l.Fault = command
	}
	// Parse errors are ignored below. A command that ends an effect may have no value, and zero is then the right
	// result.
	switch change.Effect {
	case fault.AnyEffect:
		*l = Link{}
	case fault.Cuts:
		l.Cut = !change.Ends
	case fault.Clogs:
		l.Clogged = !change.Ends
	case fault.Delays:
		l.Delay, _ = trace.ParseDuration(change.Value)
	case fault.Loses:
		l.Lose, _ = fault.ParseShare(change.Value)
	case fault.Duplicates:
		l.Duplicate, _ = fault.ParseShare(change.Value)
	}
}
