package cause

import (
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

// Kudu does not log a shutdown at its default log level. The rules in this file use other lines to find out why a
// process ended.

var signals = reasons(text.ReasonSignal)

// explainedEnd is the rule for a Kudu process that logged the signal that ended it. It also covers a server that an
// operator had prepared for a shutdown, by quiescing or by maintenance mode.
func (f *finder) explainedEnd(n roster.NodeIndex, s evidence.Stop) (Fault, bool) {
	// An idle server may write its last line before the operator puts it into maintenance mode. So look for such a
	// preparation up to the time when the server was known to be down.
	ended := corrected.Span{From: s.Last, To: s.DownBy()}
	preparation, prepared := f.Prepared(n, ended)
	signal := f.Stated(n, signals).Within(s.Last-threshold.LinesAfterStop, s.Last).Last()
	asked := signal != nil && timeline.AskedToTerminate(signal.Statement)
	notCrashed := signal == nil || asked
	switch {
	case prepared && notCrashed:
		says := claim.New(claim.StoppedAsPrepared).By(preparation.Lines[0]).Known(claim.Inferred).
			With("quiesced", claim.Flag(preparation.Quiescing))
		return Fault{Claim: says, Cause: report.CauseShutdown}, true
	case asked:
		return Fault{Claim: claim.New(claim.Terminated).By(signal.Ref), Cause: report.CauseShutdown}, true
	case signal != nil:
		says := claim.New(claim.DiedOfSignal).By(signal.Ref).
			With("signal", claim.Quote(signal.Statement.Text)).
			With("inMaintenance", claim.Flag(prepared && !preparation.Quiescing))
		return Fault{Claim: says, Cause: report.CauseCrash, Reason: signal.Statement.Text, nodeSpecific: true}, true
	}
	return Fault{}, false
}

// plannedMasterStop returns a claim if a master stopped as part of being added to the cluster or removed from it.
func (f *finder) plannedMasterStop(n roster.NodeIndex, s evidence.Stop) (claim.Claim, bool) {
	if f.Node(n).Kind != trace.Master || s.Process.Died != nil {
		return claim.Claim{}, false
	}
	start := f.Stated(n, starts).Within(f.Corrected(n, s.Process.From)-threshold.TooLate, s.Last).Last()
	if start != nil && start.Statement.Reason == text.ReasonStartedByTool && s.DownBy().Sub(start.At) < sameFaultWindow {
		return claim.New(claim.StoppedByTool).Of(n).By(start.Ref, f.Own(n).Until(s.Last).Last().Ref), true
	}
	if s.Missed == nil {
		return claim.Claim{}, false
	}
	if removal := f.Removal(n, s.Missed.At); removal != nil {
		return claim.New(claim.StoppedAfterRemoval).Of(n).By(removal.Ref, s.Missed.Ref), true
	}
	return claim.Claim{}, false
}

// wipes marks the stops after which a server came back with a new UUID, and so with an empty disk. If no log shows the
// stop itself, it adds a fault for it.
func (f *finder) wipes() {
	f.out.revised = map[int]Fault{}
	for n := range roster.ByNode(f.Roster.Nodes) {
		for _, wipe := range f.Wipes(n) {
			if i := f.stopBefore(wipe); i >= 0 {
				stop := f.Faults[i]
				stop.Claim = stop.With("wiped", claim.Flag(true)).By(wipe.Ref)
				stop.Wipe, stop.nodeSpecific, stop.recurWindow = &wipe, true, 0
				f.out.revised[i] = stop
				continue
			}
			by := claim.Moment{At: wipe.At, Bound: claim.Upper}
			says := claim.New(claim.CameBackEmpty).Over(claim.Span{From: by, To: by}).By(wipe.Ref)
			f.add(Fault{Claim: says, Cause: report.CauseUnknown, Candidates: crashOrShutdown, Wipe: &wipe, nodeSpecific: true}, n)
		}
	}
}

// stopBefore returns the index of the fault that ended when a node came back with an empty disk, or -1 if there is
// none.
func (f *finder) stopBefore(wipe evidence.Wipe) int {
	last := -1
	for i := range f.Faults {
		stop := &f.Faults[i]
		endedThen := stop.From() < wipe.At && wipe.At.Sub(stop.To()) < threshold.BootTime
		if stop.Holds && stop.Nodes[0] == wipe.Node && endedThen {
			last = i
		}
	}
	return last
}
