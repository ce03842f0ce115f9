package cause

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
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

// maintenance adds the planned operations that take time. Only a defragmentation that clients could notice is an incident by itself; the
// others become one if harm follows that no fault explains.
func (f *finder) maintenance() {
	for n := range roster.ByNode(f.Roster.Nodes) {
		for _, says := range f.operations(n, defragmenting, text.ReasonDefragments) {
			says.Kind = claim.Defragmented
			f.addPlanned(says, says.To().Sub(says.From()) >= threshold.TooLate)
		}
		for _, says := range f.operations(n, snapshots, text.ReasonSendsSnapshot) {
			if says.Kind = claim.SentSnapshot; len(says.Nodes) > 1 {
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

// operations pairs the lines in which a node begins something with those in which it ends that, for each peer. One without an end lasts
// as long as the node's log shows its process, but no longer than such an operation may.
func (f *finder) operations(n roster.NodeIndex, lines *evidence.Filter, begins text.Reason) (all []claim.Claim) {
	open := map[roster.NodeIndex]int{}
	for _, l := range f.Stated(n, lines) {
		i, begun := open[l.Peer]
		begun = begun && l.At <= all[i].To()
		if l.Statement.Reason == begins && (!begun || l.At.Sub(all[i].From()) > threshold.TooLate) {
			last := min(f.Last(n), l.At+again)
			if next := f.Stated(n, starts).Within(l.At, last).First(); next != nil {
				last = next.At
			}
			says := claim.Claim{Nodes: claim.Nodes{n, l.Peer}[:1+numeric.Bit(l.Peer != roster.None)]}
			if begun { // the one before ended unseen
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

// Planned returns the fault of a planned operation, which may be an incident or only be listed.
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

// plannedRemoval tells a member that stopped as it was removed from one that tries to run long after.
func (f *finder) plannedRemoval(fault *Fault) {
	n := fault.Nodes[0]
	removal := f.Reported(roster.None, n, removals).Within(fault.From()-threshold.ShutdownTime, fault.From()+together).First()
	if removal != nil && len(f.Stated(n, starts).After(fault.From()-threshold.ShutdownTime).From(removal.At)) == 0 {
		fault.Claim = fault.Wrapped(claim.Planned, "operation", claim.New(claim.TakenOut).Of(n)).By(removal.Ref)
		fault.Cause = report.CauseMaintenance
		fault.Reason = ""
		fault.Advice = 0
		fault.Claim, fault.Holds = fault.During(min(removal.At, fault.From()), fault.To()), false // it is no member any more
		fault.Findings[0].Routine = true
	}
}
