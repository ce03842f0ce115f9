package states

import (
	"slices"

	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/support"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// This file marks the intervals in which each node was serving, faulty, down or not a member.

// between returns the span between two times, and marks it as open if it extends beyond the end of the logs.
func (c *cluster) between(from, to corrected.Time) claim.Span {
	span := claim.Between(from, to)
	span.Open = to > c.end
	return span
}

// markLogs marks each node as serving for the time that its own log covers, and as unknown where lines are missing. The
// marks for faults override both.
func (c *cluster) markLogs() {
	for _, n := range c.Members {
		for _, times := range c.Evidence.Disorders(c.number) {
			c.add(n, Interval{Span: c.between(times.From, times.To+1), Condition: chronicle.Unknown, outOfOrder: true})
		}
		logs := c.Evidence.Coverage(n)
		if logs.Level == coverage.NoLines {
			continue
		}
		// Only a log that begins with its process is likely to be a whole file, whose silence means that nothing happened.
		reach := logs.Reach
		if _, hasStart := c.Evidence.Start(n, logs.Lines.To); !hasStart {
			reach = corrected.Span{From: logs.Lines.From - threshold.CauseEstimate, To: logs.Lines.To + threshold.CauseEstimate}
		}
		from := max(reach.From, c.Extent.From)
		if c.Evidence.Unstarted(n, logs.Lines.From-1) {
			from = logs.Lines.From
		}
		covered := c.between(min(from, logs.Lines.From), max(min(reach.To, logs.Reach.To), logs.Lines.To)+1)
		c.add(n, Interval{Span: covered, Condition: chronicle.Runs})
		for _, hole := range logs.Holes {
			if hole.Sign != coverage.NoWriter {
				c.add(n, Interval{Span: c.between(hole.From, hole.To), Condition: chronicle.Unknown})
			}
		}
	}
}

// conditionIn returns the state into which a fault puts a node, or "" if the fault does not change the node's state.
func conditionIn(f *cause.Fault) chronicle.Condition {
	switch f.Kind {
	case claim.LostContact, claim.CameBackElsewhere, claim.Stopped, claim.EndedAfterError, claim.Exited,
		claim.FailedToStart, claim.Restarted, claim.RestartedUnlogged, claim.ProcessMissing:
		return chronicle.Down
	case claim.StoppedAnswering, claim.NeverAnswered, claim.DidNotAnswer, claim.Silent, claim.DiskPolicy:
		return chronicle.Silent
	case claim.AddedBeforeItRan:
		return chronicle.NotStarted
	case claim.Sealed, claim.SealedAfterStart, claim.CameBackEmpty: // markMembership marks sealed and wiped nodes.
		return ""
	}
	switch f.Cause {
	case report.CauseCrash, report.CauseShutdown:
		return chronicle.Down
	case report.CausePause:
		return chronicle.Paused
	case report.CausePartition:
		return chronicle.CutOff
	}
	return ""
}

// troubles has the conditions for the faults that hinder a node without stopping it.
var troubles = map[report.CauseKind]chronicle.Condition{
	report.CauseSlowDisk: chronicle.SlowDisk,
	report.CauseError:    chronicle.LogsError,
	report.CauseUnknown:  chronicle.UnknownFault,
}

// troubled returns the nodes that a fault hinders without stopping them. It returns nil for faults that are shown in
// another way, such as an etcd alarm, which is an outage of the whole cluster.
func troubled(f *cause.Fault) claim.Nodes {
	switch {
	case f.Role == cause.Noted, f.Cause == report.CauseMaintenance, f.Cause == report.CauseShutdown:
		return nil
	case f.Value("unreached") != nil && f.IsOfNetwork(): // markUnreached marks each node for its own time.
		return nil
	case f.Kind == claim.CameBackEmpty, f.Kind == claim.NotInConfiguration, f.Kind == claim.ChangeRefused, isAlarm(f):
		return nil
	case f.Kind == claim.DifferentClusters: // The lines do not show which of the two is misconfigured.
		return f.Nodes
	case f.Cause == report.CauseError: // The first node logged the error. The other nodes are only mentioned in it.
		return f.Nodes[:min(1, len(f.Nodes))]
	}
	return f.Nodes
}

func (c *cluster) markFaults() {
	for i := range c.faults {
		f := &c.faults[i]
		toldByPeers := f.Kind == claim.LostContact || f.Kind == claim.ProcessMissing
		known := Interval{Condition: conditionIn(f), Inferred: f.Basis != claim.Stated || toldByPeers, Lines: f.Lines, fault: c.whole[i]}
		nodes := f.Had()
		if known.Condition == "" {
			known.Trouble, known.badLink, nodes = troubles[f.Cause], f.Cause == report.CauseLink, troubled(f)
		}
		// The lines show that a process ended even if they do not confirm how.
		isGuess := f.Unconfirmed && known.Condition != chronicle.Down
		// Lost contact does not show which node had a fault. If only one end shows it, there may have been none.
		if f.IsOfNetwork() && f.Cause == report.CauseUnknown {
			if isGuess {
				continue
			}
			isGuess = true
		}
		if isGuess {
			known = Interval{Condition: chronicle.Unknown}
		}
		for _, n := range nodes {
			// This node is in no server log. Only Jepsen's fault injector names it.
			if int(n) >= len(c.Evidence.Roster.Nodes) {
				continue
			}
			for _, span := range f.Spans {
				if known.Condition == chronicle.Down && c.endedUnseen(n, span) {
					continue // The method markProcesses marks this time as unknown.
				}
				if known.Condition == chronicle.CutOff {
					span = c.untilLastComplaint(n, span, f.LastComplaint)
				}
				if first := c.Evidence.First(n); known.Condition == chronicle.NotStarted && c.Evidence.Node(n).HasLines && first < span.To.At {
					c.add(n, Interval{Span: claim.Span{From: claim.At(first), To: span.To, Open: span.Open}, Condition: chronicle.Starting})
					span = claim.Between(span.From.At, first)
				}
				known.Span, known.Open = span, false
				c.add(n, known)
				if known.Condition == chronicle.CutOff && len(nodes) > 1 && !span.Open {
					c.markUntilHeard(n, span.To)
				}
			}
			if f.Kind == claim.StoppedAnswering {
				c.markUnnoticed(f, n)
			}
			// If the node is known to have stopped for good, the method markProcesses records its final state instead.
			if c.Evidence.Node(n).End == nil && !isGuess {
				c.markAfter(f, n, known)
			}
		}
	}
}

// markUntilHeard marks a node that was cut off together with others, if it stays silent when the first of those is back.
func (c *cluster) markUntilHeard(n roster.NodeIndex, healed claim.Moment) {
	since := healed.At - threshold.PromptRead
	silence := claim.Unended(healed, c.end)
	for _, sign := range []*timeline.Fact{c.Evidence.About(n).From(since).Find(c.Evidence.ShowsUp), c.Evidence.Own(n).From(since).First()} {
		if sign != nil && sign.At <= silence.To.At {
			silence = claim.Span{From: healed, To: claim.At(sign.At)}
		}
	}
	complaint := c.Evidence.About(n).Within(healed.At+betweenComplaints/2, silence.To.At).Find(timeline.MissesPeer)
	switch {
	case complaint != nil:
		c.add(n, Interval{Span: silence, Condition: chronicle.Silent, Lines: []logfile.Ref{complaint.Ref}, onlyMissed: true})
	case silence.Open || silence.To.At.Sub(healed.At) > betweenComplaints:
		c.add(n, Interval{Span: silence, Condition: chronicle.Unknown, mayBeBack: true})
	}
}

// markUnreached marks the times in which most peers failed to reach a node. If the witnesses may be the ones that were
// cut off, the state of both sides is unknown.
func (c *cluster) markUnreached() {
	for _, u := range c.Causes.Unreached {
		if c.Evidence.Node(u.Node).Cluster != c.number {
			continue
		}
		span := u.Span
		span.Open = c.stillUnreached(u)
		if u.OneSided && c.lacksRunningMajority(span.From.At) { // That explains why a leader steps down, and why nobody wins.
			continue
		}
		if u.OneSided {
			for _, n := range append(claim.Nodes{u.Node}, u.Witnesses...) {
				c.add(n, Interval{Span: span, Condition: chronicle.Unknown})
			}
			continue
		}
		span = c.untilLastComplaint(u.Node, span, u.Last)
		c.add(u.Node, Interval{Span: span, Condition: chronicle.Silent, Lines: u.Lines, onlyMissed: true})
		if u.Span.Open && !span.Open && !c.isHeardAfter(u.Node, u.Span.To.At) {
			c.add(u.Node, Interval{Span: claim.Unended(u.Span.To, c.end), Condition: chronicle.Unknown, mayBeBack: true})
		}
	}
}

// lacksRunningMajority reports whether at least half of the members are known not to run at a time.
func (c *cluster) lacksRunningMajority(at corrected.Time) bool {
	var absent claim.Nodes
	for i := range c.faults {
		f := &c.faults[i]
		if k := conditionIn(f); (k == chronicle.Down || k == chronicle.NotStarted) && !f.Unconfirmed && f.Span().Overlaps(at, at) {
			absent = append(absent, f.Had()...)
		}
	}
	return !c.ofKudu() && 2*len(absent) >= len(c.Members)
}

// betweenComplaints is the longest time after which a node repeats that it cannot reach a peer, in microseconds.
const betweenComplaints = 6_000_000

// untilLastComplaint marks a node's state as unknown from the last complaint about it until it is next heard from, and
// returns the part of its absence that is left.
func (c *cluster) untilLastComplaint(n roster.NodeIndex, absence claim.Span, last corrected.Time) claim.Span {
	if absence.Open || last <= absence.From.At {
		return absence
	}
	back := absence.To
	if heard := c.Evidence.About(n).After(back.At).Find(c.Evidence.ShowsUp); back.Bound == claim.Lower && heard != nil {
		back = claim.Moment{At: min(heard.At, back.At+threshold.LateReport), Bound: claim.Upper}
	} else if back.At.Sub(last) > betweenComplaints {
		absence.To = claim.Moment{At: last, Bound: claim.Lower}
	} else {
		return absence
	}
	c.add(n, Interval{Span: claim.Span{From: absence.To, To: back}, Condition: chronicle.Unknown, mayBeBack: true})
	return absence
}

// stillUnreached reports whether the complaints about a node go on until the logs end.
func (c *cluster) stillUnreached(u cause.Unreached) bool {
	return u.Span.Open && c.end.Sub(u.Span.To.At) < threshold.ShutdownTime
}

func (c *cluster) isHeardAfter(n roster.NodeIndex, at corrected.Time) bool {
	return c.Evidence.About(n).After(at).Find(c.Evidence.ShowsUp) != nil || c.Evidence.Started(n, at, c.end)
}

// endedUnseen reports whether nothing dates the end of a process within the time before its node's next start. No peer
// saw the node, or none missed it and its log may lack its last lines, as a paste does. So it may have run until that start.
func (c *cluster) endedUnseen(n roster.NodeIndex, down claim.Span) bool {
	if down.Open || down.From.Bound != claim.Lower {
		return false
	}
	stop := c.Evidence.StopBefore(n, down.From.At)
	return stop != nil && (!c.Evidence.Coverage(n).HasEnd(stop.Last) || support.Judge{Record: c.Evidence}.Unseen(n, stop))
}

// markUnnoticed marks a node's state as unknown for the time before a peer first reported the node unresponsive. A peer
// notices a hang only when an RPC times out. So the interval reaches back by about one RPC timeout, but not past the
// node's own last line.
func (c *cluster) markUnnoticed(f *cause.Fault, n roster.NodeIndex) {
	from := f.From() - threshold.LateReport
	if last := c.Evidence.Own(n).Until(f.From()).Last(); last != nil {
		from = max(from, last.At)
	}
	c.add(n, Interval{Span: claim.Between(from, f.From()), Condition: chronicle.Unknown})
}

// markAfter records a node's state for the time between the last evidence of a fault and the end of the logs. The node
// stays faulty if the fault presumably continued, and its state is unknown if a recovery could have gone unlogged.
// Nothing is recorded if the fault is over.
func (c *cluster) markAfter(f *cause.Fault, n roster.NodeIndex, known Interval) {
	known.Span = claim.Unended(f.Span().To, c.end)
	partitionLasts := func() bool { return c.consideredDown(n) || c.end.Sub(f.To()) < threshold.CauseEstimate }
	switch {
	case f.Kind == claim.DiskPolicy && c.consideredDown(n):
		known.Condition = chronicle.Down
	case !f.Span().Open:
		return
	case f.Cause == report.CausePartition && !f.Injected && partitionLasts():
		// The partition continues. Later lines in the node's own log prove no recovery, since an isolated node still
		// logs.
	case c.stillFails(f):
	case c.showsLifeAfter(f, n), !mayLast(f):
		return
	case !c.lasts(f, n):
		known = Interval{Span: known.Span, Condition: chronicle.Unknown, mayBeBack: true}
	}
	c.add(n, known)
}

// stillFails reports whether a link was never seen to work again, and a node complained of it until the logs end.
func (c *cluster) stillFails(f *cause.Fault) bool {
	return f.Kind == claim.LinkFailed && f.Span().Open && c.end.Sub(f.To()) < betweenComplaints
}

func mayLast(f *cause.Fault) bool {
	return slices.Contains([]claim.Kind{
		claim.LostContact, claim.ShutDown, claim.HandedOverAndStopped, claim.StoppedAsPrepared, claim.MessagesLost,
		claim.StoppedAnswering, claim.NeverAnswered, claim.DidNotAnswer, claim.Paused, claim.Silent, claim.ProcessMissing,
	}, f.Kind)
}

func (c *cluster) showsLifeAfter(f *cause.Fault, n roster.NodeIndex) bool {
	since := corrected.Span{From: f.From() + threshold.ShutdownTime, To: c.end}
	heard := c.Evidence.About(n).After(f.To()).Find(c.Evidence.ShowsUp) != nil
	if heard {
		return true
	}
	return c.Evidence.Wrote(n, since) && f.Kind != claim.Paused
}

// lasts reports whether a node's fault can be assumed to continue until the logs end. We assume so only if some log
// would have shown the node's recovery.
func (c *cluster) lasts(f *cause.Fault, n roster.NodeIndex) bool {
	stillMissed := !c.ofKudu() && c.end.Sub(f.To()) < threshold.ShutdownTime && c.missedLately(n)
	omitted := c.Evidence.AnyOmits(n, corrected.Span{From: f.To(), To: c.end}) && !c.consideredDown(n)
	continues := f.Holds || stillMissed
	return f.Kind != claim.MessagesLost && continues && !omitted && !c.mayHaveWrittenUnnamed(f, n)
}

// mayHaveWrittenUnnamed reports whether a node that seems to have no log may be the writer of a log without an id, and
// that log goes on well after the node's fault began.
func (c *cluster) mayHaveWrittenUnnamed(f *cause.Fault, n roster.NodeIndex) bool {
	since := corrected.Span{From: f.From() + threshold.ShutdownTime, To: c.end}
	return !c.Evidence.Node(n).HasLines && slices.ContainsFunc(c.Evidence.Peers(n), func(writer roster.NodeIndex) bool {
		namesNode := c.Evidence.About(n).Find(func(l *timeline.Fact) bool { return l.Node == writer }) != nil
		return c.Evidence.Roster.MayBeAnother(writer) && !namesNode && c.Evidence.Wrote(writer, since)
	})
}

// markProcesses marks a node as down between its processes and after its last process. markFaults is not enough for
// this, because a planned stop may have no fault.
func (c *cluster) markProcesses() {
	for _, s := range c.Causes.Stops {
		if c.Evidence.Node(s.Node).Cluster != c.number {
			continue
		}
		if s.Span.From.Bound == claim.Upper { // The process may have ended at any time since its last line.
			c.add(s.Node, Interval{Span: claim.Between(s.Last, s.Span.From.At), Condition: chronicle.Unknown})
		}
		if c.endedUnseen(s.Node, s.Span) {
			c.add(s.Node, Interval{Span: s.Span, Condition: chronicle.Unknown, beforeRestart: true})
		} else if !s.Span.Open {
			endUnlogged := !s.Process.Stopped && s.Process.Died == nil
			c.add(s.Node, Interval{Span: s.Span, Condition: chronicle.Down, Inferred: endUnlogged})
		}
	}
	for _, n := range c.Members {
		end := c.Evidence.Node(n).End
		if end == nil {
			continue
		}
		after := Interval{Span: claim.Unended(claim.At(end.At), c.end), Condition: chronicle.Down}
		after.Inferred = !end.Stopped && end.Died == nil
		switch {
		case end.Drained:
			after.Condition = chronicle.Silent
		case c.mayBeBackUnseen(n, end):
			after = Interval{Span: after.Span, Condition: chronicle.Unknown, mayBeBack: true}
		}
		c.add(n, after)
	}
}

// mayBeBackUnseen reports whether missing log lines could hide the restart of a node whose process ended.
func (c *cluster) mayBeBackUnseen(n roster.NodeIndex, end *roster.ProcessEnd) bool {
	since := corrected.Span{From: end.At, To: c.end}
	if c.foundPortTaken(n) || c.Evidence.Coverage(n).Omits(since) {
		return true
	}
	if c.Evidence.AnyOmits(n, since) {
		return c.Evidence.About(n).From(c.end-threshold.CauseEstimate).Find(timeline.MissesPeer) == nil
	}
	return c.Evidence.Filtered(n) && c.end.Sub(end.At) > threshold.ShutdownTime && !c.missedLately(n)
}

// foundPortTaken reports whether a node's last process ended because another held its port. That one may be serving,
// and its lines are not in this log.
func (c *cluster) foundPortTaken(n roster.NodeIndex) bool {
	end := c.Evidence.Node(n).End
	return end != nil && end.Died != nil && wording.PortTaken(end.Died.Words)
}

// missedLately reports whether peers still consider a node down, or failed to reach it shortly before the logs end.
func (c *cluster) missedLately(n roster.NodeIndex) bool {
	return c.consideredDown(n) || c.Evidence.About(n).From(c.end-threshold.ShutdownTime).Find(timeline.MissesPeer) != nil
}

// consideredDown reports whether another member's failure detector still has the node marked as down when the logs end.
func (c *cluster) consideredDown(n roster.NodeIndex) bool {
	open := func(v *evidence.PeerView) bool { return v.Down.Peer == n && v.End == evidence.Open }
	return slices.ContainsFunc(c.Members, func(m roster.NodeIndex) bool {
		return c.Evidence.Covers(m, c.end) && slices.ContainsFunc(c.Evidence.PeerViews(m), open)
	})
}
