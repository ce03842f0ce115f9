package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/threshold"
)

// A story has this many stops, unless its logs show too little.
const fewestStops, mostStops = 5, 8

// weight decides which moments get a stop. Lower values are kept first.
type weight int

const (
	essential weight = iota
	important
	useful
	minor
	filler // A filler gets a stop only if the story would otherwise be too short.
)

// candidate is a moment that may get a stop.
type candidate struct {
	at     trace.Time
	phase  trace.Phase
	weight weight
	// tellsHarm puts the harm of that moment before the clause, which may then be empty.
	tellsHarm bool
	clause    string
	note      string
	nodes     []chronicle.NodeRef
	events    []int
	// earlier is a candidate that shares this one's stop, because it came just before and there was no room for both.
	earlier *candidate
}

// search finds the stops of one incident between two times of its chronicle.
type search struct {
	*writer
	incident   *incidents.Incident
	points     []turning.Point
	from, to   trace.Time
	candidates []candidate
}

func (s *search) add(c candidate) {
	// The line that shows a return may come just after the incident's end.
	isLateReturn := c.phase == trace.PhaseReturn && c.at < min(s.to+threshold.TooLate, s.nextChange(s.to), s.End)
	if c.at >= s.from && (c.at <= s.to || isLateReturn) {
		s.candidates = append(s.candidates, c)
	}
}

// find returns the indexes of up to most events in a span, including its end, that pass a test.
func (s *search) find(from, to trace.Time, most int, wanted func(chronicle.Event) bool) (all []int) {
	for i, e := range s.Events {
		if from <= e.At && e.At <= to && len(all) < most && wanted(e) {
			all = append(all, i)
		}
	}
	return all
}

func ofKind(kinds ...chronicle.EventKind) func(chronicle.Event) bool {
	return func(e chronicle.Event) bool { return slices.Contains(kinds, e.Kind) }
}

func (s *search) stops() []chronicle.Stop {
	s.addChanges()
	s.addLinks()
	s.addDeposals()
	s.addHarms()
	s.addElections()
	s.addRebuilding()
	s.addRepairs()
	s.addRemarks()
	s.addFillers()
	slices.SortStableFunc(s.candidates, func(a, b candidate) int { return cmp.Compare(a.at, b.at) })
	chosen, untold := s.choose(s.candidates)

	stops := []chronicle.Stop{s.opening()}
	for i, c := range chosen {
		previous := stops[len(stops)-1]
		c.at = max(c.at, previous.At+1)
		harmIsNext := i+1 < len(chosen) && chosen[i+1].tellsHarm
		stop := s.stopOf(c, harmIsNext || s.harmOf(s.Moment(c.at)) == s.harmOf(s.Moment(previous.At)))
		stop.Note = joined(s.meanwhile(untold, previous.At, c.at), stop.Note)
		stops = append(stops, stop)
	}
	previous := stops[len(stops)-1].At
	end := s.ending(max(s.to, previous+1))
	end.Note = joined(s.meanwhile(untold, previous, end.At), end.Note)
	s.End = max(s.End, end.At)
	return append(stops, end)
}

// choose returns the candidates that get a stop between the opening and the ending, and those that do not.
func (s *search) choose(all []candidate) (chosen, untold []candidate) {
	const room, least = mostStops - 2, fewestStops - 2
	chosen = slices.DeleteFunc(slices.Clone(all), func(c candidate) bool { return c.weight == filler })
	for _, c := range all {
		repeats := func(other candidate) bool { return slices.Equal(other.events, c.events) }
		if c.weight == filler && len(chosen) < least && !slices.ContainsFunc(chosen, repeats) {
			chosen = append(chosen, c)
		}
	}
	slices.SortStableFunc(chosen, func(a, b candidate) int { return cmp.Compare(a.at, b.at) })
	share := func(i int) {
		chosen[i].earlier, chosen[i].weight = new(chosen[i-1]), min(chosen[i].weight, chosen[i-1].weight)
		chosen = slices.Delete(chosen, i-1, i)
	}
	// Two stops at one instant would have the same picture.
	for i := s.closestPair(chosen); i > 0 && len(chosen) > least && chosen[i].at == chosen[i-1].at; i = s.closestPair(chosen) {
		share(i)
	}
	for len(chosen) > room {
		// Among equals, the middle of a long incident matters least.
		lightest, middle := 0, len(chosen)/2
		for i, c := range chosen {
			if cmp.Or(cmp.Compare(c.weight, chosen[lightest].weight), abs(lightest-middle)-abs(i-middle)) > 0 {
				lightest = i
			}
		}
		if i := s.closestPair(chosen); i > 0 && chosen[lightest].weight < minor {
			share(i)
			continue
		}
		if dropped := chosen[lightest]; dropped.earlier != nil {
			untold = append(untold, *dropped.earlier)
		}
		untold = append(untold, chosen[lightest])
		chosen = slices.Delete(chosen, lightest, lightest+1)
	}
	slices.SortStableFunc(untold, func(a, b candidate) int { return cmp.Compare(a.at, b.at) })
	return chosen, untold
}

func abs(n int) int { return max(n, -n) }

// closestPair returns the later one of the two closest neighbours that can share a stop, or 0. They can if the picture of
// the later one still shows what the earlier one says.
func (s *search) closestPair(all []candidate) (closest int) {
	gap := trace.Time(threshold.CauseEstimate)
	for i := 1; i < len(all); i++ {
		a, b := all[i-1], all[i]
		hasChanged := func(n chronicle.NodeRef) bool {
			was, is := s.Moment(a.at).State(n), s.Moment(b.at).State(n)
			return was.Condition != is.Condition || was.Leads && !is.Leads
		}
		harmIsOver := a.tellsHarm && s.harmOf(s.Moment(a.at)) != s.harmOf(s.Moment(b.at))
		stillShown := !harmIsOver && !slices.ContainsFunc(a.nodes, hasChanged)
		mayShare := a.earlier == nil && b.earlier == nil && (b.phase != trace.PhaseFault || a.phase == trace.PhaseElection)
		if mayShare && stillShown && b.at-a.at < gap {
			closest, gap = i, b.at-a.at
		}
	}
	return closest
}

// harmOf says what a moment costs the clients, or returns "".
func (s *search) harmOf(m chronicle.Moment) string {
	if m.HarmClause() == "" && m.TabletCounts().Suffer() {
		return m.TabletClause()
	}
	return cmp.Or(m.HarmClause(), m.SufferingClause())
}

// stopOf writes the stop of a candidate. The picture shows a harm as soon as it begins, so the stop of a fault tells of
// it too, unless the stop before or after it does.
func (s *search) stopOf(c candidate, harmIsTold bool) chronicle.Stop {
	stop := chronicle.Stop{At: c.at, Phase: c.phase}
	harm := s.Sentence(s.harmOf(s.Moment(c.at)))
	var sentences []string
	for _, part := range []*candidate{c.earlier, &c} {
		if part == nil {
			continue
		}
		if part.tellsHarm {
			sentences, harmIsTold = append(sentences, harm), true
		}
		if part.phase == trace.PhaseFault && stop.Phase != trace.PhaseHarm || part.phase == trace.PhaseHarm {
			stop.Phase = part.phase
		}
		sentences = append(sentences, s.Sentence(part.clause))
		stop.Nodes, stop.Events = append(stop.Nodes, part.nodes...), append(stop.Events, part.events...)
		stop.Note = cmp.Or(part.note, stop.Note)
	}
	if stop.Phase == trace.PhaseFault && !harmIsTold {
		sentences = append(sentences, harm)
	}
	stop.Nodes = slices.Compact(slices.Sorted(slices.Values(stop.Nodes)))
	stop.Events = slices.Compact(slices.Sorted(slices.Values(stop.Events)))
	stop.Caption, stop.Watch = joined(slices.Compact(sentences)...), s.watch(stop)
	return stop
}

func joined(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}

// watch says where to look during the step to a stop, without telling what will happen.
func (s *search) watch(stop chronicle.Stop) string {
	switch {
	case len(stop.Nodes) > 0:
		return "Watch " + s.Names(stop.Nodes) + "."
	case len(stop.Events) > 0 && s.Events[stop.Events[0]].Kind.IsOfClient():
		return "Watch the client."
	case s.IsOfTablets():
		return "Watch the tablets."
	}
	return "Watch the " + s.MemberNoun() + "s."
}

// meanwhile tells of the candidates between two stops that got none, since they have changed the picture.
func (s *search) meanwhile(untold []candidate, after, until trace.Time) string {
	const most = 3
	var clauses []string
	for _, c := range untold {
		if c.at > after && c.at <= until && c.clause != "" && !c.tellsHarm {
			clauses = append(clauses, c.clause)
		}
	}
	if len(clauses) == 0 {
		return ""
	}
	if more := len(clauses) - most; more > 0 {
		clauses = append(clauses[:most], fmt.Sprintf("the chart shows %s", trace.Counted(more, "more change")))
	}
	return "On the way here: " + strings.Join(clauses, "; ") + "."
}
