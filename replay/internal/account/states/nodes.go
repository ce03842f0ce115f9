package states

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// The marks that say whether a node took part.

// between returns a time that is open if it has no end, or none within the logs.
func (c *cluster) between(from, to corrected.Time) claim.Span {
	span := claim.Between(from, to)
	span.Open = to > c.end
	return span
}

// markLogs marks the time in which a node's own log would show a fault.
func (c *cluster) markLogs() {
	for _, n := range c.Members {
		logs := c.Evidence.Coverage(n)
		if logs.Level == coverage.NoLines {
			continue
		}
		from := max(logs.Reach.From, c.Extent.From)
		if c.Evidence.Unstarted(n, logs.Lines.From-1) {
			from = logs.Lines.From
		}
		c.add(n, Interval{Span: c.between(min(from, logs.Lines.From), max(logs.Reach.To, logs.Lines.To)+1), State: report.StateServing})
		for _, hole := range logs.Holes {
			if hole.Sign != coverage.NoWriter {
				c.add(n, Interval{Span: c.between(hole.From, hole.To), State: report.StateUnknown})
			}
		}
	}
}

// stateIn returns the state of a node that has a fault, empty if it goes on taking part.
func stateIn(f *cause.Fault) report.NodeState {
	switch f.Kind {
	case claim.LostContact, claim.CameBackElsewhere, claim.Stopped, claim.EndedAfterError, claim.Exited, claim.FailedToStart:
		return report.StateDown
	case claim.StoppedAnswering, claim.NeverAnswered, claim.DidNotAnswer, claim.Silent, claim.DiskPolicy:
		return report.StateSilent
	case claim.Sealed, claim.SealedAfterStart, claim.CameBackEmpty: // see markMembership
		return ""
	}
	switch f.Cause {
	case report.CauseCrash, report.CauseShutdown:
		return report.StateDown
	case report.CausePause:
		return report.StateHung
	case report.CausePartition:
		return report.StateCutOff
	}
	return ""
}

// troubled returns the nodes that a fault hinders without stopping them. An outage tells of the others.
func troubled(f *cause.Fault) claim.Nodes {
	switch {
	case f.Role == cause.Noted, f.Cause == report.CauseMaintenance, f.Cause == report.CauseShutdown, f.Kind == claim.CameBackEmpty,
		isAlarm(f):
		return nil
	case f.Cause == report.CauseError: // the others are those that the error is about
		return f.Nodes[:min(1, len(f.Nodes))]
	}
	return f.Nodes
}

func (c *cluster) markFaults() {
	for i := range c.faults {
		f := &c.faults[i]
		known := Interval{State: stateIn(f), Inferred: f.Basis != claim.Stated, Lines: f.Lines}
		nodes := f.Had()
		if known.State == "" {
			known.Trouble, nodes = f.Cause, troubled(f)
		}
		for _, n := range nodes {
			if int(n) >= len(c.Evidence.Roster.Nodes) { // only a nemesis names it
				continue
			}
			for _, span := range f.Spans {
				known.Span, known.Open = span, false
				c.add(n, known)
			}
			if f.Kind == claim.StoppedAnswering {
				c.markUnnoticed(f, n)
			}
			if c.Evidence.Node(n).End == nil { // else see markProcesses
				c.markAfter(f, n, known)
			}
		}
	}
}

// markUnnoticed marks the time before the first complaint about a node in which it may have been silent already: since
// its last line, for as long as a call may wait.
func (c *cluster) markUnnoticed(f *cause.Fault, n roster.NodeIndex) {
	from := f.From() - threshold.LateReport
	if last := c.Evidence.Own(n).Until(f.From()).Last(); last != nil {
		from = max(from, last.At)
	}
	c.add(n, Interval{Span: claim.Between(from, f.From()), State: report.StateUnknown})
}

// markAfter marks the time from the last sign of a fault that has no end in the logs.
func (c *cluster) markAfter(f *cause.Fault, n roster.NodeIndex, known Interval) {
	known.Span = claim.Unended(f.Span().To, c.end)
	switch {
	case f.Kind == claim.DiskPolicy && c.heldDown(n):
		known.State = report.StateDown
	case !f.Span().Open:
		return
	case f.Cause == report.CausePartition && !f.Injected && (c.heldDown(n) || c.end.Sub(f.To()) < threshold.CauseEstimate):
	case c.showsLifeAfter(f, n), !mayLast(f):
		return
	case !c.lasts(f, n):
		known = Interval{Span: known.Span, State: report.StateUnknown, missed: true}
	}
	c.add(n, known)
}

func mayLast(f *cause.Fault) bool {
	return slices.Contains([]claim.Kind{
		claim.LostContact, claim.ShutDown, claim.HandedOverAndStopped, claim.StoppedAsPrepared, claim.MessagesLost,
		claim.StoppedAnswering, claim.NeverAnswered, claim.DidNotAnswer, claim.Paused, claim.Silent,
	}, f.Kind)
}

func (c *cluster) showsLifeAfter(f *cause.Fault, n roster.NodeIndex) bool {
	since := corrected.Span{From: f.From() + threshold.ShutdownTime, To: c.end}
	heard := c.Evidence.About(n).After(f.To()).Find(c.Evidence.ShowsUp) != nil
	return heard || c.Evidence.Wrote(n, since) && f.Kind != claim.Paused
}

// lasts reports whether some log would show it if a node had come back from a fault.
func (c *cluster) lasts(f *cause.Fault, n roster.NodeIndex) bool {
	stillMissed := !c.ofKudu() && c.end.Sub(f.To()) < threshold.ShutdownTime && c.missedLately(n)
	omitted := c.Evidence.AnyOmits(n, corrected.Span{From: f.To(), To: c.end}) && !c.heldDown(n)
	return f.Kind != claim.MessagesLost && (f.Holds || stillMissed) && !omitted
}

// markProcesses marks the times between processes, which are no faults if they were planned, and after the last one.
func (c *cluster) markProcesses() {
	for _, s := range c.Causes.Stops {
		if c.Evidence.Node(s.Node).Cluster == c.number && !s.Span.Open {
			c.add(s.Node, Interval{Span: s.Span, State: report.StateDown, Inferred: !s.Process.Stopped && s.Process.Died == nil})
		}
	}
	for _, n := range c.Members {
		end := c.Evidence.Node(n).End
		if end == nil {
			continue
		}
		after := Interval{Span: claim.Unended(claim.At(end.At), c.end), State: report.StateDown}
		after.Inferred = !end.Stopped && end.Died == nil
		switch {
		case end.Drained:
			after.State = report.StateSilent
		case c.mayBeBackUnseen(n, end):
			after = Interval{Span: after.Span, State: report.StateUnknown, missed: true}
		}
		c.add(n, after)
	}
}

// mayBeBackUnseen reports whether a node that ended may have started again in lines that are missing.
func (c *cluster) mayBeBackUnseen(n roster.NodeIndex, end *roster.ProcessEnd) bool {
	since := corrected.Span{From: end.At, To: c.end}
	if c.Evidence.Coverage(n).Omits(since) {
		return true
	}
	if c.Evidence.AnyOmits(n, since) {
		return c.Evidence.About(n).From(c.end-threshold.CauseEstimate).Find(timeline.MissesPeer) == nil
	}
	return c.Evidence.Filtered(n) && c.end.Sub(end.At) > threshold.ShutdownTime && !c.missedLately(n)
}

// missedLately reports whether others still miss a node when the logs end, or would have logged its return.
func (c *cluster) missedLately(n roster.NodeIndex) bool {
	return c.heldDown(n) || c.Evidence.About(n).From(c.end-threshold.ShutdownTime).Find(timeline.MissesPeer) != nil
}

// heldDown reports whether another member holds a node to be down when the logs end.
func (c *cluster) heldDown(n roster.NodeIndex) bool {
	open := func(v *evidence.PeerView) bool { return v.Down.Peer == n && v.End == evidence.Open }
	return slices.ContainsFunc(c.Members, func(m roster.NodeIndex) bool {
		return c.Evidence.Covers(m, c.end) && slices.ContainsFunc(c.Evidence.PeerViews(m), open)
	})
}

// markMembership marks the times in which a node was sealed, had no vote, or had been removed.
func (c *cluster) markMembership() {
	for _, n := range c.Members {
		for _, seal := range c.Evidence.Seals(n) {
			c.add(n, Interval{Span: c.between(seal.From, seal.To), State: report.StateSealed, Lines: seal.Lines})
		}
		for _, wipe := range c.Evidence.Wipes(n) {
			if c.Evidence.LostVote(n, wipe.At) {
				c.add(n, Interval{Span: c.between(wipe.At, wipe.Votes), State: report.StateNoVote, Inferred: true})
			}
		}
	}
	for _, change := range c.removals() {
		n := change.Nodes[0]
		c.add(n, Interval{Span: c.between(change.From(), c.readmission(n, change.To())), State: report.StateRemoved, Lines: change.Lines})
	}
}

// removals returns the claims that a member was taken out. A member that is told so may be the only one to log it.
func (c *cluster) removals() (all claim.Claims) {
	for i := range c.Findings {
		f := &c.Findings[i]
		removes := f.Claim.Kind == claim.TakenOut || f.Claim.Kind == claim.Removed
		if removes && f.Cluster == c.number {
			all = append(all, f.Claim)
		}
	}
	return all
}

// readmission returns when a node that had been removed was added again, Forever if it was not.
func (c *cluster) readmission(n roster.NodeIndex, removed corrected.Time) corrected.Time {
	for i := range c.Findings {
		says := &c.Findings[i].Claim
		adds := says.Kind == claim.Added || says.Kind == claim.AddedAsLearner
		if adds && says.Nodes[0] == n && says.To() > removed {
			return max(removed, says.From())
		}
	}
	// The line that added it may be in no log, but the others talk only to members.
	back := c.Evidence.About(n).After(removed + threshold.ShutdownTime).Find(c.Evidence.ShowsUp)
	if back == nil {
		return timeline.Forever
	}
	return back.At
}
