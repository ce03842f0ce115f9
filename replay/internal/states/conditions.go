package states

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/analyze"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/roster"
	"tabletop/replay/report"
)

// Assess adds to a situation the conditions that the cluster is shown to meet when its logs end. Advice is followed
// after that, so it does not matter how the cluster was at the time of the fault.
func (e *End) Assess(s claim.Situation) claim.Situation {
	c := e.cluster
	if c == nil || s.Advice == 0 {
		return s
	}
	_, twoCatalogs := c.Evidence.SecondCatalog(c.Members[0])
	s.Shown |= claim.TwoCatalogs.If(twoCatalogs)
	if e.doubted {
		return s
	}
	voters := c.electorate()
	s.Shown |= claim.MajorityRuns.If(c.majorityRunsWithout(s.Nodes)) |
		claim.MajorityLost.If(voters.lacksMajority()) |
		claim.SingleVoter.If(voters.listed && len(voters.all) == 1) |
		claim.RunsAgain.If(len(s.Nodes) > 0 && every(s.Nodes, c.takesPart)) |
		c.conditionsOfTablets(s.Nodes)
	return s
}

// Situation returns that of the gravest obstacle. It has no advice if there is none.
func (e *End) Situation() claim.Situation {
	if len(e.Obstacles) == 0 {
		return claim.Situation{}
	}
	return e.Assess(e.Obstacles[0].Situation())
}

func every[T any](all []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(all, func(one T) bool { return !holds(one) })
}

// takesPart needs evidence: a node of which nothing is known is not missing, but neither does it take part.
func (c *cluster) takesPart(n roster.NodeIndex) bool {
	state := c.last(n).State
	return (state == report.StateServing || state == report.StateLeading) && !c.Evidence.LostVote(n, c.end)
}

func (c *cluster) majorityRunsWithout(nodes claim.Nodes) bool {
	voters := c.electorate()
	if !voters.listed || c.End.Leader == roster.None || c.majorityMayLackData(nodes) {
		return false
	}
	sound := 0
	for _, n := range voters.all {
		if c.takesPart(n) && !c.hasDamagedData(n) && !slices.Contains(nodes, n) {
			sound++
		}
	}
	return 2*sound > len(voters.all)
}

func (c *cluster) hasDamagedData(n roster.NodeIndex) bool {
	damage := []claim.Kind{claim.Corrupt, claim.CorruptEndUnlogged, claim.DirectoryFailed, claim.CorruptSegment}
	return slices.ContainsFunc(c.faults, func(f cause.Fault) bool {
		return slices.Contains(damage, f.Kind) && f.Span().Open && slices.Contains(f.Nodes, n)
	})
}

// majorityMayLackData looks for signs that the running voters have founded a cluster of their own. Some absent nodes
// would then have the only real data.
func (c *cluster) majorityMayLackData(absent claim.Nodes) bool {
	showsSplit := func(f analyze.Finding) bool {
		return f.Cluster == c.number && (f.Kind == check.ElectionSafety || f.Kind == check.ClusterMismatch)
	}
	lacksServers := func(o Obstacle) bool { return o.Kind == claim.LacksServers }
	return slices.ContainsFunc(c.Findings, showsSplit) ||
		slices.ContainsFunc(c.End.Obstacles, lacksServers) ||
		slices.ContainsFunc(absent, c.Evidence.MayHaveOlderCatalog)
}

func (c *cluster) conditionsOfTablets(nodes claim.Nodes) claim.Conditions {
	var tablets, unavailable []query.TabletStatus
	_, allKnown := c.runningServers() // that takes a master's log from its start, which also names every table
	for _, table := range c.Tables.Tables() {
		if table.Cluster != c.number {
			continue
		}
		allKnown = allKnown && table.SizeKnown && !table.AtLeast
		for _, tablet := range table.Tablets {
			last := tablet.Statuses[len(tablet.Statuses)-1]
			if len(last.Replicas) == 0 { // it was deleted
				continue
			}
			tablets = append(tablets, last)
			if last.Health == query.Unavailable {
				unavailable = append(unavailable, last)
			}
		}
	}
	if len(tablets) == 0 {
		return 0
	}
	isServer := func(n roster.NodeIndex) bool { return c.Evidence.Node(n).Kind == trace.TabletServer }
	livesElsewhere := func(t query.TabletStatus) bool {
		_, voters := t.Voters()
		return !t.Partial && !t.Unknown && 2*c.runningReplicas(t, nodes) > voters
	}
	return claim.TabletsAvailable.If(len(unavailable) == 0) |
		claim.TabletsElsewhere.If(allKnown && every(nodes, isServer) && every(tablets, livesElsewhere)) |
		claim.ReplicasGone.If(len(unavailable) > 0 && every(unavailable, c.needsForcedRepair))
}

// runningReplicas counts the voters of a tablet that are shown to run, other than those on some servers.
func (c *cluster) runningReplicas(t query.TabletStatus, except claim.Nodes) (count int) {
	for _, r := range t.Replicas {
		server := roster.NodeIndex(r.Server - 1)
		if r.Voter && r.Status == query.ReplicaRuns && c.takesPart(server) && !slices.Contains(except, server) {
			count++
		}
	}
	return count
}

// needsForcedRepair reports whether an unavailable tablet has a replica to be repaired from, and none that could return.
func (c *cluster) needsForcedRepair(t query.TabletStatus) bool {
	emptied := 0
	for _, r := range t.Replicas {
		server := roster.NodeIndex(r.Server - 1)
		if r.Voter && r.Status != query.ReplicaRuns && len(c.Evidence.Wipes(server)) > 0 && c.takesPart(server) {
			emptied++
		}
	}
	_, voters := t.Voters()
	running := c.runningReplicas(t, nil)
	return !t.Partial && running > 0 && running+emptied == voters
}
