package cause

import (
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// unansweredReads finds an etcd member whose requests to its leader time out while no other fault explains that. The
// member must still hear its leader, or it would have campaigned.
//
//	waiting for ReadIndex response took too long, retrying
func (f *finder) unansweredReads(n roster.NodeIndex) {
	for _, reads := range f.UnansweredReads(n) {
		began := reads.From()
		heldThen := func(k Fault) bool {
			lasts := k.Span().Open && k.Holds && k.Shares(claim.Nodes{n}) && k.From() <= began
			near := k.Span().Overlaps(began-threshold.ShutdownTime, began+readsWait)
			canExplain := k.Role == Explains || k.Cause == report.CauseSlowDisk
			atThatTime := lasts || near
			return k.Cluster == f.Node(n).Cluster && canExplain && atThatTime
		}
		leader := f.Follows(n, began)
		if leader == roster.None || leader == n || slices.ContainsFunc(f.Faults, heldThen) {
			continue
		}
		says := reads.As(claim.LeaderDidNotAnswer).With("leader", claim.Nodes{leader})
		fault := Fault{Claim: says, Cause: report.CauseUnknown, recurWindow: flapWindow}
		if reads.Span().Open {
			fault.Advice = claim.Advice(says.Kind)
		}
		f.add(fault, n)
	}
}

// readsWait is a tolerance, in microseconds, for blaming unanswered reads on another fault. Faults are noticed late, so
// a fault still explains the reads if it seems to begin up to this long after they started to wait.
const readsWait = 7_000_000
