package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
)

// stoppedAt reports whether a node had said before a moment that it stops, and had not started again.
func (j *pass) stoppedAt(n roster.NodeIndex, at corrected.Time) bool {
	p := &j.indexes[n]
	i, _ := slices.BinarySearch(p.stops, at+1)
	return i > 0 && !numeric.AnyBetween(p.starts, p.stops[i-1], at)
}

// planned reports whether a group had no quorum at a moment because so many of its voters had said that they stop: who ends a
// cluster ends its members one by one, and those that are left stand in vain.
func (j *pass) planned(voters []roster.NodeIndex, at corrected.Time) bool {
	left := len(voters)
	for _, v := range voters {
		left -= numeric.Bit(j.stoppedAt(v, at))
	}
	return len(voters) > 0 && left < len(voters)/2+1
}

// burntAfterShutdown reports whether a term that nobody won was stood for when the cluster had been ended.
func (j *pass) burntAfterShutdown(f check.Finding, groups map[election.GroupKey]*raftGroup) bool {
	c := groups[election.GroupKey{Cluster: f.Cluster, Group: j.keyAt(f)}]
	if f.Kind != check.BurntTerm || c == nil || len(f.Nodes) == 0 {
		return false
	}
	at := j.origin.Add(int64(f.From))
	start, _ := slices.BinarySearchFunc(j.facts, at, func(k timeline.Fact, at corrected.Time) int { return cmp.Compare(k.At, at) })
	return j.planned(j.voters(c, &election.Campaign{Node: roster.NodeIndex(f.Nodes[0]) - 1, Start: start, Asks: -1}), at)
}
