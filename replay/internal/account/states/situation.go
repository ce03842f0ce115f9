package states

import (
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// Assess adds to a situation the conditions that the cluster meets when its logs end. The operator follows the advice
// after that, so the state at the time of the fault does not matter.
func (e *End) Assess(s claim.Situation) claim.Situation {
	c := e.cluster
	if c == nil || s.Advice == 0 {
		return s
	}
	if e.split.Kind != claim.None && !slices.Contains(aboutSpace, claim.Kind(s.Advice)) {
		return e.Situation()
	}
	s.Shown |= c.conditionsOfCatalog(s.Nodes)
	if e.doubted {
		return s
	}
	voters := c.finalVoters()
	s.Shown |= claim.MajorityRuns.If(c.majorityRunsWithout(s.Nodes)) |
		claim.MajorityLost.If(voters.lacksMajority()) |
		claim.SingleVoter.If(voters.listed && len(voters.all) == 1) |
		claim.RunsAgain.If(len(s.Nodes) > 0 && every(s.Nodes, c.takesPart)) |
		claim.StillDown.If(len(s.Nodes) > 0 && every(s.Nodes, c.isDown)) |
		claim.FilesDamaged.If(slices.ContainsFunc(s.Nodes, c.exitedOnDamagedFile)) |
		c.conditionsOfTablets(s.Nodes)
	return s
}

// aboutSpace lists etcd's storage problems. Their advice stays valid even if the cluster has split in two.
var aboutSpace = []claim.Kind{claim.NoSpace, claim.NoSpaceEndUnlogged, claim.DefragFailed}

// Situation returns the worst problem that remains when the logs end. Its Advice is zero if there is none.
func (e *End) Situation() claim.Situation {
	c := e.cluster
	switch {
	case e.split.Kind != claim.None:
		shown := claim.RunsAgain.If(slices.ContainsFunc(e.split.Nodes, c.takesPart))
		return claim.Situation{Advice: claim.Advice(e.split.Kind), Nodes: e.split.Nodes, Shown: shown}
	case len(e.Obstacles) > 0 && e.Obstacles[0].Advice != 0:
		return e.Assess(e.Obstacles[0].Situation())
	case e.isLeaderless() && !c.Causes.Calm(c.number, c.end):
		return e.Assess(claim.Situation{Advice: c.adviceWithoutLeader()})
	case c != nil && len(c.votersToBringBack()) > 0:
		return e.Assess(claim.Situation{Advice: claim.Advice(claim.LacksSpareVoter), Nodes: c.votersToBringBack()})
	}
	return claim.Situation{}
}

// votersToBringBack returns the voters of etcd that are down when the logs end, while the others have a leader. A large
// cluster can afford to lose another, so they are no obstacle, but it has not recovered until they are back.
func (c *cluster) votersToBringBack() claim.Nodes {
	hasLeader := c.End.Leader != roster.None
	if !hasLeader || !c.Evidence.OfEtcdServer(c.Members[0]) || c.Causes.Calm(c.number, c.end) {
		return nil
	}
	return slices.DeleteFunc(c.finalVoters().missing, func(n roster.NodeIndex) bool { return !c.isDown(n) })
}

func (c *cluster) adviceWithoutLeader() claim.Advice {
	switch {
	case c.ofKudu():
		return claim.Advice(claim.LacksLeadingMaster)
	case c.Evidence.OfEtcdServer(c.Members[0]):
		return claim.Advice(claim.LacksLeader)
	}
	return claim.Advice(claim.EndNoLeader)
}

func (c *cluster) conditionsOfCatalog(nodes claim.Nodes) claim.Conditions {
	second, found := c.Evidence.SecondCatalog(c.Members[0])
	if found {
		keepers, _ := second.Value("keepers").(claim.Nodes)
		return claim.TwoCatalogs | claim.CatalogElsewhere.If(len(keepers) > 0)
	}
	hasCopy := func(n roster.NodeIndex) bool {
		isOtherMaster := c.Evidence.Node(n).Kind == trace.Master && !slices.Contains(nodes, n)
		keptItsDisk := c.Evidence.ReadCatalog(n) && len(c.Evidence.Wipes(n)) == 0
		hasCatalog := c.takesPart(n) || keptItsDisk
		return isOtherMaster && hasCatalog
	}
	return claim.CatalogElsewhere.If(slices.ContainsFunc(c.Members, hasCopy))
}

func (c *cluster) isDown(n roster.NodeIndex) bool { return c.last(n).State == report.StateDown }

func (c *cluster) exitedOnDamagedFile(n roster.NodeIndex) bool {
	return c.isDown(n) && slices.ContainsFunc(c.faults, func(f cause.Fault) bool {
		return f.Shows.Has(claim.FilesDamaged) && f.Span().Open && slices.Contains(f.Nodes, n)
	})
}

func every[T any](all []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(all, func(one T) bool { return !holds(one) })
}

// takesPart reports whether the logs show a node to be an active member when they end. If nothing is known about a
// node, both takesPart and isMissing are false.
func (c *cluster) takesPart(n roster.NodeIndex) bool {
	state := c.last(n).State
	isActive := state == report.StateServing || state == report.StateLeading
	return isActive && !c.Evidence.LostVote(n, c.end)
}

func (c *cluster) majorityRunsWithout(nodes claim.Nodes) bool {
	voters := c.finalVoters()
	if !voters.listed || c.End.Leader == roster.None || c.majorityMayLackData(nodes) {
		return false
	}
	healthy := 0
	for _, n := range voters.all {
		if c.takesPart(n) && !c.hasDamagedData(n) && !slices.Contains(nodes, n) {
			healthy++
		}
	}
	return 2*healthy > len(voters.all)
}

func (c *cluster) hasDamagedData(n roster.NodeIndex) bool {
	damage := []claim.Kind{claim.Corrupt, claim.CorruptEndUnlogged, claim.DirectoryFailed, claim.CorruptSegment}
	return slices.ContainsFunc(c.faults, func(f cause.Fault) bool {
		return slices.Contains(damage, f.Kind) && f.Span().Open && slices.Contains(f.Nodes, n)
	})
}

// wasSplit reports whether the members ever had different cluster ids, or two leaders in the same term.
func (c *cluster) wasSplit() bool {
	return slices.ContainsFunc(c.Findings, func(f analyze.Finding) bool {
		showsSplit := f.Kind == check.ElectionSafety || f.Kind == check.ClusterMismatch
		return f.Cluster == c.number && showsSplit
	})
}

// majorityMayLackData reports whether there are signs that the running voters formed a new cluster. The absent nodes
// could then hold the only copy of the real data.
func (c *cluster) majorityMayLackData(absent claim.Nodes) bool {
	lacksServers := func(o Obstacle) bool { return o.Kind == claim.LacksServers }
	return c.wasSplit() ||
		c.lastForcedStart() != nil ||
		slices.ContainsFunc(c.End.Obstacles, lacksServers) ||
		slices.ContainsFunc(absent, c.Evidence.MayHaveOlderCatalog)
}

func (c *cluster) conditionsOfTablets(nodes claim.Nodes) claim.Conditions {
	var tablets, unavailable []query.TabletStatus
	// We know of all tables if we have a master's full log since its start. The method runningServers checks just that.
	_, allKnown := c.runningServers()
	for _, table := range c.Tables.Tables() {
		if table.Cluster != c.number {
			continue
		}
		allKnown = allKnown && table.SizeKnown && !table.AtLeast
		for _, tablet := range table.Tablets {
			last := tablet.Statuses[len(tablet.Statuses)-1]
			if len(last.Replicas) == 0 { // The tablet was deleted.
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

// runningReplicas counts a tablet's voting replicas that are known to run. It ignores the replicas on the given servers.
func (c *cluster) runningReplicas(t query.TabletStatus, except claim.Nodes) (count int) {
	for _, r := range t.Replicas {
		server := roster.NodeIndex(r.Server - 1)
		if r.Voter && r.Status == query.ReplicaRuns && c.takesPart(server) && !slices.Contains(except, server) {
			count++
		}
	}
	return count
}

// needsForcedRepair reports whether an unavailable tablet can be restored only by forcing a new Raft configuration. That
// is so when some replica survives, but the servers of all missing voters have come back with empty disks. Waiting for
// those voters would not help.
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
