package story

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
)

// This file finds the moments that show what an incident cost.

// briefOutage is the length below which the stop of its fault is enough for an outage, in microseconds.
const briefOutage = 3_000_000

func (s *search) addHarms() {
	s.addWrongAnswer()
	s.addOutage(func(o chronicle.Outage) bool { return o.Kind.IsOfCluster() })
	s.addOutage(func(o chronicle.Outage) bool { return len(o.Nodes) > 0 })
	s.addWorstOfTablets()
	s.addOverlap()
	s.addFailedRequest()
	for _, i := range s.find(s.from, s.to, 1, ofKind(chronicle.Dropped)) {
		s.addHarmOfLine(i, s.Node(s.Events[i].From).Name+" reports that it has dropped messages")
	}
	for _, i := range s.find(s.from, s.to, 1, ofKind(chronicle.TimedOut)) {
		s.addHarmOfLine(i, "a request times out at "+s.Node(s.Events[i].From).Name)
	}
}

// weightOfHarm is essential for the first harm that is found. The kinds of harm are searched from the gravest down.
func (s *search) weightOfHarm(otherwise weight) weight {
	if slices.ContainsFunc(s.candidates, func(c candidate) bool { return c.phase == trace.PhaseHarm }) {
		return otherwise
	}
	return essential
}

func (s *search) addHarmOfLine(i int, clause string) {
	e := s.Events[i]
	harm := candidate{at: e.At, phase: trace.PhaseHarm, weight: s.weightOfHarm(filler), clause: clause, events: []int{i}}
	if !e.Kind.IsOfClient() {
		harm.nodes = []chronicle.NodeRef{e.From}
	}
	s.add(harm)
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

// addOutage adds the longest of the chosen outages. Its stop is at the first line that shows somebody suffering from it.
func (s *search) addOutage(chosen func(chronicle.Outage) bool) {
	all := slices.DeleteFunc(slices.Clone(s.Outages), func(o chronicle.Outage) bool { return !chosen(o) || s.length(o.Span) <= 0 })
	if len(all) == 0 {
		return
	}
	o := slices.MaxFunc(all, func(a, b chronicle.Outage) int { return cmp.Compare(s.length(a.Span), s.length(b.Span)) })
	harm := candidate{
		at: s.afterItsFault(o.Span), phase: trace.PhaseHarm, weight: s.weightOfHarm(minor), tellsHarm: true, nodes: o.Nodes,
	}
	if s.length(o.Span) < briefOutage {
		harm.weight = max(harm.weight, useful)
	}
	shows := func(e chronicle.Event) bool {
		isOwn := slices.Contains(o.Nodes, e.From) || len(o.Nodes) == 0
		return e.Kind == chronicle.NoAnswer || isOwn && (e.Kind == chronicle.TimedOut || e.Kind == chronicle.Remark)
	}
	if o.Kind == chronicle.NoLeader || o.Kind == chronicle.KnowsNoLeader {
		// A member that is cut off campaigns whether or not the others have a leader.
		shows = func(e chronicle.Event) bool {
			return e.Kind == chronicle.Campaign && s.Moment(e.At).State(e.From).Condition != chronicle.CutOff
		}
		harm.note = s.costOfNoLeader()
	}
	if o.Kind == chronicle.NoMajority {
		harm.note = s.costOfNoMajority()
	}
	until := min(o.To-1, s.nextChange(harm.at)-1, harm.at+3*briefOutage)
	if harm.events = s.find(harm.at, until, 1, shows); len(harm.events) > 0 {
		e := s.Events[harm.events[0]]
		if harm.at = e.At; e.Kind == chronicle.Campaign {
			harm.clause, harm.nodes = s.Node(e.From).Name+" asks for votes", []chronicle.NodeRef{e.From}
		}
	}
	if s.harmOf(s.Moment(harm.at)) != "" {
		s.add(harm)
	}
}

func (s *search) costOfNoLeader() string {
	if s.System == chronicle.Catalog {
		return "Without a leading master, no table can be opened, created or changed."
	}
	return "Without a leader, no write can be committed."
}

func (s *search) costOfNoMajority() string {
	if s.System == chronicle.Catalog {
		return "Without a majority of the masters, no table can be created or changed."
	}
	return "Without a majority, no write can be committed."
}

// addWorstOfTablets adds the time at which the most tablets were unavailable or, if none were, under-replicated.
func (s *search) addWorstOfTablets() {
	var worst chronicle.TabletCounts
	var during chronicle.Span
	for i, counts := range s.Tablets {
		span := chronicle.Span{From: counts.From, To: chronicle.Unended}
		if i+1 < len(s.Tablets) {
			span.To = s.Tablets[i+1].From
		}
		isWorse := cmp.Or(counts.Unavailable-worst.Unavailable, counts.UnderReplicated-worst.UnderReplicated) > 0
		isPassing := s.length(span) < threshold.PromptRead && span.To <= s.to
		if isWorse && !isPassing && s.length(span) > 0 && span.To > s.firstFault() {
			worst, during = counts, span
		}
	}
	if !worst.Suffer() {
		return
	}
	harm := candidate{at: s.afterItsFault(during), phase: trace.PhaseHarm, weight: essential}
	harm.clause = s.Moment(harm.at).TabletClause()
	if harm.tellsHarm = harm.clause == s.harmOf(s.Moment(harm.at)); harm.tellsHarm {
		harm.clause = ""
	}
	harm.note = "An under-replicated tablet lacks a replica. It still has a majority, and serves its clients."
	if worst.Unavailable > 0 {
		harm.note = "An unavailable tablet has no running majority, so it can take no writes."
	}
	s.add(harm)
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
		if c.phase == trace.PhaseFault && s.Moment(c.at).SeveralAreAway() {
			const note = "A row with replicas on two of them may have no quorum. The servers' logs do not show which rows those are."
			s.add(candidate{
				at: c.at, phase: trace.PhaseHarm, weight: essential, tellsHarm: true, note: note, nodes: s.Moment(c.at).Away(),
			})
			return
		}
	}
}

// addWrongAnswer adds the first wrong answer, and the write that it contradicts.
func (s *search) addWrongAnswer() {
	for _, i := range s.find(s.from, s.to, 1, ofKind(chronicle.Answer)) {
		s.add(candidate{
			at: s.Events[i].At, phase: trace.PhaseNoticed, weight: important, events: []int{i},
			clause: "a client's “" + s.Events[i].Words + "” is acknowledged",
			note:   "From now on every answer must take that into account.",
		})
	}
	for _, i := range s.find(s.from, s.to, 1, ofKind(chronicle.WrongAnswer)) {
		e := s.Events[i]
		wrong := candidate{
			at: e.At, phase: trace.PhaseHarm, weight: essential, events: []int{i}, clause: "a client gets a wrong answer",
		}
		if e.Inferred {
			wrong.clause += ", presumably"
			wrong.note = "The client's line does not say who answered. While it waited, only " +
				s.Node(e.From).Name + " still believed in an old term."
		}
		if e.From != 0 {
			wrong.clause += " from " + s.Node(e.From).Name
		}
		wrong.clause += ": “" + e.Words + "” returns “" + e.Result + "”"
		s.add(wrong)
	}
}

// addFailedRequest adds the first request that got no answer.
func (s *search) addFailedRequest() {
	for _, i := range s.find(s.firstFault(), s.to, 1, ofKind(chronicle.NoAnswer)) {
		e := s.Events[i]
		clause := "a client's request"
		if e.Words != "" {
			clause = "a client's “" + e.Words + "”"
		}
		if e.To != 0 {
			clause += " at " + s.Node(e.To).Name
		}
		if !slices.ContainsFunc(s.candidates, func(c candidate) bool { return slices.Contains(c.events, i) }) {
			s.add(candidate{
				at: e.At, phase: trace.PhaseHarm, weight: s.weightOfHarm(useful), clause: clause + " has " + e.Result, events: []int{i},
			})
		}
	}
}

// remarkWeight says how much a turning point matters that the states do not show. It returns false for any other.
func remarkWeight(p turning.Point) (weight, bool) {
	switch p.Says.Kind {
	case claim.NoSpareServer, claim.TableDropped, claim.LogCollected, claim.LedWithoutServers,
		claim.ConfigForced, claim.NowUndatedAnswer:
		return important, true
	case claim.NowTabletsElected:
		return useful, true
	case claim.NowLastSign, claim.NowLastSlowSync, claim.NowOver:
		return filler, true
	case claim.NowLeaderless, claim.NowAsks, claim.NowAcknowledged:
		return filler, false
	}
	return filler, p.Phase == trace.PhaseFault || p.Phase == trace.PhaseHarm
}

func (w *writer) citeRemarks(points []turning.Point) {
	for _, p := range points {
		if _, isRemark := remarkWeight(p); !isRemark || !p.Quotable {
			continue
		}
		if f := w.factOf(p.Says.Lines[:min(1, len(p.Says.Lines))], p.At); f != nil && w.refs[f.Node] != 0 {
			remark := chronicle.Event{At: w.time(f.At), Kind: chronicle.Remark, From: w.refs[f.Node]}
			if len(p.Says.Nodes) > 0 && p.Says.Nodes[0] == f.Node {
				remark.Words = w.Teller.Words.Label(p.Says)
			}
			w.cited = append(w.cited, cited{Event: remark, ref: f.Ref})
		}
	}
}

// addRemarks adds the turning points for what no state shows, in the report's own words. Those words may sum up some
// time, so a harm gets its stop only when that time is over.
func (s *search) addRemarks() {
	has := func(phase trace.Phase) bool {
		return slices.ContainsFunc(s.candidates, func(c candidate) bool { return c.phase == phase && c.weight < filler })
	}
	for _, p := range s.points {
		weight, isRemark := remarkWeight(p)
		isOfReport := weight == filler && (p.Phase == trace.PhaseFault || p.Phase == trace.PhaseHarm)
		if !isRemark || isOfReport && has(p.Phase) {
			continue
		}
		remark := candidate{
			at: s.time(p.At), phase: p.Phase, weight: weight, nodes: s.refsOf(p.Says.Nodes), note: s.Teller.Words.Note(p.Says),
		}
		if isOfReport {
			remark.weight = important
		}
		if isOfReport && p.Phase == trace.PhaseHarm {
			remark.at = min(s.to, max(remark.at, s.time(p.Says.To())))
		}
		for i, c := range s.cited {
			if len(p.Says.Lines) > 0 && c.ref == p.Says.Lines[0] && c.At <= remark.at+threshold.TooLate {
				remark.at, remark.events = max(remark.at, c.At), []int{i}
			}
		}
		remark.clause = s.Teller.Words.Clause(p.Says, len(remark.events) > 0)
		s.add(remark)
	}
}
