package turning

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file finds the turning points for what the nodes logged, and for the loss of a majority.

// phases has the phase for each kind of observation that does not belong to trace.PhaseNoticed.
var phases = map[claim.Kind]trace.Phase{
	claim.WroteElection:    trace.PhaseElection,
	claim.WroteLeader:      trace.PhaseElection,
	claim.WroteStepDown:    trace.PhaseElection,
	claim.WroteResignation: trace.PhaseElection,
	claim.WroteTimeout:     trace.PhaseHarm,
	claim.WroteSlowRequest: trace.PhaseHarm,
	claim.WroteSlowRead:    trace.PhaseHarm,
	claim.WroteDrops:       trace.PhaseHarm,
	claim.WroteNoLeader:    trace.PhaseHarm,
	claim.WroteContact:     trace.PhaseRebuilt,
	claim.WroteCopy:        trace.PhaseRebuilt,
	claim.WroteNoSpare:     trace.PhaseRebuilt,
}

// shownBy lists, for a kind of observation, the captions that show the same event.
var shownBy = map[claim.Kind][]claim.Kind{
	claim.WroteStart:        {claim.NowStarts},
	claim.WroteNewIdentity:  {claim.NowStarts},
	claim.WroteStop:         {claim.NowStopping, claim.NowShutDown},
	claim.WroteContact:      {claim.NowHealed, claim.NowHeardAgain},
	claim.WroteFullReport:   {claim.ServersReported},
	claim.WroteRegistration: {claim.ServersRegistered},
}

// addObservations adds a point for each of the incident's observations that no other point shows.
func (s *search) addObservations() {
	for _, o := range s.incident.Observed {
		isShown := func(p Point) bool {
			quotesIt := p.Quotable && p.Phase != trace.PhaseHarm && len(p.Says.Lines) > 0 && p.Says.Lines[0] == o.Quoted
			return quotesIt || slices.Contains(shownBy[o.Kind], p.Says.Kind)
		}
		isOfItsTime := s.incident.From-threshold.CauseEstimate <= o.QuotedAt && o.QuotedAt <= s.horizon
		belongs := o.During(s.incident.Span) || o.Gravity == observe.Turn
		ofNextFault := o.QuotedAt > s.nextFault && (o.Kind != claim.WroteStepDown || !s.incident.Cause.Shares(o.Writers))
		if s.addsLittle(o) || ofNextFault {
			continue
		}
		if !isOfItsTime || !belongs || slices.ContainsFunc(s.points, isShown) {
			continue
		}
		p := Point{Place: s.placeOfLine(o.Quoted, o.QuotedAt), Phase: cmp.Or(phases[o.Kind], trace.PhaseNoticed)}
		p.Says = o.Says().With("lines", claim.If(o.Count > 1, claim.Counted(o.Count))).With("until", claim.At(o.To))
		p.Says = p.Says.With("deposed", s.deposedBy(o))
		p.Subjects, p.priority = s.subjects(o.Writers...), useful
		if p.Phase == trace.PhaseElection || p.Phase == trace.PhaseHarm || o.Gravity == observe.Turn {
			p.priority = important
		}
		if p.Phase == trace.PhaseElection && o.To > o.QuotedAt {
			p.Place = s.placeAt(o.To) // The picture shows all the new leaders that the caption counts.
		}
		if s.began.At.Sub(p.At) < noticeablyLater { // The trace may record a fault just after the first line about it.
			p.Place = last(p.Place, s.began)
		}
		s.add(p)
	}
}

// addsLittle reports whether a stop for an observation would show nothing new in the picture.
func (s *search) addsLittle(o *observe.Observation) bool {
	if o == s.incident.Logged || o.Gravity == observe.Turn || o.Gravity >= observe.Failure {
		return false
	}
	switch o.Kind {
	case claim.None, claim.WroteNewerTerm, claim.WroteVoteDenied, claim.WroteLeaderLost:
		return true
	case claim.WroteContact:
		return s.cluster.group != 0 // With Raft, the last stop shows who follows the leader again.
	}
	repeatsKind := slices.ContainsFunc(s.points, func(p Point) bool { return p.Says.Kind == o.Kind })
	return repeatsKind || o.Gravity < observe.Turn && o.QuotedAt < s.began.At
}

// deposedBy returns the node that still believed that it led when an observed election was won, or nil.
func (s *search) deposedBy(o *observe.Observation) claim.Value {
	two := s.incident.TwoLeaders
	if two.Kind != claim.TwoLeaders || !slices.Equal(o.Writers, two.Nodes[1:]) {
		return nil
	}
	return claim.If(two.Span().Overlaps(o.From-threshold.PromptRead, o.To+threshold.PromptRead), two.Nodes[:1])
}

// addOutage adds a point for the start of the incident's longest time without a majority.
func (s *search) addOutage() {
	gaps := slices.DeleteFunc(slices.Clone(s.incident.Gaps), func(g *leadership.Gap) bool {
		return len(g.Why) == 0 || g.Kind != claim.NoLeader && g.Kind != claim.NoMajority
	})
	if len(gaps) == 0 {
		return
	}
	gap := slices.MaxFunc(gaps, func(a, b *leadership.Gap) int { return cmp.Compare(a.Span().Length().US, b.Span().Length().US) })
	p := Point{Place: last(s.began, s.placeAt(gap.From())), Phase: trace.PhaseHarm, Says: gap.As(claim.NowNoMajority)}
	if gap.Kind == claim.NoMajority {
		s.add(p)
		return
	}
	// The trace may record the leader's end a little after the gap's estimated start.
	for e := range s.within(s.cluster.changes, p.At, gap.To()) {
		if s.leaderAfter(p.After, runs) != roster.None {
			p.Place = last(p.Place, s.placeOf(e))
		}
	}
	isGone := func(n roster.NodeIndex) bool { return !runs(n, s.stateAfter(p.After, n)) }
	p.Says = gap.As(claim.NowLeaderless).With("why", gap.Why)
	p.Says.Lines, p.Subjects = nil, s.subjects(slices.DeleteFunc(slices.Clone(gap.Voters), isGone)...)
	if s.leaderAfter(p.After, runs) == roster.None {
		s.add(p)
	}
}
