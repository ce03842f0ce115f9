package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
)

// fatalErrors tells of a node's processes that ended by themselves, and why.
func (j *pass) fatalErrors(n roster.NodeIndex) {
	incarnations := j.roster.Nodes[n].Incarnations
	for i, l := range incarnations {
		if l.Died == nil {
			continue
		}
		at, again := j.Corrected(n, l.Died.At), ""
		if i+1 < len(incarnations) {
			again = " and restarted " + format.Duration(j.Corrected(n, incarnations[i+1].From).Sub(at)) + " later"
		}
		j.add(draft{kind: check.FatalError, from: at, to: at, nodes: []roster.NodeIndex{n}, refs: []logfile.Ref{l.Died.Ref},
			text: j.name(n) + " exited with an error" + again + ": " + l.Died.Words})
	}
}
