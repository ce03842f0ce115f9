package pause

import (
	"slices"

	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
)

// shareWholePauses gives a pause of a whole cluster to the members that had nothing to log when they woke. One whose process did
// not run then is left out.
func (p *detector) shareWholePauses() {
	for n := range roster.ByNode(p.found) {
		for _, whole := range p.found[n] {
			if !whole.Whole {
				continue
			}
			for _, other := range p.logged[p.roster.Nodes[n].Cluster] {
				overlaps := func(own Pause) bool { return own.From < whole.To && whole.From < own.To }
				if p.ranThrough(other, whole) && !slices.ContainsFunc(p.found[other], overlaps) {
					shared := whole
					shared.Node, shared.first, shared.last = other, int64(whole.From), int64(whole.To)
					shared.FromBound += threshold.WakeWindow
					p.found[other] = append(p.found[other], shared)
				}
			}
		}
	}
}

// ranThrough reports whether a node's process had begun before a pause and is not known to have ended before its end.
func (p *detector) ranThrough(n roster.NodeIndex, pause Pause) bool {
	all := p.roster.Nodes[n].Incarnations
	for i, l := range all {
		goesOn := i == len(all)-1 && !l.Stopped && l.Died == nil
		if p.Corrected(n, l.From) < pause.From && (goesOn || p.Corrected(n, l.To) >= pause.To-threshold.WakeWindow) {
			return !p.roster.Nodes[n].Unnamed
		}
	}
	return false
}
