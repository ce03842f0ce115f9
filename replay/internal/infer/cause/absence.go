package cause

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Kudu complains about a peer only while it has a reason to call it, and logs nothing when the peer is back. So a
// server whose own log is missing counts as absent from the first complaint until any log shows that it runs.

// Absence is a time in which a Kudu server could not be reached.
type Absence struct {
	Node           roster.NodeIndex
	corrected.Span // To is timeline.Forever if the logs show no end.
	// Known is the last moment at which the server is known to have been absent. Between Known and To it may have
	// returned without any log showing it.
	Known corrected.Time
	Ended bool // The server's machine closed or refused connections, so its process was gone.
	// Reconnected means that only a message from or to the server dates its return, so it may have been back before To.
	Reconnected bool
	// LastFailed is the time of the last call that is known to have failed. It is set only if Reconnected is true.
	LastFailed corrected.Time
}

// failedCalls is a series of failed calls to one node, with no sign of life from the node in between.
type failedCalls struct {
	lines evidence.Series
	begun corrected.Time // The first unanswered call was made at this time.
	ended bool           // The first connection was closed or refused, so the process was gone.
	ran   bool           // The node is known to have run before these calls.
	back  *timeline.Fact // This is the node's next sign of life, or nil if there is none.
}

// absences finds Kudu servers that were down or unreachable at times that their own logs do not cover. The evidence is
// in the logs of their callers:
//
//	Client connection negotiation failed: client connection to …: connect: Connection refused (error 111)
func (f *finder) absences() {
	absent := spansOf(f.absent)
	for n, p := range roster.ByNode(f.Roster.Nodes) {
		if !p.OfKudu() {
			continue
		}
		for _, c := range f.uncoveredCalls(n, absent) {
			_, explained := absent[n].Open(c.lines.Last().At, c.lines[0].At)
			if !explained && f.showAbsence(n, c) {
				f.addAbsence(n, c, absent)
			}
		}
	}
}

// silences finds Kudu servers that neither answered nor logged for a while, where no other fault explains that. Their
// callers log:
//
//	RPC RequestConsensusVote timed out after 1.829s (ON_OUTBOUND_QUEUE)
func (f *finder) silences() {
	absent := spansOf(f.absent)
	for n, p := range roster.ByNode(f.Roster.Nodes) {
		if !p.OfKudu() {
			continue
		}
		for _, c := range f.failedCallsIn(f.About(n).Within(f.First(n), f.Last(n)), f.First(n), absent) {
			during := corrected.Span{From: c.begun + threshold.TooLate, To: c.lines.Last().At}
			explains := func(other Fault) bool {
				return other.Shares(claim.Nodes{n}) && other.Span().Overlaps(c.begun, during.To)
			}
			wrote := f.Own(n).After(during.To).First()
			wroteFirst := wrote != nil && (c.back == nil || wrote.At < c.back.At)
			if wroteFirst {
				c.back = wrote
			}
			start, started := f.Start(n, c.begun)
			// A starting server accepts connections before it answers calls.
			starting := started && f.Own(n).Within(start, c.begun).Find(inRaft) == nil
			silent := !c.ended && c.back != nil && !f.Wrote(n, during) && f.covered(n, during)
			if !silent || starting || !f.showAbsence(n, c) {
				continue
			}
			if !slices.ContainsFunc(f.Faults, explains) && !slices.ContainsFunc(f.out.faults, explains) {
				f.addAbsence(n, c, absent)
			}
		}
	}
}

func inRaft(l *timeline.Fact) bool { return l.Kind == text.RoleIs }

// uncoveredCalls returns the calls to a node that failed before its log begins, or after it ends.
func (f *finder) uncoveredCalls(n roster.NodeIndex, absent []timeline.Spans) []*failedCalls {
	if !f.FullLog(n) {
		return f.failedCallsIn(f.About(n), evidence.Dawn, absent)
	}
	before := f.failedCallsIn(f.About(n).Before(f.First(n)), evidence.Dawn, absent)
	if last := len(before) - 1; last >= 0 && before[last].back == nil {
		before[last].back = f.Own(n).From(f.First(n)).First()
		if before[last].back == nil {
			before = before[:last]
		}
	}
	return append(before, f.failedCallsIn(f.About(n).After(f.Last(n)), f.Last(n), absent)...)
}

// failedCallsIn finds the series of failed calls to one node in the lines that its peers logged about it. A sign of
// life from the node ends a series. The argument lastSeen is when the node was last known to run before those lines.
func (f *finder) failedCallsIn(lines evidence.Series, lastSeen corrected.Time, absent []timeline.Spans) (all []*failedCalls) {
	var open *failedCalls
	for _, l := range lines {
		// Skip two kinds of unreliable callers. One that has just resumed from a pause reports failures that are out of
		// date. One whose log has only warnings would never show that the peer came back.
		_, woke := absent[l.Node].Open(l.At, l.Began()-threshold.PromptRead)
		if !l.Says(l.Kind) || f.Filtered(l.Node) {
			continue
		}
		if woke && !roster.Registers(l.Statement) {
			continue
		}
		if timedOut(l) && f.wasCutOffItself(l) {
			continue
		}
		closed := l.Kind == text.HangsUp || evidence.HangsUp(l) || evidence.Refused(l)
		switch {
		case f.ShowsUp(l):
			if open != nil {
				open.back = l
			}
			open, lastSeen = nil, l.At
		case closed, timedOut(l):
			onlyOldHangUps := open != nil && open.isOnlyHangUp() && l.At.Sub(open.lines.Last().At) > sameCutWindow
			if open == nil || onlyOldHangUps {
				open = &failedCalls{begun: l.At, ended: closed, ran: lastSeen != evidence.Dawn}
				all = append(all, open)
			}
			open.lines = append(open.lines, l)
			if !open.ended {
				open.begun = max(lastSeen, min(open.begun, f.firstUnanswered(l, lastSeen)))
			}
		}
	}
	return all
}

func timedOut(l *timeline.Fact) bool {
	switch l.Statement.Reason {
	case text.ReasonConnectTimeout, text.ReasonReplyTimeout, text.ReasonSilentProcess, text.ReasonNotConnected:
		return l.Kind == text.Unreachable
	}
	return l.Kind == text.PeerSilent
}

// isOnlyHangUp reports whether the peer only closed connections, and no call failed. That proves nothing, because a
// running server also closes idle connections.
func (c *failedCalls) isOnlyHangUp() bool {
	return c.lines.Find(func(l *timeline.Fact) bool { return l.Kind != text.HangsUp }) == nil
}

// firstUnanswered estimates when a peer stopped answering, from a call that timed out. If a follower had just
// campaigned because it missed that peer, the peer fell silent about one election timeout before the campaign.
func (f *finder) firstUnanswered(l *timeline.Fact, lastSeen corrected.Time) corrected.Time {
	called := l.Began()
	campaign := f.Reported(roster.None, l.Peer, evidence.Campaigning).Within(max(lastSeen, called-sameMoment), l.At).First()
	if campaign == nil {
		return called
	}
	return min(called, campaign.At.Add(f.Timers(l.Peer).Heartbeat-f.Timeout(campaign.Node)))
}

// showAbsence reports whether failed calls prove that a node was absent. They do not if the cluster was still starting,
// if the node was only briefly busy, if the caller itself was cut off, or if others reached the node.
func (f *finder) showAbsence(n roster.NodeIndex, c *failedCalls) bool {
	first, until := c.lines[0], cmp.Or(c.back, c.lines.Last()).At
	if c.isOnlyHangUp() || f.Removal(n, first.At) != nil {
		return false
	}
	if c.ended {
		wasMember := f.Node(n).Kind == trace.TabletServer || !f.Unstarted(first.Node, first.At-threshold.ClusterRestart)
		hadRun := c.ran || wasMember
		lasted := c.back == nil || until.Sub(first.At) >= threshold.PromptRead
		return hadRun && lasted
	}
	severalCallers := c.lines.Find(func(l *timeline.Fact) bool { return l.Node != first.Node }) != nil
	onlyLinkFailed := !severalCallers && f.campaignedMeanwhile(n, c)
	if onlyLinkFailed || f.othersReached(n, c) {
		return false
	}
	if c.back == nil {
		until += threshold.LateReport
	}
	heardOther := f.Own(first.Node).Within(c.begun+sameMoment, until).Find(func(l *timeline.Fact) bool {
		return l.Peer != roster.None && l.Peer != n && f.ShowsUp(l)
	}) != nil
	missedOther := f.Own(first.Node).Within(c.begun, until).Find(func(l *timeline.Fact) bool {
		return l.Peer != n && timedOut(l)
	}) != nil
	callerWasConnected := severalCallers || heardOther || !missedOther
	return callerWasConnected && c.lines.Last().At.Sub(c.begun) >= f.Timers(n).Negotiation
}

// campaignedMeanwhile reports whether server n sent a vote request to a third node while one peer's calls to n went
// unanswered. If so, n was running, and probably only its link to that peer had failed.
func (f *finder) campaignedMeanwhile(n roster.NodeIndex, c *failedCalls) bool {
	first := c.lines[0]
	requests := f.Reported(roster.None, n, voteRequests).Within(f.firstUnanswered(first, evidence.Dawn), first.At)
	atThirdNode := func(l *timeline.Fact) bool { return l.Node != first.Node }
	return requests.Find(atThirdNode) != nil && c.back != nil && atThirdNode(c.back)
}

func (f *finder) addAbsence(n roster.NodeIndex, c *failedCalls, absent []timeline.Spans) {
	a := Absence{Node: n, Span: corrected.Span{From: c.begun, To: timeline.Forever}, Known: c.lines.Last().At, Ended: c.ended}
	witnessWasAway := false
	if c.back != nil {
		a.To = c.back.At
		if f.endsWithReconnection(n, c) {
			a.Reconnected, a.LastFailed = true, c.lastFailed()
		}
		_, witnessWasAway = absent[c.back.Node].Open(a.To, max(a.Known, a.To-threshold.ClusterRestart))
	}
	returnVisible := f.wouldShowReturn(a) && !witnessWasAway
	if returnVisible || a.To.Sub(a.Known) < sameMoment {
		a.Known = a.To
	}
	f.out.absences = append(f.out.absences, a)
	f.addAbsent(n, a.From-threshold.TooLate, a.To)

	fault := f.lost(n, a.From, nil)
	if preparation, prepared := f.Prepared(n, corrected.Span{From: a.From, To: a.From}); prepared && c.ended {
		says := claim.New(claim.StoppedAsPrepared).By(preparation.Lines[0]).Known(claim.Inferred)
		fault = Fault{Claim: says, Cause: report.CauseShutdown}
	} else if !c.ended {
		fault.Kind = claim.StoppedAnswering
		fault.Candidates = claim.Causes{report.CausePause, report.CausePartition}
		if c.back == nil || c.lines.Find(evidence.Refused) != nil || roster.Registers(c.back.Statement) {
			// If the whole machine crashes, calls time out instead of being refused.
			fault.Candidates = append(fault.Candidates, report.CauseCrash)
		}
	}
	span := claim.Unended(claim.Moment{At: a.From, Bound: f.boundOfBeginning(c, absent)}, c.lines.Last().At)
	fault.Claim = fault.By(c.lines[0].Ref)
	if c.back != nil {
		span.Open = false
		fault.Claim = fault.By(c.back.Ref)
		if a.Known == a.To {
			var lasted claim.Value
			span.To, lasted = endOfAbsence(a, span.From.Bound)
			fault.Claim = fault.With("lasted", lasted)
		}
	}
	fault.Claim, fault.Holds = fault.Over(span), a.Known == a.To
	f.add(fault, n)
}

// endsWithReconnection reports whether only a message that got through shows that a server was back. A new process may
// run for a long time before a peer logs anything about it, and a network may heal long before TCP next retries.
func (f *finder) endsWithReconnection(n roster.NodeIndex, c *failedCalls) bool {
	heardByPeer := c.back.Node != n
	heardPeer := !c.ended && c.back.Peer != roster.None && f.ShowsUp(c.back)
	return heardByPeer || heardPeer
}

// lastFailed returns the last time at which the calls show that the server was absent. For a call that timed out, that
// is when it was made, because the network may have healed while the caller waited.
func (c *failedCalls) lastFailed() corrected.Time {
	last := c.lines.Last()
	if timedOut(last) {
		return max(c.begun, last.Began())
	}
	return last.At
}

// endOfAbsence returns when a server was back, and how long it had been absent. The duration is nil if the two ends of the
// absence say all that is known.
func endOfAbsence(a Absence, began claim.Bound) (claim.Moment, claim.Value) {
	if a.Reconnected {
		return claim.Moment{At: a.To, Bound: claim.Upper}, claim.AtLeast(a.LastFailed.Sub(a.From))
	}
	whole, noticedAtOnce := a.To.Sub(a.From), began == claim.Noticed
	// The start and the end are both noticed a little late, so the errors roughly cancel.
	return claim.Moment{At: a.To, Bound: claim.About}, claim.If(noticedAtOnce, claim.Length{US: whole, Bound: claim.About})
}

// boundOfBeginning says how closely the first failed call marks the start of an absence. It gives only an upper bound
// if the caller rarely calls, or had been down itself.
func (f *finder) boundOfBeginning(c *failedCalls, absent []timeline.Spans) claim.Bound {
	first := c.lines[0]
	_, wasAway := absent[first.Node].Open(c.begun, c.begun-threshold.ClusterRestart)
	couldNotCall := first.Kind != text.HangsUp && wasAway
	if f.seldomMade(first) || couldNotCall {
		return claim.Upper
	}
	return claim.Noticed
}

// seldomMade reports whether a failed call went from a master to a tablet server. Masters make such calls only rarely.
func (f *finder) seldomMade(call *timeline.Fact) bool {
	return call.Kind != text.HangsUp && f.Node(call.Node).Kind == trace.Master && f.Node(call.Peer).Kind == trace.TabletServer
}

// wouldShowReturn reports whether a server can be assumed to have stayed absent after the last failed call to it. That
// is safe if some log would have shown the server's return, or if it was too early for callers to log the failure
// again.
func (f *finder) wouldShowReturn(a Absence) bool {
	quiet := min(a.To, f.End(a.Node)).Sub(a.Known)
	if a.Ended {
		return f.WouldShowRestart(a.Node) || quiet < 3*f.Timers(a.Node).FailureRepeat
	}
	if f.FullLog(a.Node) && a.To == timeline.Forever {
		return true
	}
	return slices.ContainsFunc(f.Peers(a.Node), f.FullLog) && quiet < threshold.LateReport
}

// cutOffServers records in f.Absences that the tablet servers on the smaller side of a partition were unreachable.
func (f *accumulator) cutOffServers() {
	for i := range f.Faults {
		fault := &f.Faults[i]
		if fault.Role != Explains || fault.Injected || fault.Cause != report.CausePartition {
			continue
		}
		for _, n := range fault.Nodes {
			for _, s := range fault.Spans {
				if f.Node(n).Kind == trace.TabletServer {
					f.Absences = append(f.Absences, f.absenceInCut(n, s))
				}
			}
		}
	}
}

// absenceInCut returns the time in which a server was cut off. If no message is known to have got through again, the
// server is not back just because the complaints about it end.
func (f *accumulator) absenceInCut(n roster.NodeIndex, cut claim.Span) Absence {
	a := Absence{Node: n, Span: corrected.Span{From: cut.From.At, To: cut.To.At}, Known: cut.To.At}
	if cut.Open {
		a.To = timeline.Forever
		if f.End(n).Sub(cut.To.At) < threshold.CauseEstimate {
			a.Known = a.To
		}
	}
	return a
}
