package cause

import (
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// unansweredReads finds a member whose requests to its leader began to go unanswered while no other fault held. It
// heard its leader all the while, or it would have campaigned.
func (f *finder) unansweredReads(n roster.NodeIndex) {
	for _, reads := range f.UnansweredReads(n) {
		began := reads.From()
		heldThen := func(k Fault) bool {
			lasts := k.Span().Open && k.Holds && k.Shares(claim.Nodes{n}) && k.From() <= began
			near := k.Span().Overlaps(began-threshold.ShutdownTime, began+readsWait)
			return k.Cluster == f.Node(n).Cluster && (k.Role == Explains || k.Cause == report.CauseSlowDisk) && (lasts || near)
		}
		leader := f.Follows(n, began)
		if leader == roster.None || leader == n || slices.ContainsFunc(f.Faults, heldThen) {
			continue
		}
		says := reads.As(claim.LeaderDidNotAnswer).With("leader", claim.Nodes{leader})
		fault := Fault{Claim: says, Cause: report.CauseUnknown, recurs: flaps}
		if reads.Span().Open {
			fault.Advice = claim.Advice(says.Kind)
		}
		f.add(fault, n)
	}
}

// readsWait is how much later than a read began to wait its cause may have been noticed.
const readsWait = 7_000_000
