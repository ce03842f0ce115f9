package narration

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/quorum"
	"tabletop/engine/trace/service"
)

// This file works out what is still wrong. It reads only the present state, never the news of earlier events.

// lastingTime is how long an outage must last to be listed as a trouble. An ordinary failover is over sooner.
const lastingTime = 2 * second

// isHarm reports whether a fact says that requests cannot succeed now.
func (f *fact) isHarm() bool {
	return f.kind == noMajority || slices.ContainsFunc(f.costs, func(c cost) bool { return !c.over })
}

// isLastingHarm reports whether a fact belongs among the troubles.
func (f *fact) isLastingHarm() bool {
	return f.kind == noMajority || slices.ContainsFunc(f.costs, func(c cost) bool { return c.lasting })
}

// trouble is one line in the list of what is still wrong.
type trouble struct {
	effect  effect
	defects []defect
	groups  []groupName
	costs   []cost
	spared  []groupName // the tablets whose writes go on although the masters have no majority
	waits   story       // the facts of a trouble with the effect requestsWait
	// spare is how many more voters the weakest of the groups can lose.
	spare       int
	outlook     outlook
	stranded    []trace.NodeID // the nodes of a ring that cannot coordinate some key
	mover       trace.NodeID   // the node that cannot finish joining or leaving
	awaited     []trace.NodeID // the members that it cannot reach
	staleLeader trace.NodeID   // a master without a majority that still answers a client as the leader
	obstacle    obstacle       // why Kudu does not replace the missing replicas
}

// isGrave reports whether some requests cannot succeed because of a trouble.
func (t trouble) isGrave() bool { return t.effect <= coordinatorsStranded }

// effect is what a trouble costs or risks, the gravest first.
type effect uint8

const (
	dataLost effect = iota // Too few voters have their disks.
	majorityLost
	electionPrevented
	requestsWait
	coordinatorsStranded
	moveStuck
	votersMissing
	serversUnheard // The leading master gets no heartbeats from some running servers.
	noEffectOnGroups
)

// outlook says what becomes of a trouble if the user does nothing.
type outlook uint8

const (
	stays outlook = iota
	passes
	undecided
	beingReplaced // The operator takes the next step of a replacement.
)

// troubles lists what is wrong now, the gravest first.
func (n *Narrator) troubles() []trouble {
	c := &n.cluster
	defects := c.defects()
	all := n.stoppedGroups(defects)
	all = slices.Concat(all, n.waitingRequests(), c.stuckMoves())
	for _, d := range defects {
		isListed := slices.ContainsFunc(all, func(t trouble) bool { return slices.ContainsFunc(t.defects, d.equals) })
		t := c.troubleOf(d)
		onlyOfLostGroups := d.kind == disksLost && len(t.groups) == 0
		if !isListed && !onlyOfLostGroups {
			all = append(all, t)
		}
	}
	if t := c.weakenedGroups(func(g *group) bool { return c.isWeakWithout(defects, g) }); len(t.groups) > 0 {
		all = append(all, t)
	}
	for i, t := range all {
		if t.effect == majorityLost {
			all[i].defects = c.amongVoters(t.defects, t.groups)
		}
		if c.isReplacing && t.effect == noEffectOnGroups && (t.defects[0].kind == nodesUnstarted || t.defects[0].kind == learnerWaits) {
			all[i].outlook, t.defects[0].repair = beingReplaced, nil
		}
	}
	sorting.SortStableFunc(all, func(a, b trouble) int { return cmp.Compare(a.effect, b.effect) })
	return all
}

// amongVoters takes the nodes that vote in none of some groups out of the defects. A server that is down, but whose replicas
// have been replaced, is no reason for a lost majority, and restarting it would repair nothing.
func (c *cluster) amongVoters(defects []defect, groups []groupName) []defect {
	votesNowhere := func(n trace.NodeID) bool {
		return !slices.ContainsFunc(groups, func(g groupName) bool { return c.groupNamed(g).hasVoter(n) })
	}
	defects = slices.Clone(defects)
	for i, d := range defects {
		if d.kind == nodesDown || d.kind == nodesPaused {
			defects[i].nodes = slices.DeleteFunc(slices.Clone(d.nodes), votesNowhere)
			defects[i].repair = c.repairOf(defects[i])
		}
	}
	return defects
}

func (d defect) equals(other defect) bool {
	return d.kind == other.kind && slices.Equal(d.nodes, other.nodes)
}

// stoppedGroups returns the troubles of the groups that cannot commit. Tablets with the same defects share one.
func (n *Narrator) stoppedGroups(defects []defect) (all []trouble) {
	c := &n.cluster
	for _, g := range c.allGroups() {
		if !c.exists(g) || !g.isStopped() {
			continue
		}
		t := c.stoppageOf(g, defects)
		if g == c.main {
			for _, s := range n.untroubledWrites() {
				t.spared = appendNew(t.spared, c.groupOf(s).name)
				t.staleLeader = cmp.Or(t.staleLeader, c.lastingMasterFor(s.Client))
			}
		}
		i := slices.IndexFunc(all, func(other trouble) bool {
			alike := other.effect == t.effect && other.outlook == t.outlook && other.groups[0].isTablet() == g.name.isTablet()
			return alike && slices.EqualFunc(other.defects, t.defects, defect.equals)
		})
		if i < 0 {
			i, all = len(all), append(all, t)
		}
		all[i].groups = append(all[i].groups, g.name)
		for _, it := range n.news.items {
			if it.group == g.name && it.isLastingHarm() {
				all[i].costs = append(all[i].costs, it.costs...)
			}
		}
	}
	return all
}

// untroubledWrites returns the workloads' writes that have no outage, and whose tablets can commit.
func (n *Narrator) untroubledWrites() (all []*service.Series) {
	for _, s := range n.clients.log.Series {
		state, g := n.clients.workloads[s], n.cluster.groupOf(s)
		succeeds := state != nil && !state.troubled && n.step.at < state.lastCall+idleTime
		goesOn := n.cluster.runs(s.Client) && !n.cluster.nodes[s.Client].stopped
		if g.name.isTablet() && succeeds && goesOn && !g.isStalled() {
			all = append(all, s)
		}
	}
	return all
}

// isStopped reports whether a group cannot commit, and no election will change that.
func (g *group) isStopped() bool { return g.lacksMajority || g.heldByLeader }

func (c *cluster) stoppageOf(g *group, defects []defect) trouble {
	t := trouble{effect: majorityLost}
	if g.heldByLeader {
		t.effect = electionPrevented
	}
	if g.hasPending { // The ring forgets a joining node that stays silent.
		t.outlook = undecided
	}
	var intact []trace.NodeID
	for _, v := range g.voters {
		switch c.absence(g, v) {
		case wiped:
			continue
		case opening, lacksReplica: // Even a tombstoned replica votes, and a leader would send it a copy.
			t.outlook = undecided
		}
		intact = append(intact, v.node)
	}
	if len(intact) < quorum.Majority(len(g.voters)) {
		t = trouble{effect: dataLost}
		if g == c.main && len(intact) > 0 {
			t.defects = []defect{c.lastMaster(intact[0])}
		}
		return t
	}
	for _, d := range defects {
		if c.hurts(d, g) || g.heldByLeader && d.kind == linksBlocked {
			t.defects = append(t.defects, d)
		}
	}
	return t
}

// waitingRequests returns the lasting outages of requests whose groups are not stopped.
func (n *Narrator) waitingRequests() (all []trouble) {
	c := &n.cluster
	var lasting []*fact
	for _, it := range n.news.items {
		isOfStopped := it.kind != outage && c.groupNamed(it.group).isStopped()
		if it.isLastingHarm() && !isOfStopped {
			lasting = append(lasting, it.fact)
		}
	}
	for len(lasting) > 0 {
		t := trouble{effect: requestsWait, waits: storyOf(lasting[0], lasting), outlook: passes}
		if slices.ContainsFunc(t.waits, func(f *fact) bool { return !c.willGetThrough(f) }) {
			t.outlook = undecided
		}
		lasting = slices.DeleteFunc(lasting, func(f *fact) bool { return slices.Contains(t.waits, f) })
		all = append(all, t)
	}
	return all
}

// willGetThrough reports whether a client's retries are sure to end an outage.
func (c *cluster) willGetThrough(f *fact) bool {
	if f.kind != outage || f.obstacle == tableMissing || c.clientKeepsServer || c.isErratic() {
		return false
	}
	if g := c.groupOf(f.series); g.name.isKey() {
		return setting(c.trace, "gossip") == "on" && c.findsCoordinator(g, f.series.Client)
	}
	if len(c.defects()) == 0 {
		return true
	}
	g, client, master := c.groupOf(f.series), f.series.Client, c.main.leader
	isReported := c.linked(g.leader, master) && len(c.serversUnawareOf(master)) == 0
	return g.leader != 0 && c.linked(client, g.leader) && c.findsMaster(client) && isReported
}

// isErratic reports whether the cluster has a fault whose effect depends on luck or timing, so that nothing is promised.
func (c *cluster) isErratic() bool {
	isWeak := func(d defect) bool { return d.kind == linksWeak }
	isSlowed := func(n node) bool { return n.syncTime != 0 || n.clockRate != "" }
	return slices.ContainsFunc(c.linkDefects(), isWeak) || slices.ContainsFunc(c.nodes, isSlowed)
}

// troubleOf returns the trouble of a defect that stops no group.
func (c *cluster) troubleOf(d defect) trouble {
	t := c.weakenedGroups(func(g *group) bool { return c.hurts(d, g) })
	t.defects = []defect{d}
	if stranded := c.strandedCoordinators(); d.kind == linksBlocked && len(stranded) > 0 {
		return trouble{effect: coordinatorsStranded, defects: t.defects, stranded: stranded}
	}
	if d.kind == linksBlocked && slices.Equal(t.groups, []groupName{c.main.name}) {
		t.staleLeader = c.lastingMasterFor(c.firstClient())
	}
	if len(t.groups) > 0 {
		return t
	}
	t.effect, t.outlook = noEffectOnGroups, stays
	isUnheard := func(server trace.NodeID) bool { return c.runs(server) && c.links.Blocked(server, c.main.leader) }
	if d.kind == linksBlocked && slices.ContainsFunc(c.servers, isUnheard) {
		t.effect = serversUnheard
	}
	return t
}

// isWeakWithout reports whether a tablet lacks a replica for a reason other than the given defects, such as an eviction.
func (c *cluster) isWeakWithout(defects []defect, g *group) bool {
	isExplained := slices.ContainsFunc(defects, func(d defect) bool { return c.hurts(d, g) })
	return g != c.main && len(g.working) < g.wanted && !isExplained
}

// weakenedGroups returns one trouble for the chosen groups that still have a majority.
func (c *cluster) weakenedGroups(isChosen func(*group) bool) trouble {
	t := trouble{effect: votersMissing, spare: len(c.nodes), outlook: passes}
	for _, g := range c.allGroups() {
		if !c.exists(g) || g.isStopped() || !isChosen(g) {
			continue
		}
		t.groups = append(t.groups, g.name)
		t.spare = min(t.spare, g.spare())
		if g == c.main || g.name.isKey() {
			t.outlook = stays
			continue
		}
		hindrance := c.recoveryObstacle(g)
		t.obstacle = cmp.Or(t.obstacle, hindrance)
		switch {
		case hindrance != noObstacle:
			t.outlook = stays
		case t.outlook == passes && !c.isSureToRecover(g):
			t.outlook = undecided
		}
	}
	return t
}

// recoveryObstacle returns what keeps a tablet from getting all its replicas back.
func (c *cluster) recoveryObstacle(g *group) obstacle {
	if len(g.missing) == 0 {
		return c.replacementObstacle(g, 0)
	}
	for _, missing := range g.missing {
		hindrance := c.replacementObstacle(g, missing.node)
		needsNoMaster := missing.what == opening || missing.what == lacksReplica
		isItsOwnSpare := hindrance == noSpareServer && missing.what == wiped && c.runs(missing.node)
		if hindrance != noObstacle && !needsNoMaster && !isItsOwnSpare {
			return hindrance
		}
	}
	return noObstacle
}

// isSureToRecover reports whether the leading master and some server for a new replica are in touch with all of a
// tablet's working voters, whichever of them leads.
func (c *cluster) isSureToRecover(g *group) bool {
	reachesAll := func(n trace.NodeID) bool {
		return !slices.ContainsFunc(g.working, func(voter trace.NodeID) bool { return !c.linked(n, voter) })
	}
	master := c.main.leader
	if master == 0 || !reachesAll(master) || len(c.serversUnawareOf(master)) > 0 || c.isErratic() {
		return false
	}
	return slices.ContainsFunc(c.servers, func(server trace.NodeID) bool {
		isFree := !slices.Contains(g.working, server) && !slices.Contains(c.maintained, server)
		return isFree && c.reaches(master, server) && reachesAll(server)
	})
}
