package narration

import (
	"slices"

	"tabletop/engine/trace"
	faults "tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// This file finds the facts that single events show.

// noteAction announces a command of the user's. It is called before the command's events are read, so that the
// sentence can say what a node was doing.
func (n *Narrator) noteAction() {
	n.cluster.main.campaigns, n.firstCampaign, n.examples = 0, 0, [purposes]int{}
	n.cluster.suspicions, n.exchangeCounts, n.afterAction = nil, [purposes]int{}, n.step.last+1
	if x := n.openExchange(); x != nil { // What the user has done begins something new.
		x.Until = n.step.at - 1
	}
	n.cluster.isReplacing = n.cluster.isReplacing || n.step.action.Command.Verb == vocab.ReplaceMember
	id := n.step.first
	for other := id; other <= n.step.last; other++ {
		// A wipe may begin with a crash.
		if e := &n.trace.Events[other]; e.Kind == trace.Wipe && e.Group == 0 && !n.cluster.changesByCommand() {
			id = other
		}
	}
	e := &n.trace.Events[id]
	switch e.Kind {
	case trace.Command, trace.Start, trace.Crash, trace.Pause, trace.Resume, trace.Wipe, trace.StepDown:
		n.noteFault(id)
	case trace.Invoke:
	default: // The command has no event of its own, so let its consequences take the headline at once.
		n.news.heldUntil = n.step.at
	}
}

// noteCopyOfCatalog announces that an operator has filled a master's disk. The command's events alone look like a wipe.
func (n *Narrator) noteCopyOfCatalog() {
	if n.step.action == nil {
		return
	}
	command := n.step.action.Command
	isCopy := command.Verb == "restore" || command.Verb == "copy-catalog"
	wasRefused := n.step.first == n.step.last && len(n.trace.Changes(n.step.first)) == 0
	if isCopy && !wasRefused {
		master := n.trace.Lookup(command.Args[0])
		n.cluster.nodes[master].emptyDisk = false
		n.announceMove(fact{topic: topic{kind: catalogCopied, node: master}, peer: n.trace.Lookup(command.Args[1])}, always)
	}
}

func (n *Narrator) noteFault(id trace.EventID) {
	c, e := &n.cluster, &n.trace.Events[id]
	f := fact{topic: topic{kind: fault, node: e.Node, group: c.group(e.Group).name}, event: id}
	command, isOfLinks := faults.ParseLinkCommand(n.trace.Text(e.Text))
	if isOfLinks && len(command.Nodes) == 1 {
		f.node = n.trace.Lookup(command.Nodes[0])
	}
	hit := &c.nodes[f.node]
	if e.Kind == trace.Crash {
		hit.lostWork = n.clients.runsWorkload(f.node, e.At)
		f.peer, hit.refusedFor = hit.refusedFor, 0
		hit.exited = f.peer != 0
	}
	f.again, f.lostWork, f.emptyDisk = hit.started && hit.ringStatus != vocab.StatusNew, hit.lostWork, hit.emptyDisk
	f.joining = n.joiningAt(id)
	isStored := func(g *group) bool { return c.exists(g) && g.members[f.node].stored }
	isMember := func(g *group) bool { return c.exists(g) && g.has(f.node) }
	f.wasReplaced = c.main.leader != 0 && slices.ContainsFunc(c.groups, isStored) && !slices.ContainsFunc(c.groups, isMember)
	for _, g := range c.groups {
		switch {
		case !c.exists(g) || !g.hasVoter(f.node) || !g.members[f.node].open:
		case g.elected == f.node && g.members[f.node].leads():
			f.led = append(f.led, g.name)
		case g.members[f.node].leads():
			f.wasStale = true
		default:
			f.held = append(f.held, g.name)
		}
	}
	n.announceMove(f, always)
}

func (n *Narrator) noteEvent(id trace.EventID) {
	e := &n.trace.Events[id]
	g := n.cluster.group(e.Group)
	switch e.Kind {
	case trace.Crash, trace.Start:
		if n.step.action == nil && e.At > 0 && !n.trace.ShutDown(id) {
			n.noteFault(id)
		}
	case trace.Request:
		n.noteSnapshot(id)
	case trace.PreCampaign, trace.Campaign:
		n.noteCampaign(g, id)
	case trace.VoteDenied:
		n.noteRefusal(g, id)
	case trace.Elected:
		n.noteElection(g, id)
	case trace.StepDown:
		n.noteStepDown(g, id)
	case trace.Truncate:
		n.noteTruncation(g, id)
	case trace.Note:
		n.noteNote(g, id)
	}
}

func (n *Narrator) noteCampaign(g *group, id trace.EventID) {
	c, e := &n.cluster, &n.trace.Events[id]
	candidate, m := e.Node, &g.members[e.Node]
	if e.Kind == trace.Campaign && m.role == trace.PreCandidate { // This is the second round of the same campaign.
		return
	}
	g.campaigns++
	n.news.drop(func(it *item) bool { return it.kind == voteRefused && it.group == g.name }) // The voter may now agree.
	n.cluster.changed = true
	switch {
	case n.step.action != nil:
		m.motive = cause{what: toldToCampaign, node: candidate}
	case e.Cause != trace.NoEvent && n.trace.Text(n.trace.Events[e.Cause].Text) == vocab.HandOverLabel:
		m.motive = cause{what: handedOver, node: n.trace.Events[e.Cause].Peer}
	default:
		m.motive = cause{}
	}
	// A campaign fails for lack of a majority, or because the others will not leave their leader.
	obstacleNow := func() obstacle {
		switch {
		case !c.exists(g) || g.lacksMajority || !g.hasVoter(candidate) || !c.runs(candidate):
			return noObstacle
		case !c.reachesMajority(g, candidate):
			return serverInMinority
		case g.leader != 0 && g.leader != candidate && !c.linked(g.leader, candidate):
			return leaderStillHeard
		}
		return noObstacle
	}
	f := fact{topic: topic{kind: cannotWin, group: g.name, node: candidate}, event: id, obstacle: obstacleNow(), peer: g.leader}
	if it := n.news.find(f.topic); it != nil {
		it.since = e.At
	} else if f.obstacle != noObstacle {
		isSameLeader := func() bool { return f.obstacle != leaderStillHeard || g.leader == f.peer }
		n.announce(f, func() bool { return obstacleNow() == f.obstacle && isSameLeader() })
	}
}

// noteRefusal announces a refused vote, which explains why no leader is elected. A refusal is left out if the group has
// a leader, unless the user has asked for the campaign.
func (n *Narrator) noteRefusal(g *group, id trace.EventID) {
	e, term := &n.trace.Events[id], g.term
	candidate := &g.members[e.Peer]
	isAskedFor := candidate.motive.what == toldToCampaign
	needsLeader := g.leader == 0 && g.elected != 0 && !g.lacksMajority
	isRelevant := needsLeader || isAskedFor
	if !n.cluster.exists(g) || candidate.leads() || !isRelevant {
		return
	}
	f := fact{topic: topic{kind: voteRefused, group: g.name}, event: id, peer: g.leader}
	n.announce(f, func() bool { return g.term == term })
	if it := n.news.find(f.topic); it != nil {
		it.awaits = isAskedFor
	}
}

func (n *Narrator) noteElection(g *group, id trace.EventID) {
	c, e := &n.cluster, &n.trace.Events[id]
	winner, before, term := e.Node, g.elected, uint64(e.Term)
	// Ignore an election in an old term, which a resumed node can win by reading old votes. A lower term is valid only
	// after all disks were lost.
	if term < g.term && slices.ContainsFunc(g.members, func(m member) bool { return m.config != nil && m.term >= g.term }) {
		return
	}
	f := fact{topic: topic{kind: elected, group: g.name, node: winner}, event: id, again: winner == before}
	f.causes = known(n.reasonForElection(g, winner))
	g.elected, g.term, g.electedAt, g.loss = winner, term, e.At, cause{}
	g.deposedBy = 0
	for i := range g.members {
		g.members[i].answered, g.members[i].givenUp = e.At, false
	}
	if g == c.main {
		c.nodes[winner].fullReports = nil
	}
	if before != 0 || g == c.main { // A new tablet's first election is part of creating its table.
		n.news.drop(func(it *item) bool { return it.kind == majorityBack && it.group == g.name })
		n.announce(f, func() bool { return c.exists(g) && g.leader == winner })
	}
}

func (n *Narrator) reasonForElection(g *group, winner trace.NodeID) cause {
	switch motive := g.members[winner].motive; {
	case motive.what != noCause:
		return motive
	case g.loss.what == restarted || g.loss.what == resumed || g.loss.what == reconnected:
		return cause{what: regainedMajority}
	case g.loss.what != noCause:
		loss := n.cluster.byDirection(g, g.loss)
		if loss.what == deaf && g.members[loss.node].leads() && vocab.TraitsOf(n.trace).Catalog {
			loss.what = awaitedAnswers
		}
		return loss
	case n.cluster.nodes[g.elected].syncsUntil > n.step.at:
		return cause{what: waitedForDisk, node: g.elected}
	case g.deposedBy != 0:
		return cause{what: raisedTerm, node: g.deposedBy}
	}
	return cause{}
}

func known(c cause) []cause {
	if c.what == noCause {
		return nil
	}
	return []cause{c}
}

func (n *Narrator) noteStepDown(g *group, id trace.EventID) {
	node := n.trace.Events[id].Node
	f := fact{topic: topic{kind: deposed, group: g.name, node: node}, event: id}
	if send := query.MessageOf(n.trace, id); send != trace.NoEvent && node == g.leader {
		g.deposedBy = n.trace.Events[send].Node
	}
	isUnseated := node == g.leader && g.deposedBy != 0 && g.members[g.deposedBy].isAway
	hasStepped := func() bool { return !g.members[node].leads() }
	switch {
	case n.step.action != nil && node == g.elected:
		g.loss = cause{what: steppedDown, node: node}
	case n.step.action != nil || !n.cluster.exists(g):
	case g.lacksMajority && node == g.elected: // The lost majority is the more important news.
	case !n.cluster.reachesMajority(g, node) && n.trace.Events[id].Cause == trace.NoEvent:
		f.causes = []cause{{what: lostMajority, node: node}}
		n.announce(f, hasStepped)
	case n.news.find(topic{kind: staleLeader, group: g.name, node: node}) != nil, g.members[node].isAway, isUnseated:
		if send := query.MessageOf(n.trace, id); send != trace.NoEvent {
			f.message, f.count = send, int(n.trace.Events[send].Term)
		}
		f.unnoticed = n.news.find(topic{kind: staleLeader, group: g.name, node: node}) == nil
		n.announce(f, hasStepped)
		if g == n.cluster.main {
			n.showCause(f.message)
		}
	}
}

func (n *Narrator) noteNote(g *group, id trace.EventID) {
	e := &n.trace.Events[id]
	text, node := n.trace.Text(e.Text), e.Node
	about := func(k kind) fact { return fact{topic: topic{kind: k, node: node}, event: id} }
	write, isSlow := query.SlowSync(n.trace, id)
	attempt, hasFailed := failedAttempt(text)
	switch {
	case vocab.TraitsOf(n.trace).Ring:
		n.noteGossip(id)
	case isSlow && !n.isRoutine(id):
		n.announce(about(slowSync), n.until(e.At+write.Takes))
	case hasFailed && attempt.Obstacle == vocab.NoLeaderKnown:
		c := n.cluster
		n.announce(about(taskWithoutLeader), func() bool { return c.main.elected == node && c.nodes[node].seeksLeaderOf != "" })
	case text == vocab.MaintenanceTimedOutNote && e.Peer != 0:
		n.announceMove(fact{topic: topic{kind: maintenanceTimesOut, node: e.Peer}, event: id}, always)
	case n.cluster.changesByCommand():
		n.noteOfMember(id)
	case text == vocab.CopyFailedNote:
		f := about(copyFailed)
		f.group = g.name
		n.announce(f, func() bool { return g.members[node].copy == nil })
	case g == n.cluster.main && e.Peer != 0:
		n.noteReport(id)
	}
}

// noteReport counts the full reports by which a newly elected master learns the state of the tablets.
func (n *Narrator) noteReport(id trace.EventID) {
	e, masters := &n.trace.Events[id], n.cluster.main
	leader, master := e.Node, &n.cluster.nodes[e.Node]
	send := query.MessageOf(n.trace, id)
	isFull := send != trace.NoEvent && vocab.KindOf(n.trace, &n.trace.Events[send]) == vocab.FullReport
	followsElection := n.news.find(topic{kind: elected, group: masters.name, node: leader}) != nil
	if !isFull || slices.Contains(master.fullReports, e.Peer) {
		return
	}
	master.fullReports = append(master.fullReports, e.Peer)
	if followsElection {
		f := fact{topic: topic{kind: reported, node: leader}, event: id, count: len(master.fullReports)}
		n.announce(f, func() bool { return masters.leader == leader })
	}
}
