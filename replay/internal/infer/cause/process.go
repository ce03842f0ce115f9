package cause

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// again is within which time a slow disk, a garbage collection or a failed start is the same trouble as the one before.
const again = 300_000_000

// Stop is the end of a process that has a log, in a teardown too.
type Stop struct {
	evidence.Stop
	Node     roster.NodeIndex
	Span     claim.Span // in which the node was down
	Abrupt   bool       // the process did not say that it stops, though its log would have that line
	Unlogged bool       // no log covers its end
}

var starts = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Start) })

var configurations = evidence.OfKind(text.Members)

var elections = evidence.Where(func(f *timeline.Fact) bool {
	return f.Kind == text.RoleIs && f.Statement.Role == trace.Leader && check.OfGroup(timeline.GroupOf(f.Statement.Group)) == ""
})

// findCalm finds when a node's cluster was founded, and whether its members were ended at the end of the logs: all shut down in turn, or
// killed at once, so that the logs end too. The last one has nobody to miss it. Where a member ran on for longer, that was an outage.
func (f *known) findCalm(of roster.NodeIndex) {
	cluster, elected := f.Node(of).Cluster, f.InCluster(of, elections)
	founding := int64(threshold.StartupTime)
	if len(f.Logged(of)) < len(f.Members(of)) { // one without a log may have led in between
		founding = threshold.ClusterRestart
	}
	if start, first := f.InCluster(of, starts).First(), elected.First(); start != nil && first != nil && first.Says(text.RoleIs) &&
		start.At <= first.At && first.At.Sub(start.At) < founding && len(f.InCluster(of, evidence.Campaigning).Before(start.At)) == 0 {
		f.Founded[cluster] = first.At
		own := f.Stated(first.Node, configurations).Until(start.At + threshold.StartupTime)
		if len(own) > 0 && len(own[0].Statement.Yes) == 1 && own[0].At < first.At && !f.Node(of).OfKudu() { // it began alone, as Vault does
			grown := slices.MaxFunc(own, func(a, b *timeline.Fact) int { return len(a.Statement.Yes) - len(b.Statement.Yes) })
			if !f.Started(first.Node, first.At, grown.At) {
				f.Founded[cluster] = max(first.At, grown.At)
			}
		}
	}
	var ends []*roster.ProcessEnd
	running := 0
	for _, n := range f.Members(of) {
		if p := f.Node(n); p.End != nil && p.End.Died == nil {
			ends = append(ends, p.End)
		} else if p.HasLines {
			running++
		}
	}
	if f.Node(of).OfKudu() && running > len(ends) { // the others complain once, and then are silent for a minute
		return
	}
	slices.SortFunc(ends, func(a, b *roster.ProcessEnd) int { return cmp.Compare(b.At, a.At) })
	next := f.End(of)
	for _, end := range ends {
		within := int64(together)
		if end.Stopped && running == 0 {
			within = threshold.RejoinTime
		}
		if next.Sub(end.At) > within || running > len(ends) && (end.Stopped || len(elected.After(end.At)) > 0) {
			break
		}
		f.Teardown[cluster], next = end.At-threshold.ShutdownTime/5, end.At // its peers miss it before its last line
	}
}

var stopping = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Stop) && f.Statement.Group == "" || f.Says(text.Phase) && f.Statement.Reason == text.ReasonDraining
})

var leaving = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Stop) && f.Statement.Reason == text.ReasonLeaving
})

var leavesByGossip = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.PeerDown) && timeline.LeftByGossip(f.Statement)
})

// processes finds the ends of a node's processes that have logs.
func (f *finder) processes(n roster.NodeIndex) {
	var downSince claim.Value // when the last process ended that had started well
	previous := -1
	for _, s := range f.Record.Stops(n) {
		fault, gone := f.endOfProcess(n, s)
		span := fault.Span()
		if fault.Kind != claim.FailedToStart {
			downSince = fault.Began()
		} else if previous >= 0 { // the node was not back at the start before
			f.out.faults[previous].Claim = f.out.faults[previous].With("startFailed", claim.Flag(true))
			fault.Claim = fault.With("downSince", downSince)
		}
		if s.Process.Died != nil {
			fault.Findings = []claim.Finding{{Claim: fault.Claim, Name: check.FatalError}}
		}
		if leave := f.Stated(n, leaving).Within(f.Corrected(n, s.Process.From), s.Last).First(); leave != nil {
			fault = Planned(claim.New(claim.LeftCluster).Of(n).During(leave.At, s.Last).By(leave.Ref), true)
			gone = leave.At
		} else if says, planned := f.plannedMasterStop(n, s); planned {
			fault = Planned(says.Over(span), span.Open && says.Kind == claim.StoppedByTool)
			fault.Holds = true
		} else if f.Sealed(n, s.Last+1) && s.Process.Died == nil { // it took no part before or after
			fault.Role = Noted
		}
		if fault.Kind == claim.ShutDown && fault.Notice > slowShutdown && f.Node(n).Profile.PeerStreams {
			fault = fromNotice(fault)
		}
		previous = len(f.out.faults)
		f.add(fault)
		f.addAbsent(n, gone, s.Next)
		f.out.stops = append(f.out.stops, Stop{
			Stop:     s,
			Node:     n,
			Span:     span,
			Abrupt:   !s.Process.Stopped && !s.Process.ReportedOnly && !s.MayHaveStopped && f.Coverage(n).HasEnd(s.Last),
			Unlogged: fault.Kind == claim.LostContact || fault.Kind == claim.HandedOverAndStopped,
		})
	}
}

// slowShutdown is longer than a member of etcd takes to hand over and to close, unless it waits for its clients.
const slowShutdown = 4_000_000

// fromNotice makes a shutdown begin when the process said that it stops. It serves nobody while it lingers.
func fromNotice(fault Fault) Fault {
	span := fault.Span()
	span.From = fault.Began()
	fault.Claim = fault.As(claim.ShutDownSlowly).Over(span).With("lingered", claim.Exactly(fault.Notice))
	fault.Notice, fault.alone = 0, true
	return fault
}

// endOfProcess returns the fault of one stop, and from when on the node took no part.
func (f *finder) endOfProcess(n roster.NodeIndex, s evidence.Stop) (_ Fault, gone corrected.Time) {
	fault, gone := f.howItEnded(n, s), s.Last
	from := claim.Moment{At: f.RanUntil(n, &s), Bound: claim.Lower} // it may have run on in silence
	said := f.Stated(n, stopping).Within(f.Corrected(n, s.Process.From), s.Last).Split(func(before, next *timeline.Fact) bool {
		return next.At.Sub(before.At) > threshold.ShutdownTime
	})
	switch {
	case fault.Cause == report.CauseShutdown && len(said) > 0:
		notice := said[len(said)-1][0]
		from, gone = claim.At(s.Last), notice.At
		fault.Lines, fault.Notice = []logfile.Ref{notice.Ref}, s.Last.Sub(gone)
	case s.Process.Died != nil || s.Process.Stopped || s.Process.Killed:
		from = claim.At(s.Last)
	case s.Missed != nil:
		from, gone = claim.Moment{At: s.Missed.At, Bound: claim.Noticed}, s.Missed.At
		fault.Claim = fault.By(s.Missed.Ref)
		if call := f.About(n).From(gone).First(); call != nil && f.seldomMade(call) && gone.Sub(s.Last) > together {
			from.Bound = claim.Upper
		}
	}
	if p := f.pauses.At(n, from.At+1); p != nil && p.Killed {
		from = claim.Moment{At: p.To, Bound: claim.Noticed}
	}
	if fault.Kind == claim.Crashed && from.Bound != claim.Lower && s.Whole == nil {
		fault.recurs = threshold.StartBanner // a loop of crashes
	}

	span := claim.Unended(from, f.End(n))
	if s.Next != timeline.Forever {
		from.At = min(from.At, s.Next)
		span = claim.Span{From: from, To: claim.At(s.Next)}
		if s.StartMissing {
			span.To.Bound = claim.Upper
		}
		if next := f.Own(n).From(s.Next).First(); next != nil && len(fault.Lines) == 0 {
			fault.Lines = []logfile.Ref{next.Ref}
		}
	}
	fault.Claim, fault.Holds = fault.Of(n).Over(span), true
	fault.Whole = s.Whole
	return fault, gone
}

// takesPart reports whether a node heard of another one, led, or said that its start was complete.
func takesPart(f *timeline.Fact) bool {
	return timeline.CaughtUp(f) || f.Statement.Role == trace.Leader || f.Peer != roster.None && timeline.ShowsPeerRan(f)
}

var urging = evidence.OfKind(text.Urged)

// handover returns the line which shows that a leader handed over shortly before a moment, nil if there is none.
func (f *finder) handover(n roster.NodeIndex, at corrected.Time) *timeline.Fact {
	return f.Reported(roster.None, n, urging).Within(at-threshold.ShutdownTime, at).Last()
}

// wouldShowShutdown reports whether the logs would show it if a node's last process had been shut down. Its own log may have been
// collected long before; but a node of Cassandra tells its peers, and a leader of etcd hands over.
func (f *finder) wouldShowShutdown(n roster.NodeIndex, s evidence.Stop) bool {
	const recent = 120_000_000
	p, at := f.Node(n), f.Node(n).End.At
	if c := f.Coverage(n); !c.HasEnd(s.Last) || c.EndsEarly && at > c.Lines.To || f.handover(n, at) != nil {
		return false
	}
	led := f.Led(n, "", evidence.Dawn, at-threshold.TooLate)
	return at.Sub(s.Last) < recent || p.Profile.AddressIsIdentity || len(led) > 0 && led[len(led)-1].Node == n
}

// lost tells of a node whose connections ended at a moment that no log of it covers.
func (f *finder) lost(n roster.NodeIndex, at corrected.Time, lastLine claim.Value) Fault {
	if urged := f.handover(n, at); urged != nil {
		return Fault{Claim: claim.New(claim.HandedOverAndStopped).By(urged.Ref).Known(claim.Inferred), Cause: report.CauseShutdown}
	}
	says := claim.New(claim.LostContact).With("lastLine", lastLine)
	return Fault{Claim: says, Cause: report.CauseUnknown, Candidates: crashOrShutdown}
}

var (
	signsOfLife = evidence.Where(func(f *timeline.Fact) bool { return timeline.ShowsPeerRan(f) || roster.Registers(f.Statement) })
	admissions  = evidence.OfKind(text.Admits)
)

// hungUp reports whether a call to a node was broken off by a moment, so that its process had taken it. Where streams are dialled all the
// time, a proxy does that for a process that never ran.
func (f *finder) hungUp(n roster.NodeIndex, by corrected.Time) bool {
	return f.About(n).Within(by, by).Find(func(l *timeline.Fact) bool {
		return l.Says(text.Unreachable) && l.Statement.Reason == text.ReasonConnectionEnded && !f.Node(l.Node).Profile.PeerStreams
	}) != nil
}

// ranBefore reports whether a node is known to have run before a link to it failed.
func (f *finder) ranBefore(n roster.NodeIndex, b *failure) bool {
	wasConnected := b.lasts() && !f.Unstarted(b.To, b.First-threshold.ClusterRestart)
	hasReplicas := f.Node(n).Kind == trace.TabletServer // only a server that has run is given one
	wrote := f.Node(n).HasLines && f.First(n) < b.First
	wasHeard := len(f.Reported(roster.None, n, signsOfLife).Before(b.First)) > 0
	return wasConnected || hasReplicas || wrote || wasHeard || f.hungUp(n, b.First)
}

// unloggedStops finds the stops that only peers tell of: the node announced its shutdown, or its machine closed its connections.
func (f *finder) unloggedStops() {
	stops := map[roster.NodeIndex][]Fault{}
	for _, b := range f.failures() {
		n := b.closedBy
		if n == roster.None || b.count() < 2 && !b.lasts() || !b.announced && f.ran(n, &b) {
			continue
		}
		if !b.announced && !b.Open && b.Until.Sub(b.First) < threshold.WakeWindow { // no process restarts so fast
			continue
		}
		span := claim.Span{From: claim.Moment{At: b.First, Bound: claim.Noticed}, To: claim.Moment{At: b.Until, Bound: claim.About}}
		if b.Open {
			span = claim.Unended(span.From, b.Until)
			if quiet, wroteAgain := f.Silence(n, b.Until); wroteAgain && f.Filtered(b.To) {
				span.Open, span.To = false, claim.Moment{At: quiet.To, Bound: claim.Upper}
			}
		}
		if all := stops[n]; len(all) == 0 || b.Begun > all[len(all)-1].To() {
			fault := f.lost(n, b.First, nil)
			if !f.ranBefore(n, &b) {
				fault = Fault{Claim: claim.New(claim.NeverAnswered), Cause: report.CauseUnknown}
				if added := f.Reported(roster.None, n, admissions).Before(b.First).First(); added != nil {
					fault.Claim = claim.New(claim.NeverAnswered).
						With("added", claim.At(added.At)).
						With("learner", claim.Flag(added.Statement.Role == trace.Learner)).
						By(added.Ref)
				} else if f.Filtered(b.To) { // a log of warnings would not show that it ran
					fault.Kind = claim.DidNotAnswer
				}
			}
			fault.Spans = []claim.Span{span}
			stops[n] = append(all, fault)
		}
		s := &stops[n][len(stops[n])-1]
		if s.Lines = append(s.Lines, b.Refs[0]); b.announced {
			s.Cause, s.Kind, s.Basis, s.Candidates = report.CauseShutdown, claim.ShutDown, claim.Stated, nil
			if f.Reported(roster.None, n, leavesByGossip).Within(b.First, b.Last).First() != nil {
				s.Kind = claim.LeftCluster // its process may run on
			}
		}
		if was := &s.Spans[0]; was.Open && (!b.Open || b.Until > was.To.At) {
			was.To, was.Open = span.To, span.Open
		}
	}
	for _, n := range slices.Sorted(maps.Keys(stops)) {
		for _, s := range stops[n] {
			f.addAbsent(n, s.From()-threshold.TooLate, s.To())
			f.add(s, n)
		}
	}
}
