package story

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file decides which time a story covers.

// justBefore is how long before its first fault a story begins at the latest, in microseconds.
const justBefore = 100

// spanOf returns the time of an incident, or of its whole rolling restart. It begins before the faults whose effects it
// would show, and goes on until those of its time are over. If one lasts so long that the incident would shrink to a line
// in the chart, the first or the last stop only mentions it.
func (t *Teller) spanOf(n *incidents.Incident) corrected.Span {
	const leastFollowed = 120_000_000
	told := t.ownSpan(n)
	if steps := n.Rolling; steps != nil {
		told = corrected.Span{From: t.ownSpan(steps[0]).From, To: max(told.To, t.ownSpan(steps[len(steps)-1]).To)}
	}
	c, cluster := t.chronicleOf(n.Cluster), t.statesOf(n.Cluster)
	if c == nil {
		return told
	}
	began, reach := cluster.Extent.From, max(leastFollowed, told.To.Sub(told.From))
	limit := corrected.Span{From: max(began, told.From.Add(-reach)), To: told.To.Add(reach)}
	for before := (corrected.Span{}); before != told; {
		before = told
		told = t.aroundElections(n.Cluster, told)
		for _, trouble := range c.Moment(cluster.Time(before.From)).Troubles() {
			if from := began.Add(int64(trouble.From)); from > limit.From {
				told.From = min(told.From, from-justBefore)
			}
		}
		for _, trouble := range c.Moment(cluster.Time(before.To)).Troubles() {
			if trouble.To <= cluster.Time(limit.To) {
				told.To = max(told.To, began.Add(int64(trouble.To)))
			}
		}
		for _, other := range t.incidentsDuring(n.Cluster, corrected.Span{From: before.From, To: before.From}) {
			if other.From > limit.From && other.To >= before.From && other.Cause.Cause == report.CauseShutdown { // It begins with a signal.
				told.From = min(told.From, other.From-justBefore)
			}
		}
		for _, other := range t.incidentsDuring(n.Cluster, corrected.Span{From: before.To, To: before.To}) {
			if other.To <= limit.To && !other.IsOnlyGuess() {
				told.To = max(told.To, other.To)
			}
		}
	}
	return corrected.Span{From: max(told.From, began), To: max(told.To, began+1)}
}

// aroundElections widens a time whose edge lies within an election. The lines of one election are a moment apart, and the
// picture between them has neither the old state nor the new one.
func (t *Teller) aroundElections(cluster int, told corrected.Span) corrected.Span {
	tracks := t.statesOf(cluster)
	for _, n := range tracks.Members {
		for _, edge := range []corrected.Time{told.From, told.To} {
			for _, i := range tracks.Nodes[n].Within(corrected.Span{From: edge, To: edge + threshold.PromptRead}) {
				if i.IsLeader() && i.From.At > edge {
					told = corrected.Span{From: min(told.From, i.From.At-threshold.TooLate), To: max(told.To, i.From.At+1)}
				}
			}
		}
	}
	return told
}

// ownSpan returns the time from just before an incident's first fault until the cluster has recovered from it.
func (t *Teller) ownSpan(n *incidents.Incident) corrected.Span {
	told := corrected.Span{From: n.From, To: max(n.To, n.ViewsEnd)}
	for _, f := range n.Blamed {
		told.From = min(told.From, f.Began().At)
	}
	if n.Harm != nil {
		told.From = min(told.From, n.Harm.Began())
		if outcome := n.Harm.Outcome(); outcome.Kind == claim.TabletsRecovered {
			told.To = max(told.To, outcome.To())
		}
	}
	if n.Cause.Cause == report.CauseSlowDisk { // The disk is drawn as slow until its last slow sync is over.
		told.To = max(told.To, n.Cause.To()+1)
	}
	horizon := t.horizonOf(n)
	for _, at := range t.aftermathOf(n) {
		if at <= horizon {
			told.To = max(told.To, at)
		}
	}
	told.To = max(told.To, t.nextLeader(n.Cluster, told.To, horizon))
	told.To = max(told.To, t.lastHints(n, told.To, horizon))
	logsEnd := t.statesOf(n.Cluster).Extent.To
	if t.chronicleOf(n.Cluster) != nil && (len(n.Obstacles) > 0 || isUnended(n) && logsEnd <= horizon) {
		told.To = max(told.To, logsEnd)
	}
	told.From -= justBefore
	return told
}

// horizonOf returns the last time at which a line can still belong to the recovery from an incident.
func (t *Teller) horizonOf(n *incidents.Incident) corrected.Time {
	const aftermath = 60_000_000
	horizon := min(n.To+aftermath, t.nextIncident(n.Cluster, n.To)-1)
	if teardown, ok := t.Causes.Teardown[n.Cluster]; ok && teardown > n.To {
		return min(horizon, teardown-1)
	}
	return horizon
}

// aftermathOf returns the times of those effects of an incident that may come after its end.
func (t *Teller) aftermathOf(n *incidents.Incident) (all []corrected.Time) {
	rebuilt, _ := n.SoftState.Value("parts").(claim.Claims)
	for _, says := range slices.Concat(rebuilt, n.TabletEvents, n.MasterEvents) {
		all = append(all, max(says.ShownAt, says.From()))
	}
	for _, i := range n.Findings {
		if f := &t.Findings[i]; check.Contradicts(f.Kind) || f.Claim.Kind == claim.ReportedDrops {
			all = append(all, f.Claim.To())
		}
	}
	for _, f := range n.Faults {
		if !isOpen(f) {
			all = append(all, f.To())
		}
	}
	return all
}

// nextLeader returns when a cluster that has no known leader at some time soon gets one, or else that same time.
func (t *Teller) nextLeader(cluster int, at, horizon corrected.Time) corrected.Time {
	c, tracks := t.chronicleOf(cluster), t.statesOf(cluster)
	if c == nil || c.Moment(tracks.Time(at)).Leader() != 0 {
		return at
	}
	soon := corrected.Span{From: at, To: min(horizon, at+threshold.RejoinTime)}
	elected := soon.To + 1
	for _, n := range tracks.Members {
		if later := tracks.Nodes[n].Within(soon); slices.ContainsFunc(later, states.Interval.IsLeader) {
			elected = min(elected, later[slices.IndexFunc(later, states.Interval.IsLeader)].From.At)
		}
	}
	if elected > soon.To {
		return at
	}
	return elected
}

// lastHints returns when a ring has handed over its hints, which it does some seconds after a node is back.
func (t *Teller) lastHints(n *incidents.Incident, back, horizon corrected.Time) corrected.Time {
	end := back
	for _, node := range n.Suffered() {
		if int(node) >= len(t.Evidence.Roster.Nodes) || !t.Evidence.InRing(node) {
			continue
		}
		soon := min(horizon, back+threshold.RejoinTime)
		if last := t.Evidence.Reported(roster.None, node, handoffs).After(back).Until(soon).Last(); last != nil {
			end = max(end, last.At)
		}
	}
	return end
}

// isUnended reports whether the logs show no end of one of an incident's faults, or of its time without a leader.
func isUnended(n *incidents.Incident) bool {
	return slices.ContainsFunc(n.Faults, func(f *cause.Fault) bool { return isOpen(f) || f.Kind == claim.NoSpaceEndUnlogged }) ||
		slices.ContainsFunc(n.Gaps, func(g *leadership.Gap) bool { return g.Span().Open })
}

// withMargins returns the time of a story's chart. It must not show the beginning of an incident that the story does not tell.
func (t *Teller) withMargins(cluster int, told corrected.Span) corrected.Span {
	margin := corrected.Time(max(threshold.TooLate, told.To.Sub(told.From)/16))
	covered := corrected.Span{From: told.From - margin, To: min(told.To+margin, t.nextIncident(cluster, told.To)-threshold.PromptRead)}
	if extent := t.statesOf(cluster).Extent; t.chronicleOf(cluster) != nil {
		covered = corrected.Span{From: max(covered.From, extent.From), To: min(covered.To, extent.To)}
	}
	covered.To = max(covered.To, told.To)
	return covered
}
