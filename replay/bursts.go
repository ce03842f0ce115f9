package replay

import (
	"cmp"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Burst is a series of warnings and errors that a node logged close together, whether or not a finding explains them.
type Burst struct {
	Node     string // Node is the ID of the node.
	From, To int64  // The times are microseconds since 1970 by the corrected clock.
	Count    int
}

// Bursts returns the bursts of all nodes, sorted by their start times.
func (m *Import) Bursts() (all []Burst) {
	if m.made == nil {
		return nil
	}
	for _, g := range m.made.Warnings.Groups {
		if g.Node == roster.None {
			continue
		}
		for _, b := range g.Bursts {
			all = append(all, Burst{
				Node:  m.made.Roster.Nodes[g.Node].ID,
				From:  logfile.Shown(int64(b.From)),
				To:    logfile.Shown(int64(b.To)),
				Count: b.Count,
			})
		}
	}
	sorting.SortStableFunc(all, func(a, b Burst) int { return cmp.Compare(a.From, b.From) })
	return mergeBursts(all)
}

// mergeBursts merges each node's neighbouring bursts until there are few enough to draw in every frame.
// Each round doubles the window within which bursts are merged.
func mergeBursts(all []Burst) []Burst {
	const most = 2 * roster.MaxNodes
	for window := int64(100_000); len(all) > most; window *= 2 {
		last, kept := map[string]int{}, all[:0]
		for _, b := range all {
			if i, ok := last[b.Node]; ok && b.From-kept[i].From < window {
				kept[i].To, kept[i].Count = max(kept[i].To, b.To), kept[i].Count+b.Count
			} else {
				last[b.Node], kept = len(kept), append(kept, b)
			}
		}
		all = kept
	}
	return all
}
