package story

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// This file finds the moments at which faults begin and end.

// change is some nodes going from one condition to another at about the same time.
type change struct {
	from, to trace.Time
	nodes    []chronicle.NodeRef
	was, is  chronicle.Condition
	inferred bool
}

type verb struct{ one, many string }

// onsets has the words for the start of a condition, where they differ from those for the condition itself.
var onsets = map[chronicle.Condition]verb{
	chronicle.Crashed:  {"has crashed or been killed", "have crashed or been killed"},
	chronicle.Exited:   {"exits with an error", "exit with an error"},
	chronicle.Stopped:  {"shuts down", "shut down"},
	chronicle.Stopping: {"begins to shut down", "begin to shut down"},
	chronicle.Silent:   {"has stopped answering", "have stopped answering"},
	chronicle.CutOff:   {"is cut off from the others", "are cut off from the others"},
}

// returns has the words for the end of a condition. The end of any other gets no stop, because no line shows it.
var returns = map[chronicle.Condition]verb{
	chronicle.Crashed:  {"starts again", "start again"},
	chronicle.Exited:   {"starts again", "start again"},
	chronicle.Stopped:  {"starts again", "start again"},
	chronicle.Stopping: {"starts again", "start again"},
	chronicle.Down:     {"starts again", "start again"},
	chronicle.Starting: {"has finished starting", "have finished starting"},
	chronicle.Paused:   {"wakes", "wake"},
	chronicle.Silent:   {"is heard from again", "are heard from again"},
	chronicle.CutOff:   {"is in contact with the others again", "are in contact with the others again"},
	chronicle.NoVote:   {"has a vote again", "have a vote again"},
	chronicle.Sealed:   {"is unsealed", "are unsealed"},
	chronicle.Removed:  {"is a member again", "are members again"},
}

// notes explain how a condition is known, if no line states it.
var notes = map[chronicle.Condition]string{
	chronicle.Crashed:  "A process that is killed cannot say so. Its lines just end, so the time is an estimate.",
	chronicle.Paused:   "A paused process writes no line. That shows as silence, and in what the others write.",
	chronicle.CutOff:   "No line states a cut. Both sides ran on, and missed each other.",
	chronicle.Silent:   "The others' calls to it fail. The logs do not show why, and it may have begun earlier.",
	chronicle.SlowDisk: "A slow sync is logged only when it is over.",
}

// changes returns the changes of condition during the story. A time of unknown state in between does not count.
func (s *search) changes() (all []change) {
	for i, node := range s.Chronicle.Nodes {
		n := chronicle.NodeRef(i + 1)
		was := s.Moment(s.from - 1).State(n).Condition
		for _, p := range node.Periods {
			if p.From < s.from || p.Condition == chronicle.Unknown || p.Condition == was {
				continue
			}
			all = append(all, change{
				from: p.From, to: p.From, nodes: []chronicle.NodeRef{n}, was: was, is: p.Condition, inferred: p.Inferred,
			})
			was = p.Condition
		}
	}
	slices.SortStableFunc(all, func(a, b change) int { return cmp.Compare(a.from, b.from) })
	var joined []change
	for _, c := range all {
		i := slices.IndexFunc(joined, func(earlier change) bool { return s.goesWith(earlier, c) })
		if i < 0 {
			joined = append(joined, c)
			continue
		}
		joined[i].to, joined[i].inferred = c.to, joined[i].inferred || c.inferred
		joined[i].nodes = slices.Sorted(slices.Values(append(joined[i].nodes, c.nodes...)))
	}
	return joined
}

func (c change) isReturn() bool {
	return c.is == chronicle.Runs || c.is == chronicle.Starting || c.is.TakesPart() && c.was.IsAway()
}

// goesWith reports whether a change can be told together with an earlier one, whose nodes have not changed again.
func (s *search) goesWith(earlier, c change) bool {
	hasChanged := func(n chronicle.NodeRef) bool { return s.Moment(c.to).State(n).Condition != earlier.is }
	isAlike := earlier.is == c.is && (!c.isReturn() || returns[earlier.was] == returns[c.was])
	return isAlike && c.from-earlier.from < threshold.CauseEstimate && !slices.ContainsFunc(earlier.nodes, hasChanged)
}

func (s *search) addChanges() {
	var faults []change
	for _, c := range s.changes() {
		if c.isReturn() {
			s.addReturn(c)
			continue
		}
		isAgain := slices.ContainsFunc(faults, func(f change) bool { return f.is == c.is && slices.Equal(f.nodes, c.nodes) })
		s.addFault(c, isAgain)
		faults = append(faults, c)
	}
}

func (s *search) addFault(c change, isAgain bool) {
	words := cmp.Or(onsets[c.is], verb{c.is.Wording().One, c.is.Wording().Many})
	fault := candidate{phase: trace.PhaseFault, weight: important, nodes: c.nodes, clause: s.Say(c.nodes, words.one, words.many)}
	if leader := s.lastLeader(c.from); slices.Contains(c.nodes, leader) {
		fault.clause = "the leader " + s.Node(leader).Name + " " + words.one
		if others := slices.DeleteFunc(slices.Clone(c.nodes), func(n chronicle.NodeRef) bool { return n == leader }); len(others) > 0 {
			fault.clause = s.NamesAnd(others, "the leader "+s.Node(leader).Name) + " " + words.many
		}
	}
	if c.inferred {
		fault.clause += " (inferred)"
	}
	if reason, _ := s.errorAt(s.members[c.nodes[0]-1]); reason != "" && (c.is == chronicle.LogsError || c.is == chronicle.Exited) {
		const longest = 90
		fault.clause += ": “" + string(text.WithoutMiddle([]byte(reason), longest)) + "”"
	}
	if c.inferred || c.is == chronicle.Silent || c.is == chronicle.SlowDisk {
		fault.note = notes[c.is]
	}
	isOfCause := func(n chronicle.NodeRef) bool { return slices.Contains(s.incident.Cause.Had(), s.members[n-1]) }
	switch {
	case isAgain, c.was.IsAway() && c.was != chronicle.Starting:
		fault.weight = minor
	case slices.ContainsFunc(c.nodes, isOfCause):
		fault.weight = essential
	case c.is.TakesPart():
		fault.weight = useful
	}
	fault.at, fault.events = s.evidenceOf(c, func(e chronicle.Event) bool {
		isOwn := slices.Contains(c.nodes, e.From)
		isMissed := slices.Contains(c.nodes, e.To) && (e.Kind == chronicle.FailedCall && c.is.IsAway() || e.Kind == chronicle.Remark)
		missesOthers := c.is == chronicle.CutOff && (e.Kind == chronicle.FailedCall || e.Kind == chronicle.Campaign)
		return isMissed || isOwn && (missesOthers || e.Kind == chronicle.Remark)
	})
	s.add(fault)
}

// lastLeader returns the node that led before a time, even if its state has been unknown since.
func (s *search) lastLeader(before trace.Time) (leader chronicle.NodeRef) {
	latest := trace.Time(-1)
	for i, node := range s.Chronicle.Nodes {
		for k, p := range node.Periods {
			endedInOffice := k+1 == len(node.Periods) || node.Periods[k+1].From >= before || !node.Periods[k+1].Condition.TakesPart()
			if p.Leads && p.From < before && p.From > latest {
				leader, latest = 0, p.From
				if endedInOffice && !s.returnedSince(node.Periods[k+1:], before) {
					leader = chronicle.NodeRef(i + 1)
				}
			}
		}
	}
	return leader
}

func (s *search) returnedSince(later []chronicle.Period, before trace.Time) bool {
	return slices.ContainsFunc(later, func(p chronicle.Period) bool { return p.From < before && p.Condition.TakesPart() })
}

// evidenceOf returns the lines that show a change, and the time of its stop. The stop waits a moment for those lines, as
// long as nothing else changes.
func (s *search) evidenceOf(c change, shows func(chronicle.Event) bool) (at trace.Time, events []int) {
	const most = 3
	until := min(c.to+threshold.CauseEstimate, s.nextChange(c.to)-1)
	showsInTime := func(e chronicle.Event) bool { return e.At <= until && shows(e) }
	events = s.find(c.from-threshold.ReorderWindow, c.to+threshold.PromptRead, most, showsInTime)
	if len(events) == 0 {
		events = s.find(c.to, until, 1, shows)
	}
	at = c.to
	for _, i := range events {
		at = max(at, s.Events[i].At)
	}
	return at, events
}

// nextChange returns when a node's condition or the leader next changes after a time.
func (s *search) nextChange(after trace.Time) trace.Time {
	next := chronicle.Unended
	for _, node := range s.Chronicle.Nodes {
		for k, p := range node.Periods[1:] {
			if was := node.Periods[k]; p.From > after && (p.Condition != was.Condition || p.Leads != was.Leads) {
				next = min(next, p.From)
			}
		}
	}
	return next
}

func (s *search) addReturn(c change) {
	words, isShown := returns[c.was]
	if !isShown {
		return
	}
	back := candidate{phase: trace.PhaseReturn, weight: useful, nodes: c.nodes, clause: s.Say(c.nodes, words.one, words.many)}
	back.at, back.events = s.evidenceOf(c, func(e chronicle.Event) bool {
		return e.Kind == chronicle.Remark && slices.Contains(c.nodes, e.From)
	})
	now := s.Moment(back.at)
	switch {
	case len(c.nodes) == 1 && now.IsStale(c.nodes[0]) && now.Leader() != 0:
		back.weight = essential
		back.clause += " and still believes that it leads" + chronicle.TermSuffix(" term ", now.State(c.nodes[0]).Term) +
			", but " + cmp.Or(now.LeaderClause(), "another leads")
		back.note = "It knows nothing of the election yet."
	case c.was == chronicle.Starting:
		back.weight = minor
	}
	if c.was == chronicle.CutOff {
		back.note = "No line says when the cut ended. It may have been earlier."
	}
	s.add(back)
}

// addLinks adds the moments at which links fail, and at which they work again.
func (s *search) addLinks() {
	var told []chronicle.Link
	for i, l := range s.Cuts {
		beginsWith := func(other chronicle.Link) bool { return other.From == l.From }
		endsWith := func(other chronicle.Link) bool { return other.To == l.To }
		isAgain := slices.ContainsFunc(told, func(other chronicle.Link) bool { return other.A == l.A && other.B == l.B })
		told = append(told, l)
		if !slices.ContainsFunc(s.Cuts[:i], beginsWith) {
			s.addCut(s.cutsWhere(beginsWith), isAgain)
		}
		if !slices.ContainsFunc(s.Cuts[:i], endsWith) && l.To <= s.End {
			healed := s.cutsWhere(endsWith)
			clause := s.LinkClause(healed, "works again", "work again")
			back := candidate{at: l.To, phase: trace.PhaseReturn, weight: useful, nodes: endsOf(healed), clause: clause}
			back.note = "No line says when the cut ended. It may have been earlier."
			if slices.ContainsFunc(s.Cuts, func(later chronicle.Link) bool { return later.From > l.To }) {
				back.weight = minor
			}
			s.add(back)
		}
	}
}

func (s *search) cutsWhere(wanted func(chronicle.Link) bool) []chronicle.Link {
	return slices.DeleteFunc(slices.Clone(s.Cuts), func(l chronicle.Link) bool { return !wanted(l) })
}

func endsOf(links []chronicle.Link) (all []chronicle.NodeRef) {
	for _, l := range links {
		all = append(all, l.A, l.B)
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

func (s *search) addCut(links []chronicle.Link, isAgain bool) {
	first := links[0]
	cut := candidate{phase: trace.PhaseFault, weight: essential, nodes: endsOf(links), clause: s.LinkClause(links, "fails", "fail")}
	if isAgain {
		cut.weight, cut.clause = minor, cut.clause+" again"
	}
	if first.Inferred {
		cut.clause, cut.note = cut.clause+" (inferred)", "No line states a cut. Both ends ran on, and missed each other."
	}
	cut.at, cut.events = s.evidenceOf(change{from: first.From, to: first.From}, func(e chronicle.Event) bool {
		isAcross := e.Kind == chronicle.FailedCall && slices.Contains(cut.nodes, e.To) || e.Kind == chronicle.Campaign
		return isAcross && e.At < first.To && slices.Contains(cut.nodes, e.From)
	})
	s.add(cut)
}
