package roster

import (
	"fmt"

	"tabletop/engine/trace"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// WarningsOnly reports whether a node has logs, and none of them has a line below warning level. All of its files must
// agree, because a single rotated file may contain only warnings by chance.
func (c *Roster) WarningsOnly(nodeIndex NodeIndex) bool {
	p := &c.Nodes[nodeIndex]
	for i := range p.FirstInLog {
		if !c.Logs[i].WarningsOnly() {
			return false
		}
	}
	return p.HasLines && len(p.FirstInLog) > 0
}

// PeerHasWarningsOnly reports whether another node in n's cluster logged only at warning level and above.
func (c *Roster) PeerHasWarningsOnly(n NodeIndex) bool {
	for i := range ByNode(c.Nodes) {
		if i != n && c.Nodes[i].Cluster == c.Nodes[n].Cluster && c.WarningsOnly(i) {
			return true
		}
	}
	return false
}

// WarningsOnlyLimits returns a caveat for the report that says how many logs have no line below warning level. It
// returns nil if there are no such logs.
func (c *Roster) WarningsOnlyLimits() []string {
	// A file of warnings needs no caveat if its node also has a full log.
	nodeHasFullLog := map[int]bool{}
	for n := range ByNode(c.Nodes) {
		if !c.WarningsOnly(n) {
			for i := range c.Nodes[n].FirstInLog {
				nodeHasFullLog[i] = true
			}
		}
	}
	few, all := 0, 0
	for i, l := range c.Logs {
		if l.Dialect != nil && l.Sink.Headers > 0 {
			all++
			if l.WarningsOnly() && !nodeHasFullLog[i] {
				few++
			}
		}
	}
	if few == 0 {
		return nil
	}
	which := trace.Counted(few, "log")
	if few < all {
		which = fmt.Sprintf("%d of %d logs", few, all)
	}
	const consequence = "little is known of who led, who started or stopped, and who was back"
	return []string{which + " without a line below level warn: " + consequence}
}

// UnattributedLimits returns a caveat for each log in which more than a tenth of the statements could not be assigned
// to any node.
func (c *Roster) UnattributedLimits() (all []string) {
	const few = 3
	more := 0
	for i, l := range c.Logs {
		unattributed, total := 0, 0
		for k := range l.Statements {
			if st := &l.Statements[k]; !st.Told && st.Kind != text.FileDate {
				total++
				if c.Owner(i, st) == "" {
					unattributed++
				}
			}
		}
		switch {
		case 10*unattributed <= total, unattributed < few:
			// So few lines without a known writer deserve no caveat. They may come from a tool that logs to the same
			// folder.
		case len(all) == threshold.MaxNames:
			more++
		default:
			const caveat = "%s: %d of %d statements are left out: no line that Tabletop knows shows which node wrote them"
			all = append(all, fmt.Sprintf(caveat, l.Path, unattributed, total))
		}
	}
	if more > 0 {
		all = append(all, "the same in "+trace.Counted(more, "more file"))
	}
	return all
}
