package cause

import (
	"slices"

	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/lifecycle"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

var failedJoins = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonJoinFailed })

// slowFirstStarts finds a cluster that turned down requests before it had elected its first leader. Every cluster
// begins without a leader, so that time is worth telling only if clients suffered from it:
//
//	Request error: method=GET url=/v1/kv/a from=192.0.2.50:40100 error="No cluster leader"
func (f *finder) slowFirstStarts() {
	for _, members := range lifecycle.ByCluster(f.Roster) {
		elected, isNew := f.Founded[f.Node(members[0]).Cluster]
		failed := f.InCluster(members[0], evidence.RequestsWithoutLeader).Until(elected)
		if !isNew || len(failed) == 0 {
			continue
		}
		start := f.InCluster(members[0], starts).First()
		joins := f.InCluster(members[0], failedJoins).Until(elected)
		says := claim.New(claim.StillForming).During(start.At, elected).By(joins.Telling()...).By(failed[0].Ref)
		var joiners claim.Nodes
		for _, join := range joins {
			if !slices.Contains(joiners, join.Node) {
				joiners = append(joiners, join.Node)
			}
			says = says.With("joiners", joiners).With("wait", claim.Exactly(join.Statement.Length))
		}
		f.add(Fault{Claim: says, Cause: report.CauseMaintenance}, failed[0].Node)
	}
}
