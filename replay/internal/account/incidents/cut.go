package incidents

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// incidentSeparation is the quiet time, in microseconds, after which an unexplained effect or a repeated error starts a
// new incident.
const incidentSeparation = 8_000_000

// grouping maps each fault to its current incident while incidents are being merged.
type grouping map[*cause.Fault]*Incident

// join merges the incident that contains f into the target incident.
func (of grouping) join(to *Incident, f *cause.Fault) {
	from := of[f]
	if from == to {
		return
	}
	for _, moved := range from.Faults {
		of[moved] = to
	}
	to.Faults = append(to.Faults, from.Faults...)
	to.quorum = cmp.Or(to.quorum, from.quorum)
	if from.allDown.Kind != claim.None {
		to.allDown = from.allDown
	}
	to.overlaps = append(to.overlaps, from.overlaps...)
	from.Faults = nil
}

// groupFaults starts with one incident for each fault, and then merges the incidents that belong together.
func (c *cluster) groupFaults() {
	of := grouping{}
	for _, f := range c.faults {
		of[f] = c.addIncident(f, corrected.Span{})
	}
	c.joinFollowUps(of)
	c.indexSpans()
	c.joinLostQuorums(of)
	c.joinStoppedRing(of)
	c.joinOverlaps(of)
	c.ofServer = c.faultsByServer()
	c.joinLostTablets(of)
	c.joinMissingMasters(of)

	c.incidents = slices.DeleteFunc(c.incidents, func(n *Incident) bool { return len(n.Faults) == 0 })
	for _, n := range c.incidents {
		sorting.SortStableFunc(n.Faults, func(a, b *cause.Fault) int { return cmp.Compare(a.From(), b.From()) })
		last := slices.MaxFunc(n.Faults, func(a, b *cause.Fault) int { return cmp.Compare(a.To(), b.To()) })
		n.Span = corrected.Span{From: n.Faults[0].Began().At, To: last.To()}
		for _, f := range n.Faults {
			n.To = max(n.To, f.ServesAgain())
		}
	}
	c.indexSpans()
}

// joinFollowUps merges each fault into the incident of a recent fault that it continues, such as an exit after an
// error.
func (c *cluster) joinFollowUps(of grouping) {
	for i, f := range c.faults {
		for _, before := range c.faults[max(0, i-threshold.MaxNames):i] {
			switch {
			case leftSealed(before, f), stoppedTogether(before, f), failedWhenEmpty(before, f), neverServedSince(before, f),
				endedInFailure(before, f), cutWidened(before, f):
				of.join(of[before], f)
			case sameError(before, f):
				of.join(of[before], f)
				if errorRank(f) < errorRank(of[f].Cause) {
					of[f].Cause = f
				}
			}
		}
	}
}

// joinLostQuorums merges the faults that together cost the cluster its majority. The last fault of a known kind that
// began before the loss becomes the incident's cause.
func (c *cluster) joinLostQuorums(of grouping) {
	for gap := range c.gaps {
		all := c.lostTogether(gap)
		if len(all) < 2 {
			continue
		}
		n := of[all[0]]
		for _, f := range all {
			of.join(n, f)
			if f.From() <= gap.From()+startSlack && isOfKnownKind(f) {
				n.Cause = f
			}
		}
		n.quorum = cmp.Or(n.quorum, gap)
	}
}

// errorKinds lists the kinds of findings in which a log states a cause, with the most informative first.
var errorKinds = []string{
	check.MemberRemoved, check.Corruption, check.DiskFailure, check.FatalError, check.NoSpace, check.TLSFailure,
	check.ClusterMismatch, check.PeerError, check.FailedRequest, check.NotJoined, check.RepeatedError,
	check.ClockDifference,
}

// errorRank returns the index in errorKinds of a fault's first finding, or -1 if the fault is not a logged error.
func errorRank(f *cause.Fault) int {
	if len(f.Findings) == 0 {
		return -1
	}
	return slices.Index(errorKinds, f.Findings[0].Name)
}

// Weight returns a sort key for a kind of finding, where lower means more important. Logged errors come first, then a
// lost quorum, and then the other kinds in the order of check.Rank.
func Weight(kind string) int {
	if i := slices.Index(errorKinds, kind); i >= 0 {
		return i
	}
	if kind == check.LostQuorum {
		return len(errorKinds)
	}
	return len(errorKinds) + 1 + check.Rank(kind, false)
}

// sameError reports whether two logged errors belong to the same problem. They must be close in time, and related in one
// of these ways:
//   - The same node exited twice for the same reason, or two nodes failed to start for the same reason.
//   - A node exited while it had the other error, or logged the other error after its exit.
//   - Neither error is an exit, and both are of the same kind.
func sameError(earlier, later *cause.Fault) bool {
	if errorRank(earlier) < 0 || errorRank(later) < 0 || earlier.Role != later.Role ||
		later.From().Sub(earlier.To()) >= incidentSeparation {
		return false
	}
	switch {
	case isExit(earlier) && isExit(later):
		if earlier.Kind == claim.FailedToStart && later.Kind == earlier.Kind && earlier.Nodes[0] != later.Nodes[0] {
			return text.Likeness(earlier.Reason) == text.Likeness(later.Reason)
		}
		return earlier.Nodes[0] == later.Nodes[0] && earlier.Reason == later.Reason
	case isExit(later) && !earlier.Span().Open && earlier.To() < later.From():
		// The error had ended before the exit, so it does not explain the exit.
		return false
	case isExit(earlier) || isExit(later):
		return earlier.Nodes[0] == later.Nodes[0]
	}
	if errorRank(earlier) != errorRank(later) {
		return false
	}
	return earlier.Findings[0].Name != check.FailedRequest || earlier.Kind == later.Kind
}

// isExit reports whether a fault is a process that exited with a fatal error.
func isExit(f *cause.Fault) bool {
	return len(f.Findings) > 0 && f.Findings[0].Name == check.FatalError
}

// leftSealed reports whether the second fault is only the aftermath of the given stop: a Vault server has just
// restarted, and is waiting to be unsealed.
func leftSealed(stop, f *cause.Fault) bool {
	// Allow a short gap between the two faults. The downtime ends at the new process's first log line, which can be a
	// few seconds before its start-up banner.
	const rounding = threshold.StartBanner
	return f.Kind == claim.SealedAfterStart && stop.Holds && stop.Shares(f.Nodes) && f.From().Sub(stop.To()) < rounding
}

// endedInFailure reports whether the second fault is the failure of the first, which is a defragmentation.
func endedInFailure(work, f *cause.Fault) bool {
	return f.Kind == claim.DefragFailed && work.Cause == report.CauseMaintenance && work.Shares(f.Nodes) && f.From() == work.To()
}

// cutWidened reports whether a node lost more of its links soon after the first one, which still failed. The lines of the
// two faults are then the same, and no harm can be put down to only one of them.
func cutWidened(first, f *cause.Fault) bool {
	const soon = 60_000_000
	stillFailed := len(first.Spans) == 1 && (first.Span().Open || first.To() > f.From()+startSlack)
	return first.IsOfNetwork() && f.IsOfNetwork() && first.Role == f.Role && first.Shares(f.Nodes) &&
		stillFailed && f.From().Sub(first.From()) < soon
}

// neverServedSince reports whether the second fault ended a start of the same node that had not ended the first one's outage.
func neverServedSince(stop, f *cause.Fault) bool {
	return f.Value("beforeServing") != nil && stop.Shares(f.Nodes) && stop.ServesAgain() == f.ServesAgain()
}

// gaps yields the intervals in which the cluster had no leader, or its leader had no majority.
func (c *cluster) gaps(yield func(*leadership.Gap) bool) {
	for _, o := range c.state().Outages {
		if o.Gap != nil && !yield(o.Gap) {
			return
		}
	}
}

// lostTogether returns the faults that were active during a loss of quorum, in order of time. It returns nil unless
// they hit at least two voters and left no majority.
func (c *cluster) lostTogether(gap *leadership.Gap) (all []*cause.Fault) {
	var hit claim.Nodes
	for _, s := range slices.Backward(c.around(gap.From(), gap.To(), tail)) {
		shared := min(s.To, gap.To()).Sub(max(s.From, gap.From()))
		overlapsEnough := shared >= min(threshold.TooLate, gap.To().Sub(gap.From())/2)
		neverEnded := s.To == timeline.Forever && s.From <= gap.To()
		// The last line about a fault may precede the gap, if the gap's own lines show that its node still did not answer.
		stillSilent := s.fault.Span().Open && s.From <= gap.From()+startSlack && s.fault.Shares(silentIn(gap))
		// A leader that steps down reports on the election timeout that has just passed.
		resigned := slices.ContainsFunc(gap.Why, func(why claim.Claim) bool { return why.Kind == claim.Resigned })
		justEnded := resigned && s.From < gap.From() && gap.From().Sub(s.To) < threshold.TooLate
		heldThen := overlapsEnough || neverEnded || stillSilent || justEnded
		stillVotes := s.fault.Kind == claim.NoSpace || s.fault.Kind == claim.NoSpaceEndUnlogged
		if heldThen && !stillVotes && s.fault.Shares(gap.Voters) && !slices.Contains(all, s.fault) {
			all = append(all, s.fault)
			hit = append(hit, s.fault.Nodes...)
		}
	}
	sorting.Sort(hit)
	hit = slices.DeleteFunc(slices.Compact(hit), func(n roster.NodeIndex) bool { return !slices.Contains(gap.Voters, n) })
	if len(gap.Why) == 0 || 2*len(hit) < len(gap.Voters) || len(hit) < 2 {
		return nil
	}
	return all
}
