package states

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Obstacle is an outage or a risk that remains when the logs end, with the reason why it has not healed. Its Nodes are
// the nodes that are missing.
type Obstacle struct {
	claim.Claim
	Advice claim.Advice
	Outage bool // Outage is true if some requests cannot succeed, and false for a mere risk.
}

// Situation returns the obstacle's advice and nodes, from which package advice chooses the next step.
func (o *Obstacle) Situation() claim.Situation {
	return claim.Situation{Advice: o.Advice, Nodes: o.Nodes}
}

func (o *Obstacle) lacksMajority() bool {
	return o.Kind == claim.LacksMasters || o.Kind == claim.LacksVoters
}

// obstacles returns the problems that remain when the logs end, with outages before mere risks.
func (c *cluster) obstacles() []Obstacle {
	all := c.obstaclesOfVoters()
	if c.ofKudu() {
		all = slices.Concat(c.obstaclesOfMasters(), all, c.obstaclesOfTablets())
	}
	for i, o := range all {
		isUnresponsive := func(n roster.NodeIndex) bool {
			return c.last(n).Condition == chronicle.Silent || c.last(n).Condition == chronicle.Paused
		}
		// Advise checking the unresponsive server first, which is cheaper than any repair.
		if c.ofKudu() && slices.ContainsFunc(o.Nodes, isUnresponsive) {
			all[i].Advice = claim.Advice(claim.EndUnreached)
		}
	}
	outages := slices.DeleteFunc(slices.Clone(all), func(o Obstacle) bool { return !o.Outage })
	return append(outages, slices.DeleteFunc(all, func(o Obstacle) bool { return o.Outage })...)
}

func (c *cluster) obstaclesOfVoters() []Obstacle {
	if c.group == nil && !c.ofKudu() {
		return nil
	}
	voters := c.finalVoters()
	says, advice := claim.New(claim.LacksVoters).Of(voters.missing...), claim.Advice(0)
	switch {
	case c.ofKudu():
		says.Kind, advice = claim.LacksMasters, claim.Advice(claim.LacksMasters)
	case c.Evidence.OfEtcdServer(c.Members[0]):
		advice = claim.Advice(claim.LacksVoters)
	}
	// It is not enough that a majority of the voters run. They must also reach and accept each other.
	majorityInDoubt := c.End.isLeaderless() || c.openGap() != nil || c.End.split.Kind == claim.EndTwoClusters
	switch {
	case voters.lacksMajority():
		return []Obstacle{{Claim: says.With("only", claim.Flag(len(voters.all) == 1)), Advice: advice, Outage: true}}
	case voters.lacksSpare() && !majorityInDoubt:
		switch {
		case advice == 0:
		case c.ofKudu():
			advice = claim.Advice(claim.LacksSpareMaster)
		case every(voters.missing, c.isDown):
			advice = claim.Advice(claim.LacksSpareVoter)
		default:
			advice = claim.Advice(claim.MemberUnreached)
		}
		says = says.As(claim.LacksSpareVoter).With("masters", claim.Flag(c.ofKudu()))
		return []Obstacle{{Claim: says, Advice: advice}}
	}
	return nil
}

func (c *cluster) obstaclesOfMasters() (all []Obstacle) {
	add := func(says claim.Claim, outage bool) {
		all = append(all, Obstacle{Claim: says, Advice: claim.Advice(says.Kind), Outage: outage})
	}
	if says, found := c.Evidence.SecondCatalog(c.Members[0]); found {
		advice := claim.Advice(says.Kind)
		all = append(all, Obstacle{Claim: says.As(claim.EndSecondCatalog), Advice: advice, Outage: true})
	}
	// Report a master that is no longer able to vote even if it is also down, because a restart will not fix that.
	hasVote := func(n roster.NodeIndex) bool {
		return !c.Evidence.LostVote(n, c.end) || c.last(n).Condition == chronicle.Removed
	}
	if voteless := slices.DeleteFunc(slices.Clone(c.Members), hasVote); len(voteless) > 0 {
		add(claim.New(claim.LacksVote).Of(voteless...), false)
	}
	leader := c.End.Leader
	if leader == roster.None || c.lastLeader() == nil {
		return all
	}
	if during, ok := c.Evidence.WithoutServers(leader, c.lastLeader().From); ok && during.Open {
		add(claim.New(claim.LacksServers).Of(leader), true)
	}
	return all
}

// reasons lists why a tablet may still be unhealthy when the logs end, with the worst reason first.
var reasons = []claim.Kind{
	claim.LacksAnyReplica, claim.LacksMajority, claim.LacksOnlyReplica, claim.HeldInMaintenance,
	claim.LacksSpareServer, claim.AwaitsReplacement,
}

// noSpareServer matches the line in which a master finds no tablet server for a new replica:
//
//	no extra replica candidate found for tablet 16d8…
var noSpareServer = evidence.Where(func(f *timeline.Fact) bool {
	return f.Statement.Reason == text.ReasonNoSpareServer
})

func (c *cluster) obstaclesOfTablets() (all []Obstacle) {
	// refused maps each tablet to the last time that a master found no server for its new replica.
	refused := map[string]corrected.Time{}
	for _, f := range c.Evidence.InCluster(c.Members[0], noSpareServer) {
		refused[f.Statement.Group] = f.At
	}
	running, allKnown := c.runningServers()
	byReason := map[claim.Kind][]*tables.Spell{}
	for _, s := range c.Tables.Spells {
		if !s.Open || s.Tablet.Cluster != c.number || c.replicaLogsEnded(s) {
			continue
		}
		at, wasRefused := refused[c.Tables.ID(s.Tablet)]
		up, _ := s.Last().Voters()
		allServersHaveReplica := allKnown && running <= up
		masterFoundNone := wasRefused && at >= s.From && len(s.Copies) == 0
		noSpare := allServersHaveReplica || masterFoundNone
		reason := c.reasonFor(s, noSpare)
		byReason[reason] = append(byReason[reason], s)
	}
	for _, reason := range reasons {
		if intervals := byReason[reason]; len(intervals) > 0 {
			all = append(all, c.obstacle(reason, intervals))
		}
	}
	return all
}

// runningServers counts the tablet servers that are not known to be absent. The result allKnown is true if no server can
// have been overlooked. That requires a master's full log since its start, when all tablet servers register.
func (c *cluster) runningServers() (count int, allKnown bool) {
	for _, n := range c.Members {
		_, started := c.Evidence.Start(n, c.end-threshold.ClusterRestart)
		switch {
		case c.isMissing(n):
		case c.Evidence.Node(n).Kind == trace.TabletServer:
			count++
		case started && c.Evidence.FullLog(n):
			allKnown = true
		}
	}
	return count, allKnown
}

func (c *cluster) reasonFor(s *tables.Spell, noSpare bool) claim.Kind {
	inMaintenanceMode := func(n roster.NodeIndex) bool {
		m, prepared := c.Evidence.Prepared(n, corrected.Span{From: c.end, To: c.end})
		return prepared && !m.Quiescing && c.isMissing(n)
	}
	comesBack := func(r query.TabletReplica) bool { return r.Status == query.ReplicaStarting }
	switch last := s.Last(); {
	case s.Gone != 0:
		return claim.LacksAnyReplica
	case s.Health == query.Unavailable && len(last.Replicas) == 1:
		return claim.LacksOnlyReplica
	case s.Health == query.Unavailable:
		return claim.LacksMajority
	case slices.ContainsFunc(s.Lost, inMaintenanceMode):
		return claim.HeldInMaintenance
	case noSpare && !slices.ContainsFunc(last.Replicas, comesBack):
		return claim.LacksSpareServer
	}
	return claim.AwaitsReplacement
}

func (c *cluster) obstacle(reason claim.Kind, intervals []*tables.Spell) Obstacle {
	const maxTables = 3
	var lost claim.Nodes
	names := map[string]bool{}
	for _, s := range intervals {
		lost = append(lost, s.Lost...)
		names[s.Tablet.Table] = true
	}
	lost = slices.Compact(sorting.Sorted(slices.Values(lost)))
	var named claim.List
	for _, name := range sorting.Sorted(maps.Keys(names)) {
		named = append(named, claim.Quote(name))
	}
	emptied := slices.DeleteFunc(slices.Clone(lost), func(n roster.NodeIndex) bool {
		return len(c.Evidence.Wipes(n)) == 0 || c.isMissing(n)
	})
	unavailable := intervals[0].Health == query.Unavailable
	isOnly := every(intervals, func(s *tables.Spell) bool { return len(s.Last().Replicas) == 1 })
	why := claim.New(reason).Of(lost...).With("several", claim.Flag(len(lost) > 1)).With("emptied", emptied).With("only", claim.Flag(isOnly))
	says := claim.New(claim.EndTablets).Of(lost...).
		With("count", claim.Count{N: len(intervals), Bound: c.Tables.HarmOf(intervals).Bound()}).
		With("tables", claim.If(!names[""] && len(names) <= maxTables, named)).
		With("unavailable", claim.Flag(unavailable)).
		With("why", why)
	if reason == claim.LacksAnyReplica && isOnly {
		reason = claim.LacksOnlyReplica
	} else if reason == claim.LacksAnyReplica {
		reason = claim.LacksMajority
	}
	return Obstacle{Claim: says, Advice: claim.Advice(reason), Outage: unavailable}
}

// replicaLogsEnded reports whether the logs of a tablet's surviving replicas end before the cluster's other logs. If so,
// we cannot tell whether the tablet recovered.
func (c *cluster) replicaLogsEnded(s *tables.Spell) (ended bool) {
	for _, replica := range s.Last().Replicas {
		server := roster.NodeIndex(replica.Server - 1)
		if replica.Status == query.ReplicaRuns && c.Evidence.Covers(server, c.end) {
			return false
		}
		ended = ended || c.endsEarly(server)
	}
	return ended
}
