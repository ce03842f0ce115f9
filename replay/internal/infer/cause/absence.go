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

// Kudu complains of a peer only while it has a reason to call it, and has no line for one that is back. So a node
// without a log of that time is absent from the first complaint of anybody, until any log shows a sign of it.

// Absence is a time in which a node of Kudu took no part.
type Absence struct {
	Node           roster.NodeIndex
	corrected.Span // To is Forever if the logs show no end
	// Known is until when it is known to have lasted. From then until To, no log would show that the node is back.
	Known corrected.Time
	Ended bool // its machine closed or refused connections, so its process was gone
}

// failedCalls are the failed calls to a node between two signs of it.
type failedCalls struct {
	lines evidence.Series
	begun corrected.Time // when the first call was made that got no answer
	ended bool           // see Absence
	ran   bool           // there was a sign before
	back  *timeline.Fact // the next sign, nil if there is none
}

// absences finds the faults of Kudu's nodes in the times that their own logs do not cover.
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

// silences finds the nodes of Kudu that neither answered nor wrote for a while, where no other fault explains that.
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
			if wrote := f.Own(n).After(during.To).First(); wrote != nil && (c.back == nil || wrote.At < c.back.At) {
				c.back = wrote
			}
			start, started := f.Start(n, c.begun)
			starting := started && f.Own(n).Within(start, c.begun).Find(inRaft) == nil // it listens before it serves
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

// failedCallsIn divides what others write of a node. Sign is when it was last known to run before that.
func (f *finder) failedCallsIn(lines evidence.Series, sign corrected.Time, absent []timeline.Spans) (all []*failedCalls) {
	var open *failedCalls
	for _, l := range lines {
		// What a node writes as it wakes tells of the past, and warnings alone would not show a return.
		_, woke := absent[l.Node].Open(l.At, l.Began()-threshold.PromptRead)
		if !l.Says(l.Kind) || f.Filtered(l.Node) || woke && !roster.Registers(l.Statement) {
			continue
		}
		closed := l.Kind == text.HangsUp || evidence.HangsUp(l) || evidence.Refused(l)
		switch {
		case f.ShowsUp(l):
			if open != nil {
				open.back = l
			}
			open, sign = nil, l.At
		case closed, timedOut(l):
			if open == nil || open.isOnlyHangUp() && l.At.Sub(open.lines.Last().At) > noticed {
				open = &failedCalls{begun: l.At, ended: closed, ran: sign != evidence.Dawn}
				all = append(all, open)
			}
			open.lines = append(open.lines, l)
			if !open.ended {
				open.begun = max(sign, min(open.begun, f.firstUnanswered(l, sign)))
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

// isOnlyHangUp reports whether no call has failed. A server that runs closes idle connections too.
func (c *failedCalls) isOnlyHangUp() bool {
	return c.lines.Find(func(l *timeline.Fact) bool { return l.Kind != text.HangsUp }) == nil
}

// firstUnanswered returns since when a peer had not answered, by a call that timed out and the campaign that made it.
func (f *finder) firstUnanswered(l *timeline.Fact, sign corrected.Time) corrected.Time {
	called := l.Began()
	campaign := f.Reported(roster.None, l.Peer, evidence.Campaigning).Within(max(sign, called-together), l.At).First()
	if campaign == nil {
		return called
	}
	return min(called, campaign.At.Add(f.Timers(l.Peer).Heartbeat-f.Timeout(campaign.Node)))
}

// showAbsence reports whether some complaints are more than a cluster's start, a busy moment, or the caller's own cut.
func (f *finder) showAbsence(n roster.NodeIndex, c *failedCalls) bool {
	first, until := c.lines[0], cmp.Or(c.back, c.lines.Last()).At
	if c.isOnlyHangUp() || f.Removal(n, first.At) != nil {
		return false
	}
	if c.ended {
		wasMember := f.Node(n).Kind == trace.TabletServer || !f.Unstarted(first.Node, first.At-threshold.ClusterRestart)
		return (c.ran || wasMember) && (c.back == nil || until.Sub(first.At) >= threshold.PromptRead)
	}
	severalCallers := c.lines.Find(func(l *timeline.Fact) bool { return l.Node != first.Node }) != nil
	if c.back == nil {
		until += threshold.LateReport
	}
	heardOther := f.Own(first.Node).Within(c.begun+together, until).Find(func(l *timeline.Fact) bool {
		return l.Peer != roster.None && l.Peer != n && f.ShowsUp(l)
	}) != nil
	missedOther := f.Own(first.Node).Within(c.begun, until).Find(func(l *timeline.Fact) bool {
		return l.Peer != n && timedOut(l)
	}) != nil
	return (severalCallers || heardOther || !missedOther) && c.lines.Last().At.Sub(c.begun) >= f.Timers(n).Negotiation
}

func (f *finder) addAbsence(n roster.NodeIndex, c *failedCalls, absent []timeline.Spans) {
	a := Absence{Node: n, Span: corrected.Span{From: c.begun, To: timeline.Forever}, Known: c.lines.Last().At, Ended: c.ended}
	witnessWasAway := false
	if c.back != nil {
		a.To = c.back.At
		_, witnessWasAway = absent[c.back.Node].Open(a.To, max(a.Known, a.To-threshold.ClusterRestart))
	}
	if f.wouldShowReturn(a) && !witnessWasAway || a.To.Sub(a.Known) < together {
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
			fault.Candidates = append(fault.Candidates, report.CauseCrash) // of its machine
		}
	}
	span := claim.Unended(claim.Moment{At: a.From, Bound: f.boundOfBeginning(c, absent)}, c.lines.Last().At)
	fault.Claim = fault.By(c.lines[0].Ref)
	if c.back != nil {
		span.Open = false
		fault.Claim = fault.By(c.back.Ref)
		if a.Known == a.To {
			span.To = claim.Moment{At: a.To, Bound: claim.About}
			lasted := claim.Length{US: a.To.Sub(a.From), Bound: claim.About} // both ends are noticed a little late
			fault.Claim = fault.With("lasted", claim.If(span.From.Bound == claim.Noticed, lasted))
		}
	}
	fault.Claim, fault.Holds = fault.Over(span), a.Known == a.To
	f.add(fault, n)
}

// boundOfBeginning says whether a node was missed at once. A node that was away itself has not called at all.
func (f *finder) boundOfBeginning(c *failedCalls, absent []timeline.Spans) claim.Bound {
	first := c.lines[0]
	_, wasAway := absent[first.Node].Open(c.begun, c.begun-threshold.ClusterRestart)
	if f.seldomMade(first) || first.Kind != text.HangsUp && wasAway {
		return claim.Upper
	}
	return claim.Noticed
}

// seldomMade reports whether a failed call is a master's to a tablet server, which it calls only now and then.
func (f *finder) seldomMade(call *timeline.Fact) bool {
	return call.Kind != text.HangsUp && f.Node(call.Node).Kind == trace.Master && f.Node(call.Peer).Kind == trace.TabletServer
}

// wouldShowReturn reports whether an absence lasted from its last complaint to its end: a line would show the node's
// return, or the next complaint was not yet due.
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

// cutOffServers adds the absences of tablet servers that ran, and were cut off from the others.
func (f *known) cutOffServers() {
	for i := range f.Faults {
		fault := &f.Faults[i]
		if fault.Role != Explains || fault.Injected || fault.Cause != report.CausePartition {
			continue
		}
		for _, n := range fault.Nodes {
			for _, s := range fault.Spans {
				if f.Node(n).Kind == trace.TabletServer {
					f.Absences = append(f.Absences, Absence{Node: n, Span: corrected.Span{From: s.From.At, To: s.To.At}, Known: s.To.At})
				}
			}
		}
	}
}
