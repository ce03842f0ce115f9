package incidents

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// apart separates two incidents of which no cause is known, or whose causes are errors of one kind.
const apart = 8_000_000

// grouping is the incident of each fault, while faults are joined.
type grouping map[*cause.Fault]*Incident

// join moves a fault, with all others of its incident, to another one.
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
	from.Faults = nil
}

// cut makes an incident of each fault, and one of those that belong together.
func (c *cluster) cut() {
	of := grouping{}
	for _, f := range c.faults {
		of[f] = c.addIncident(f, corrected.Span{})
	}
	c.joinSequels(of)
	c.indexSpans()
	c.joinLostQuorums(of)
	c.ofServer = c.faultsByServer()
	c.joinLostTablets(of)
	c.joinMissingMasters(of)

	c.incidents = slices.DeleteFunc(c.incidents, func(n *Incident) bool { return len(n.Faults) == 0 })
	for _, n := range c.incidents {
		slices.SortStableFunc(n.Faults, func(a, b *cause.Fault) int { return cmp.Compare(a.From(), b.From()) })
		last := slices.MaxFunc(n.Faults, func(a, b *cause.Fault) int { return cmp.Compare(a.To(), b.To()) })
		n.Span = corrected.Span{From: n.Faults[0].Began().At, To: last.To()}
	}
	c.indexSpans()
}

// joinSequels joins each fault to a recent one that it continues.
func (c *cluster) joinSequels(of grouping) {
	for i, f := range c.faults {
		for _, before := range c.faults[max(0, i-threshold.MaxNames):i] {
			switch {
			case leftSealed(before, f), stoppedTogether(before, f), failedWhenEmpty(before, f):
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

// joinLostQuorums joins the faults that together left no majority. The last one that began before that decided.
func (c *cluster) joinLostQuorums(of grouping) {
	for gap := range c.gaps {
		all := c.lostTogether(gap)
		if len(all) < 2 {
			continue
		}
		n := of[all[0]]
		for _, f := range all {
			of.join(n, f)
			if f.From() <= gap.From()+lead && f.Cause != report.CauseUnknown {
				n.Cause = f
			}
		}
		n.quorum = cmp.Or(n.quorum, gap)
	}
}

// errorKinds are the findings in which a log states a cause, the most telling first.
var errorKinds = []string{check.MemberRemoved, check.Corruption, check.DiskFailure, check.FatalError, check.NoSpace, check.TLSFailure, check.ClusterMismatch,
	check.PeerError, check.FailedRequest, check.NotJoined, check.RepeatedError, check.ClockDifference}

// errorRank returns the place of a fault's finding among those, -1 if it is no stated error.
func errorRank(f *cause.Fault) int {
	if len(f.Findings) == 0 {
		return -1
	}
	return slices.Index(errorKinds, f.Findings[0].Name)
}

// Weight orders kinds of findings: what a log states, no leader, what else happened, what went along with it.
func Weight(kind string) int {
	if i := slices.Index(errorKinds, kind); i >= 0 {
		return i
	}
	if kind == check.LostQuorum {
		return len(errorKinds)
	}
	return len(errorKinds) + 1 + check.Rank(kind, false)
}

// sameError reports whether a stated error goes on in a later one: it is of the same kind, or it is why a process ended.
func sameError(a, b *cause.Fault) bool {
	if errorRank(a) < 0 || errorRank(b) < 0 || a.Role != b.Role || b.From().Sub(a.To()) >= apart {
		return false
	}
	switch {
	case isExit(a) && isExit(b):
		return a.Nodes[0] == b.Nodes[0] && a.Reason == b.Reason
	case isExit(b) && !a.Span().Open && a.To() < b.From(): // the error was over by then
		return false
	case isExit(a) || isExit(b):
		return a.Nodes[0] == b.Nodes[0]
	}
	return errorRank(a) == errorRank(b) && (a.Findings[0].Name != check.FailedRequest || a.Kind == b.Kind)
}

// isExit reports whether a fault is a process that an error ended.
func isExit(f *cause.Fault) bool {
	return len(f.Findings) > 0 && f.Findings[0].Name == check.FatalError
}

// leftSealed reports whether a fault is the wait for unsealing that followed a stop.
func leftSealed(stop, f *cause.Fault) bool {
	const rounding = threshold.StartBanner // a start is dated by the first line of its process
	return f.Kind == claim.SealedAfterStart && stop.Holds && stop.Shares(f.Nodes) && f.From().Sub(stop.To()) < rounding
}

// gaps yields the times in which the cluster had no leader, or its leader no majority.
func (c *cluster) gaps(yield func(*leadership.Gap) bool) {
	for _, o := range c.state().Outages {
		if o.Gap != nil && !yield(o.Gap) {
			return
		}
	}
}

// lostTogether returns the faults that held in a time without a quorum, by time, if together they left no majority of the voters.
func (c *cluster) lostTogether(gap *leadership.Gap) (all []*cause.Fault) {
	var hit claim.Nodes
	for _, s := range slices.Backward(c.around(gap.From(), gap.To(), 0)) {
		shared := min(s.To, gap.To()).Sub(max(s.From, gap.From()))
		heldThen := shared >= min(threshold.TooLate, gap.To().Sub(gap.From())/2) || s.To == timeline.Forever && s.From <= gap.To()
		stillVotes := s.fault.Kind == claim.NoSpace || s.fault.Kind == claim.NoSpaceEndUnlogged
		if heldThen && !stillVotes && s.fault.Shares(gap.Voters) && !slices.Contains(all, s.fault) {
			all = append(all, s.fault)
			hit = append(hit, s.fault.Nodes...)
		}
	}
	slices.Sort(hit)
	hit = slices.DeleteFunc(slices.Compact(hit), func(n roster.NodeIndex) bool { return !slices.Contains(gap.Voters, n) })
	if len(gap.Why) == 0 || 2*len(hit) < len(gap.Voters) || len(hit) < 2 {
		return nil
	}
	return all
}
