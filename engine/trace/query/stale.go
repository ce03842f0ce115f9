package query

import (
	"slices"

	"tabletop/engine/trace"
)

// ShowsElection reports whether an event proves that its term has a leader. A higher term alone does not: a candidate that is cut
// off raises its term and deposes nobody.
func ShowsElection(e *trace.Event) bool {
	return e.Term != 0 && (e.Kind == trace.Elected || e.Kind == trace.LeaderKnown && e.Peer != 0)
}

// LaterTerm detects a stale leader. If a node believes that it leads, but a later term has had a leader, it returns the
// highest such term. Otherwise it returns 0.
func (s State) LaterTerm(n trace.NodeID, g trace.GroupID) uint64 {
	role, own, ok := s.Role(n, g)
	if !ok || role != trace.Leader || !s.Node(n).In(g).Term.Known() {
		return 0
	}
	t, highest := s.Trace(), own
	cluster, since := t.Node(n).Cluster, s.Node(n).In(g).Role.Source
	// Elections from before the node became leader do not count, because a cluster that was wiped begins with low terms
	// again.
	for _, shown := range slices.Backward(versionsUpTo(s.index.leaders[g], s.Event())) {
		if shown.since < since {
			break
		}
		if e := &t.Events[shown.since]; t.Node(e.Node).Cluster == cluster {
			highest = max(highest, uint64(e.Term))
		}
	}
	for i, other := range t.Nodes() {
		if role, term, ok := s.Role(trace.NodeID(i+1), g); ok && role == trace.Leader && other.Cluster == cluster {
			highest = max(highest, term)
		}
	}
	if highest == own {
		return 0
	}
	return highest
}
