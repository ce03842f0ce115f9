package analyze

import (
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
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
		how := " exited with an error"
		if l.Died.Starting || l.Started && l.Died.At-l.From < threshold.StartupTime && !j.tookPart(n, j.Corrected(n, l.From), at) {
			how = " failed to start"
		}
		j.add(draft{kind: check.FatalError, from: at, to: at, nodes: []roster.NodeIndex{n}, refs: []logfile.Ref{l.Died.Ref},
			text: j.name(n) + how + again + ": " + l.Died.Words})
	}
}

// tookPart reports whether a node heard of another one, led, or said that its start was complete, between two moments.
func (j *pass) tookPart(n roster.NodeIndex, from, to corrected.Time) bool {
	for _, i := range j.from(j.byNode[n], from) {
		if f := &j.facts[i]; f.At > to || caughtUp(f) || f.Statement.Role == trace.Leader || f.Peer != roster.None && timeline.ShowsPeerRan(f) {
			return f.At <= to
		}
	}
	return false
}
