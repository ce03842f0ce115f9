package cause

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// sameFaultWindow is the time within which another slow sync, garbage collection or error belongs to the same fault as
// the previous one.
const sameFaultWindow = 300_000_000

// Stop is the end of a process, including one that belongs to the cluster's final shutdown.
type Stop struct {
	evidence.Stop
	Node     roster.NodeIndex
	Span     claim.Span // The node was down during this span.
	Abrupt   bool       // The process logged no shutdown, although its log would show one.
	Unlogged bool       // No log covers the end of the process.
	Unseen   bool       // No peer saw the process or its successor.
}

var starts = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Start) })

var configurations = evidence.OfKind(text.Members)

var elections = evidence.Where(func(f *timeline.Fact) bool {
	return f.Kind == text.RoleIs && f.Statement.Role == trace.Leader && check.OfGroup(timeline.GroupOf(f.Statement.Group)) == ""
})

// findFounding records when a node's cluster elected its first leader, if the logs show the cluster's start.
func (f *accumulator) findFounding(of roster.NodeIndex) {
	maxWait := int64(threshold.StartupTime)
	if len(f.Logged(of)) < len(f.Members(of)) {
		// Some members have no log, and one of them could have led unseen. So accept an election as the cluster's first
		// only if it came very soon after the start.
		maxWait = threshold.ClusterRestart
	}
	start, first := f.InCluster(of, starts).First(), f.InCluster(of, elections).First()
	if start == nil || first == nil || !first.Says(text.RoleIs) {
		return
	}
	soonAfterStart := start.At <= first.At && first.At.Sub(start.At) < maxWait
	if !soonAfterStart || len(f.InCluster(of, evidence.Campaigning).Before(start.At)) > 0 {
		return
	}
	cluster := f.Node(of).Cluster
	f.Founded[cluster] = first.At

	// A cluster that begins with a single voter, as Vault's does, is still forming until the others have joined.
	configs := f.Stated(first.Node, configurations).Until(start.At + threshold.StartupTime)
	beganAlone := len(configs) > 0 && len(configs[0].Statement.Yes) == 1 && configs[0].At < first.At
	if beganAlone && !f.Node(of).OfKudu() {
		grown := slices.MaxFunc(configs, func(a, b *timeline.Fact) int { return len(a.Statement.Yes) - len(b.Statement.Yes) })
		if !f.Started(first.Node, first.At, grown.At) {
			f.Founded[cluster] = max(first.At, grown.At)
		}
	}
}

// ofRecreatedCluster selects the lines of Raft that were written after all members had started again from term 1.
var ofRecreatedCluster = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.RoleIs) && f.Statement.Group != "" && timeline.GroupOf(f.Statement.Group) == ""
})

// findRefoundings records how long a node's cluster waited for its first leader each time that it was created anew. Such
// a cluster is a new one, although its members have the old ids. A wait is left out if it is too long for a start, or
// if requests failed in it.
func (f *accumulator) findRefoundings(of roster.NodeIndex) {
	cluster := f.Node(of).Cluster
	began, hasLeader := map[string]corrected.Time{}, map[string]bool{}
	for _, line := range f.InCluster(of, ofRecreatedCluster) {
		generation := line.Statement.Group
		if _, seen := began[generation]; !seen {
			began[generation] = line.At
		}
		if line.Statement.Role != trace.Leader || hasLeader[generation] {
			continue
		}
		hasLeader[generation] = true
		wait := corrected.Span{From: began[generation], To: line.At}
		requestsFailed := len(f.InCluster(of, evidence.RequestsWithoutLeader).Within(wait.From, wait.To)) > 0
		if wait.To.Sub(wait.From) < threshold.StartupTime && !requestsFailed {
			f.Refounded[cluster] = append(f.Refounded[cluster], wait)
		}
	}
}

// findTeardown records when the final shutdown of a node's cluster began, if there was one. The members must have been
// shut down in turn or killed at once, just as the logs end. If a member kept running for longer, it was an outage.
func (f *accumulator) findTeardown(of roster.NodeIndex) {
	cluster, elected := f.Node(of).Cluster, f.InCluster(of, elections)
	var ends []*roster.ProcessEnd
	running := 0
	for _, n := range f.Members(of) {
		if p := f.Node(n); p.End != nil && p.End.Died == nil {
			ends = append(ends, p.End)
		} else if p.HasLines {
			running++
		}
	}
	if f.Node(of).OfKudu() && running > len(ends) {
		// Most servers were still running, so this was no shutdown of the cluster. Their logs may end here only because
		// a Kudu server complains once about a lost peer and is then silent for a minute.
		return
	}
	sorting.SortFunc(ends, func(a, b *roster.ProcessEnd) int { return cmp.Compare(b.At, a.At) })
	next := f.End(of)
	for _, end := range ends {
		within := int64(sameMoment)
		if end.Stopped && running == 0 {
			within = threshold.RejoinTime
		}
		clusterWentOn := running > len(ends) && (end.Stopped || len(elected.After(end.At)) > 0)
		if next.Sub(end.At) > within || clusterWentOn {
			break
		}
		// Start a little earlier, because peers lose a stopping node before it writes its last line.
		f.Teardown[cluster], next = end.At-threshold.ShutdownTime/5, end.At
	}
}

var stopping = evidence.Where(func(f *timeline.Fact) bool {
	stopsProcess := f.Says(text.Stop) && f.Statement.Group == ""
	drains := f.Says(text.Phase) && f.Statement.Reason == text.ReasonDraining
	return stopsProcess || drains
})

var leaving = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.Stop) && f.Statement.Reason == text.ReasonLeaving
})

var leavesByGossip = evidence.Where(func(f *timeline.Fact) bool {
	return f.Says(text.PeerDown) && timeline.LeftByGossip(f.Statement)
})

// processes adds a fault for each known end of one of a node's processes.
func (f *finder) processes(n roster.NodeIndex) {
	var downSince claim.Value      // This is when the node went down. Failed attempts to start do not reset it.
	previous, lastServed := -1, -1 // These faults ended the previous process, and the last one that may have served.
	judge := support.Judge{Record: f.Record}
	identities := sync.OnceValue(func() []evidence.IdentityChange { return f.IdentityChanges(n) })
	for _, s := range f.Record.Stops(n) {
		fault, gone := f.endOfProcess(n, s)
		unseen := judge.Unseen(n, &s)
		if unseen {
			fault = fault.saying(judge.AsLogged(fault.Claim, &s, identities()))
		}
		span := fault.Span()
		if fault.Kind != claim.FailedToStart {
			downSince = fault.Began()
		} else if previous >= 0 {
			// The previous fault ends at this restart, but the restart failed. Mark that fault, so that its sentence
			// does not suggest that the node came back.
			f.out.faults[previous].Claim = f.out.faults[previous].With("startFailed", claim.Flag(true))
			fault.Claim = fault.With("downSince", downSince)
		}
		if previous >= 0 && f.neverServed(n, s) {
			fault = continuingOutage(fault, f.out.faults[lastServed:])
		} else {
			lastServed = len(f.out.faults)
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
		} else if removal := f.removalBefore(n, s.Last); removal != nil && s.Process.Died != nil {
			// What a member logs after its removal is an effect of that, even a panic.
			fault = Planned(claim.New(claim.StoppedAfterRemoval).Of(n).During(s.Last, s.Last).By(removal.Ref), false)
		} else if f.Sealed(n, s.Last+1) && s.Process.Died == nil {
			// The server was already sealed, so its stop changed nothing for the cluster.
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
			Unseen:   unseen,
		})
	}
}

// saying returns the fault with a claim that says less. If that does not tell how the process ended, the cause is unknown.
func (f Fault) saying(less claim.Claim) Fault {
	if f.Claim = less; less.Kind == claim.Restarted {
		f.Cause, f.Candidates = report.CauseUnknown, nil
	}
	f.nodeSpecific = f.nodeSpecific || less.Vague // The times of its lines are in the claim.
	return f
}

// slowShutdown is the duration above which a shutdown of etcd is reported as slow. A member takes this long only if it
// waits for its clients.
const slowShutdown = 4_000_000

// fromNotice moves the start of a slow shutdown back to when the process announced it, because the process serves no
// clients from then on.
func fromNotice(fault Fault) Fault {
	span := fault.Span()
	span.From = fault.Began()
	fault.Claim = fault.As(claim.ShutDownSlowly).Over(span).With("lingered", claim.Exactly(fault.Notice))
	fault.Notice, fault.nodeSpecific = 0, true
	return fault
}

// endOfProcess returns the fault for one stop, and the time from which the node no longer took part in the cluster.
func (f *finder) endOfProcess(n roster.NodeIndex, s evidence.Stop) (_ Fault, gone corrected.Time) {
	fault, gone := f.howItEnded(n, s), s.Last
	// Without further evidence this is only a lower bound, since the process may have kept running without logging.
	from := claim.Moment{At: f.RanUntil(n, &s), Bound: claim.Lower}
	stopLines := f.Stated(n, stopping).Within(f.Corrected(n, s.Process.From), s.Last)
	said := stopLines.Split(func(before, next *timeline.Fact) bool {
		return next.At.Sub(before.At) > threshold.ShutdownTime
	})
	switch {
	case fault.Cause == report.CauseShutdown && len(said) > 0:
		notice := said[len(said)-1][0]
		if f.Node(n).Profile.PeerStreams {
			// A member of etcd never takes back its shutdown, but it may hang in it for long without logging.
			notice = stopLines.First()
		}
		from, gone = claim.At(s.Last), notice.At
		fault.Lines, fault.Notice = []logfile.Ref{notice.Ref}, s.Last.Sub(gone)
	case s.Process.Died != nil || s.Process.Stopped || s.Process.Killed:
		from = claim.At(s.Last)
	case s.Missed != nil:
		from, gone = claim.Moment{At: s.Missed.At, Bound: claim.Noticed}, s.Missed.At
		fault.Claim = fault.By(s.Missed.Ref)
		if call := f.About(n).From(gone).First(); call != nil && f.seldomMade(call) && gone.Sub(s.Last) > sameMoment {
			from.Bound = claim.Upper
		}
		if start, missedAtOnce := f.missedSinceStart(n, s); missedAtOnce {
			from, gone = claim.Moment{At: start, Bound: claim.Upper}, start
		}
	}
	if p := f.pauses.At(n, from.At+1); p != nil && p.Killed {
		from = claim.Moment{At: p.To, Bound: claim.Noticed}
	}
	if fault.Kind == claim.Crashed && from.Bound != claim.Lower && s.Whole == nil {
		fault.recurWindow = threshold.StartBanner // A crash loop is reported as one fault.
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
	if f.InRing(n) {
		fault = f.withTimeOutOfService(fault, s)
	}
	if fault.Notice > 0 {
		gone = s.Last.Add(-fault.Notice)
	}
	return fault, gone
}

// missedSinceStart reports whether the peer that first missed a process had never heard from it, and returns when that
// peer started. A member of etcd dials all others as it starts, but complains only seconds later. So the process had
// ended by the time of that start.
func (f *finder) missedSinceStart(n roster.NodeIndex, s evidence.Stop) (start corrected.Time, missedAtOnce bool) {
	start, started := f.Start(f.Writer(s.Missed.Ref), s.Missed.At)
	if !started || start <= s.Last || !f.Node(n).Profile.PeerStreams {
		return start, false
	}
	return start, len(f.Reported(roster.None, n, signsOfLife).Within(start, s.Missed.At)) == 0
}

// takesPart reports whether a fact shows a successful start: the node heard from a peer, became leader, or caught up.
func takesPart(f *timeline.Fact) bool {
	heardPeer := f.Peer != roster.None && timeline.ShowsPeerRan(f)
	return timeline.CaughtUp(f) || f.Statement.Role == trace.Leader || heardPeer
}

var timeoutNowLines = evidence.OfKind(text.Urged)

// handover returns the line which shows that a node transferred its leadership shortly before a moment, perhaps as part
// of a shutdown. It returns nil if there is none. The node's successor logs:
//
//	received MsgTimeoutNow from …
func (f *finder) handover(n roster.NodeIndex, at corrected.Time) *timeline.Fact {
	transfer := f.Reported(roster.None, n, timeoutNowLines).Within(at-threshold.ShutdownTime, at).Last()
	if transfer == nil || f.wasNotStopping(n, transfer.At) {
		return nil
	}
	return transfer
}

// wasNotStopping reports whether a node's own log shows that it had not begun to shut down by a moment. An operator can
// order a handover too, which logs the same lines. But a shutdown is announced before its handover.
func (f *finder) wasNotStopping(n roster.NodeIndex, at corrected.Time) bool {
	start, _ := f.Start(n, at)
	before := corrected.Span{From: max(start, at-threshold.ShutdownTime), To: at}
	c := f.Coverage(n)
	isLogged := c.Lines.From <= before.From && before.To <= c.Lines.To && c.HasEnd(at)
	return isLogged && !f.Node(n).Profile.OmitsStops && len(f.Stated(n, stopping).Within(before.From, at)) == 0
}

// wouldShowShutdown reports whether the logs would show it if a node's last process had been shut down in an orderly
// way. If the node's log ends long before the process did, only its peers' logs can show that. They do for a Cassandra
// node, which announces its shutdown to them, and for an etcd leader, which transfers its leadership.
func (f *finder) wouldShowShutdown(n roster.NodeIndex, s evidence.Stop) bool {
	const recent = 120_000_000
	p, at := f.Node(n), f.Node(n).End.At
	c := f.Coverage(n)
	afterLogEnded := c.EndsEarly && at > c.Lines.To
	if !c.HasEnd(s.Last) || afterLogEnded || f.handover(n, at) != nil {
		return false
	}
	led := f.Led(n, "", evidence.Dawn, at-threshold.TooLate)
	wasLeader := len(led) > 0 && led[len(led)-1].Node == n
	return at.Sub(s.Last) < recent || p.Profile.AddressIsIdentity || wasLeader
}

var complaints = evidence.Where(func(f *timeline.Fact) bool { return timeline.MissesPeer(f) || f.Kind == text.HangsUp })

// lost returns the fault for a node whose connections ended at a time that its own logs do not cover.
func (f *finder) lost(n roster.NodeIndex, at corrected.Time, lastLine claim.Value) Fault {
	if transfer := f.handover(n, at); transfer != nil {
		says := claim.New(claim.HandedOverAndStopped).By(transfer.Ref).Known(claim.Inferred)
		return Fault{Claim: says, Cause: report.CauseShutdown}
	}
	says := claim.New(claim.LostContact).With("lastLine", lastLine)
	witnesses := slices.DeleteFunc(slices.Clone(f.Logged(n)), func(other roster.NodeIndex) bool {
		return other == n || len(f.Stated(other, complaints)) == 0
	})
	if len(witnesses) == 1 {
		says = says.With("witness", claim.Nodes(witnesses))
	}
	return Fault{Claim: says, Cause: report.CauseUnknown, Candidates: crashOrShutdown}
}

var (
	signsOfLife = evidence.Where(func(f *timeline.Fact) bool {
		return timeline.ShowsPeerRan(f) || roster.Registers(f.Statement)
	})
	admissions = evidence.OfKind(text.Admits)
)

// hungUp reports whether a node closed an established connection at the given time, which shows that its process had
// been running. It is always false for etcd, where a proxy in front of a stopped member may accept and close
// connections.
func (f *finder) hungUp(n roster.NodeIndex, by corrected.Time) bool {
	return f.About(n).Within(by, by).Find(func(l *timeline.Fact) bool {
		return l.Says(text.Unreachable) && l.Statement.Reason == text.ReasonConnectionEnded && !f.Node(l.Node).Profile.PeerStreams
	}) != nil
}

// ranBefore reports whether a node is known to have run before a link to it failed.
func (f *finder) ranBefore(n roster.NodeIndex, b *linkFailure) bool {
	wasConnected := b.markedDown() && !f.Unstarted(b.To, b.First-threshold.ClusterRestart)
	// Peers call a tablet server because it holds a replica, and it must have run to be given one.
	hasReplicas := f.Node(n).Kind == trace.TabletServer
	wrote := f.Node(n).HasLines && f.First(n) < b.First
	wasHeard := len(f.Reported(roster.None, n, signsOfLife).Before(b.First)) > 0
	knownToPeers := wasConnected || hasReplicas || wasHeard
	return wrote || knownToPeers || f.hungUp(n, b.First)
}

// showsStop reports whether closed or refused connections on a link show that the process at one end had stopped.
func (f *finder) showsStop(b *linkFailure) bool {
	singleLoss := b.count() < 2 && !b.markedDown()
	if b.closedBy == roster.None || singleLoss {
		return false
	}
	if b.announced {
		return true
	}
	tooShortForRestart := !b.Open && b.Until.Sub(b.First) < threshold.WakeWindow
	return !tooShortForRestart && !f.ran(b.closedBy, b)
}

// logBeginsAfterStop reports whether a node's log begins with its next process, before the peers saw that as up.
func (f *finder) logBeginsAfterStop(n roster.NodeIndex, b *linkFailure) bool {
	beginsMeanwhile := f.Node(n).HasLines && b.First < f.First(n) && f.First(n) < b.Until
	return beginsMeanwhile && f.Last(n) > b.Until && f.StopBefore(n, b.Until) == nil
}

// unloggedStops finds the stops that only the logs of peers show. Either the node announced its shutdown to them, or
// its machine closed or refused their connections:
//
//	Marked … as shutdown
//	dial tcp 192.0.2.3:8201: connect: connection refused
func (f *finder) unloggedStops() {
	stops := map[roster.NodeIndex][]Fault{}
	for _, b := range f.linkFailures() {
		n := b.closedBy
		if !f.showsStop(&b) {
			continue
		}
		span := claim.Span{From: claim.Moment{At: b.First, Bound: claim.Noticed}, To: claim.Moment{At: b.Until, Bound: claim.About}}
		if b.announced { // The process may run on for a while, and its peers see it as up only some time after its start.
			span.From.Bound = claim.About
		}
		if b.announced && f.Wrote(n, corrected.Span{From: b.First, To: b.Until}) && f.Last(n) <= b.Until {
			span.From.Off = f.Last(n).Sub(b.First) // A node goes on logging while it shuts down.
		}
		if b.announced && f.logBeginsAfterStop(n, &b) {
			span.To = claim.Moment{At: f.First(n), Bound: claim.Upper}
			f.addAbsent(n, b.First, b.Until)
		}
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
				} else if f.Filtered(b.To) {
					// A log with only warnings would not show earlier answers, so do not say "never".
					fault.Kind = claim.DidNotAnswer
				}
			}
			fault.Spans = []claim.Span{span}
			stops[n] = append(all, fault)
		}
		s := &stops[n][len(stops[n])-1]
		s.Lines = append(s.Lines, b.Refs[0])
		if b.announced {
			s.Cause, s.Kind, s.Basis, s.Candidates = report.CauseShutdown, claim.ShutDown, claim.Stated, nil
			if f.Reported(roster.None, n, leavesByGossip).Within(b.First, b.Last).First() != nil {
				s.Kind = claim.LeftCluster // The node left the cluster, but its process may still run.
			}
		}
		was := &s.Spans[0]
		knowsMoreOfEnd := !b.Open || b.Until > was.To.At
		if was.Open && knowsMoreOfEnd {
			was.To, was.Open = span.To, span.Open
		}
	}
	for _, n := range sorting.Sorted(maps.Keys(stops)) {
		for _, s := range stops[n] {
			f.addAbsent(n, s.From()-threshold.TooLate, s.To())
			f.add(s, n)
		}
	}
}
