package story

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file finds the moments at which faults begin and end.

// change is some nodes going from one condition to another at about the same time.
type change struct {
	from, to trace.Time
	nodes    []chronicle.NodeRef
	was, is  chronicle.Condition
	inferred bool
	// fault is the one that begins, or that ends with a return. It is nil if only the states show the change.
	fault *fault
}

// presentKinds has the caption for the beginning of a kind of fault. Any other kind keeps the brief's sentence, so that its
// cautious wording is not lost.
var presentKinds = map[claim.Kind]claim.Kind{
	claim.Paused:           claim.NowPaused,
	claim.Crashed:          claim.NowCrashed,
	claim.ShutDown:         claim.NowShutDown,
	claim.StoppedAnswering: claim.NowSilent,
	claim.Sealed:           claim.NowSealed,
	claim.SlowSync:         claim.NowSlowDisk,
	claim.SlowDisk:         claim.NowSlowDisk,
	claim.SlowMachine:      claim.NowSlowMachine,
	claim.CutOff:           claim.NowCutOff,
	claim.Split:            claim.NowSplit,
	claim.LinkFailed:       claim.NowLinkFailed,
}

// onsets has the caption for the start of a condition that no named fault explains. Any other such change gets no stop.
var onsets = map[chronicle.Condition]claim.Kind{
	chronicle.Crashed:  claim.NowDown,
	chronicle.Exited:   claim.NowDown,
	chronicle.Stopped:  claim.NowDown,
	chronicle.Down:     claim.NowDown,
	chronicle.Stopping: claim.NowStopping,
	chronicle.Silent:   claim.NowSilent,
	chronicle.NoVote:   claim.LacksVote,
	chronicle.Sealed:   claim.NowSealed,
	chronicle.Removed:  claim.EndRemoved,
}

// returns has the caption for the end of a condition. The end of any other gets no stop, because no line shows it.
var returns = map[chronicle.Condition]claim.Kind{
	chronicle.Crashed:    claim.NowStarts,
	chronicle.Exited:     claim.NowStarts,
	chronicle.Stopped:    claim.NowStarts,
	chronicle.Stopping:   claim.NowStarts,
	chronicle.Down:       claim.NowStarts,
	chronicle.NotStarted: claim.NowStartsAtLast,
	chronicle.Starting:   claim.NowStarted,
	chronicle.Paused:     claim.NowWakes,
	chronicle.Silent:     claim.NowHeardAgain,
	chronicle.CutOff:     claim.NowHealed,
	chronicle.NoVote:     claim.NowTakesPart,
	chronicle.Sealed:     claim.NowUnsealed,
	chronicle.Removed:    claim.NowTakesPart,
}

// changes returns the changes of condition during the story. A time of unknown state in between does not count.
func (s *search) changes() (all []change) {
	for i, node := range s.Chronicle.Nodes {
		n := chronicle.NodeRef(i + 1)
		was := s.Moment(s.from - 1).State(n).Condition
		present := s.faultAt(n, s.from-1)
		periods := firstAndLast(node.Periods)
		for k, p := range periods {
			if isAfterGap := len(periods) < len(node.Periods) && k == len(periods)/2; isAfterGap {
				was, present = p.Condition, nil
			}
			// A node without a log is heard from once, and its state is unknown again.
			if p.Condition == chronicle.Unknown && was.IsAway() && s.endsAt(present, p.From) {
				p.Condition = chronicle.Runs
			}
			if p.From < s.from || p.Condition == chronicle.Unknown || p.Condition == was {
				continue
			}
			c := change{from: p.From, to: p.From, nodes: []chronicle.NodeRef{n}, was: was, is: p.Condition, inferred: p.Inferred}
			if !c.isReturn() {
				present = s.faultAt(n, p.From)
			}
			c.fault, was = present, p.Condition
			all = append(all, c)
		}
	}
	sorting.SortStableFunc(all, func(a, b change) int { return cmp.Compare(a.from, b.from) })
	var joined []change
	for _, c := range firstAndLast(all) {
		i := slices.IndexFunc(joined, func(earlier change) bool { return s.goesWith(earlier, c) })
		if i < 0 {
			joined = append(joined, c)
			continue
		}
		joined[i].to, joined[i].inferred = c.to, joined[i].inferred || c.inferred
		joined[i].nodes = sorting.Sorted(slices.Values(append(joined[i].nodes, c.nodes...)))
	}
	return joined
}

// faultAt returns the fault that has put a node into its state, or nil.
func (s *search) faultAt(ref chronicle.NodeRef, at trace.Time) (latest *fault) {
	n, now := s.members[ref-1], s.corrected(at)
	state := s.cluster.Nodes[n].At(now)
	for i := range s.faults {
		f := &s.faults[i]
		if _, isNear := spanNear(f, now); isNear && slices.Contains(f.Had(), n) && state.Shows(&f.Fault) {
			if latest == nil || f.From() <= now+threshold.PromptRead && f.From() > latest.From() {
				latest = f
			}
		}
	}
	return latest
}

// endsAt reports whether a line shows that a fault, which may be nil, is over at about some time.
func (s *search) endsAt(f *fault, at trace.Time) bool {
	if f == nil || f.Span().Open || f.Span().To.Bound == claim.Lower {
		return false
	}
	return max(s.time(f.To())-at, at-s.time(f.To())) < threshold.PromptRead
}

// spanNear returns the index of the last of a fault's spans that holds at about some time.
func spanNear(f *fault, at corrected.Time) (index int, found bool) {
	for i, span := range f.Spans {
		from := span.From.At.Add(-f.Notice)
		holds := from-threshold.CauseEstimate <= at && (span.Open || at <= span.To.At+threshold.CauseEstimate)
		if holds && (!found || from <= at) {
			index, found = i, true
		}
	}
	return index, found
}

// isBlamed reports whether the brief gives a fault as a cause of the story's incident, or it is part of the same work.
func (s *search) isBlamed(f *fault) bool {
	n := s.incident
	return f != nil && (f.whole == n.Cause || slices.Contains(n.Blamed, f.whole) || slices.Contains(n.Rolling, f.of))
}

func (c change) isReturn() bool {
	return c.is == chronicle.Runs || c.is == chronicle.Starting || c.is.TakesPart() && c.was.IsAway()
}

// goesWith reports whether a change can be told together with an earlier one, whose nodes have not changed again.
func (s *search) goesWith(earlier, c change) bool {
	hasChanged := func(n chronicle.NodeRef) bool { return s.Moment(c.to).State(n).Condition != earlier.is }
	isAlike := earlier.is == c.is && (c.isReturn() && returns[earlier.was] == returns[c.was] || readAlike(earlier.fault, c.fault))
	return isAlike && c.from-earlier.from < threshold.CauseEstimate && !slices.ContainsFunc(earlier.nodes, hasChanged)
}

// readAlike reports whether one sentence can tell of two faults, each of which may be nil.
func readAlike(a, b *fault) bool {
	if a == nil || b == nil {
		return a == b
	}
	hasOwnFigures := a.Kind == claim.Collected || a.Kind == claim.CollectedOften || a.Kind == claim.LateHeartbeats
	return !hasOwnFigures && a.Kind == b.Kind && a.Reason == b.Reason && a.isNamed() == b.isNamed()
}

func (s *search) addChanges() {
	all := s.changes()
	for i, c := range all {
		isSame := func(other change) bool {
			return other.is == c.is && other.was == c.was && slices.Equal(other.nodes, c.nodes)
		}
		if c.isReturn() {
			s.addReturn(c, slices.ContainsFunc(all[i+1:], isSame))
		} else {
			s.addFault(c, slices.ContainsFunc(all[:i], isSame))
		}
	}
}

// beginningOf returns the brief's claim about a fault, for the one of its spans that begins at some time.
func (s *search) beginningOf(f *fault, at trace.Time) claim.Claim {
	says := f.As(cmp.Or(presentKinds[f.Kind], f.Kind)).With("oneLink", claim.Flag(len(f.Links) == 1))
	if i, _ := spanNear(f, s.corrected(at)); i > 0 {
		says = says.Over(f.Spans[i]).With("again", claim.Flag(true))
		says = withoutLines(says) // They may be those of another span.
	}
	// A node's last line is the earliest time of its fault. A peer's first complaint is the latest.
	return says.Shortened().With("later", claim.Flag(f.Span().From.Bound == claim.Lower))
}

// withoutLines removes a claim's lines, unless it quotes an error from them.
func withoutLines(says claim.Claim) claim.Claim {
	if says.Value("error") == nil {
		says.Lines = nil
	}
	return says
}

// isToldAsFault reports whether the brief's sentence about a change's fault also describes the picture of that change.
func (s *search) isToldAsFault(c change) bool {
	f := c.fault
	switch {
	case f == nil, !f.isNamed(), f.Kind == claim.Restarted:
		return false
	case c.is == chronicle.Stopping:
		return f.Cause != report.CauseShutdown
	case f.Kind == claim.StoppedAnswering:
		return !c.is.HasEnded()
	case f.Value("unreached") != nil: // The others may miss a node only long after they first lost contact with anybody.
		return c.from-s.time(f.From()) < threshold.CauseEstimate
	}
	return c.is != chronicle.NoVote && c.is != chronicle.Sealed && c.is != chronicle.Removed
}

// onsetOf returns the caption of a fault.
func (s *search) onsetOf(c change) claim.Claim {
	says := s.claimAt(onsets[c.is], c.to, nil, c.nodes...)
	if c.inferred {
		says.Basis = claim.Inferred
	}
	if s.isToldAsFault(c) {
		says = s.beginningOf(c.fault, c.from)
	}
	if len(c.nodes) > 1 { // The times and measures are those of one node.
		says = says.Of(s.nodesOf(c.nodes...)...).During(s.corrected(c.to), s.corrected(c.to))
		if c.is == chronicle.SlowDisk {
			says = says.With("longest", nil)
		}
		says.Vague = true
		says = withoutLines(says)
	}
	says = says.With("partly", claim.Flag(s.Moment(c.to).State(c.nodes[0]).Partly))
	if leader := s.lastLeader(c.from); slices.Contains(c.nodes, leader) {
		says.Led = s.nodesOf(leader)
		says = says.With("sendsHeartbeats", claim.Flag(s.Input.Nodes[says.Led[0]].Profile.PeerStreams))
	}
	return says
}

func (s *search) addFault(c change, isAgain bool) {
	fault := candidate{phase: trace.PhaseFault, weight: important, nodes: c.nodes, says: s.onsetOf(c), tellsFault: s.isToldAsFault(c)}
	steps := s.incident.Rolling
	switch {
	case c.was == chronicle.Removed:
		fault.phase, fault.says = trace.PhaseNoticed, s.claimAt(claim.Added, c.to, nil, c.nodes...)
	case c.was.IsAway() && c.was != chronicle.Starting:
		fault.weight = minor
	case c.fault != nil && slices.Contains(steps, c.fault.of):
		fault.weight = essential
		fault.says = claim.New(claim.NowInTurn).With("what", fault.says.With("inTurn", claim.Flag(true))).
			With("number", claim.Counted(1+slices.Index(steps, c.fault.of))).
			With("count", claim.Counted(len(steps)))
	case isAgain:
		fault.weight = minor
	case s.isBlamed(c.fault), c.is == chronicle.Removed && s.incident.Work != nil:
		fault.weight = vital
	case c.is.TakesPart():
		fault.weight = useful
	}
	fault.at, fault.events = s.evidenceOf(c, func(e chronicle.Event) bool {
		isOwn := slices.Contains(c.nodes, e.From)
		isMissed := slices.Contains(c.nodes, e.To) && (e.Kind == chronicle.FailedCall && c.is.IsAway() || e.Kind == chronicle.Remark)
		missesOthers := c.is == chronicle.CutOff && (e.Kind == chronicle.FailedCall || e.Kind == chronicle.Campaign)
		return isMissed || isOwn && (missesOthers || e.Kind == chronicle.Remark)
	})
	if c.fault != nil && c.fault.Stated() && len(c.nodes) == 1 && c.is.HasEnded() { // Its own line says more than a peer's.
		s.showLine(&fault, 0)
	} else if fault.tellsFault && c.is.TakesPart() { // The node logs other things too while it runs.
		s.showLine(&fault, threshold.TooLate)
	} else if len(fault.events) == 0 && fault.says.Value("unreached") != nil { // Peers complain only after a timeout.
		s.showLine(&fault, min(threshold.LateReport, s.nextChange(fault.at)-fault.at-1))
	}
	if s.majorityLostAt(c.from-1).Kind == claim.None {
		fault.then = s.majorityLostAt(fault.at)
	}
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
		first := sort.Search(len(node.Periods), func(k int) bool { return node.Periods[k].From > after })
		for k := max(1, first); k < len(node.Periods) && node.Periods[k].From < next; k++ {
			if was, p := node.Periods[k-1], node.Periods[k]; p.Condition != was.Condition || p.Leads != was.Leads {
				next = p.From
			}
		}
	}
	return next
}

// addReturn adds the end of a condition. Of a fault that repeats, only the last end matters.
func (s *search) addReturn(c change, repeats bool) {
	back := candidate{phase: trace.PhaseReturn, weight: useful, nodes: c.nodes}
	back.at, back.events = s.evidenceOf(c, func(e chronicle.Event) bool {
		// Other remarks of that time, such as a slow read, would not show that the node is back.
		return e.Kind == chronicle.Remark && slices.Contains(c.nodes, e.To) && e.At >= c.from-threshold.ReorderWindow
	})
	back.says = s.claimAt(returns[c.was], back.at, back.events, c.nodes...).
		With("wiped", claim.Flag(len(c.nodes) == 1 && c.fault != nil && c.fault.Wipe != nil)).
		With("hadNoSoftState", claim.Flag(s.System != chronicle.Catalog || s.Node(c.nodes[0]).TabletServer))
	isOfOneNode := c.fault != nil && len(c.nodes) == 1
	if f := c.fault; isOfOneNode && f.isNamed() && len(f.Spans) == 1 && s.endsAt(f, c.from) {
		back.says = back.says.With("away", claim.If(!f.Vague, f.Span().Length())).With("replaced", f.Value("replaced"))
	}
	switch {
	case repeats, c.was == chronicle.Starting && s.incident.Rolling == nil:
		back.weight = minor
	case s.incident.Rolling != nil && c.is == chronicle.Starting:
		back.weight = minor
	case s.incident.Rolling == nil && s.isBlamed(c.fault):
		back.weight = important
	}
	if now, n := s.Moment(back.at), c.nodes[0]; len(c.nodes) == 1 && now.IsStale(n) && now.Leader() != 0 && c.was == chronicle.Paused {
		back.weight = min(back.weight, important)
		if s.isBlamed(c.fault) {
			back.weight = essential
		}
		back.says = back.says.As(claim.NowWakesAsLeader).Of(s.nodesOf(n, now.Leader())...).
			With("oldTerm", termValue(now.State(n).Term)).
			With("term", termValue(now.State(now.Leader()).Term))
	}
	s.add(back)
}

// addLinks adds the moments at which links fail, and at which they work again.
func (s *search) addLinks() {
	for i := range s.faults {
		f := &s.faults[i]
		if f.Cause != report.CauseLink || !f.isNamed() {
			continue
		}
		var ends claim.Nodes
		for _, l := range f.Links {
			ends = append(ends, l[:]...)
		}
		spans := firstAndLast(f.Spans)
		for k, span := range spans {
			during := s.span(span)
			s.addCut(f, s.refsOf(ends), during, k > 0)
			back := candidate{at: during.To, phase: trace.PhaseReturn, weight: minor, nodes: s.refsOf(ends)}
			// The picture goes on showing the link as cut, and the return of the node has a stop of its own.
			isCutOff := func(n chronicle.NodeRef) bool { return s.Moment(during.To).State(n).Condition == chronicle.CutOff }
			if slices.ContainsFunc(back.nodes, isCutOff) {
				continue
			}
			if k == len(spans)-1 {
				back.weight = important
			}
			ending := claim.NowHealed
			if span.To.Bound == claim.Lower { // The complaints end, but no line shows that a message got through.
				ending = claim.NowLastSign
			}
			back.says = s.claimAt(ending, during.To, nil, back.nodes...).
				With("ends", claim.If(len(f.Links) == 1, ends)).
				With("injected", claim.Flag(f.Injected))
			s.add(back)
		}
	}
}

func (s *search) addCut(f *fault, ends []chronicle.NodeRef, during chronicle.Span, isAgain bool) {
	cut := candidate{phase: trace.PhaseFault, weight: important, nodes: ends, says: s.beginningOf(f, during.From), tellsFault: true}
	if isAgain {
		cut.weight = minor
	} else if s.isBlamed(f) {
		cut.weight = vital
	}
	cut.at, cut.events = s.evidenceOf(change{from: during.From, to: during.From}, func(e chronicle.Event) bool {
		isAcross := e.Kind == chronicle.FailedCall && slices.Contains(cut.nodes, e.To) || e.Kind == chronicle.Campaign
		return isAcross && e.At < during.To && slices.Contains(cut.nodes, e.From)
	})
	s.add(cut)
}

// addUnseenRestarts adds the last line of each process whose end nobody saw, and the next start. The node's state is unknown
// in between, so neither is a change of its condition.
func (s *search) addUnseenRestarts() {
	for i := range s.faults {
		f := &s.faults[i]
		if !cause.IsUnseenRestart(f.Claim) {
			continue
		}
		nodes, during := s.refsOf(f.Nodes), s.span(f.Span())
		last := candidate{at: during.From, phase: trace.PhaseFault, weight: important, nodes: nodes, tellsFault: true}
		if s.isBlamed(f) {
			last.weight = vital
		}
		last.says = s.claimAt(claim.NowLastLine, last.at, nil, nodes...)
		last.events = s.find(last.at, last.at, 1, func(e chronicle.Event) bool { return e.Kind == chronicle.Remark && e.From == nodes[0] })
		s.add(last)

		back := candidate{phase: trace.PhaseReturn, weight: important, nodes: nodes}
		back.at, back.events = s.evidenceOf(change{from: during.To, to: during.To}, func(e chronicle.Event) bool {
			return e.Kind == chronicle.Remark && e.To == nodes[0] && e.At >= during.To
		})
		back.says = s.claimAt(claim.NowStarts, back.at, back.events, nodes...).With("replaced", f.Value("replaced"))
		s.add(back)
	}
}

// addOtherFaults adds the named faults of the story's time that change no node's condition, such as a full quota, or lost
// contact that is not known to be either node's fault.
func (s *search) addOtherFaults() {
	for i := range s.faults {
		f := &s.faults[i]
		nodes, during := s.refsOf(f.Had()), s.span(f.Span())
		isTold := func(c candidate) bool {
			isOfNode := slices.ContainsFunc(c.nodes, func(n chronicle.NodeRef) bool { return slices.Contains(nodes, n) })
			isThen := during.Overlaps(c.at-threshold.CauseEstimate, c.at+trace.Time(f.Notice)+threshold.CauseEstimate)
			// That a node is away says enough of most faults, but not of planned work, nor of lost contact that came first.
			saysEnough := c.tellsFault || f.Cause != report.CauseMaintenance && f.Value("unreached") == nil
			return c.phase == trace.PhaseFault && isOfNode && isThen && saysEnough
		}
		isNoEvent := f.Kind == claim.Unrecognised || f.Kind == claim.Withheld || f.Kind == claim.MembersChanged
		if isNoEvent || cause.IsUnseenRestart(f.Claim) || !f.isNamed() || slices.ContainsFunc(s.candidates, isTold) {
			continue
		}
		other := candidate{at: during.From, phase: trace.PhaseFault, weight: important, nodes: nodes, says: s.beginningOf(f, during.From)}
		other.tellsFault = true
		if s.isBlamed(f) {
			other.at, other.weight = max(other.at, s.from), vital
		}
		s.showLine(&other, threshold.TooLate)
		s.add(other)
	}
}
