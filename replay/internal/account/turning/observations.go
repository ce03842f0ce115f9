package turning

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/observe"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file places the observations of an incident between its turning points.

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

// shownBy lists, for a kind of observation, the captions that show the same event, possibly by another line.
var shownBy = map[claim.Kind][]claim.Kind{
	claim.WroteStart:        {claim.NowStarts},
	claim.WroteNewIdentity:  {claim.NowStarts},
	claim.WroteStop:         {claim.NowStopping, claim.NowShutDown},
	claim.WroteContact:      {claim.NowHealed, claim.NowHeardAgain, claim.NowMarkedUp},
	claim.WroteFullReport:   {claim.ServersReported},
	claim.WroteRegistration: {claim.ServersRegistered},
	claim.WroteUnreached:    {claim.NowUnreached},
	claim.WroteCampaign:     {claim.NowCampaigns, claim.NowCampaignsInVain},
	claim.WroteStepDown:     {claim.NowStepsDown},
}

// Observed returns a point for each of an incident's observations that none of its turning points shows. The result has
// one list for each turning point, of the observations that come between it and the next.
func (f *Finder) Observed(n *incidents.Incident, points []Point) [][]Point {
	s := f.newSearch(n)
	for _, o := range n.Observed {
		isShown := slices.ContainsFunc(points, func(p Point) bool { return p.shows(o) })
		if !isShown && len(o.Writers) > 0 {
			s.add(s.pointOf(o))
		}
	}

	slices.SortStableFunc(s.points, func(a, b Point) int { return a.compare(b.Place) })
	after := make([][]Point, len(points))
	for _, p := range s.points {
		next := slices.IndexFunc(points, func(other Point) bool {
			return other.compare(p.Place) > 0 || other.Phase == trace.PhaseEnd && other.Place == p.Place
		})
		if next > 0 {
			after[next-1] = append(after[next-1], p)
		}
	}
	return after
}

// Showing returns a point for each of an incident's observations, whether or not a turning point shows it too.
func (f *Finder) Showing(n *incidents.Incident, all ...*observe.Observation) []Point {
	s := f.newSearch(n)
	for _, o := range all {
		if len(o.Writers) > 0 {
			s.add(s.pointOf(o))
		}
	}
	return s.points
}

// shows reports whether a turning point quotes one of an observation's lines, or tells of the same event.
func (p Point) shows(o *observe.Observation) bool {
	if p.Quotable && len(p.Says.Lines) > 0 {
		line := p.Says.Lines[0]
		if line == o.Quoted || slices.Contains(o.Lines, line) {
			return true
		}
	}
	isMeanwhile := o.From-threshold.CauseEstimate <= p.At && p.At <= o.To+threshold.CauseEstimate
	return isMeanwhile && slices.Contains(shownBy[o.Kind], p.Says.Kind)
}

func (s *search) pointOf(o *observe.Observation) Point {
	p := Point{
		Place: s.placeOfLine(o.Quoted, o.QuotedAt),
		Phase: cmp.Or(phases[o.Kind], trace.PhaseNoticed),
		Says:  o.Says().With("lines", claim.If(o.UntoldCount() > 1, claim.Counted(o.Count))).With("until", claim.At(o.To)),
	}
	// The picture must show all the changes that the caption counts, and all the reports that it lists.
	if o.Kind == claim.WroteRegistration || o.Kind == claim.WroteFullReport {
		p.Place, p.Diagram = s.placeAt(o.To+threshold.CallLatency), query.MapDiagram
	} else if o.Gravity == observe.Turn && o.To > o.QuotedAt {
		p.Place = s.placeAt(o.To)
	}
	if s.began.At.Sub(p.At) < noticeablyLater { // The trace may record a fault just after the first line about it.
		p.Place = last(p.Place, s.began)
	}
	// Some of the writers may have logged the message only after they were back.
	isStopped := func(n roster.NodeIndex) bool { return s.inTrace(n) && s.stateAfter(p.After, n).stopped() }
	running := slices.DeleteFunc(slices.Clone(o.Writers), isStopped)
	p.Subjects = s.subjects(running...)
	countsAllWriters := o.Kind == claim.WroteTimeout || o.Kind == claim.WroteDrops || o.Gravity == observe.Turn || o.OfTablets()
	if len(running) > 0 && !countsAllWriters {
		p.Says = p.Says.Of(running...)
	}
	return p
}
