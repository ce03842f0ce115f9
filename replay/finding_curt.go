package replay

import (
	"fmt"

	"tabletop/engine/check"
	"tabletop/engine/trace"
)

// curt reports whether a log has no line below level warn, as etcd's with --log-level=warn, or glog's file of warnings: elections, starts,
// shutdowns and connections that are back leave nothing there.
func (l *log) curt() bool {
	return l.profile().ElectionsAtInfo && l.sink.Headers > 0 && !l.sink.Info
}

// curt reports whether a player has lines, and all of them are in such logs. One piece of a rotated log may have warnings only.
func (c *cast) curt(player int) bool {
	p := &c.players[player]
	for i := range p.opens {
		if !c.logs[i].curt() {
			return false
		}
	}
	return p.spoken && len(p.opens) > 0
}

// curtBeside reports whether another member of a node's cluster has warnings only.
func (c *cast) curtBeside(n int) bool {
	for i := range c.players {
		if i != n && c.players[i].cluster == c.players[n].cluster && c.curt(i) {
			return true
		}
	}
	return false
}

// curtness says once that logs tell little because they have warnings only.
func (c *cast) curtness() []string {
	told := map[int]bool{} // logs of members that wrote more elsewhere
	for n := range c.players {
		if !c.curt(n) {
			for i := range c.players[n].opens {
				told[i] = true
			}
		}
	}
	few, all := 0, 0
	for i, l := range c.logs {
		if l.dialect != nil && l.sink.Headers > 0 {
			few, all = few+b2i(l.curt() && !told[i]), all+1
		}
	}
	if few == 0 {
		return nil
	}
	which := trace.Counted(few, "log")
	if few < all {
		which = fmt.Sprintf("%d of %d logs", few, all)
	}
	return []string{which + " without a line below level warn: little is known of who led, who started or stopped, and who was back"}
}

// glimpsed tells of a view in a log that does not say when the other node was back. It was so at a moment, if that is not the view's first.
func (j *judging) glimpsed(n int, v view, by int64) bool {
	if !j.cast.curt(n) {
		return false
	}
	_, said := j.announced(n, v)
	until := "; until when"
	if by > v.from {
		until = " for at most " + span(v.from, by) + "; when that ended"
	}
	j.add(verdict{kind: check.PeerView, from: v.from, to: v.from, nodes: []int{n, v.observed}, refs: v.refs, routine: v.orderly || said,
		text: j.name(n) + " saw " + j.name(v.observed) + " as down" + until + " is not in its log, which has warnings only"})
	return true
}
