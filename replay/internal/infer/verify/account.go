package verify

import (
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file has the rules that compare claims with each other, and with the time that the logs cover.

// causeFirst checks that causes come before their effects. For example, an outage must not end before the crash that is
// blamed for it. And a sentence that opens with a time must not go on to list events from well before that time.
func (*Checker) causeFirst(c *claim.Claim) verdict {
	harms, _ := c.Value("harms").(claim.Claims)
	faults, _ := c.Value("faults").(claim.Claims)
	if len(harms) > 0 && len(faults) > 0 && len(harms[0].Spans) > 0 && len(faults[0].Spans) > 0 {
		began := faults[0].Span().From
		return verdictOf(began.Bound != claim.Exact || began.At <= harms[0].To()+threshold.ShutdownTime)
	}
	when, dated := c.Value("when").(claim.Moment)
	clauses, _ := c.Value("what").(claim.Claims)
	if !dated || len(clauses) < 2 {
		return notCompared
	}
	earliest := when.At.Add(-when.Off - threshold.CauseEstimate)
	return verdictOf(!slices.ContainsFunc(clauses, func(effect claim.Claim) bool {
		return len(effect.Spans) > 0 && effect.Span().From.Bound != claim.Lower && effect.From() < earliest
	}))
}

func (k *Checker) groupOf(c *claim.Claim) election.GroupKey {
	return election.GroupKey{Cluster: k.r.Node(c.Nodes[0]).Cluster, Group: c.Group}
}

// began returns the leaderships in a claim's Raft group that began between from and to, inclusive.
func (k *Checker) began(c *claim.Claim, from, to corrected.Time) []claim.Claim {
	all := k.leaders[k.groupOf(c)]
	all = all[sort.Search(len(all), func(i int) bool { return all[i].From() >= from }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].From() > to })]
}

func termOf(c *claim.Claim, name string) uint64 {
	term, _ := c.Value(name).(claim.Number)
	return uint64(term)
}

// sameLeader checks a claim about leadership against the report's list of who led when.
func (k *Checker) sameLeader(c *claim.Claim) verdict {
	if !k.known(c) || len(c.Spans) == 0 {
		return notCompared
	}
	const slack = threshold.TooLate // Two nodes can log the same change of leader this far apart.
	elected := func(l claim.Claim) bool { return l.Span().From.Bound == claim.Exact }
	inside := k.began(c, c.From()+slack, c.To()-slack)
	switch c.Kind {
	case claim.Leads:
		return verdictOf(!k.ledWhileDown(c))
	case claim.NoLeader:
		lasted := func(l claim.Claim) bool {
			return elected(l) && (l.Span().Open || l.To().Sub(l.From()) >= threshold.ShortestReign)
		}
		return verdictOf(!slices.ContainsFunc(inside, lasted))
	case claim.RemainedLeader, claim.LedThroughout, claim.Healthy:
		// The all-clear covers the whole logs, which may begin with a cluster's first election.
		if c.Kind != claim.RemainedLeader && len(inside) > 0 && len(k.began(c, evidence.Dawn, c.From()+slack-1)) == 0 {
			inside = inside[1:]
		}
		other := func(l claim.Claim) bool { return l.Nodes[0] != c.Nodes[0] || elected(l) }
		return verdictOf(!slices.ContainsFunc(inside, other))
	case claim.Replaced, claim.HandedOver, claim.ElectedAgain:
		successor := func(l claim.Claim) bool { return l.Nodes[0] == c.Nodes[1] }
		return verdictOf(slices.ContainsFunc(k.began(c, c.To()-slack, c.To()+threshold.LateReport), successor))
	case claim.Storm:
		if c.Value("nobodyWon") != claim.Flag(true) {
			return notCompared
		}
		terms, _ := c.Value("terms").(claim.Claim)
		first, last := termOf(&terms, "firstTerm"), max(termOf(&terms, "firstTerm"), termOf(&terms, "lastTerm"))
		won := func(l claim.Claim) bool { return first <= termOf(&l, "term") && termOf(&l, "term") <= last }
		return verdictOf(!slices.ContainsFunc(k.began(c, c.From(), c.To()+threshold.LateReport), won))
	}
	return notCompared
}

// ledWhileDown reports whether a claim has a node leading after its process is known to have ended.
func (k *Checker) ledWhileDown(c *claim.Claim) bool {
	last := c.To()
	if heard, ok := c.Value("heard").(claim.Moment); ok {
		last = heard.At
	}
	stop := k.r.StopBefore(c.Nodes[0], last)
	if stop == nil || stop.Last < c.From() || c.Span().Open {
		return false
	}
	gone, known := stop.Gone()
	return known && last.Sub(gone) > threshold.TooLate
}

// covered checks a claim that depends on the absence of a line, such as an inferred pause. The logs must be complete
// for that time, or the line may simply be missing. Claims that nothing happened need more, and support.Judge.Limit
// sees to those.
func (k *Checker) covered(c *claim.Claim) verdict {
	if !k.known(c) || len(c.Spans) == 0 {
		return notCompared
	}
	var concerned []roster.NodeIndex
	switch {
	case c.Kind == claim.Paused && c.Basis != claim.Stated:
		return verdictOf(!slices.ContainsFunc(c.Nodes, func(n roster.NodeIndex) bool { return k.omitted(n, c.Spans) }))
	case c.Kind == claim.Crashed && c.Basis == claim.Absent:
		mayHaveShutDown := func(n roster.NodeIndex) bool { return !k.wouldShowShutdown(n, c.Spans) }
		return verdictOf(!slices.ContainsFunc(c.Nodes, mayHaveShutDown))
	case c.Value("nobodyWon") == claim.Flag(true):
		voters, _ := c.Value("voters").(claim.Nodes)
		concerned = slices.Concat(c.Nodes, voters)
	default:
		return notCompared
	}
	lacking, _ := k.r.Uncovered(concerned, corrected.Span{From: c.From(), To: c.To()})
	return verdictOf(len(lacking) == 0)
}

// omitted reports whether any of the spans falls where lines were cut out of the node's log. Only the midpoint of each
// span is tested.
func (k *Checker) omitted(n roster.NodeIndex, spans []claim.Span) bool {
	return slices.ContainsFunc(spans, func(s claim.Span) bool {
		middle := s.From.At.Add(s.To.At.Sub(s.From.At) / 2)
		return k.r.Coverage(n).Omits(corrected.Span{From: middle, To: middle})
	})
}

// wouldShowShutdown reports whether a node's log is complete just before each span of downtime, so that a clean
// shutdown would appear in it.
func (k *Checker) wouldShowShutdown(n roster.NodeIndex, spans []claim.Span) bool {
	return !slices.ContainsFunc(spans, func(s claim.Span) bool {
		stop := k.r.StopBefore(n, s.To.At-1)
		return stop != nil && !k.r.Coverage(n).HasEnd(stop.Last)
	})
}
