package incidents

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// joinOverlaps merges the faults that kept several nodes of a ring away at once, and a failed link with the faults of
// nodes that overlap it.
func (c *cluster) joinOverlaps(of grouping) {
	for _, o := range c.state().Overlaps {
		faults := c.faultsBehind(o)
		for _, f := range faults {
			of.join(of[faults[0]], f)
		}
		if len(faults) > 0 {
			of[faults[0]].overlaps = append(of[faults[0]].overlaps, o.Claim)
		}
	}
	for _, link := range c.faults {
		if link.Cause != report.CauseLink || link.Injected || !c.Evidence.InRing(link.Nodes[0]) {
			continue
		}
		for _, s := range c.around(link.From(), link.To(), 0) {
			if affectsOnlyItsNodes(s.fault) && s.fault.Span().Overlaps(link.From(), link.To()) {
				of.join(of[link], s.fault)
			}
		}
	}
}

// faultsBehind returns the faults that took the nodes of an overlap away, in order of time.
func (c *cluster) faultsBehind(o states.Overlap) (all []*cause.Fault) {
	for _, a := range o.Away {
		first := sort.Search(len(c.spans), func(i int) bool { return c.spans[c.spans[i].longest].To >= a.From })
		for _, s := range c.spans[first:] {
			if s.From > a.To {
				break
			}
			if s.To >= a.From && slices.Contains(s.fault.Nodes, a.Node) && !slices.Contains(all, s.fault) {
				all = append(all, s.fault)
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b *cause.Fault) int { return cmp.Compare(a.From(), b.From()) })
	return all
}

// mostAway returns the worst time in which several nodes of a ring were away, or the zero claim if there was none.
func (n *Incident) mostAway() claim.Claim {
	if n.allDown.Kind != claim.None || len(n.overlaps) == 0 {
		return n.allDown
	}
	return slices.MaxFunc(n.overlaps, func(a, b claim.Claim) int { return cmp.Or(len(a.Nodes)-len(b.Nodes), byLength(a, b)) })
}

// beganEarlier says that an incident began before its first sign, if the failure detector of a ring gave that sign.
// Clients time out in just that time.
func (c *cluster) beganEarlier(n *Incident) claim.Claim {
	first := n.Faults[0]
	if !c.state().End.OfRing() || first.Injected || !c.Evidence.NoticedByDetector(first.Nodes, first.Began()) {
		return claim.Claim{}
	}
	return claim.New(claim.BeganEarlier).With("when", claim.At(first.Began().At))
}

// adviceForRing returns the advice for an incident of a ring that has left no known problem.
func (n *Incident) adviceForRing() claim.Situation {
	if i := slices.IndexFunc(n.Faults, func(f *cause.Fault) bool { return f.Kind == claim.LinkFailed }); i >= 0 {
		return claim.Situation{Advice: claim.Advice(claim.RingLinkFailed), Nodes: n.Faults[i].Nodes}
	}
	return claim.Situation{Advice: claim.Advice(claim.RingHadFault)}
}

// joinStoppedRing merges the stops that together took down every node of a cluster without Raft. With Raft, the loss of
// the quorum joins them.
func (c *cluster) joinStoppedRing(of grouping) {
	members := c.state().Members
	if len(members) < 2 || !c.Nodes[members[0]].Profile.AddressIsIdentity {
		return
	}
	for _, last := range c.faults {
		down, allAreDown := c.allDownFrom(last)
		if !allAreDown {
			continue
		}
		n := of[last]
		for _, s := range c.around(down.From.At, down.From.At, 0) {
			if affectsOnlyItsNodes(s.fault) {
				of.join(n, s.fault)
			}
		}
		n.allDown = claim.New(claim.AllDown).Of(members...).Over(down).By(last.Lines...)
	}
}

// allDownFrom returns the time in which no node ran, if the given fault stopped the last one and a node started later.
func (c *cluster) allDownFrom(last *cause.Fault) (down claim.Span, allAreDown bool) {
	if !last.Holds || last.Span().Open {
		return down, false
	}
	down = last.Span()
	runs := func(n roster.NodeIndex) bool { return c.state().Nodes[n].At(down.From.At).Condition != chronicle.Down }
	if slices.ContainsFunc(c.state().Members, runs) {
		return down, false
	}
	for _, n := range c.state().Members {
		if back := c.state().Nodes[n].At(down.From.At).To; back.At < down.To.At {
			down.To = back
		}
	}
	return down, down.From.At < down.To.At
}
