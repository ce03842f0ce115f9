package narration

import (
	"slices"

	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/scenes"
)

// judge finds the facts that follow from the cluster's state, or from how that state has changed since judge last ran.
func (n *Narrator) judge() {
	c := &n.cluster
	groups := slices.DeleteFunc(c.allGroups(), func(g *group) bool { return !c.exists(g) })
	for _, g := range groups {
		n.updateHealth(g)
		n.noteAbsences(g)
	}
	n.judgeWaitingUsers()
	n.judgeMaintenance()
	costs := n.judgeOutages()
	for _, g := range groups {
		n.judgeLeadership(g, costs[g])
		n.judgeStaleLeaders(g)
		n.judgeReplicas(g)
	}
	n.judgeSilentServers()
	n.judgeMemories()
	n.noteTombstones()
	n.judgePastReturns()
}

func (n *Narrator) updateHealth(g *group) {
	c, before := &n.cluster, g.health
	g.health = c.healthOf(g)
	if g == c.main {
		g.wanted = len(g.voters)
		n.judgeNewMasters(before)
	}
	for _, joining := range g.nonVoters {
		if !before.has(joining) {
			g.members[joining].answered, g.members[joining].givenUp = n.step.at, false
		}
	}
	if g.name.isTablet() && len(before.voters) == 0 {
		n.notePlacementsOnDownServers(g)
	}
	isStarting := n.step.at == 0 // The nodes of a new cluster start one after the other.
	if before.lacksMajority && !g.lacksMajority && !isStarting {
		g.loss = cause{}
		// The last recovery explains the regained majority if it concerns a missing voter. A network cut and its
		// healing both have node 0, so they match too.
		explains := func(m cause) bool { return m.node == c.recovery.node }
		isByRingChange := g.name.isKey() && !slices.Equal(before.voters, g.voters)
		if slices.ContainsFunc(before.missing, explains) && !isByRingChange {
			g.loss = c.recovery
		}
		f := fact{topic: topic{kind: majorityBack, group: g.name}, causes: known(g.loss)}
		if g.loss.what == restarted || g.loss.what == resumed {
			f.causes = append(n.restartedJustNow(g), g.returned(before, g.loss.what)...)
		}
		n.announce(f, func() bool { return c.exists(g) && !g.lacksMajority })
	}
	if g.leader != 0 || g.name.isKey() {
		g.loss = cause{}
	} else if g.loss.what == noCause {
		g.loss = c.lossOfLeader(g)
	}
}

// returned lists the voters that were missing before, and work now. One command may have brought several back.
func (g *group) returned(before health, how causeKind) (all []cause) {
	for _, missing := range before.missing {
		if slices.Contains(g.working, missing.node) {
			all = append(all, cause{what: how, node: missing.node})
		}
	}
	return all
}

// restartedJustNow lists the voters that the user has restarted in this instant, and that have yet to open their replicas.
// The picture already counts them, so a sentence that credited only the other half of a repair would contradict it.
func (n *Narrator) restartedJustNow(g *group) (all []cause) {
	for _, missing := range g.missing {
		restarts := func(a scenes.Action) bool {
			return a.At == n.step.at && a.Command.Verb == faults.Restart && slices.Contains(a.Command.Args, n.trace.Node(missing.node).ID)
		}
		if missing.what == opening && slices.ContainsFunc(n.run.Journal[:n.actions], restarts) {
			all = append(all, cause{what: restarted, node: missing.node})
		}
	}
	return all
}

// judgeNewMasters announces the masters that have caught up and got their votes.
func (n *Narrator) judgeNewMasters(before health) {
	g := n.cluster.main
	for _, master := range before.nonVoters {
		if g.hasVoter(master) && !n.cluster.changesByCommand() {
			f := fact{topic: topic{kind: masterJoined, node: master}, of: len(g.voters)}
			n.announce(f, func() bool { return g.hasVoter(master) })
		}
	}
}

// isStalled reports whether a group cannot serve because it lacks a majority, or has lost its leader for a known cause.
// An election that merely replaces a working leader does not count, because it is over within milliseconds.
func (g *group) isStalled() bool { return g.lacksMajority || g.leader == 0 && g.loss.what != noCause }

func (n *Narrator) judgeLeadership(g *group, costs []cost) {
	switch {
	case g.lacksMajority:
		n.confirm(fact{topic: topic{kind: noMajority, group: g.name}, causes: g.missing, costs: costs})
	case g.isStalled():
		f := fact{topic: topic{kind: leaderless, group: g.name}, costs: costs}
		// Name the cause only once the outage has lasted a while. Until then the headline already tells of that fault.
		if f.isLastingHarm() && slices.Contains(g.missing, g.loss) {
			f.causes = known(n.cluster.byDirection(g, g.loss))
		}
		n.confirm(f)
	}
}

func (n *Narrator) judgeStaleLeaders(g *group) {
	c := &n.cluster
	for i := range g.members {
		node, m := trace.NodeID(i), &g.members[i]
		if !m.leads() || m.term >= g.term {
			continue
		}
		f := fact{topic: topic{kind: staleLeader, group: g.name, node: node}}
		switch {
		case !c.runs(node):
			f.causes = []cause{{what: paused, node: node}}
		case !c.linked(node, g.elected):
			f.causes = known(c.byDirection(g, cause{what: cutOff, node: node}))
		// Wait half a second before calling the old leader stale, because it will probably hear of the election soon.
		case n.news.find(f.topic) == nil && n.step.at < g.electedAt+second/2:
			n.judgeAt(g.electedAt + second/2)
			continue
		}
		n.confirm(f)
	}
}

func (n *Narrator) judgeReplicas(g *group) {
	c := &n.cluster
	if len(g.working) < g.wanted {
		g.weakened = true
	}
	isCopying := n.judgeCopies(g)
	switch {
	case g.leader == 0:
	case len(g.working) < g.wanted:
		n.judgeFailedReplicas(g, isCopying)
	case g.weakened && !c.awaitsEviction(g):
		g.weakened, g.replaced = false, 0
		if g != c.main {
			count := fact{topic: topic{kind: healthy, group: g.name}, count: len(g.working), of: g.wanted}
			n.announce(count, n.whileWorking(g))
		}
	}
}

// awaitsEviction reports whether a tablet has its new voter, and is about to lose the failed one. Until then it counts as
// under-replicated, in the picture as in ksck.
func (c *cluster) awaitsEviction(g *group) bool {
	return g != c.main && len(g.voters) > g.wanted && len(g.missing) > 0 && c.main.leader != 0 && c.linked(c.main.leader, g.leader)
}

// whileWorking returns a predicate that is true while a group has as many working voters as it has now.
func (n *Narrator) whileWorking(g *group) func() bool {
	count := len(g.working)
	return func() bool { return n.cluster.exists(g) && len(g.working) == count }
}

func (n *Narrator) judgeFailedReplicas(g *group, isCopying bool) {
	c := &n.cluster
	for _, missing := range g.missing {
		m := &g.members[missing.node]
		if m.givenUp || missing.what == wiped {
			g.replaced = missing.node
		}
		if !m.givenUp || isCopying || c.reaches(g.leader, missing.node) {
			continue
		}
		f := fact{topic: topic{kind: givenUp, group: g.name, node: missing.node}}
		f.obstacle = c.replacementObstacle(g, missing.node)
		if n.step.at-m.answered >= c.consideredFailed {
			f.silence = c.consideredFailed
		}
		n.confirm(f)
	}
}

// judgeCopies reports a group's running and finished tablet copies as facts, and returns whether a copy is under way.
func (n *Narrator) judgeCopies(g *group) (isCopying bool) {
	for _, server := range n.cluster.servers {
		m := &g.members[server]
		switch {
		case m.copy == nil:
		case m.open && slices.Contains(g.working, server) && n.cluster.awaitsEviction(g):
		case m.open && slices.Contains(g.working, server):
			f := fact{topic: topic{kind: copied, group: g.name, node: server}, event: m.copy.event, peer: g.replaced}
			f.count, f.of = len(g.working), max(g.wanted, len(g.working)+len(g.missing))
			f.unnoticed = n.clients.writesTo(g.name, n.step.at) && g.disturbed < m.copy.began
			n.announce(f, n.whileWorking(g))
			m.copy, g.replaced, g.weakened = nil, 0, len(g.working) < g.wanted
		case m.stored && g.lacksMajority: // The data has arrived, but only a majority can make the server a voter.
		case g.has(server) && n.cluster.runs(server) && n.cluster.reaches(server, m.copy.source):
			f := fact{topic: topic{kind: copying, group: g.name, node: server}, event: m.copy.event, peer: m.copy.source}
			if g.replaced != 0 {
				f.causes = []cause{{what: lacksReplica, node: g.replaced}}
			}
			n.confirm(f)
			isCopying = true
		}
	}
	return isCopying
}

// judgeMaintenance announces servers that enter or leave maintenance. It reads the leading master's catalog, because
// the command itself leaves no event.
func (n *Narrator) judgeMaintenance() {
	c := &n.cluster
	if c.main.leader == 0 {
		return
	}
	stored := c.nodes[c.main.leader].maintained
	for _, server := range c.servers {
		was, is := slices.Contains(c.maintained, server), slices.Contains(stored, server)
		switch {
		case is && !was:
			n.announceMove(fact{topic: topic{kind: maintenanceBegins, node: server}}, always)
		case was && !is:
			n.announceMove(fact{topic: topic{kind: maintenanceEnds, node: server}}, always)
		}
	}
	c.maintained = slices.Clone(stored)
}

// notePlacementsOnDownServers explains why a new tablet has a replica on a server that does not run.
func (n *Narrator) notePlacementsOnDownServers(g *group) {
	c, master := &n.cluster, n.cluster.main.leader
	for _, v := range g.voters {
		if master != 0 && !c.runs(v.node) && n.step.at < c.presumedDeadAt(master, v.node) {
			f := fact{topic: topic{kind: placedOnDownServer, group: g.name, node: v.node}, peer: master, silence: c.presumedDead}
			n.announce(f, func() bool { return c.exists(g) && !c.runs(v.node) })
		}
	}
}

// presumedDeadAt returns when a master will presume a silent server dead. It returns never if the master hears the
// server, or if the time cannot be predicted.
func (c *cluster) presumedDeadAt(master, server trace.NodeID) trace.Time {
	heard, registered := c.nodes[master].heard[server]
	isHeard := c.runs(server) && !c.links.Blocked(server, master)
	if !registered || isHeard || c.nodes[master].oddClock {
		return never
	}
	return c.trace.TimeOf(heard) + c.presumedDead
}

func (n *Narrator) judgeSilentServers() {
	c := &n.cluster
	for _, server := range c.servers {
		at := c.presumedDeadAt(c.main.leader, server)
		n.judgeAt(at)
		if at > n.step.at {
			continue
		}
		f := fact{topic: topic{kind: presumedDead, node: server}, peer: c.main.leader, silence: c.presumedDead}
		f.event = c.nodes[c.main.leader].heard[server]
		it := n.confirm(f)
		// The fact is not new if the previous leader had already presumed the server dead, or if the repair has begun.
		isReplaced := slices.ContainsFunc(c.groups, func(g *group) bool {
			return g.replaced == server && len(g.nonVoters) > 0
		})
		if at < c.main.electedAt || isReplaced {
			it.isNew, it.awaits = false, false
		}
	}
}

// judgeMemories tells the viewer how many tablet servers have registered again with each restarted master, and
// announces when all have.
func (n *Narrator) judgeMemories() {
	c := &n.cluster
	for i := range c.nodes {
		id, master := trace.NodeID(i), &c.nodes[i]
		if !master.rebuilds || !c.runs(id) {
			continue
		}
		f := fact{topic: topic{kind: rebuilding, node: id}, count: len(master.heard)}
		f.emptyDisk = c.hasLostVote(id) || !c.main.has(id)
		for _, server := range c.servers {
			if _, registered := master.heard[server]; registered || c.runs(server) {
				f.of++
			} else if slices.Contains(master.knew, server) {
				f.forgotten = append(f.forgotten, server)
			}
		}
		switch {
		case f.count < f.of:
			n.confirm(f)
		case f.count > 0:
			f.kind, master.rebuilds = rebuilt, false
			hasRegistered := func(server trace.NodeID) bool { return master.heard[server] != 0 }
			n.announce(f, func() bool { return !slices.ContainsFunc(f.forgotten, hasRegistered) })
		}
	}
}
