package story

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
)

// This file finds the moments that show what an incident cost.

// briefOutage is the length below which the stop of its fault is enough for an outage, in microseconds.
const briefOutage = 3_000_000

func (s *search) addHarms() {
	if s.incident.Rolling != nil { // The stop of each restart tells what that one cost.
		return
	}
	s.addLostTablets()
	s.addWrongAnswer()
	s.addOutage(func(o chronicle.Outage) bool { return o.Kind.IsOfCluster() })
	s.addWorstOfTablets()
	s.addOutage(isOfMembers)
	s.addOverlap()
	s.addFailedRequest()
	harms, _ := s.incident.Damage.Value("what").(claim.Claims)
	timeouts := slices.IndexFunc(harms, func(harm claim.Claim) bool { return harm.Kind == claim.TimedOutAt })
	if drops := s.incident.Drops; len(drops) > 0 {
		isSum := len(drops) > 1 || drops[0].To() > drops[0].From()
		s.addHarmOfLine(chronicle.Dropped, incidents.Dropped(drops).Over(drops[0].Span()).With("inAll", claim.Flag(isSum)), filler)
	}
	if slow := slices.IndexFunc(harms, func(harm claim.Claim) bool { return harm.Kind == claim.SlowAt }); slow >= 0 {
		at := min(s.to, s.time(harms[slow].To())) // Its sentence sums up some time, which must be over.
		s.add(candidate{at: at, phase: trace.PhaseHarm, weight: s.weightOfHarm(useful), says: harms[slow], nodes: s.refsOf(harms[slow].Nodes)})
	}
	if timeouts >= 0 {
		s.addHarmOfLine(chronicle.TimedOut, harms[timeouts], essential)
	} else if first := s.find(s.from, s.to, 1, s.isOwnFailedRequest); len(first) > 0 {
		e := s.Events[first[0]]
		s.addHarmOfLine(e.Kind, s.claimAt(claim.TimedOutAt, e.At, first, e.From).With("otherError", claim.Flag(e.Words != "")), filler)
	}
}

// isOwnFailedRequest reports whether an event is a failed request that no other incident of the story accounts for.
func (s *search) isOwnFailedRequest(e chronicle.Event) bool {
	at := s.corrected(e.At)
	hurtRequests := func(other *incidents.Incident) bool { return other != s.incident && other.HurtRequests }
	return e.Kind == chronicle.TimedOut && !slices.ContainsFunc(s.incidentsDuring(s.number, corrected.Span{From: at, To: at}), hurtRequests)
}

// isOfMembers reports whether an outage is a state of some members that run.
func isOfMembers(o chronicle.Outage) bool {
	return o.Kind == chronicle.AnswersNoReads || o.Kind == chronicle.KnowsNoLeader
}

// harmAt returns the gravest harm that the picture shows at a time, or the zero claim.
func (s *search) harmAt(at trace.Time) claim.Claim {
	now := s.Moment(at)
	for _, kind := range []chronicle.OutageKind{chronicle.NoLeader, chronicle.NoMajority, chronicle.WritesRefused} {
		if i := slices.IndexFunc(s.Outages, func(o chronicle.Outage) bool { return o.Kind == kind && o.Has(at) }); i >= 0 {
			return s.claimOfOutage(i)
		}
	}
	for _, o := range s.cluster.Overlaps {
		if now.SeveralAreAway() && o.Span().Overlaps(s.corrected(at), s.corrected(at)) {
			return o.Shortened()
		}
	}
	if now.TabletCounts().Suffer() {
		return health(now.TabletCounts())
	}
	for i, o := range s.Outages {
		if o.Has(at) && isOfMembers(o) && len(now.Suffering(o.Kind)) > 0 {
			return s.claimOfOutage(i)
		}
	}
	return claim.Claim{}
}

// health returns the caption for the health of a cluster's tablets.
func health(t chronicle.TabletCounts) claim.Claim {
	bound := claim.Exact
	if t.AtLeast {
		bound = claim.Lower
	}
	return claim.New(claim.NowTablets).
		With("total", claim.Counted(t.Total)).
		With("several", claim.Flag(t.Total > 1)).
		With("partial", claim.Flag(t.AtLeast)).
		With("unavailable", claim.Count{N: t.Unavailable, Bound: bound}).
		With("anyUnavailable", claim.Flag(t.Unavailable > 0)).
		With("underReplicated", claim.Count{N: t.UnderReplicated, Bound: bound})
}

// majorityLostAt says that too few voters are left at a time, or returns the zero claim. Their leader takes a moment to
// notice that. Only a process that does not run counts, since any other node may still vote.
func (s *search) majorityLostAt(at trace.Time) claim.Claim {
	now := s.Moment(at)
	members := now.Voters()
	left := slices.DeleteFunc(slices.Clone(members), func(n chronicle.NodeRef) bool {
		k := now.State(n).Condition
		return k.HasEnded() || k == chronicle.Paused || k == chronicle.NotStarted
	})
	// Some members may be learners, so the report must confirm that an outage follows.
	follows := func(o chronicle.Outage) bool {
		return o.Kind.IsOfCluster() && at < o.To && o.From < at+threshold.ClusterRestart
	}
	if !slices.ContainsFunc(s.Outages, follows) || !now.LacksMajority() || len(left) == 0 || 2*len(left) > len(members) {
		return claim.Claim{}
	}
	return claim.New(claim.NowWithoutMajority).
		With("left", claim.Counted(len(left))).
		With("total", claim.Counted(len(members))).
		With("masters", claim.Flag(s.System == chronicle.Catalog))
}

func (s *search) harmInWords(at trace.Time) string { return s.sentence(s.harmAt(at), false) }

// claimOfOutage returns the caption for one of the chronicle's outages, which has its whole length.
func (s *search) claimOfOutage(i int) claim.Claim {
	o := s.outages[i]
	switch o.Kind {
	case claim.NoLeader:
		return s.incident.Supported(o.As(claim.NowLeaderless)).With("masters", claim.Flag(s.System == chronicle.Catalog))
	case claim.None: // It is a further member's view of another outage.
		return o.As(claim.KnewNoLeader).Shortened()
	}
	return o.Shortened()
}

// keepReturnThatEnds makes sure of a stop for the last return before the end of a harm, which is what ended it.
func (s *search) keepReturnThatEnds(harm chronicle.Span) {
	var last *candidate
	for i := range s.candidates {
		c := &s.candidates[i]
		isNearEnd := harm.To-threshold.RejoinTime < c.at && c.at < harm.To+threshold.CauseEstimate
		if c.phase == trace.PhaseReturn && c.at > harm.From && isNearEnd && c.weight <= important {
			if last == nil || c.at > last.at {
				last = c
			}
		}
	}
	if last != nil {
		last.weight = essential
	}
}

// weightOfHarm is vital for the first harm that is found. The kinds of harm are searched from the gravest down.
func (s *search) weightOfHarm(otherwise weight) weight {
	if slices.ContainsFunc(s.candidates, func(c candidate) bool { return c.phase == trace.PhaseHarm && c.weight == vital }) {
		return otherwise
	}
	return vital
}

// addHarmOfLine adds a harm at the first line of some kind that one of its nodes wrote in its time.
func (s *search) addHarmOfLine(kind chronicle.EventKind, says claim.Claim, otherwise weight) {
	nodes := s.refsOf(says.Nodes)
	shows := func(e chronicle.Event) bool { return e.Kind == kind && slices.Contains(nodes, e.From) }
	for _, i := range s.find(max(s.from, s.time(says.From())), s.to, 1, shows) {
		e := s.Events[i]
		s.add(candidate{at: e.At, phase: trace.PhaseHarm, weight: s.weightOfHarm(otherwise), says: says, events: []int{i}, nodes: nodes})
	}
}

// length returns for how much of the story a span lasts.
func (s *search) length(span chronicle.Span) trace.Time {
	return min(span.To, s.to+1) - max(span.From, s.from)
}

// afterItsFault returns the time, or that of the stop for a fault just after it. A harm must not be shown before the
// fault that caused it, but the logs date both only roughly.
func (s *search) afterItsFault(harm chronicle.Span) trace.Time {
	at := max(harm.From, s.from)
	for _, c := range s.candidates {
		if c.phase == trace.PhaseFault && c.at <= harm.From+threshold.CauseEstimate && c.at < harm.To {
			at = max(at, c.at)
		}
	}
	return at
}

// addOutage adds the incident's longest of the chosen outages. Its stop is at the first line that shows somebody suffering.
func (s *search) addOutage(chosen func(chronicle.Outage) bool) {
	longest := -1
	for i, o := range s.Outages {
		isLonger := s.length(o.Span) > 0 && (longest < 0 || s.length(o.Span) > s.length(s.Outages[longest].Span))
		if chosen(o) && isLonger && s.incident.Suffers(s.outages[i]) {
			longest = i
		}
	}
	if longest < 0 {
		return
	}
	o := s.Outages[longest]
	harm := candidate{
		at: s.afterItsFault(o.Span), phase: trace.PhaseHarm, weight: s.weightOfHarm(useful), tellsHarm: true, nodes: o.Nodes,
		says: s.claimOfOutage(longest),
	}
	if s.length(o.Span) < briefOutage {
		harm.weight = max(harm.weight, useful)
	}
	until := min(o.To-1, s.nextChange(harm.at)-1, harm.at+3*briefOutage)
	if o.Kind == chronicle.NoLeader {
		s.showCampaign(&harm, o, until)
		harm.says = harm.says.With("resigned", s.resigned(longest))
	} else if harm.events = s.find(harm.at, until, 1, showsSuffering(o)); len(harm.events) > 0 {
		harm.at = s.Events[harm.events[0]].At
	}
	if s.harmAt(harm.at).Kind != claim.None {
		s.add(harm)
	}
	if harm.weight == vital {
		s.keepReturnThatEnds(o.Span)
	}
}

// resigned returns the leader that began an outage by stepping down for lack of a majority, if it logged that.
func (s *search) resigned(outage int) claim.Nodes {
	leader := s.nodesOf(s.lastLeader(s.Outages[outage].From - threshold.PromptRead))
	hasResigned := func(why claim.Claim) bool { return why.Kind == claim.Resigned && slices.Contains(why.Nodes, leader[0]) }
	if len(leader) > 0 && slices.ContainsFunc(s.outages[outage].Gap.Why, hasResigned) {
		return leader
	}
	return nil
}

func showsSuffering(o chronicle.Outage) func(chronicle.Event) bool {
	return func(e chronicle.Event) bool {
		isOwn := slices.Contains(o.Nodes, e.From) || len(o.Nodes) == 0
		if o.Kind == chronicle.KnowsNoLeader {
			return isOwn && e.Kind == chronicle.Campaign
		}
		return e.Kind == chronicle.NoAnswer || isOwn && (e.Kind == chronicle.TimedOut || e.Kind == chronicle.Remark)
	}
}

// showCampaign moves the stop for a time without a leader to a campaign. That is the winner's, unless too few members are
// left for anybody to win. A loser would make the reader expect it to win.
func (s *search) showCampaign(harm *candidate, o chronicle.Outage, until trace.Time) {
	isHopeless, winner := s.Moment(harm.at).LacksMajority(), s.Moment(o.To+threshold.ReorderWindow).Leader()
	harm.events = s.find(harm.at, until, 1, func(e chronicle.Event) bool {
		// A member that is cut off campaigns whether or not the others have a leader.
		isHeard := e.Kind == chronicle.Campaign && s.Moment(e.At).State(e.From).Condition != chronicle.CutOff
		return isHeard && (isHopeless || o.To <= s.End && e.From == winner)
	})
	if len(harm.events) == 0 {
		return
	}
	e := s.Events[harm.events[0]]
	harm.at, harm.nodes = e.At, []chronicle.NodeRef{e.From}
	if isHopeless {
		harm.says = harm.says.With("loser", s.nodesOf(e.From))
	} else {
		harm.then = s.claimAt(claim.NowCampaigns, e.At, harm.events, e.From)
	}
}

// addLostTablets adds the times at which tablets turned out to have no replica left.
func (s *search) addLostTablets() {
	for _, n := range s.incidentsDuring(s.number, s.covered) {
		if gone := n.Harm.Gone(); gone.Kind != claim.None {
			at := max(s.time(gone.From()), s.afterReturn(s.time(gone.From())-1))
			s.add(candidate{at: at, phase: trace.PhaseHarm, weight: vital, says: gone.As(claim.NowGone), nodes: s.refsOf(gone.Nodes)})
		}
	}
}

// addWorstOfTablets adds the time at which the most tablets were unavailable or, if none were, under-replicated.
func (s *search) addWorstOfTablets() {
	harms, _ := s.incident.Damage.Value("what").(claim.Claims)
	i := slices.IndexFunc(harms, func(harm claim.Claim) bool { return harm.Kind == claim.TabletsSuffered })
	if i < 0 {
		return
	}
	suffered := harms[i].Shortened()
	whole := s.span(suffered.Span())
	count, _ := suffered.Value("count").(claim.Count)
	var worst chronicle.TabletCounts
	var during chronicle.Span
	for i, counts := range s.Tablets {
		span := chronicle.Span{From: counts.From, To: chronicle.Unended}
		if i+1 < len(s.Tablets) {
			span.To = s.Tablets[i+1].From
		}
		isWorse := cmp.Or(counts.Unavailable-worst.Unavailable, counts.UnderReplicated-worst.UnderReplicated) > 0
		isPassing := s.length(span) < threshold.PromptRead && span.To <= s.to
		isOwn := span.To > s.firstFault() && span.From <= s.time(s.incident.To) && span.From < whole.To+threshold.TooLate
		// A higher count than the brief's includes the harm of another incident.
		isOwn = isOwn && cmp.Or(counts.Unavailable, counts.UnderReplicated) <= count.N
		if isWorse && !isPassing && s.length(span) > 0 && isOwn {
			worst, during = counts, span
		}
	}
	if !worst.Suffer() {
		return
	}
	harm := candidate{at: s.afterItsFault(during), phase: trace.PhaseHarm, weight: s.weightOfHarm(essential), says: health(worst)}
	harm.tellsHarm = s.harmAt(harm.at).Kind == claim.NowTablets
	// Different tablets may have suffered at different times, so the brief can count more than any picture has.
	harm.then = claim.New(claim.NowInAll).With("what", suffered)
	switch isAll := cmp.Or(worst.Unavailable, worst.UnderReplicated) == count.N; {
	case isAll && suffered.Value("lasting") != nil: // Only the last stop can say how many recovered.
		harm.then = claim.Claim{}
	case isAll:
		harm.then = suffered.As(claim.NowLasts).With("both", claim.Flag(worst.Unavailable > 0 && worst.UnderReplicated > 0))
	}
	s.add(harm)
	s.keepReturnThatEnds(whole)
}

// firstFault returns the time of the first fault's stop, or that of the story's start if there is none.
func (s *search) firstFault() trace.Time {
	first := chronicle.Unended
	for _, c := range s.candidates {
		if c.phase == trace.PhaseFault {
			first = min(first, c.at)
		}
	}
	if first == chronicle.Unended {
		return s.from
	}
	return first
}

// addOverlap adds the first time at which a ring lacked several nodes.
func (s *search) addOverlap() {
	for _, c := range s.candidates {
		if now := s.Moment(c.at); c.phase == trace.PhaseFault && now.SeveralAreAway() {
			says := s.harmAt(c.at)
			s.add(candidate{at: c.at, phase: trace.PhaseHarm, weight: s.weightOfHarm(essential), tellsHarm: true, says: says, nodes: now.Away()})
			whole := s.span(says.Span())
			s.keepReturnThatEnds(whole)
			return
		}
	}
}

// addWrongAnswer adds the first wrong answer, and the write that it contradicts.
func (s *search) addWrongAnswer() {
	for _, i := range s.find(s.from, s.to, 1, ofKind(chronicle.Answer)) {
		e := s.Events[i]
		says := s.claimAt(claim.NowAcknowledged, e.At, nil).With("operation", claim.Quote(e.Words))
		s.add(candidate{at: e.At, phase: trace.PhaseNoticed, weight: important, events: []int{i}, says: says})
	}
	for _, i := range s.find(s.from, s.to, 1, ofKind(chronicle.WrongAnswer)) {
		e := s.Events[i]
		// The claim's first node stands for the client, which its sentence does not name.
		says := s.claimAt(claim.NowWrongAnswer, e.At, nil, e.From, e.From).
			With("operation", claim.Quote(e.Words)).
			With("result", claim.Quote(e.Result)).
			With("serverUnknown", claim.Flag(e.Inferred || e.From == 0)).
			With("presumed", claim.Flag(e.Inferred))
		s.add(candidate{at: e.At, phase: trace.PhaseHarm, weight: s.weightOfHarm(essential), events: []int{i}, says: says})
	}
}

// addFailedRequest adds the incident's first request that got no answer, and says how many more did.
func (s *search) addFailedRequest() {
	failed := s.incident.Failed
	callOf := func(i int) int {
		return slices.IndexFunc(failed, func(call incidents.Call) bool { return call.Line == s.cited[i].ref })
	}
	all := s.find(s.firstFault(), s.to, len(s.Events), ofKind(chronicle.NoAnswer))
	first := slices.IndexFunc(all, func(i int) bool { return callOf(i) >= 0 })
	if first < 0 {
		return
	}
	e := s.Events[all[first]]
	last := slices.MaxFunc(failed, func(a, b incidents.Call) int { return cmp.Compare(a.To, b.To) })
	says := s.claimAt(claim.NowGivesUp, e.At, nil, e.To).
		With("operation", claim.Quote(e.Words)).
		With("timedOut", claim.Flag(failed[callOf(all[first])].TimedOut)).
		With("many", claim.If(len(failed) > 1, claim.Counted(len(failed)))).
		With("lasted", claim.Exactly(last.To.Sub(failed[0].From)))
	harm := candidate{at: e.At, phase: trace.PhaseHarm, weight: s.weightOfHarm(important), says: says, events: []int{all[first]}}
	s.add(harm)
	if harm.weight == vital {
		s.keepReturnThatEnds(chronicle.Span{From: e.At, To: s.time(last.To)})
	}
}
