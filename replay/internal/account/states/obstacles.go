package states

import (
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Obstacle is a harm or a risk that lasts, with what keeps it from healing. Its nodes are those that are missing.
type Obstacle struct {
	claim.Claim
	Advice claim.Advice
	Outage bool // some requests cannot succeed
}

// Situation returns what the obstacle itself tells about the next step.
func (o *Obstacle) Situation() claim.Situation {
	return claim.Situation{Advice: o.Advice, Nodes: o.Nodes}
}

func (o *Obstacle) lacksMajority() bool {
	return o.Kind == claim.LacksMasters || o.Kind == claim.LacksVoters
}

// obstacles returns the outages, and then the risks.
func (c *cluster) obstacles() []Obstacle {
	all := c.obstaclesOfVoters()
	if c.ofKudu() {
		all = slices.Concat(c.obstaclesOfMasters(), all, c.obstaclesOfTablets())
	}
	for i, o := range all {
		answersNot := func(n roster.NodeIndex) bool {
			return c.last(n).State == report.StateSilent || c.last(n).State == report.StateHung
		}
		if c.ofKudu() && slices.ContainsFunc(o.Nodes, answersNot) { // to look at it is cheaper than any repair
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
	voters := c.electorate()
	says, advice := claim.New(claim.LacksVoters).Of(voters.missing...), claim.Advice(0)
	switch {
	case c.ofKudu():
		says.Kind, advice = claim.LacksMasters, claim.Advice(claim.LacksMasters)
	case c.Evidence.OfEtcdServer(c.Members[0]):
		advice = claim.Advice(claim.LacksVoters)
	}
	// Voters that run are not yet a majority: they must also reach and accept each other.
	majorityInDoubt := c.End.isLeaderless() || c.openGap() != nil || c.End.split.Kind == claim.EndTwoClusters
	switch {
	case voters.lacksMajority():
		return []Obstacle{{Claim: says.With("only", claim.Flag(len(voters.all) == 1)), Advice: advice, Outage: true}}
	case voters.lacksSpare() && !majorityInDoubt:
		if advice == claim.Advice(claim.LacksVoters) {
			advice = claim.Advice(claim.LacksSpareVoter)
		}
		return []Obstacle{{Claim: says.As(claim.LacksSpareVoter).With("masters", claim.Flag(c.ofKudu())), Advice: advice}}
	}
	return nil
}

func (c *cluster) obstaclesOfMasters() (all []Obstacle) {
	add := func(says claim.Claim, outage bool) {
		all = append(all, Obstacle{Claim: says, Advice: claim.Advice(says.Kind), Outage: outage})
	}
	if says, found := c.Evidence.SecondCatalog(c.Members[0]); found {
		all = append(all, Obstacle{Claim: says.As(claim.EndSecondCatalog), Advice: claim.Advice(says.Kind), Outage: true})
	}
	hasVote := func(n roster.NodeIndex) bool { // one that is down will have none when it is back
		return !c.Evidence.LostVote(n, c.end) || c.last(n).State == report.StateRemoved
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

// reasons are why a tablet is not healthy yet, the gravest first.
var reasons = []claim.Kind{
	claim.LacksMajority, claim.LacksOnlyReplica, claim.HeldInMaintenance, claim.LacksSpareServer, claim.AwaitsReplacement,
}

var noSpareServer = evidence.Where(func(f *timeline.Fact) bool { return f.Statement.Reason == text.ReasonNoSpareServer })

func (c *cluster) obstaclesOfTablets() (all []Obstacle) {
	refused := map[string]corrected.Time{} // by tablet: when a master last found no server for it
	for _, f := range c.Evidence.InCluster(c.Members[0], noSpareServer) {
		refused[f.Statement.Group] = f.At
	}
	running, allKnown := c.runningServers()
	byReason := map[claim.Kind][]*tables.Spell{}
	for _, s := range c.Tables.Spells {
		if !s.Open || s.Tablet.Cluster != c.number || c.lostSightOf(s) {
			continue
		}
		at, wasRefused := refused[c.Tables.ID(s.Tablet)]
		up, _ := s.Last().Voters()
		noSpare := running <= up && allKnown || wasRefused && at >= s.From && len(s.Copies) == 0
		reason := c.reasonFor(s, noSpare)
		byReason[reason] = append(byReason[reason], s)
	}
	for _, reason := range reasons {
		if spells := byReason[reason]; len(spells) > 0 {
			all = append(all, c.obstacle(reason, spells))
		}
	}
	return all
}

// runningServers counts the tablet servers that take part, and reports whether there can be no others: all register
// with a master that starts.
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

func (c *cluster) obstacle(reason claim.Kind, spells []*tables.Spell) Obstacle {
	const mostTables = 3
	var lost claim.Nodes
	names := map[string]bool{}
	for _, s := range spells {
		lost = append(lost, s.Lost...)
		names[s.Tablet.Table] = true
	}
	lost = slices.Compact(slices.Sorted(slices.Values(lost)))
	var named claim.List
	for _, name := range slices.Sorted(maps.Keys(names)) {
		named = append(named, claim.Quote(name))
	}
	emptied := slices.DeleteFunc(slices.Clone(lost), func(n roster.NodeIndex) bool {
		return len(c.Evidence.Wipes(n)) == 0 || c.isMissing(n)
	})
	unavailable := spells[0].Health == query.Unavailable
	says := claim.New(claim.EndTablets).Of(lost...).
		With("count", claim.Count{N: len(spells), Bound: c.Tables.HarmOf(spells).Bound()}).
		With("tables", claim.If(!names[""] && len(names) <= mostTables, named)).
		With("unavailable", claim.Flag(unavailable)).
		With("why", claim.New(reason).Of(lost...).With("wiped", claim.Flag(len(emptied) == len(lost))).With("emptied", emptied))
	return Obstacle{Claim: says, Advice: claim.Advice(reason), Outage: unavailable}
}

func (c *cluster) unknownTablets() claim.Claims {
	count := 0
	for _, table := range c.Tables.Tables() {
		if table.Cluster == c.number && len(table.Counts) > 0 {
			count += table.Counts[len(table.Counts)-1].Unknown
		}
	}
	for _, s := range c.Tables.Spells {
		if s.Open && s.Tablet.Cluster == c.number && c.lostSightOf(s) {
			count++
		}
	}
	if count == 0 {
		return nil
	}
	return claim.Claims{claim.New(claim.EndTabletsUnknown).With("count", claim.Counted(count))}
}

// lostSightOf reports whether the logs of all replicas that a tablet had left have ended.
func (c *cluster) lostSightOf(s *tables.Spell) (ended bool) {
	for _, replica := range s.Last().Replicas {
		server := roster.NodeIndex(replica.Server - 1)
		if replica.Status == query.ReplicaRuns && c.Evidence.Covers(server, c.end) {
			return false
		}
		ended = ended || c.endsEarly(server)
	}
	return ended
}
