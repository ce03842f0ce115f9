package evidence

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// An idle node of Kudu writes nothing, so its log is taken to reach to the end of the others. These rules find the logs
// that do not, because a line is missing that the node would have written.

func (r *Record) findEarlyEnds(logged []roster.NodeIndex) {
	for _, kind := range []trace.NodeKind{trace.Master, trace.TabletServer} {
		var nodes []roster.NodeIndex
		lastLine, firstMissing := Dawn, corrected.Time(timeline.Forever)
		for _, n := range logged {
			if r.Node(n).Kind != kind || !r.Node(n).OfKudu() || r.Filtered(n) {
				continue
			}
			missing := min(r.unloggedAct(n), r.missingComplaint(n))
			if missing != timeline.Forever {
				r.Coverage(n).EndEarly()
			}
			nodes = append(nodes, n)
			lastLine, firstMissing = max(lastLine, r.Last(n)), min(firstMissing, missing)
		}
		// If no log of this kind of node goes on, they were collected together.
		for _, n := range nodes {
			if firstMissing != timeline.Forever && lastLine < firstMissing && r.Node(n).End == nil {
				r.Coverage(n).EndEarly()
			}
		}
	}
}

var masterRoles = Where(func(f *timeline.Fact) bool { return f.Says(text.RoleIs) && f.Statement.Group == trace.SysCatalog })

// unloggedAct returns when others first saw a node do something after its last line that it logs, Forever if never.
func (r *Record) unloggedAct(n roster.NodeIndex) corrected.Time {
	later := r.About(n).After(r.Last(n) + threshold.LinesAfterStop)
	if len(later) == 0 {
		return timeline.Forever
	}
	// A node that was paused tells of an old election or configuration when it wakes.
	role := r.Stated(n, masterRoles).Last()
	followed := role != nil && role.Statement.Role != trace.Leader
	configs := map[string]uint64{}
	for _, f := range r.Own(n) {
		if f.Says(text.Members) {
			configs[f.Statement.Group] = max(configs[f.Statement.Group], f.Statement.Index)
		}
	}
	for _, f := range later {
		st := f.Statement
		index, known := configs[st.Group]
		changedConfig := f.Kind == text.Note && timeline.HasConfig(f) && known && st.Index > index
		elected := timeline.ReportsToNewLeader(st) && followed
		if changedConfig || elected || st.Reason == text.ReasonRegisters || st.Reason == text.ReasonServedCopy {
			return f.At
		}
	}
	return timeline.Forever
}

// missingComplaint returns when a leader would have complained of a dead follower again, if its log ends before that
// and nothing shows why. Otherwise it returns Forever.
func (r *Record) missingComplaint(n roster.NodeIndex) corrected.Time {
	repeat := 3 * r.Timers(n).FailureRepeat
	missed := r.About(n).After(r.Last(n)).Find(timeline.MissesPeer) != nil
	if missed || r.Node(n).End != nil || r.End(n).Sub(r.Last(n)) < threshold.LateReport {
		return timeline.Forever
	}
	changed := map[string]bool{} // the groups with other news since
	for _, f := range slices.Backward(r.Own(n).After(r.Last(n).Add(-repeat))) {
		switch {
		case !CallFailed(f):
			changed[f.Statement.Group] = true
		case !changed[f.Statement.Group] && r.Node(f.Peer).End != nil && r.Node(f.Peer).End.At <= f.At:
			return r.Last(n).Add(repeat)
		}
	}
	return timeline.Forever
}
