package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/threshold"
)

// A story has this many stops, unless its logs show too little.
const fewestStops, mostStops = 5, 8

// firstAndLast returns the first and the last few of a long list. A story has so few stops that it would skip the others.
func firstAndLast[T any](all []T) []T {
	const each = 40
	if len(all) <= 2*each {
		return all
	}
	return slices.Concat(all[:each], all[len(all)-each:])
}

// weight decides which moments get a stop. Lower values are kept first.
type weight int

const (
	vital weight = iota // It is a cause that the brief names, or the gravest harm.
	essential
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
	says   claim.Claim
	// then is a second sentence, or zero.
	then claim.Claim
	// tellsHarm is true if the sentences are about the harm that the picture shows.
	tellsHarm  bool
	tellsFault bool // tellsFault is true if they have the brief's words for a fault, and not only a node's state.
	nodes      []chronicle.NodeRef
	events     []int
	// earlier is a candidate that shares this one's stop, because it came just before and there was no room for both.
	earlier *candidate
}

// stop is a stop of the chronicle with its words, and the lines that its claims cite.
type stop struct {
	chronicle.Stop
	caption, note, watch string
	lines                []logfile.Ref
}

// search finds the stops of one incident between two times of its chronicle.
type search struct {
	*writer
	incident   *incidents.Incident
	remarks    []remark
	from, to   trace.Time
	candidates []candidate
}

// add keeps a candidate that is within the story, if its sentences pass the checks that the brief's do.
func (s *search) add(c candidate) {
	// The line that shows a return may come just after the incident's end.
	isLateReturn := c.phase == trace.PhaseReturn && c.at < min(s.to+threshold.TooLate, s.nextChange(s.to), s.End)
	isWithin := c.at >= s.from && (c.at <= s.to || isLateReturn)
	if isWithin && c.says.Kind != claim.None && s.Checker.Passes(c.says) && s.Checker.Passes(c.then) {
		s.candidates = append(s.candidates, c)
	}
}

// claimAt returns a claim about some nodes at a time of the chronicle, which cites the lines of some events.
func (s *search) claimAt(kind claim.Kind, at trace.Time, events []int, nodes ...chronicle.NodeRef) claim.Claim {
	says := claim.New(kind).Of(s.nodesOf(nodes...)...).During(s.corrected(at), s.corrected(at))
	for _, i := range events {
		if line := s.cited[i].ref; line.Log >= 0 && !s.Events[i].Kind.IsOfClient() {
			says = says.By(line)
		}
	}
	return says
}

func termValue(term uint64) claim.Value { return claim.If(term > 0, claim.Number(term)) }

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

func (s *search) stops() (stops []stop) {
	s.addChanges()
	s.addLinks()
	s.addUnseenRestarts()
	s.addOtherFaults()
	s.addDeposals()
	s.addHarms()
	s.addElections()
	s.addRebuilding()
	s.addRepairs()
	s.addRemarks()
	s.addFillers()
	isHarm := func(c candidate) int { return numeric.Bit(c.phase == trace.PhaseHarm) }
	sorting.SortStableFunc(s.candidates, func(a, b candidate) int { return cmp.Or(cmp.Compare(a.at, b.at), isHarm(a)-isHarm(b)) })
	chosen, untold := s.choose(slices.DeleteFunc(slices.Clone(s.candidates), s.precedesItsPicture))

	previous := s.opening()
	hasStates := len(s.members) > 0
	if hasStates || len(chosen) == 0 {
		stops = append(stops, previous)
	}
	for i, c := range chosen {
		c.at = max(c.at, previous.At+1)
		harm := s.harmInWords(c.at)
		tellsIt := func(other candidate) bool {
			return (other.tellsHarm || other.earlier != nil && other.earlier.tellsHarm) && s.harmInWords(other.at) == harm
		}
		isOld := harm == s.harmInWords(previous.At) && s.incident.Rolling == nil
		stop := s.stopOf(c, isOld || slices.ContainsFunc(chosen[i:], tellsIt))
		s.addSkippedTurns(&stop, untold, previous.At)
		stop.note = joined(s.meanwhile(untold, previous.At, c.at), stop.note)
		stops, previous = append(stops, stop), stop
	}
	if !hasStates {
		return stops
	}
	end := s.ending(max(s.to, previous.At+1))
	s.addSkippedTurns(&end, untold, previous.At)
	end.note = joined(s.meanwhile(untold, previous.At, end.At), end.note)
	s.End = max(s.End, end.At)
	return append(stops, end)
}

// precedesItsPicture reports whether a lesser candidate comes just before the stop of a fault. Its picture may already have
// that fault or its harm, which its sentence would not explain.
func (s *search) precedesItsPicture(c candidate) bool {
	isLesser := c.weight >= useful && (c.phase == trace.PhaseRebuilt || c.phase == trace.PhaseNoticed)
	return isLesser && slices.ContainsFunc(s.candidates, func(fault candidate) bool {
		return fault.phase == trace.PhaseFault && c.at < fault.at && fault.at-c.at < threshold.CauseEstimate
	})
}

// addSkippedTurns names the servers of a rolling restart whose turns came since the previous stop, and got none.
func (s *search) addSkippedTurns(stop *stop, untold []candidate, previous trace.Time) {
	var nodes []chronicle.NodeRef
	for _, c := range untold {
		if c.says.Kind == claim.NowInTurn && previous < c.at && c.at <= stop.At {
			nodes = append(nodes, c.nodes...)
		}
	}
	if len(nodes) > 0 {
		stop.caption = joined(s.sentence(claim.New(claim.NowHadTurns).Of(s.nodesOf(nodes...)...), false), stop.caption)
		stop.watch = s.watch(chronicle.Stop{Nodes: append(nodes, stop.Nodes...)})
	}
}

// choose returns the candidates that get a stop between the opening and the ending, and those that do not.
func (s *search) choose(all []candidate) (chosen, untold []candidate) {
	const room, least = mostStops - 2, fewestStops - 2
	chosen = slices.DeleteFunc(slices.Clone(all), func(c candidate) bool { return c.weight == filler })
	for _, c := range all {
		repeats := func(other candidate) bool {
			return slices.ContainsFunc(c.events, func(i int) bool { return slices.Contains(other.events, i) })
		}
		if c.weight == filler && len(chosen) < least && !slices.ContainsFunc(chosen, repeats) {
			chosen = append(chosen, c)
		}
	}
	sorting.SortStableFunc(chosen, func(a, b candidate) int { return cmp.Compare(a.at, b.at) })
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
	sorting.SortStableFunc(untold, func(a, b candidate) int { return cmp.Compare(a.at, b.at) })
	return chosen, untold
}

func abs(n int) int { return max(n, -n) }

// leadsTo has, for the phase of a candidate, the phases of those that can follow from it.
var leadsTo = map[trace.Phase][]trace.Phase{
	trace.PhaseFault:    {trace.PhaseNoticed, trace.PhaseHarm, trace.PhaseElection},
	trace.PhaseHarm:     {trace.PhaseHarm},
	trace.PhaseElection: {trace.PhaseRebuilt},
	trace.PhaseReturn:   {trace.PhaseReturn, trace.PhaseRebuilt, trace.PhaseElection, trace.PhaseHarm},
	trace.PhaseRebuilt:  {trace.PhaseRebuilt},
}

// closestPair returns the later one of the two closest neighbours that can share a stop, or 0. They can if one leads to
// the other, and the picture of the later one still shows what the earlier one says.
func (s *search) closestPair(all []candidate) (closest int) {
	gap := trace.Time(threshold.CauseEstimate)
	for i := 1; i < len(all); i++ {
		a, b := all[i-1], all[i]
		hasChanged := func(n chronicle.NodeRef) bool {
			was, is := s.Moment(a.at).State(n), s.Moment(b.at).State(n)
			return was.Condition != is.Condition || was.Leads && !is.Leads
		}
		stopsAfterHandover := a.says.Kind == claim.NowHandedOver && b.phase == trace.PhaseFault
		mayShare := a.earlier == nil && b.earlier == nil && (stopsAfterHandover || slices.Contains(leadsTo[a.phase], b.phase))
		if !mayShare || b.at-a.at >= gap || slices.ContainsFunc(a.nodes, hasChanged) {
			continue
		}
		if !a.tellsHarm || s.harmInWords(a.at) == s.harmInWords(b.at) {
			closest, gap = i, b.at-a.at
		}
	}
	return closest
}

func (s *search) sentence(says claim.Claim, showsLine bool) string {
	if says.Kind == claim.None {
		return ""
	}
	return s.Teller.Words.Caption(says, showsLine)
}

// stopOf writes the stop of a candidate. The picture shows a harm as soon as it begins, so the stop of a fault tells of
// it too, unless another stop does.
func (s *search) stopOf(c candidate, harmIsTold bool) stop {
	stop := stop{Stop: chronicle.Stop{At: c.at, Phase: c.phase}}
	var sentences []string
	for _, part := range []*candidate{c.earlier, &c} {
		if part == nil {
			continue
		}
		if part.phase == trace.PhaseFault && stop.Phase != trace.PhaseHarm || part.phase == trace.PhaseHarm {
			stop.Phase = part.phase
		}
		sentences = append(sentences, s.sentence(part.says, len(part.events) > 0), s.sentence(part.then, false))
		stop.Nodes, stop.Events = append(stop.Nodes, part.nodes...), append(stop.Events, part.events...)
		stop.lines = append(stop.lines, part.says.Lines...)
		stop.note = cmp.Or(s.Teller.Words.Note(part.says), stop.note)
	}
	if stop.Phase == trace.PhaseFault && !harmIsTold {
		sentences = append(sentences, s.harmInWords(c.at))
	}
	stop.Nodes = slices.Compact(sorting.Sorted(slices.Values(stop.Nodes)))
	stop.Events = slices.Compact(sorting.Sorted(slices.Values(stop.Events)))
	stop.caption, stop.watch = joined(sentences...), s.watch(stop.Stop)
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

// meanwhile tells of the candidates between two stops that got none, if they have changed the state of a node.
func (s *search) meanwhile(untold []candidate, after, until trace.Time) string {
	const most = 3
	var clauses []string
	for _, c := range untold {
		changesState := c.phase == trace.PhaseFault || c.phase == trace.PhaseReturn || c.says.Kind == claim.NowElected
		isOfSkippedTurn := slices.ContainsFunc(untold, func(turn candidate) bool {
			return turn.says.Kind == claim.NowInTurn && turn.at > after && turn.at <= c.at && slices.Equal(turn.nodes, c.nodes)
		})
		if c.at > after && c.at <= until && changesState && !isOfSkippedTurn {
			clauses = append(clauses, s.Teller.Words.Gist(c.says))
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
