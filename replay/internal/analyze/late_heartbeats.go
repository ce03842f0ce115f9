package analyze

import (
	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/text"
)

// lateHeartbeats finds leaders of etcd that were late with their heartbeats again and again while they ran: a disk or a machine is slow. Once is no
// news, behind a pause it is no wonder, less than the time between two heartbeats (0.1 s by default) is little, and less than half an election
// timeout (1 s) troubles no follower.
func (j *pass) lateHeartbeats(n roster.NodeIndex) {
	const apart, often, little, worth = 30_000_000, 3, 100_000, 500_000
	var v draft
	moments, last, worst := 0, corrected.Time(0), int64(0)
	flush := func() {
		if moments >= often && worst >= worth {
			v.text = j.name(n) + " was leader and late with its heartbeats " + tracegen.Times(moments) + " within " + format.Duration(v.to.Sub(v.from)) + ", by up to " + format.Duration(worst)
			if j.roster.WarningsOnly(n) { // they show no pause
				v.text += ": it was paused, or its disk or its machine was slow"
			} else {
				v.text += ": its disk or its machine was probably slow"
			}
			j.add(v)
		}
		moments, worst = 0, 0
	}
	for _, i := range j.byNode[n] {
		f := &j.facts[i]
		if !f.Says(text.Late) || f.Statement.Reason != text.ReasonHeartbeat || f.Statement.Length < little || j.paused(n, f.At.Add(-f.Statement.Length), f.At) {
			continue
		}
		if moments > 0 && f.At.Sub(last) > apart {
			flush()
		}
		if moments == 0 {
			v = draft{kind: check.SlowDisk, from: max(f.At.Add(-f.Statement.Length), j.facts[0].At), nodes: []roster.NodeIndex{n}}
		}
		if moments == 0 || f.At.Sub(last) > threshold.ReorderWindow { // each follower has a line
			moments++
		}
		v.to, v.refs = f.At, append(v.refs, f.Ref)
		last, worst = f.At, max(worst, f.Statement.Length)
	}
	flush()
}
