package cause

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

func reasons(all ...text.Reason) *evidence.Filter {
	return evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Note) && slices.Contains(all, f.Statement.Reason) })
}

var (
	defragmenting = reasons(text.ReasonDefragments, text.ReasonDefragmented, text.ReasonDefragEnded, text.ReasonDefragFailed)
	snapshots     = reasons(text.ReasonSendsSnapshot, text.ReasonSentSnapshot)
	removals      = reasons(text.ReasonMemberRemoved)
)

// maintenance finds planned operations that take time. A defragmentation that is long enough for clients to notice is
// an incident. Other operations become incidents only if they are followed by harm that no fault explains.
//
//	starting defragment
//	sending database snapshot
func (f *finder) maintenance() {
	for n := range roster.ByNode(f.Roster.Nodes) {
		for _, says := range f.operations(n, defragmenting, text.ReasonDefragments) {
			says.Kind = claim.Defragmented
			f.addPlanned(says, says.To().Sub(says.From()) >= threshold.TooLate)
		}
		for _, says := range f.operations(n, snapshots, text.ReasonSendsSnapshot) {
			says.Kind = claim.SentSnapshot
			if len(says.Nodes) > 1 {
				f.addPlanned(says, false)
			}
		}
	}
}

func (f *finder) addPlanned(says claim.Claim, incident bool) {
	fault := Planned(says, incident)
	fault.verbatim = true
	f.add(fault)
}

// operations pairs the lines in which a node begins and ends an operation, separately for each peer. An operation whose
// end is not logged lasts until the node restarts or its log ends, but at most for sameFaultWindow.
func (f *finder) operations(n roster.NodeIndex, lines *evidence.Filter, begins text.Reason) (all []claim.Claim) {
	open := map[roster.NodeIndex]int{}
	for _, l := range f.Stated(n, lines) {
		i, begun := open[l.Peer]
		begun = begun && l.At <= all[i].To()
		sameOperation := begun && l.At.Sub(all[i].From()) <= threshold.TooLate
		if l.Statement.Reason == begins && !sameOperation {
			last := min(f.Last(n), l.At+sameFaultWindow)
			if next := f.Stated(n, starts).Within(l.At, last).First(); next != nil {
				last = next.At
			}
			says := claim.Claim{Nodes: nodeAndPeer(n, l.Peer)}
			if begun { // The end of the previous operation was not logged.
				all[i].Spans[0].To.At = l.At
			}
			open[l.Peer], all = len(all), append(all, says.Over(claim.Unended(claim.At(l.At), last)).By(l.Ref))
		} else if l.Statement.Reason != begins && begun {
			all[i] = all[i].During(all[i].From(), l.At).By(l.Ref)
			delete(open, l.Peer)
		}
	}
	return all
}

// nodeAndPeer lists a node, followed by its peer if it has one.
func nodeAndPeer(n, peer roster.NodeIndex) claim.Nodes {
	if peer == roster.None {
		return claim.Nodes{n}
	}
	return claim.Nodes{n, peer}
}

// Planned wraps a planned operation in a fault. Unless incident is true, it is only listed as a finding.
func Planned(says claim.Claim, incident bool) Fault {
	fault := Fault{
		Claim:    says.Wrapped(claim.Planned, "operation", says),
		Cause:    report.CauseMaintenance,
		Role:     Noted,
		Findings: []claim.Finding{{Claim: says, Name: check.Maintenance, Routine: true}},
	}
	if incident {
		fault.Role = Explains
	}
	return fault
}

// plannedRemoval turns the fault of a removed member into planned work if the member stopped right after its removal.
// It remains an error if the member was started again afterwards.
func (f *finder) plannedRemoval(fault *Fault) {
	n := fault.Nodes[0]
	if removal := f.removalBefore(n, fault.From()); removal != nil {
		fault.Claim = fault.Wrapped(claim.Planned, "operation", claim.New(claim.TakenOut).Of(n)).By(removal.Ref)
		fault.Cause = report.CauseMaintenance
		fault.Reason = ""
		fault.Advice = 0
		// The node is no longer a member, so it does not count as down afterwards.
		fault.Claim, fault.Holds = fault.During(min(removal.At, fault.From()), fault.To()), false
		fault.Findings[0].Routine = true
	}
}

// removalBefore returns the line by which a member was removed just before some time, unless it was started again after that.
func (f *finder) removalBefore(n roster.NodeIndex, at corrected.Time) *timeline.Fact {
	removal := f.Reported(roster.None, n, removals).Within(at-threshold.ShutdownTime, at+sameMoment).First()
	if removal == nil || len(f.Stated(n, starts).From(removal.At)) > 0 {
		return nil
	}
	return removal
}
