package support

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file says which logs an inferred cause needs.

// justBefore is how long after its replacement a leader may still be behind an incident, in microseconds. A leader that
// was paused, for example, gives its wrong answers only when it wakes.
const justBefore = threshold.ClusterRestart

// Confirms reports whether the logs carry a claim that blames some nodes. It must be witnessed, and no leader of its time
// may lack a log.
func (j Judge) Confirms(c claim.Claim) bool {
	return j.Witnessed(c) && len(j.LeadersWithoutLog(c.Nodes, corrected.Span{From: c.From(), To: c.From()})) == 0
}

// Witnessed reports whether the logs of the nodes that a claim blames, and of a majority of their group, cover its
// beginning. A tablet server or a node of a ring belongs to no single group, so one witness is enough for it.
func (j Judge) Witnessed(c claim.Claim) bool {
	// A refused connection, or a peer's report of a new process, needs no second witness. A voter that never ran has no log.
	if j.hasOutsider(c.Nodes) || c.Kind == claim.ProcessMissing || c.Kind == claim.AddedBeforeItRan {
		return true
	}
	lacksLog := func(n roster.NodeIndex) bool {
		// A log may end long before its idle process does. The rule for crashes has checked that it is not cut off.
		crashed := c.Kind == claim.Crashed && slices.Contains(c.Nodes, n) && j.Node(n).HasLines
		return !crashed && !j.logs(n, c.From())
	}
	if slices.ContainsFunc(c.Nodes, lacksLog) || !j.Carries(c) {
		return false
	}
	if !slices.ContainsFunc(c.Nodes, j.votes) {
		others := slices.DeleteFunc(slices.Clone(j.Logged(c.Nodes[0])), lacksLog)
		return len(others) > 1 || len(j.Members(c.Nodes[0])) == 1
	}
	group := j.Peers(c.Nodes[slices.IndexFunc(c.Nodes, j.votes)])
	return 2*len(slices.DeleteFunc(slices.Clone(group), lacksLog)) > len(group)
}

// votes reports whether a node belongs to the Raft group that leads its cluster.
func (j Judge) votes(n roster.NodeIndex) bool {
	return j.Node(n).Kind != trace.TabletServer && !j.InRing(n)
}

// LeadersWithoutLog returns the nodes that led the group of the given nodes during an interval or just before it, and
// whose logs do not cover that time. If no line says who led when the interval began, any member may have.
func (j Judge) LeadersWithoutLog(nodes claim.Nodes, during corrected.Span) (all claim.Nodes) {
	if j.hasOutsider(nodes) || !slices.ContainsFunc(nodes, j.votes) {
		return nil
	}
	voter, group := nodes[slices.IndexFunc(nodes, j.votes)], ""
	if j.Node(voter).OfKudu() {
		group = trace.SysCatalog
	}
	leaders := j.Led(voter, group, evidence.Dawn, during.To)
	for _, l := range slices.Backward(leaders) {
		if !j.logs(l.Node, max(l.From, during.From)) && !j.endedWithProcess(l.Node, during.From) {
			all = append(all, l.Node)
		}
		if l.From < during.From-justBefore {
			break
		}
	}
	if len(leaders) == 0 || leaders[0].Elected && leaders[0].From > during.From {
		for _, n := range j.Peers(voter) {
			if !j.Node(n).HasLines && !j.IsOnlyAddress(n) {
				all = append(all, n)
			}
		}
	}
	return slices.Compact(sorting.Sorted(slices.Values(all)))
}

// endedWithProcess reports whether a node's log ends where its peers lost its process, up to the given time. Such a log
// is whole, even if the idle process wrote its last line long before.
func (j Judge) endedWithProcess(n roster.NodeIndex, at corrected.Time) bool {
	stop := j.StopBefore(n, at)
	return stop != nil && at <= stop.Next && !stop.Process.ReportedOnly && j.Coverage(n).HasEnd(stop.Last)
}
