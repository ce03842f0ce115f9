package turning

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/infer/leadership"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file finds the turning points at which the cluster loses or elects its leader. Tablet elections are in
// tablets.go.

// addCampaigns adds points for the incident's first campaign, and for the end of the longest run of failed campaigns by
// one node.
func (s *search) addCampaigns() {
	for _, g := range s.Leadership.Groups {
		if g.Cluster != s.incident.Cluster || !g.Main() || !s.concernsVoters() {
			continue
		}
		all := g.CampaignsWithin(s.began.At, s.incident.To)
		all = slices.DeleteFunc(slices.Clone(all), func(k *election.Campaign) bool {
			return s.Evidence.LostVote(k.Node, g.Start(k).At)
		})
		if len(all) > 0 {
			s.addFirstCampaign(g, all[0])
			s.addFailedCampaigns(g, all)
		}
	}
}

// concernsVoters reports whether the incident's faults could affect the cluster's leader. Faults that hit only tablet
// servers cannot, since those do not elect the leading master.
func (s *search) concernsVoters() bool {
	mayVote := func(n roster.NodeIndex) bool { return s.Nodes[n].Kind != trace.TabletServer }
	return slices.ContainsFunc(s.incident.Faults, func(f *cause.Fault) bool {
		return len(f.Nodes) == 0 || slices.ContainsFunc(f.Nodes, mayVote)
	})
}

func (s *search) addFirstCampaign(g *leadership.Group, k *election.Campaign) {
	start := g.Start(k)
	e, ok := s.eventOf(start.Ref, start.At)
	if !ok {
		return
	}
	says := s.ofEvent(claim.NowCampaigns, e).Of(k.Node).
		With("pre", claim.Flag(k.Pre)).
		With("term", claim.If(k.Term > 0, claim.Number(k.Term)))
	handedOver := slices.ContainsFunc(s.incident.Changes, func(c leadership.Change) bool { return c.HandedOver })
	other := func(n roster.NodeIndex, _ nodeState) bool { return n != k.Node }
	leader := s.leaderAfter(s.beforeFault(), other)
	if leader != roster.None && !handedOver && s.followedUntil(k.Node, e) {
		says = says.Of(k.Node, leader)
	}
	s.add(Point{Place: s.placeOf(e), Phase: trace.PhaseNoticed, Says: says, priority: important})
}

// followedUntil reports whether a node still had the same leader at the given event as before the fault. We assume so
// unless the node restarted or a new leader was elected in between.
func (s *search) followedUntil(n roster.NodeIndex, e trace.EventID) bool {
	return !s.Evidence.Started(n, s.began.At, s.timeOf(e)) && !slices.ContainsFunc(s.incident.Changes,
		func(c leadership.Change) bool { return c.To() < s.timeOf(e) })
}

// beforeFault returns the last trace event before the incident's first fault.
func (s *search) beforeFault() trace.EventID { return s.justBefore(s.began).After }

func (s *search) addFailedCampaigns(g *leadership.Group, all []*election.Campaign) {
	counts := map[roster.NodeIndex]int{}
	var most *election.Campaign
	mostCount := 0
	for _, k := range all {
		if won, ok := g.Won(k.Term); ok && won.Node == k.Node {
			counts[k.Node] = 0
			continue
		}
		if g.Attempt(k) {
			counts[k.Node]++
		}
		if counts[k.Node] >= mostCount {
			most, mostCount = k, counts[k.Node]
		}
	}
	if mostCount < threshold.StormRounds {
		return
	}
	start := g.Start(most)
	if slices.ContainsFunc(s.points, func(p Point) bool {
		return p.Says.Kind == claim.NowLeaderless && p.Says.Span().Overlaps(start.At, start.At)
	}) {
		return
	}
	says := claim.New(claim.NowCampaignsInVain).Of(most.Node).During(start.At, start.At).By(start.Ref).
		With("count", claim.Counted(mostCount))
	s.add(Point{Place: s.placeOfLine(start.Ref, start.At), Phase: trace.PhaseElection, Says: says, priority: useful})
}

// addGaps adds a turning point for the incident's longest loss of quorum. If a leader stayed in office without a
// majority, the point is at the start of that interval. Otherwise it is at the last failed election or, failing that, at
// the start too.
func (s *search) addGaps() {
	gap := s.longestOutage()
	if gap == nil {
		return
	}
	if gap.Kind == claim.NoMajority {
		says := gap.As(claim.NowNoMajority)
		s.add(Point{Place: s.placeAt(gap.From()), Phase: trace.PhaseHarm, Says: says, priority: essential})
		return
	}
	p := Point{Place: s.firstWithoutLeader(gap), Phase: trace.PhaseHarm, Says: gap.Claim, priority: essential}
	// State flatly that there is no leader only if that is proven. Otherwise keep the report's cautious wording.
	if gap.Kind == claim.NoLeader {
		p.Says = gap.As(claim.NowLeaderless).With("why", gap.Why)
	}
	if g := s.Leadership.Group(s.incident.Cluster, gap.Group); g != nil && gap.Kind == claim.NoLeader {
		for _, k := range slices.Backward(g.CampaignsWithin(gap.From(), gap.To()-threshold.PromptRead)) {
			if start := g.Start(k); !k.Won {
				p.Place, p.Subjects = s.placeOfLine(start.Ref, start.At), s.subjects(k.Node)
				p.Says = p.Says.With("candidate", claim.Nodes{k.Node})
				p.Says.Lines = slices.Insert(slices.Clone(gap.Lines), 0, start.Ref)
				break
			}
		}
	}
	// The caption says that there is no leader, so skip it if the page would draw a running leader at this moment.
	if s.leaderAfter(p.After, runs) == roster.None {
		s.add(p)
	}
}

// longestOutage returns the incident's longest loss of quorum, or nil if it has none.
func (s *search) longestOutage() (gap *leadership.Gap) {
	for _, g := range s.incident.Gaps {
		isLongest := gap == nil || g.Span().Length().US > gap.Span().Length().US
		isOutage := len(g.Why) > 0 || g.Kind == claim.NoLeaderSeen
		if isOutage && isLongest {
			gap = g
		}
	}
	return gap
}

// firstWithoutLeader returns the first position in a gap at which the picture shows no running leader. The trace may
// record the leader's end a little after the gap's estimated start.
func (s *search) firstWithoutLeader(gap *leadership.Gap) Place {
	place := last(s.began, s.placeAt(gap.From()))
	for e := range s.within(s.cluster.changes, place.At, gap.To()) {
		if s.leaderAfter(place.After, runs) == roster.None {
			break
		}
		place = last(place, s.placeOf(e))
	}
	return place
}

// addElections adds points for the first two changes of leader, the last change, and the change that ends the longest
// outage.
func (s *search) addElections() {
	changes, outage := s.incident.Changes, s.longestOutage()
	if len(changes) == 0 {
		s.addElectionWithoutTerm()
	}
	for i, change := range changes {
		endsOutage := outage != nil && !outage.Span().Open && change.Span().Overlaps(outage.To(), outage.To()+threshold.PromptRead)
		switch {
		case endsOutage:
			added := len(s.points)
			s.addElection(change, essential)
			if len(s.points) > added {
				s.points[added].endsOutage, outage = true, nil
			}
		case i == 0:
			s.addElection(change, essential)
		case i == len(changes)-1:
			s.addElection(change, important)
		case i == 1:
			s.addElection(change, optional)
		}
	}
}

// addElectionWithoutTerm adds the election with which a restarted cluster recovers, if its logs state no terms. Such an
// election is not among the incident's changes of leader, which are told apart by their terms.
func (s *search) addElectionWithoutTerm() {
	n, outage := s.incident, s.longestOutage()
	from := n.To
	endsOutage := outage != nil && !outage.Span().Open && outage.Kind == claim.NoLeaderSeen
	if endsOutage {
		from = outage.To() - threshold.PromptRead
	}
	if s.leaderAfter(s.placeAt(from).After, runs) != roster.None {
		return
	}
	for e := range s.within(s.cluster.changes, from, min(s.nextFault, n.To+threshold.RejoinTime)) {
		leader := s.leaderAfter(e, runs)
		if leader != roster.None && s.stateAfter(e, leader).termValue() == nil {
			says := s.ofEvent(claim.NowElected, e).Of(leader).With("elected", claim.Flag(true))
			s.add(Point{Place: s.placeOf(e), Phase: trace.PhaseElection, Says: says, priority: essential, endsOutage: endsOutage})
			return
		}
	}
}

func (s *search) addElection(change leadership.Change, priority priority) {
	old, leader := change.Nodes[0], change.Nodes[1]
	leads := func(v uint64) bool { return trace.Role(v) == trace.Leader }
	until := min(s.horizon, change.To()+threshold.LateReport)
	e, ok := s.firstChange(leader, trace.FieldRole, change.To(), until, leads)
	if !ok {
		s.add(Point{Place: s.placeAt(change.To()), Phase: trace.PhaseElection, Says: change.Claim,
			Subjects: s.subjects(leader), priority: priority})
		return
	}
	place := s.placeOf(e)
	says := s.ofEvent(claim.NowElected, e).By(change.Lines...).Of(leader).
		With("elected", claim.Flag(change.Span().To.Bound == claim.Exact)).
		With("term", s.stateAfter(place.After, leader).termValue())
	was := s.stateAfter(place.After, old)
	if change.HandedOver {
		says = says.As(claim.NowHandedOver).Of(leader, old)
		// A line with only whole seconds can seem to precede the signal that caused the handover.
		const second, millisecond = 1_000_000, 1000
		if place.At%second < millisecond && s.began.At.Sub(place.At) < second {
			place = last(place, s.began)
		}
	} else if old != leader && was.has(trace.Leader) && s.hadTwoLeaders(place.At) {
		_, known := s.Evidence.Apart(old, place.At, leader, place.At)
		says = says.Of(leader, old).
			With("oldTerm", was.termValue()).
			With("clocksUnknown", claim.Flag(!known && !was.stopped()))
	}
	s.add(Point{Place: place, Phase: trace.PhaseElection, Says: says, priority: priority})
}

// hadTwoLeaders reports whether two nodes both believed they led the cluster at the given time, for longer than a
// normal handover takes.
func (s *search) hadTwoLeaders(at corrected.Time) bool {
	return slices.ContainsFunc(s.incident.Findings, func(i int) bool {
		f := &s.Findings[i]
		ofCluster := f.Kind == check.DualLeader && !incidents.OfOneTablet(f)
		return ofCluster && incidents.Matters(f) && f.Claim.Span().Overlaps(at, at)
	})
}

// addStepDowns adds points for the first two times that a leader logs stepping down.
func (s *search) addStepDowns() {
	const most = 2
	added := 0
	for e := range s.within(s.cluster.changes, s.began.At, min(s.horizon, s.incident.To+threshold.LateReport)) {
		event := &s.Trace.Events[e]
		node := nodeIndex(event.Node)
		mayEnd := event.Kind == trace.StepDown || event.Kind == trace.TermAdvanced || event.Kind == trace.Note
		if !mayEnd || !s.concernsVoters() || event.Group != s.cluster.group || event.Prov == trace.Inferred {
			continue
		}
		if _, hadFault := s.returned[node]; !hadFault && s.timeOf(e) > s.nextFault {
			continue
		}
		was := s.stateAfter(e-1, node)
		if !was.has(trace.Leader) || !s.stateAfter(e, node).has(trace.Follower) {
			continue
		}
		says, priority := s.ofEvent(claim.NowStepsDown, e).Of(node).With("term", was.termValue()), useful
		says = says.With("why", s.whyDeposed(node, s.timeOf(e)))
		resume := was.process.Source
		if resume != trace.NoEvent && s.Trace.Events[resume].Kind == trace.Resume && resume > s.began.After {
			awake := s.timeOf(e).Sub(s.timeOf(resume))
			says, priority = says.With("delay", claim.If(awake >= shortestDelay, claim.AtLeast(awake))), essential
			s.addRefusal(node, s.placeOf(resume), s.placeOf(e))
		}
		s.add(Point{Place: s.placeOf(e), Phase: trace.PhaseElection, Says: says, priority: priority})
		added++
		if added == most {
			return
		}
	}
}

// whyDeposed explains why a leader stepped down at the given time, if the reason was that it saw a higher term in which
// nobody had been elected. It returns nil if the incident has no such finding.
func (s *search) whyDeposed(leader roster.NodeIndex, at corrected.Time) claim.Value {
	for _, i := range s.incident.Findings {
		f := &s.Findings[i]
		near := f.Claim.Span().Overlaps(at-threshold.PromptRead, at+threshold.PromptRead)
		if f.Kind == check.LeaderDeposed && !incidents.OfOneTablet(f) && f.Claim.Nodes[0] == leader && near {
			return incidents.Gist(f)
		}
	}
	return nil
}

// A caption may say how soon a leader stepped down after waking from a pause. It omits delays below shortestDelay
// microseconds. Such delays are artifacts, because we assume that a pause ended just before the node's next log line.
const shortestDelay = 1000
