package cause

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/roster"
)

// This file treats nodes and their failed links as a graph.

// components returns the connected components of a graph, with the largest first. The callback reports whether two
// nodes have an edge between them.
func components(nodes []roster.NodeIndex, joins func(pair) bool) (all [][]roster.NodeIndex) {
	left := sorting.Sorted(slices.Values(nodes))
	for len(left) > 0 {
		side := []roster.NodeIndex{left[0]}
		left = left[1:]
		for i := 0; i < len(side); i++ {
			left = slices.DeleteFunc(left, func(n roster.NodeIndex) bool {
				joined := joins(pair{min(side[i], n), max(side[i], n)})
				if joined {
					side = append(side, n)
				}
				return joined
			})
		}
		all = append(all, side)
	}
	sorting.SortStableFunc(all, func(a, b []roster.NodeIndex) int { return len(b) - len(a) })
	return all
}

func sideOf(sides [][]roster.NodeIndex, n roster.NodeIndex) int {
	return slices.IndexFunc(sides, func(side []roster.NodeIndex) bool { return slices.Contains(side, n) })
}

// ends returns the distinct nodes at the ends of the failed links, sorted.
func ends(failures []*linkFailure) (all []roster.NodeIndex) {
	for _, b := range failures {
		all = append(all, b.From, b.To)
	}
	sorting.Sort(all)
	return slices.Compact(all)
}

// commonEnd returns the node that all the failed links share, or nil if there is none.
func commonEnd(failures []*linkFailure) []roster.NodeIndex {
	for _, n := range pairOf(failures[0].Link) {
		if !slices.ContainsFunc(failures, func(b *linkFailure) bool { return b.From != n && b.To != n }) {
			return []roster.NodeIndex{n}
		}
	}
	return nil
}
