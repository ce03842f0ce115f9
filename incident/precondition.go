package incident

import (
	"slices"

	"tabletop/replay/report"
)

// A cure says what would have helped before the incident, but its link is followed afterwards. The procedures that add
// or replace a master can lose the catalog of a cluster that has not recovered, and the report's next step is for that.

// mastersRecovered reports whether the logs end with a leader, show that every master runs, and leave nothing to repair.
func mastersRecovered(r *report.Report, cluster int) bool {
	states := r.StatesOf(cluster)
	isWell := func(end report.EndState) bool {
		return end.Cluster == cluster && end.Leader != nil && end.NextStep == nil
	}
	mayBeAbsent := func(n report.NodeStates) bool {
		last := report.StateUnknown
		if len(n.Intervals) > 0 {
			last = n.Intervals[len(n.Intervals)-1].State
		}
		return !n.TabletServer && last != report.StateServing && last != report.StateLeading && last != report.StateRemoved
	}
	return states != nil && slices.ContainsFunc(r.AtEnd, isWell) && !slices.ContainsFunc(states.Nodes, mayBeAbsent)
}

// withPrecondition takes the link from a cure whose procedure is not shown to be safe, and says what to do first.
func (in *Incident) withPrecondition(v variant) variant {
	if v.changesMasters && !in.mastersRecovered {
		v.link = ""
		v.cost += "; this is no repair: the logs do not end with a healthy cluster, so check it with ksck and delete nothing"
	}
	return v
}
