package turning

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file finds the turning points at which faults begin and end.

// presentKinds maps a kind of fault to the present-tense caption that the page shows when the fault begins. Kinds that
// are not listed use the report's sentence as their caption, so that its cautious wording is not lost.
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

// Present returns the caption for the moment at which a fault begins. It returns false if that is the report's own sentence.
func Present(f *cause.Fault) (claim.Claim, bool) {
	kind, ok := presentKinds[f.Kind]
	return f.As(cmp.Or(kind, f.Kind)).With("oneLink", claim.Flag(len(f.Links) == 1)), ok
}

// addFaults adds points for the start and end of the incident's main fault, and of its first four faults.
func (s *search) addFaults() {
	const most = 4
	n := s.incident
	for i, f := range n.Faults {
		beyondLimit := i >= most && f != n.Cause
		if f.Kind == claim.Unrecognised || f.Kind == claim.Withheld || beyondLimit {
			continue
		}
		priority := important
		if f == n.Cause {
			priority = essential
		}
		beginning := s.beginning(f)
		first := beginning.Place
		if notice, ok := s.shutdownNotice(f, beginning); ok {
			first = notice.Place
			beginning.Silence = &Silence{Node: f.Nodes[0], At: f.From()}
			if f.Kind == claim.ShutDownSlowly {
				// The harm of a slow shutdown begins with its notice, although the node goes on logging until it exits.
				notice.priority, beginning.Silence.At = priority, beginning.At
			}
			s.add(notice)
		}
		if i == 0 || first.compare(s.began) < 0 {
			s.began = first
		}
		beginning.priority = priority
		s.add(withoutGuess(beginning, f))
		if operation, _ := f.Value("operation").(claim.Claim); operation.Kind == claim.LeftCluster {
			continue // The node is gone when its leave is over, so that is no return.
		}
		for _, part := range endingTogether(f) {
			end := s.end(part)
			end.Place, end.priority = last(end.Place, beginning.Place), priority
			s.add(withoutGuess(end, f))
		}
	}
}

// withoutGuess marks the caption of a point as unconfirmed if its fault is, and leaves the picture unmarked.
func withoutGuess(p Point, f *cause.Fault) Point {
	if f.Unconfirmed {
		p.Says.Vague = true
		p.Says, p.Subjects = p.Says.Wrapped(claim.Unconfirmed, "what", p.Says).Known(claim.Stated), nil
	}
	return p
}

// endingTogether splits a fault of several nodes into groups of nodes that recovered at about the same time. Each
// group's recovery is shown separately. Otherwise a node that came back early could be shown winning an election before
// its own restart.
func endingTogether(f *cause.Fault) (all []*cause.Fault) {
	parts := slices.Clone(f.Each())
	if !f.Holds {
		parts = []cause.Fault{*f}
	}
	slices.SortStableFunc(parts, func(a, b cause.Fault) int { return cmp.Compare(a.To(), b.To()) })
	for _, part := range parts {
		switch last := len(all) - 1; {
		case part.Span().Open || part.To() <= part.From():
		case last >= 0 && part.To().Sub(all[last].To()) < threshold.CauseEstimate:
			all[last].Parts = append(all[last].Each(), part)
			all[last].Nodes = slices.Concat(all[last].Nodes, part.Nodes)
		default:
			all = append(all, &part)
		}
	}
	return all
}

// noticeablyLater is how long after its estimated start a fault may appear in the picture, in microseconds. Beyond
// that, the caption says that the fault may have begun earlier.
const noticeablyLater = 500_000

// stopsProcess reports whether a fault may be a pause or the end of a process.
func stopsProcess(f *cause.Fault) bool {
	switch f.Cause {
	case report.CausePause, report.CauseCrash, report.CauseShutdown, report.CauseUnknown:
		return !f.IsOfNetwork() && f.Reason != report.Sealed
	}
	plannedStop := f.Cause == report.CauseMaintenance && f.Holds
	return f.Kind == claim.Exited || f.Kind == claim.FailedToStart || plannedStop
}

func (s *search) beginning(f *cause.Fault) Point {
	p := Point{Place: s.placeAt(f.From()), Phase: trace.PhaseFault, Says: f.Claim, Subjects: s.subjectsOf(f)}
	if says, ok := Present(f); ok {
		p.Says = says
	} else if ended := endingTogether(f); len(ended) > 1 {
		// The nodes recovered at different times, but the caption has room for only one duration. Give the shortest
		// duration as a lower bound.
		span := ended[0].Span()
		span.From, span.To.Bound = f.Span().From, claim.Lower
		p.Says = f.Over(span)
	}
	stops := s.processEvents(f, func(spans []claim.Span) claim.Span { return spans[0] }, s.stopEvent)
	clusterWasSilent := f.Whole != nil && f.Whole.To.Sub(f.Whole.From) > threshold.CauseEstimate
	switch {
	case len(stops) > 0 && f.Kind == claim.Crashed && clusterWasSilent:
		// All nodes crashed, so none was left to notice, and the trace records the crashes only when the nodes restart.
		// Show the fault at the time when the logs fall silent instead.
		p.Place, p.Silence = s.placeAt(f.Whole.From), s.silenceAfter(slices.Max(stops))
		p.Says = f.As(claim.NowAllSilent).With("restart", claim.At(f.Whole.To))
		return p
	case len(stops) > 0:
		p.Place = s.placeOf(slices.Max(stops))
		if !f.Stated() {
			p.Silence = s.silenceAfter(slices.Max(stops))
			p.Says = p.Says.With("earlier", claim.Flag(p.At.Sub(f.From()) > noticeablyLater))
		}
		// The trace has the crash where a peer first complained. If it is known to be earlier, it comes before its harm.
		if f.Kind == claim.Crashed && f.Span().From.Bound == claim.Upper && p.At > f.From() {
			p.Place = s.placeAt(f.From())
		}
	case f.IsOfNetwork():
		if contact, ok := s.firstContact(f, f.Spans[0]); ok && !f.Injected {
			p.Second = &contact.Ref
		}
	case f.Cause == report.CauseSlowDisk, f.Kind == claim.StoppedAnswering:
		// A slow sync or an unanswered call is logged only after the wait. So show the fault at its start time, and not
		// at the time of its log line.
	default:
		if fact := s.factOf(f.Lines); fact != nil && f.Spans[0].Overlaps(fact.At, fact.At) {
			p.Place = s.placeOfLine(fact.Ref, fact.At)
		}
	}
	before := p.After
	if len(stops) > 0 {
		before = s.justBefore(Place{At: s.timeOf(slices.Min(stops)), After: slices.Min(stops)}).After
	}
	if leader := s.leaderAfter(before, anyLeader); leader != roster.None && f.Cause != report.CauseError {
		p.Says.Led = claim.Nodes{leader}
	}
	return p
}

// shutdownNotice returns a turning point for the line in which a node announces its shutdown. It returns false unless
// the announcement came noticeably before the process stopped.
func (s *search) shutdownNotice(f *cause.Fault, stopped Point) (Point, bool) {
	fact := s.factOf(f.Lines)
	announcedEarlier := f.Kind == claim.ShutDownSlowly || f.Kind == claim.ShutDown && f.Notice >= threshold.ReorderWindow
	if !announcedEarlier || fact == nil || len(f.Parts) > 0 {
		return Point{}, false
	}
	says := f.As(claim.NowStopping).During(fact.At, fact.At)
	p := Point{Place: s.placeOfLine(fact.Ref, fact.At), Phase: trace.PhaseFault, Says: says, priority: useful}
	if s.stateAfter(p.After, fact.Node).has(trace.Leader) {
		p.Says.Led = claim.Nodes{fact.Node}
	}
	return p, p.compare(stopped.Place) < 0
}

// subjectsOf returns what the picture should highlight for a fault: the failed links if they are drawn, or else the
// nodes.
func (s *search) subjectsOf(f *cause.Fault) (all []Subject) {
	const maxLinks = 3
	if f.Kind == claim.OnlyOneComplained && s.inTrace(f.Nodes[0]) && s.inTrace(f.Nodes[1]) {
		witness, unreached := f.Value("witness").(claim.Nodes), f.Value("unreached").(claim.Nodes)
		return []Subject{{Node: witness[0], Peer: unreached[0]}}
	}
	for _, link := range f.Links[:min(len(f.Links), maxLinks)] {
		if s.isVoter(link[0]) && s.isVoter(link[1]) && f.Cause == report.CauseLink {
			all = append(all, Subject{Node: link[0], Peer: link[1]})
		}
	}
	if len(all) == 0 {
		return s.subjects(f.Had()...)
	}
	return all
}

func (s *search) isVoter(n roster.NodeIndex) bool {
	return s.inTrace(n) && s.Nodes[n].Kind != trace.TabletServer && s.Nodes[n].Kind != trace.Client
}

// factOf returns the fact that was parsed from lines[0], or nil if there is none.
func (s *search) factOf(lines []logfile.Ref) *timeline.Fact {
	at, dated := s.timeOfLine(lines)
	if !dated {
		return nil
	}
	near := s.Evidence.Own(s.Evidence.Writer(lines[0])).Within(at-threshold.TooLate, at+threshold.TooLate)
	return near.Find(func(f *timeline.Fact) bool { return f.Ref == lines[0] })
}

// timeOfLine returns the clock-corrected time of the first of the given lines. It returns false if the list is empty, or
// if we do not know which node wrote that line.
func (s *search) timeOfLine(lines []logfile.Ref) (at corrected.Time, dated bool) {
	if len(lines) == 0 {
		return 0, false
	}
	writer := s.Evidence.Writer(lines[0])
	if writer == roster.None {
		return 0, false
	}
	statement := s.Evidence.Roster.Logs[lines[0].Log].StatementAt(int(lines[0].Line))
	return s.Evidence.Corrected(writer, statement.At), true
}

// processEvents returns the trace events at which a fault's nodes stop or start. A fault may have several time spans, so
// the callback chooseSpan selects one. The callback findEvent then looks up each node's event for that span.
func (s *search) processEvents(f *cause.Fault, chooseSpan func([]claim.Span) claim.Span,
	findEvent func(roster.NodeIndex, claim.Span) (trace.EventID, bool),
) (all []trace.EventID) {
	if !stopsProcess(f) {
		return nil
	}
	for _, part := range f.Each() {
		for _, n := range part.Had() {
			if e, ok := findEvent(n, chooseSpan(part.Spans)); ok {
				all = append(all, e)
			}
		}
	}
	return all
}

// stopEvent returns the trace event at which a node paused or crashed, given the time span of its fault. The event need
// not be exactly at the span's start. For example, the span may begin only when peers noticed the crash.
func (s *search) stopEvent(n roster.NodeIndex, span claim.Span) (trace.EventID, bool) {
	if d := s.stateAfter(s.placeAt(span.From.At).After, n); d.stopped() {
		return d.process.Source, true
	}
	until := span.To.At
	if span.From.Bound != claim.Lower {
		until = min(until, span.From.At+threshold.LateReport)
	}
	stopped := func(v uint64) bool { return trace.Process(v) != trace.Running }
	return s.firstChange(n, trace.FieldProcess, span.From.At, until, stopped)
}

// runEvent returns the resume or start event with which a node's fault span ends.
func (s *search) runEvent(n roster.NodeIndex, span claim.Span) (trace.EventID, bool) {
	stop, ok := s.stopEvent(n, span)
	if !ok {
		return trace.NoEvent, false
	}
	running := func(v uint64) bool { return trace.Process(v) == trace.Running }
	from := max(s.timeOf(stop), span.To.At-threshold.CauseEstimate)
	e, ok := s.firstChange(n, trace.FieldProcess, from, span.To.At+threshold.BootTime, running)
	return e, ok && e > stop
}

// silenceAfter locates the gap in a node's log that begins with the given pause or crash event.
func (s *search) silenceAfter(stop trace.EventID) *Silence {
	e := &s.Trace.Events[stop]
	silence := &Silence{Node: nodeIndex(e.Node), At: s.timeOf(stop)}
	running := func(v uint64) bool { return trace.Process(v) == trace.Running }
	next, ok := s.firstChange(silence.Node, trace.FieldProcess, silence.At+1, s.horizon, running)
	if ok && e.Kind == trace.Pause {
		// Use the middle of the pause, because its start and end are only estimates.
		silence.At = silence.At.Add(s.timeOf(next).Sub(silence.At) / 2)
	}
	return silence
}

func (s *search) end(f *cause.Fault) Point {
	lastSpan := func(spans []claim.Span) claim.Span { return spans[len(spans)-1] }
	says := claim.New(claim.NowOver).Of(f.Had()...)
	says.Spans = f.Spans
	says = says.With("wiped", claim.Flag(f.Wipe != nil))
	p := Point{Place: s.placeAt(s.backAt(f)), Phase: trace.PhaseReturn, Subjects: s.subjects(f.Had()...)}
	runs := s.processEvents(f, lastSpan, s.runEvent)
	switch {
	case len(runs) > 0:
		p = s.runsAgain(slices.Max(runs), says)
	case f.Kind == claim.StillForming:
		elected := s.leaderAfter(p.After, anyLeader)
		p.Says = says.As(claim.NowOver).With("planned", claim.Flag(true))
		if elected != roster.None {
			p.Says = says.As(claim.NowElected).Of(elected).With("elected", claim.Flag(true)).By(s.linesOfCluster(elected, f.To())...)
		}
	case f.Kind == claim.OnlyOneComplained:
		p.Says, p.Subjects = says.As(claim.NowLastSign).By(f.Lines[len(f.Lines)-1]), s.subjectsOf(f)
	case f.Cause == report.CausePartition && lastSpan(f.Spans).To.Bound == claim.Lower: // It may have lasted longer.
		p.Says = says.As(claim.NowLastSign).By(s.linesAt(f)...).Known(f.Basis)
	case f.IsOfNetwork():
		p.Says = says.As(claim.NowHealed).With("injected", claim.Flag(f.Injected))
		if len(f.Links) == 1 {
			p.Says = p.Says.With("ends", claim.Nodes(f.Links[0][:]))
		} else if f.Kind == claim.MessagesLostBetween {
			p.Says = p.Says.With("ends", f.Nodes)
		}
		if contact, ok := s.firstContact(f, lastSpan(f.Spans)); ok {
			p.Says = p.Says.By(contact.Ref)
		} else {
			p.Says = p.Says.By(s.linesAt(f)...).Known(f.Basis)
		}
	default:
		p.Says = says.As(endKind(f)).By(s.linesAt(f)...).
			With("planned", claim.Flag(f.Cause == report.CauseMaintenance)).
			With("ofDisk", claim.Flag(f.Kind != claim.SlowMachine))
		if fact := s.factOf(p.Says.Lines); fact != nil && f.Cause == report.CauseSlowDisk {
			p.Says, p.Subjects = p.Says.Of(fact.Node), s.subjects(fact.Node)
		}
	}
	for _, n := range f.Had() {
		s.returned[n] = p.Place
	}
	return p
}

// backAt returns the time by which a fault is known to be over. When peers stop complaining about an absent node, that
// does not prove that the node is back. In that case it returns the time of the next evidence that the node runs, if
// any.
func (s *search) backAt(f *cause.Fault) corrected.Time {
	for _, a := range s.Causes.Absences {
		if f.Shares(claim.Nodes{a.Node}) && a.Known == f.To() && a.To != timeline.Forever {
			return a.To
		}
	}
	return f.To()
}

// endKind chooses the caption for the end of a fault that has no resume or start event in the trace.
func endKind(f *cause.Fault) claim.Kind {
	switch {
	case f.Reason == report.Sealed:
		return claim.NowUnsealed
	case f.Cause == report.CauseSlowDisk:
		return claim.NowLastSlowSync
	case f.Cause == report.CauseMaintenance, f.Cause == report.CauseError && f.Holds:
		return claim.NowOver
	case f.Cause == report.CauseError, f.Reason == report.GarbageCollection, f.Kind == claim.LeaderDidNotAnswer:
		return claim.NowLastSign
	}
	return claim.NowHeardAgain
}

// runsAgain returns the point at which a node resumes or restarts. After a pause, the caption includes the role and
// term that the node still believes it has.
func (s *search) runsAgain(e trace.EventID, says claim.Claim) Point {
	node := nodeIndex(s.Trace.Events[e].Node)
	p := Point{Place: s.placeOf(e), Phase: trace.PhaseReturn, Subjects: s.subjects(says.Nodes...)}
	if wipe := s.wipeAt(node, s.timeOf(e)); wipe != nil && says.Value("wiped") == claim.Flag(true) {
		says = says.By(wipe.Ref).With("noVote", claim.Flag(s.Evidence.LostVote(node, wipe.At)))
	}
	says = says.By(s.Refs[e])
	if s.Trace.Events[e].Prov == trace.Inferred {
		says = says.Known(claim.Inferred)
		p.Silence = s.silenceAfter(s.stateAfter(e-1, node).process.Source)
	}
	if s.Trace.Events[e].Kind != trace.Resume {
		p.Says = says.As(claim.NowStarts)
		return p
	}
	p.Says = says.As(claim.NowWakes)
	if len(says.Nodes) > 1 {
		return p
	}
	pause := s.stateAfter(e-1, node).process.Source
	p.Says = p.Says.With("replaced", claim.Counted(s.replacedAsLeader(node, pause, e)))
	own, leader := s.stateAfter(e, node), s.leaderAfter(e, anyLeader)
	switch {
	case own.has(trace.Leader) && leader != node:
		// The logs state that both nodes led, so mark the claim as stated. The end of the pause may be only inferred,
		// which the separate flag "inferred" records.
		p.Says = says.As(claim.NowWakesAsLeader).Of(node, leader).Known(claim.Stated).
			With("inferred", claim.Flag(says.Basis != claim.Stated)).
			With("oldTerm", own.termValue()).
			With("term", s.stateAfter(e, leader).termValue())
	case own.has(trace.Leader), own.has(trace.Follower):
		p.Says = p.Says.With("asLeader", claim.Flag(own.has(trace.Leader))).With("term", own.termValue())
	}
	return p
}

// wipeAt returns the evidence that a node had an empty disk when it started at the given time, or nil.
func (s *search) wipeAt(n roster.NodeIndex, start corrected.Time) *evidence.Wipe {
	wipes := s.Evidence.Wipes(n)
	i := slices.IndexFunc(wipes, func(w evidence.Wipe) bool {
		return start <= w.At && w.At < start+threshold.StartupTime
	})
	if i < 0 {
		return nil
	}
	return &wipes[i]
}

// firstContact returns the first evidence that a message crossed a failed link again, just after the given span of the
// fault.
func (s *search) firstContact(f *cause.Fault, span claim.Span) (first evidence.Contact, found bool) {
	for _, detail := range f.Details {
		if span.Open || len(detail.Nodes) < 2 {
			continue
		}
		link := evidence.Link{From: detail.Nodes[0], To: detail.Nodes[1]}
		for _, l := range []evidence.Link{link, link.Reverse()} {
			c, ok := s.Evidence.Heard(l, span.To.At)
			isEarliest := !found || c.At < first.At
			if ok && c.At <= span.To.At+threshold.CauseEstimate && isEarliest {
				first, found = c, true
			}
		}
	}
	return first, found
}

// linesAt returns the log lines that show the end of a fault. The affected nodes' own lines come before their peers'
// lines.
func (s *search) linesAt(f *cause.Fault) (all []logfile.Ref) {
	at := s.backAt(f)
	nodes := slices.DeleteFunc(slices.Clone(f.Had()), func(n roster.NodeIndex) bool { return !s.inTrace(n) })
	for _, n := range nodes {
		all = append(all, s.Evidence.Own(n).Within(at, at).Lines()...)
	}
	for _, n := range nodes {
		all = append(all, s.Evidence.About(n).Within(at, at).Lines()...)
	}
	if len(all) == 0 && len(nodes) > 0 {
		all = s.linesOfCluster(nodes[0], at)
	}
	if len(all) == 0 && len(f.Lines) > 1 && f.Injected {
		return f.Lines[len(f.Lines)-1:]
	}
	return all
}

var anyFact = evidence.Where(func(*timeline.Fact) bool { return true })

func (s *search) linesOfCluster(of roster.NodeIndex, at corrected.Time) []logfile.Ref {
	return s.Evidence.InCluster(of, anyFact).Within(at, at).Lines()
}
