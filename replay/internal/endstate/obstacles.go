package endstate

import (
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/tables"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

func (c *cluster) obstaclesOfMasters() (all []Obstacle) {
	add := func(says claim.Claim, outage bool) {
		all = append(all, Obstacle{Claim: says, Advice: claim.Advice(says.Kind), Outage: outage})
	}
	if missing, noMajority := c.missingVoters(); noMajority {
		voters, _ := c.voters()
		add(claim.New(claim.LacksMasters).Of(missing...).With("only", claim.Flag(len(voters) == 1)), true)
	}
	if len(c.lostVote) > 0 {
		add(claim.New(claim.LacksVote).Of(c.lostVote...), false)
	}
	if c.Leader == roster.None || c.lastLeader() == nil {
		return all
	}
	if during, ok := c.Evidence.WithoutServers(c.Leader, c.lastLeader().From); ok && during.Open {
		add(claim.New(claim.LacksServers).Of(c.Leader), true)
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
	for _, f := range c.Evidence.InCluster(c.members[0], noSpareServer) {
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
	for _, n := range c.members {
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
