package roster

import (
	"fmt"

	"tabletop/engine/trace"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// WarningsOnly reports whether a node has lines, and all of them are in such logs. One piece of a rotated log may have warnings only.
func (c *Roster) WarningsOnly(nodeIndex NodeIndex) bool {
	p := &c.Nodes[nodeIndex]
	for i := range p.FirstInLog {
		if !c.Logs[i].WarningsOnly() {
			return false
		}
	}
	return p.HasLines && len(p.FirstInLog) > 0
}

// PeerHasWarningsOnly reports whether another member of a node's cluster has warnings only.
func (c *Roster) PeerHasWarningsOnly(n NodeIndex) bool {
	for i := range ByNode(c.Nodes) {
		if i != n && c.Nodes[i].Cluster == c.Nodes[n].Cluster && c.WarningsOnly(i) {
			return true
		}
	}
	return false
}

// WarningsOnlyLimits says once that logs tell little because they have warnings only.
func (c *Roster) WarningsOnlyLimits() []string {
	told := map[int]bool{} // logs of members that wrote more elsewhere
	for n := range ByNode(c.Nodes) {
		if !c.WarningsOnly(n) {
			for i := range c.Nodes[n].FirstInLog {
				told[i] = true
			}
		}
	}
	few, all := 0, 0
	for i, l := range c.Logs {
		if l.Dialect != nil && l.Sink.Headers > 0 {
			few, all = few+numeric.Bit(l.WarningsOnly() && !told[i]), all+1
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

// UnattributedLimits names the logs of which more than a tenth is nobody's: nothing tells which node wrote it.
func (c *Roster) UnattributedLimits() (all []string) {
	const few = 3
	more := 0
	for i, l := range c.Logs {
		lost, said := 0, 0
		for k := range l.Statements {
			if st := &l.Statements[k]; !st.Told && st.Kind != text.FileDate {
				said++
				lost += numeric.Bit(c.Owner(i, st) == "")
			}
		}
		switch {
		case 10*lost <= said, lost < few: // a tool that stood in the folder wrote a line or two
		case len(all) == threshold.MaxNames:
			more++
		default:
			all = append(all, fmt.Sprintf("%s: %d of %d statements are left out: no line shows which node wrote them", l.Path, lost, said))
		}
	}
	if more > 0 {
		all = append(all, "the same in "+trace.Counted(more, "more file"))
	}
	return all
}
