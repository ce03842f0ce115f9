package cause

import (
	"tabletop/replay/cassandra"
	"tabletop/replay/etcd"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/kudu"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// The rules that tell how a process ended.

// crashOrShutdown is a complete list: a process that has ended either said so or did not.
var crashOrShutdown = claim.Causes{report.CauseCrash, report.CauseShutdown}

// howItEnded returns the fault of the first rule that applies to a stop.
func (f *finder) howItEnded(n roster.NodeIndex, s evidence.Stop) Fault {
	for i := range f.rules {
		rule := &f.rules[i]
		if rule.ending == nil || rule.Needs != coverage.NoLines && !f.Coverage(n).HasEnd(s.Last) {
			continue
		}
		if fault, applies := rule.ending(f, n, s); applies {
			return fault
		}
	}
	return Fault{Claim: claim.New(claim.Stopped), Cause: report.CauseUnknown, Candidates: crashOrShutdown}
}

func (f *finder) statedExit(n roster.NodeIndex, s evidence.Stop) (Fault, bool) {
	l := s.Process
	if l.Died == nil {
		return Fault{}, false
	}
	says := claim.New(claim.Exited).By(l.Died.Ref).With("error", claim.Quote(l.Died.Words))
	// Kudu takes a directory that it cannot read for a first start, and then fails on one that is as it should be.
	before := f.Own(n).Within(s.Last-threshold.TooLate, s.Last).Find(isDiskError)
	if before != nil && f.Node(n).OfKudu() && kudu.ParseFatalError(l.Died.Words).CreatingLayout {
		says = says.By(before.Ref).With("error", claim.Quote(format.ClipError(before.Statement.Text)))
	}
	fault := Fault{Claim: says, Cause: report.CauseError, Reason: l.Died.Words, recurs: again}
	if l.Died.At > l.To { // the journal tells of it, not the process
		fault.Cause = report.CauseCrash
	}
	young := l.Started && l.Died.At-l.From < threshold.StartupTime
	if l.Died.Starting || young && f.Own(n).Within(f.Corrected(n, l.From), s.Last).Find(takesPart) == nil {
		fault.Kind = claim.FailedToStart
		if f.Node(n).Profile.StartupChecks {
			fault.Advice = claim.Advice(fault.Kind)
		}
	}
	if f.Node(n).Profile.StartupChecks && cassandra.ParseFatalError(l.Died.Words).FileDamaged {
		fault.Advice = claim.Advice(claim.DiskPolicy)
	}
	etcdError := etcd.ParseFatalError(l.Died.Words)
	if etcdError.RaftLogLost && f.OfEtcdServer(n) {
		fault.Advice = claim.Advice(claim.NeedsRaftLog)
	}
	fault.Shows = claim.FilesDamaged.If(etcdError.FileDamaged)
	if f.Node(n).OfKudu() {
		start := KuduStart(kudu.ParseFatalError(l.Died.Words))
		fault.Advice, fault.Shows = start.Advice, start.Shown
		fault.Claim = fault.With("why", claim.New(claim.Kind(fault.Advice)))
	}
	return fault, true
}

func (*finder) statedStop(_ roster.NodeIndex, s evidence.Stop) (Fault, bool) {
	switch l := s.Process; {
	case l.Stopped, l.Drained:
		return Fault{Claim: claim.New(claim.ShutDown), Cause: report.CauseShutdown}, true
	case l.Killed:
		return Fault{Claim: claim.New(claim.Crashed), Cause: report.CauseCrash}, true
	}
	return Fault{}, false
}

func (f *finder) unloggedEnd(n roster.NodeIndex, s evidence.Stop) (Fault, bool) {
	if s.Next == timeline.Forever {
		return f.lost(n, f.Node(n).End.At, claim.At(s.Last)), !f.wouldShowShutdown(n, s)
	}
	unlogged := s.Process.ReportedOnly || !f.Coverage(n).HasEnd(s.Last)
	if !unlogged || s.Missed == nil || f.handover(n, s.Missed.At) == nil {
		return Fault{}, false
	}
	return f.lost(n, s.Missed.At, nil), true
}

func (f *finder) lastError(n roster.NodeIndex, s evidence.Stop) (Fault, bool) {
	line, found := f.Warnings.LastError(n, s.Last)
	if _, cut := f.Coverage(n).Hole(corrected.Span{From: s.Last, To: s.Last + 1}); !found || cut || f.Node(n).Profile.OmitsStops {
		return Fault{}, false
	}
	message := f.Warnings.Quote(line)
	outlived := s.Missed != nil && s.Missed.At.Sub(s.Last) > threshold.TooLate
	if outlived && wording.Symptom(message) { // it is about a peer
		return Fault{}, false
	}
	fault := Fault{
		Claim:      claim.New(claim.EndedAfterError).By(line).With("error", claim.Quote(message)),
		Cause:      report.CauseUnknown,
		Reason:     message,
		Candidates: claim.Causes{report.CauseError, report.CauseCrash},
		recurs:     again,
	}
	if f.Filtered(n) {
		fault.Candidates = append(fault.Candidates, report.CauseShutdown)
	}
	return fault, true
}

func (f *finder) noStopLine(n roster.NodeIndex, s evidence.Stop) (Fault, bool) {
	l := s.Process
	// A short log may begin after the process said that it stops. A handover needs no pre-vote.
	preVote := func(v *timeline.Fact) bool { return v.Says(text.Votes) && v.Statement.Pre }
	voted := f.Node(n).Profile.PeerStreams && f.Own(n).Until(s.Last).Find(preVote) != nil
	mayBeStopping := !l.Started && l.To-l.From < threshold.ShutdownTime && !voted
	applies := !l.ReportedOnly && !s.MayHaveStopped && !mayBeStopping
	return Fault{Claim: claim.New(claim.Crashed).Known(claim.Absent), Cause: report.CauseCrash}, applies
}
