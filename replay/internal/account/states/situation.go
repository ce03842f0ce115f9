package states

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// Assess adapts a situation to the state of the cluster when its logs end. The operator reads the advice after that, so
// the state at the time of the fault does not matter.
func (e *End) Assess(s claim.Situation) claim.Situation {
	c, problem := e.cluster, claim.Kind(s.Advice)
	if c == nil || s.Advice == 0 {
		return s
	}
	if e.split.Kind != claim.None && !slices.Contains(aboutSpace, problem) {
		return e.Situation()
	}
	s.AfterForcedRepair, s.LeftOut = len(c.forcedRepairs()) > 0, c.leftOutOfForcedRepairs()
	_, hasTwoCatalogs := c.Evidence.SecondCatalog(c.Members[0])
	runsAgain := !e.doubted && len(s.Nodes) > 0 && every(s.Nodes, c.takesPart)
	switch {
	case hasTwoCatalogs: // All other advice trusts the leading master, which may have the wrong catalog.
		s.Advice = claim.Advice(claim.SecondCatalog)
	case runsAgain && onceRunning[problem] != claim.None:
		s.Advice = claim.Advice(onceRunning[problem])
	}
	return s
}

// WithCircumstances adds to a situation what decides which commands and procedures fit it: the cluster's version, the
// role of the nodes, whether there are others, and whether their groups have a majority when the logs end.
func (e *End) WithCircumstances(s claim.Situation) claim.Situation {
	s.Version = e.version
	c := e.cluster
	s.Alone = c != nil && len(c.Members) == 1
	if c == nil || s.Advice == 0 || c.isRing() {
		return s
	}
	voters := c.finalVoters()
	s.Role = c.roleOf(s.Nodes)
	s.MayLackMajority = len(voters.all) > 0 && voters.mayLackMajority()
	s.TabletsLackMajority = slices.ContainsFunc(e.Obstacles, func(o Obstacle) bool {
		return o.Kind == claim.LacksMajority || o.Kind == claim.LacksOnlyReplica
	})
	return s
}

func (c *cluster) roleOf(nodes claim.Nodes) claim.Role {
	// A node that only a Jepsen history names is not in the roster.
	isListed := func(n roster.NodeIndex) bool { return int(n) < len(c.Evidence.Roster.Nodes) }
	isMaster := func(n roster.NodeIndex) bool { return isListed(n) && c.Evidence.Node(n).Kind == trace.Master }
	isTabletServer := func(n roster.NodeIndex) bool {
		return isListed(n) && c.Evidence.Node(n).Kind == trace.TabletServer && !c.Evidence.Node(n).KindAssumed
	}
	switch {
	case slices.ContainsFunc(nodes, isMaster):
		return claim.RoleMaster
	case len(nodes) > 0 && every(nodes, isTabletServer):
		return claim.RoleTabletServer
	}
	return claim.RoleUnknown
}

// onceRunning lists the problems that keep a node out of its cluster, with the advice for when it takes part again.
var onceRunning = map[claim.Kind]claim.Kind{
	claim.Removed:             claim.MemberRunsAgain,
	claim.ToldRemoved:         claim.MemberRunsAgain,
	claim.NeedsRaftLog:        claim.MemberRunsAgain,
	claim.NeedsMasterRecovery: claim.MasterRunsAgain,
	claim.NeedsMastersAdded:   claim.MasterRunsAgain,
	claim.NeedsMastersRemoved: claim.MasterRunsAgain,
}

// aboutSpace lists etcd's storage problems. Their advice stays valid even if the cluster has split in two.
var aboutSpace = []claim.Kind{claim.NoSpace, claim.NoSpaceEndUnlogged, claim.DefragFailed}

// Situation returns the worst problem that remains when the logs end. Its Advice is zero if there is none.
func (e *End) Situation() claim.Situation {
	if e.situation == nil {
		e.situation = new(e.worstProblem())
	}
	return *e.situation
}

func (e *End) worstProblem() claim.Situation {
	c := e.cluster
	switch {
	case e.split.Kind != claim.None:
		return claim.Situation{Advice: claim.Advice(e.split.Kind), Nodes: e.split.Nodes}
	case len(e.Obstacles) > 0 && e.Obstacles[0].Advice != 0:
		return e.Assess(e.Obstacles[0].Situation())
	case e.isLeaderless() && !c.Causes.Calm(c.number, c.end):
		return e.Assess(claim.Situation{Advice: c.adviceWithoutLeader()})
	case c != nil && len(c.downVoters()) > 0:
		return e.Assess(claim.Situation{Advice: claim.Advice(claim.LacksSpareVoter), Nodes: c.downVoters()})
	case c != nil && len(c.unreachedMembers()) > 0:
		return e.Assess(claim.Situation{Advice: claim.Advice(claim.MemberUnreached), Nodes: c.unreachedMembers()})
	case c != nil && len(c.awayAtEnd()) > 0:
		return claim.Situation{Advice: claim.Advice(claim.RingLacksNodes), Nodes: c.awayAtEnd()}
	case c != nil && len(c.forcedRepairs()) > 0 && slices.ContainsFunc(c.Members, c.isMissing):
		// The tablets may all be healthy again, but the missing servers still have their old replicas.
		return e.Assess(claim.Situation{Advice: claim.Advice(claim.ConfigForced)})
	}
	return claim.Situation{}
}

// downVoters returns the voters of etcd that are down when the logs end, while the others have a leader. A large
// cluster can afford to lose another, so they are no obstacle, but it has not recovered until they are back.
func (c *cluster) downVoters() claim.Nodes {
	hasLeader := c.End.Leader != roster.None
	if !hasLeader || !c.Evidence.OfEtcdServer(c.Members[0]) || c.Causes.Calm(c.number, c.end) {
		return nil
	}
	return slices.DeleteFunc(c.finalVoters().missing, func(n roster.NodeIndex) bool { return !c.isDown(n) })
}

// unreachedMembers returns the members of etcd that others still fail to reach when the logs end.
func (c *cluster) unreachedMembers() claim.Nodes {
	if !c.Evidence.OfEtcdServer(c.Members[0]) || c.Causes.Calm(c.number, c.end) {
		return nil
	}
	all := c.endingAs(chronicle.Silent, chronicle.Paused, chronicle.CutOff, chronicle.NotStarted)
	for _, says := range c.missedByOneSide() {
		all = append(all, says.Nodes...)
	}
	return all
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

// forcedRepairs returns the times at which an operator forced a configuration on Kudu's tablets.
func (c *cluster) forcedRepairs() (all []corrected.Time) {
	for _, f := range c.Findings {
		if f.Cluster == c.number && f.Claim.Kind == claim.ConfigForced {
			all = append(all, f.Claim.From())
		}
	}
	return all
}

// leftOutOfForcedRepairs returns the servers that unavailable tablets had lost when a repair was forced.
func (c *cluster) leftOutOfForcedRepairs() (all claim.Nodes) {
	for _, at := range c.forcedRepairs() {
		for _, s := range c.Tables.Spells {
			// The forced configuration ends the outage, so allow for the line about it coming a moment later.
			lastedUntilThen := s.From <= at && at <= s.To+threshold.WakeWindow
			if s.Tablet.Cluster == c.number && s.Health == query.Unavailable && lastedUntilThen {
				all = append(all, s.Lost...)
			}
		}
	}
	return slices.Compact(sorting.Sorted(slices.Values(all)))
}

func (c *cluster) isDown(n roster.NodeIndex) bool { return c.last(n).Condition == chronicle.Down }

func every[T any](all []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(all, func(one T) bool { return !holds(one) })
}

// takesPart reports whether the logs show a node to be an active member when they end. If nothing is known about a
// node, both takesPart and isMissing are false.
func (c *cluster) takesPart(n roster.NodeIndex) bool {
	return c.last(n).Condition == chronicle.Runs && !c.Evidence.LostVote(n, c.end)
}

// wasSplit reports whether the members ever had different cluster ids, or two leaders in the same term.
func (c *cluster) wasSplit() bool {
	return slices.ContainsFunc(c.Findings, func(f analyze.Finding) bool {
		showsSplit := f.Kind == check.ElectionSafety || f.Kind == check.ClusterMismatch
		return f.Cluster == c.number && showsSplit
	})
}
