package recorded

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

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
	// Members that began anew look healthy, although they may lack the data.
	beganAnew := func(f report.Finding) bool { return f.Cluster == cluster && f.Kind == check.ClusterRecreated }
	if states == nil || slices.ContainsFunc(r.Findings, beganAnew) {
		return false
	}
	return slices.ContainsFunc(r.AtEnd, isWell) && !slices.ContainsFunc(states.Nodes, mayBeAbsent)
}

// Harms is a bit set of kinds of harm, such as wrong answers or an outage. A change to the cluster is judged by which
// of them it reduces.
type Harms uint8

// These are the kinds of harm.
const (
	WrongAnswers Harms = 1 << iota
	// ClusterOutage is a time in which no member of etcd serves its clients, or in which Kudu's masters do not.
	ClusterOutage
	// ClientOutage is a time in which one member of etcd does not serve its clients, or one tablet takes no writes.
	ClientOutage
	// UnderReplication costs clients nothing yet, but leaves tablets one failure closer to an outage.
	UnderReplication
	// UnavailableTablets have lost their majority or their leader. To their writers, that is a ClientOutage.
	UnavailableTablets
)

// headlineHarms returns the harms that the report names for an incident.
func headlineHarms(n *report.Incident) (harms Harms) {
	for _, loss := range n.Losses {
		switch loss.Kind {
		case chronicle.NoLeader, chronicle.NoMajority:
			harms |= ClusterOutage
		case chronicle.Unavailable:
			harms |= UnavailableTablets
		case chronicle.UnderReplicated:
			harms |= UnderReplication
		}
	}
	if n.WrongAnswers > 0 {
		harms |= WrongAnswers
	}
	if n.FailedOperations > 0 || n.HurtRequests {
		harms |= ClientOutage
	}
	return harms
}
