package content

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
)

// Links is the faulty links of an instant.
type Links []query.LinkFault

// Reaches reports whether no cut stops what one node sends to another.
func (l Links) Reaches(from, to trace.NodeID) bool {
	return !slices.ContainsFunc(l, func(f query.LinkFault) bool {
		return f.Effect == fault.Cuts && f.Links(from, to) && (f.Severed || f.A == from)
	})
}

// InTouch reports whether two nodes can work together. That takes both directions, as every request needs its answer.
func (l Links) InTouch(a, b trace.NodeID) bool { return l.Reaches(a, b) && l.Reaches(b, a) }

// CutOff reports whether a master or a tablet server is to be called cut off. Of the two sides of a partition, that is
// the one which the command has named, as in the caption and the timeline.
func (l Links) CutOff(state query.State, n trace.NodeID) bool {
	if len(l) == 0 {
		return false
	}
	var hasSingleCut bool
	for _, f := range l {
		if f.AroundNode && f.A == n && l.partitionHolds(state, f) {
			return true
		}
		hasSingleCut = hasSingleCut || !f.AroundNode && f.Effect == fault.Cuts && (f.A == n || f.B == n)
	}
	peers := state.NodesOf(state.Trace().Node(n).Kind)
	inTouch := func(peer trace.NodeID) bool { return peer != n && l.InTouch(n, peer) }
	return hasSingleCut && len(peers) > 1 && !slices.ContainsFunc(peers, inTouch)
}

// partitionHolds reports whether the first node of a link is still in touch only with those that were named with it.
func (l Links) partitionHolds(state query.State, link query.LinkFault) bool {
	for _, other := range state.NodesOf(trace.Master, trace.TabletServer) {
		namesOther := func(f query.LinkFault) bool { return f.Since == link.Since && f.A == other }
		if l.InTouch(link.A, other) && !slices.ContainsFunc(l, namesOther) {
			return false
		}
	}
	return true
}
