package narration

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/quorum"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
)

// idleTime is how long after its last request a workload counts as stopped. The command that stops a workload leaves no
// event.
const idleTime = 2 * second

// clients follows the requests of users and of workloads.
type clients struct {
	log       service.Log
	calls     []*call // the requests that have no result yet, oldest first
	workloads map[*service.Series]*workloadState
	busyUntil trace.Time // when the workloads count as stopped, unless one of their requests is under way
}

// call is a request under way.
type call struct {
	invoke   trace.EventID
	began    trace.Time
	client   trace.NodeID
	workload *workloadState // nil for a user's request
	isSlow   bool
	refusals int
	server   trace.NodeID // the last server that a user's request was sent to, apart from questions about who leads
	// coordinator is the node of a ring that a user's request was last sent to.
	coordinator trace.NodeID
	ballot      uint32 // ballot is the latest that the coordinator has used for the request, or 0.
}

// workloadState tracks one series of a workload's requests, such as the writes to one tablet.
type workloadState struct {
	server   trace.NodeID // the receiver of the series' last message
	lost     bool         // whether the network has lost that message, or its answer
	notFound bool         // whether the last request failed because its table does not exist
	replica  trace.NodeID // the last tablet server that a request went to
	master   trace.NodeID // the last master that the client asked for the tablet's leader
	// sentBack says that the client asked that master, and was sent to the tablet server that it had just tried.
	sentBack bool
	lastCall trace.Time
	// unansweredSince is when the client sent the message for whose answer it waits, or 0 if it waits for none.
	unansweredSince trace.Time
	troubled        bool // whether an outage has begun whose end has not been announced
	// toldEnd is the end of the last outage that was announced while some of its requests were still open.
	toldEnd trace.Time
	cause   cause
	// isExplained says that the narration has explained this series' outage by the state of the server that the client
	// waits for. The explanation must be updated when the client turns to another server.
	isExplained bool
	// atSilentMember has the requests that went to a member which could not answer, if the client takes the members in turn.
	atSilentMember map[trace.EventID]bool
	countedEnd     trace.Time // the end of the last outage that was announced with all its results
	repeated       repetition
}

// repetition adds up the outages that one lasting fault causes again and again.
type repetition struct {
	cause cause
	cost  cost
	from  trace.Time // when the last of them began
}

// add counts an outage. Unless it has another cause than the last, or all troubles have ended in between, it is added to
// the earlier ones. Told alone, the last of them would be taken for the cost of the whole fault.
func (r *repetition) add(next repetition, to, calmSince trace.Time) {
	// The fault was repaired before the request became slow, which is when a cause is sought.
	if next.from < calmSince && calmSince <= to {
		next.cause = cmp.Or(next.cause, r.cause)
	}
	wasCalm := r.from < calmSince && calmSince <= next.from
	if why := next.cause; why == r.cause && why.what != noCause && why.what != slowLink && !wasCalm {
		next.cost.Cost, next.cost.occasions = next.cost.Plus(r.cost.Cost), max(1, r.cost.occasions)+1
	}
	*r = next
}

func (c *clients) callOf(invoke trace.EventID) *call {
	for _, open := range c.calls {
		if open.invoke == invoke {
			return open
		}
	}
	return nil
}

func (c *clients) hasWorkload(now trace.Time) bool {
	return now < c.busyUntil || slices.ContainsFunc(c.calls, func(open *call) bool { return open.workload != nil })
}

func (c *clients) runsWorkload(client trace.NodeID, now trace.Time) bool {
	isWaiting := slices.ContainsFunc(c.calls, func(open *call) bool { return open.client == client && open.workload != nil })
	hasWorked := slices.ContainsFunc(c.log.Series, func(s *service.Series) bool {
		return s.Client == client && c.workloads[s] != nil
	})
	return isWaiting || hasWorked && now < c.busyUntil
}

// forget drops a crashed client's requests and workload. Its outages never end, because a restart does not bring the
// workload back.
func (c *clients) forget(client trace.NodeID) {
	c.calls = slices.DeleteFunc(c.calls, func(open *call) bool { return open.client == client })
	maps.DeleteFunc(c.workloads, func(s *service.Series, _ *workloadState) bool { return s.Client == client })
}

func (c *clients) writesTo(g groupName, now trace.Time) bool {
	return slices.ContainsFunc(c.log.Series, func(s *service.Series) bool {
		state := c.workloads[s]
		isActive := state != nil && now < state.lastCall+idleTime
		return isActive && s.Table == g.table && s.Tablet == g.number
	})
}

// hasBecomeSlow reports whether a workload's request has become slow enough to count as an outage since judge last ran.
func (c *clients) hasBecomeSlow(now trace.Time) bool {
	return slices.ContainsFunc(c.calls, func(open *call) bool {
		return open.workload != nil && !open.isSlow && now-open.began >= service.SlowFrom
	})
}

// routineRequest finds a workload's request in the log, with the state of its series. The state is nil if no workload
// made the request.
func (c *clients) routineRequest(invoke trace.EventID) (*workloadState, service.Request) {
	for _, series := range c.log.Series {
		made := series.MadeBy(service.Instant{Event: invoke})
		if !series.Routine || len(made) == 0 || made[len(made)-1].Invoke != invoke {
			continue
		}
		if c.workloads[series] == nil {
			c.workloads[series] = &workloadState{atSilentMember: map[trace.EventID]bool{}}
		}
		return c.workloads[series], made[len(made)-1]
	}
	return nil, service.Request{}
}

func (n *Narrator) now() service.Instant { return service.Instant{Event: n.step.last, At: n.step.at} }

func (n *Narrator) isRoutine(id trace.EventID) bool {
	invoke := query.InvokeBehind(n.trace, id)
	return invoke != trace.NoEvent && vocab.FromWorkload(n.trace, invoke)
}

func (n *Narrator) followRequests(id trace.EventID) {
	c, e := &n.clients, &n.trace.Events[id]
	isClient := func(node trace.NodeID) bool { return node != 0 && n.trace.Node(node).Kind == trace.Client }
	switch {
	case e.Kind == trace.Invoke:
		n.beginCall(id)
	case e.Kind == trace.Return:
		n.endCall(id)
	case e.Kind == trace.Crash:
		c.forget(e.Node)
		n.cluster.isReplacing = n.cluster.isReplacing && !isClient(e.Node)
	case e.Kind == trace.Request && isClient(e.Node):
		if open := c.callOf(query.InvokeBehind(n.trace, id)); open != nil && open.workload != nil {
			n.noteAttempt(open.workload, e)
			open.workload.unansweredSince = e.At
			isSilent := n.cluster.nodes[e.Node].takesTurns && n.cluster.silenceOf(e.Peer, e.Node) != noObstacle
			if isSilent && n.cluster.servesSomewhere(e.Node) {
				open.workload.atSilentMember[open.invoke] = true
			}
		} else if open != nil && vocab.TraitsOf(n.trace).Ring {
			n.noteCoordinator(open, e.Peer)
		} else if open != nil {
			n.noteServer(open, e)
		}
	case e.Kind == trace.Request && e.Term != 0 && vocab.TraitsOf(n.trace).Ring:
		n.noteBallot(id)
	case e.Kind == trace.Drop && (isClient(e.Node) || isClient(e.Peer)) && n.cluster.runs(e.Node):
		if open := c.callOf(query.InvokeBehind(n.trace, id)); open != nil && open.workload != nil {
			open.workload.lost = true
		}
	case e.Kind == trace.Refusal && isClient(e.Peer):
		if open := c.callOf(query.InvokeBehind(n.trace, id)); open != nil {
			open.refusals++
			if open.server == e.Node {
				open.server, n.cluster.changed = 0, true
			}
			n.endAttempt(open.workload)
		}
	}
}

// noteCoordinator tells of a user's request anew if the client turns to another coordinator.
func (n *Narrator) noteCoordinator(open *call, coordinator trace.NodeID) {
	if open.coordinator != 0 && open.coordinator != coordinator {
		f := fact{topic: topic{kind: request, request: open.invoke}, event: open.invoke, peer: coordinator}
		n.announce(f, func() bool { return n.clients.callOf(open.invoke) != nil })
	}
	open.coordinator = coordinator
}

// noteServer records which server a user's request waits for. A client asks all masters at once who leads, and waits for none
// of them in particular.
func (n *Narrator) noteServer(open *call, send *trace.Event) {
	if text := n.trace.Text(send.Text); text != vocab.DiscoveryLabel && text != vocab.HandshakeLabel {
		open.server, n.cluster.changed = send.Peer, true
	}
}

// endAttempt records that a workload's request no longer waits for a server. The workload is nil for a user's request.
func (n *Narrator) endAttempt(workload *workloadState) {
	if workload != nil {
		workload.unansweredSince = 0
		n.cluster.changed = n.cluster.changed || workload.isExplained
	}
}

// noteAttempt records which server a workload's request now waits for.
func (n *Narrator) noteAttempt(workload *workloadState, send *trace.Event) {
	// A client asks all masters at once who leads, so the last of those messages says nothing about whom it waits for.
	wasAtMaster := workload.server != 0 && n.trace.Node(workload.server).Kind == trace.Master
	asksAll := wasAtMaster && n.trace.Text(send.Text) == vocab.DiscoveryLabel
	if asksAll || workload.server == send.Peer && !workload.lost {
		return
	}
	if n.trace.Node(send.Peer).Kind == trace.TabletServer {
		if wasAtMaster {
			workload.master = workload.server
		}
		workload.sentBack = wasAtMaster && workload.replica == send.Peer
		workload.replica = send.Peer
	}
	workload.server, workload.lost = send.Peer, false
	n.cluster.changed = n.cluster.changed || workload.isExplained
}

func (n *Narrator) beginCall(invoke trace.EventID) {
	c, e := &n.clients, &n.trace.Events[invoke]
	workload, _ := c.routineRequest(invoke)
	c.calls = append(c.calls, &call{invoke: invoke, began: e.At, client: e.Node, workload: workload})
	if workload == nil {
		f := fact{topic: topic{kind: request, request: invoke}, event: invoke}
		n.announceMove(f, func() bool { return c.callOf(invoke) != nil })
		return
	}
	if client := &n.cluster.nodes[e.Node]; client.lostWork {
		client.lostWork = false
		n.announceMove(fact{topic: topic{kind: workloadBack, node: e.Node}, event: invoke}, always)
	}
	if action := n.step.action; action != nil && action.Command.Verb == "workload" {
		n.cluster.nodes[e.Node].takesTurns = takesTurns(action.Command)
	}
	workload.lastCall, n.cluster.nodes[e.Node].stopped = e.At, false
	n.cluster.changed = n.cluster.changed || workload.troubled
}

func (n *Narrator) endCall(id trace.EventID) {
	c, e := &n.clients, &n.trace.Events[id]
	c.calls = slices.DeleteFunc(c.calls, func(open *call) bool { return open.invoke == e.Cause })
	workload, made := c.routineRequest(e.Cause)
	if workload == nil {
		f := fact{topic: topic{kind: request, request: e.Cause}, event: id}
		n.noteChangeOfMembers(&f)
		n.announce(f, always)
		return
	}
	n.noteDetours(id)
	c.busyUntil = e.At + idleTime
	workload.notFound = vocab.TraitsOf(n.trace).Catalog && n.trace.Text(e.Text) == vocab.ResultNotFound
	workload.troubled = workload.troubled || made.OutcomeAt(n.now()) != service.Succeeded
	n.cluster.changed = n.cluster.changed || workload.troubled
}

// judgeOutages adds a fact to the news for each outage of a workload's requests. If the outage is due to a raft group
// without a leader or a majority, it is returned instead, by group, so that the sentence about that group can include
// it.
func (n *Narrator) judgeOutages() map[*group][]cost {
	c := &n.clients
	for _, open := range c.calls {
		if open.workload != nil && n.step.at-open.began >= service.SlowFrom {
			open.isSlow, open.workload.troubled = true, true
		}
	}
	ofStalled := map[*group][]cost{}
	for _, series := range c.log.Series {
		workload := c.workloads[series]
		if workload == nil || !workload.troubled {
			continue
		}
		g, made, outages := n.cluster.groupOf(series), series.MadeBy(n.now()), series.OutagesAt(n.now())
		outages = workload.withoutTurnsAtSilentMembers(outages, made, n.cluster.servesSomewhere(series.Client))
		if len(outages) == 0 || outages[len(outages)-1].Over && outages[len(outages)-1].To == workload.countedEnd {
			continue
		}
		last := outages[len(outages)-1]
		price := cost{series: series, failing: last.Failed > 0, lasting: n.step.at >= last.From+lastingTime}
		n.judgeAt(last.From + lastingTime)
		g.disturbed, workload.isExplained = n.step.at, false
		n.judgeAt(c.busyUntil)
		switch {
		case last.Over && (last.Open > 0 || n.othersHang(series, last)):
			// A steady client's lost requests stay open until they time out. The length is told now, and the count then.
			if workload.toldEnd != last.To {
				n.announceEndOfOutage(g, series, last)
				workload.toldEnd = last.To
			}
		case last.Over:
			n.announceEndOfOutage(g, series, last)
			workload.master, workload.sentBack, workload.countedEnd = 0, false, last.To
			workload.troubled, workload.cause = false, cause{}
		case last.Last < len(made)-1: // Another workload has begun.
			workload.troubled, workload.cause = false, cause{}
		case !c.hasWorkload(n.step.at) || g.deleted:
		case g.isStalled() && n.cluster.runs(series.Client):
			ofStalled[g], workload.cause = append(ofStalled[g], price), cause{}
		default:
			f := fact{topic: topic{kind: outage, series: series}, event: made[last.Last].Invoke, costs: []cost{price}}
			n.explainOutage(&f, g, workload)
			n.explainReferral(&f, g, workload)
			n.confirm(f)
		}
	}
	n.judgeTurns()
	return ofStalled
}

// groupOf returns the group that serves a series of requests. If a table was created twice, it uses the later
// table.
func (c *cluster) groupOf(series *service.Series) *group {
	if len(c.keys) > 0 {
		return c.keyGroup(c.nodes[series.Client].workloadKey)
	}
	if series.Tablet == 0 {
		return c.main
	}
	for _, g := range slices.Backward(c.groups) {
		if g.name.table == series.Table && g.name.number == series.Tablet {
			return g
		}
	}
	return &group{}
}

// explainOutage finds why a client gets no answer from a group that could give one.
func (n *Narrator) explainOutage(f *fact, g *group, workload *workloadState) {
	c, client, server := &n.cluster, f.series.Client, workload.server
	workload.isExplained = true
	// The client is asking a master where the tablet is, and that master answers at once. So blame the last tablet
	// server that the client tried.
	if g != c.main && workload.replica != 0 && c.answersAsMaster(server, client) && !workload.lost {
		server = workload.replica
	}
	// Kudu's client moves on at once from a server that refuses the connection or does not lead. The client of the
	// key-value store keeps asking the same server.
	movesOn := vocab.TraitsOf(n.trace).Catalog
	staysInMinority := g.members != nil && (g.members[server].leads() || !movesOn) && !c.reachesMajority(g, server)
	slowFollower := c.awaitedFollower(g, n.step.at)
	waitsForOldLeader := server != g.leader && 0 < workload.unansweredSince && workload.unansweredSince < g.electedAt
	switch {
	case !c.runs(client):
		f.obstacle = clientPaused
	case workload.notFound:
		f.obstacle = tableMissing
	case server == 0:
	case g != c.main && n.trace.Node(server).Kind == trace.Master && c.main.lacksMajority:
		f.obstacle = noLeadingMaster
	case !c.linked(client, server):
		f.obstacle, f.peer, workload.cause = serverUnreached, server, cause{what: cutOff, node: server}
	case c.nodes[server].process == trace.Paused:
		f.obstacle, f.peer, workload.cause = serverPaused, server, cause{what: paused, node: server}
	case !c.runs(server) && !movesOn && c.nodes[server].exited:
		f.obstacle, f.peer, workload.cause = serverExited, server, cause{what: exited, node: server}
	case !c.runs(server) && !movesOn:
		f.obstacle, f.peer, workload.cause = serverCrashed, server, cause{what: crashed, node: server}
	case workload.lost:
		f.obstacle = messageLost
	case staysInMinority && g.name.isKey():
		f.obstacle, f.peer, workload.cause = serverInMinority, server, cause{what: reachedNoQuorum}
	case staysInMinority && c.exists(g):
		f.obstacle, f.peer, workload.cause = serverInMinority, server, cause{what: cutOff, node: server}
	case c.nodes[server].syncsUntil > n.step.at:
		f.obstacle, f.peer, workload.cause = serverSyncs, server, cause{what: waitedForDisk, node: server}
		n.judgeAt(c.nodes[server].syncsUntil)
	case !movesOn && workload.lastCall < g.electedAt:
		f.obstacle = sentBeforeElection
	case movesOn && g.leader != 0 && !c.linked(client, g.leader):
		f.obstacle, f.peer, workload.cause = serverUnreached, g.leader, cause{what: cutOff, node: g.leader}
	case g != c.main && n.trace.Node(server).Kind == trace.Master:
		f.obstacle = noLeadingMaster
	case waitsForOldLeader:
		f.obstacle = sentBeforeElection
	case slowFollower != 0:
		f.obstacle, f.peer, workload.cause = followerSyncs, slowFollower, cause{what: waitedForDisk, node: slowFollower}
		n.judgeAt(c.nodes[slowFollower].syncsUntil)
	case workload.unansweredSince != 0:
		if f.obstacle = c.slowLinkOf(g, client, server); f.obstacle != noObstacle {
			// If something else has begun the outage, that has cost more than the last try.
			f.peer, workload.cause = server, cmp.Or(workload.cause, cause{what: slowLink})
		}
	}
	if f.peer != 0 {
		f.causes = known(workload.cause)
	}
}

// slowLinkOf returns which slow links a request must cross that a client has sent to a server. Links that add too
// little to make a request slow do not count, nor do those that a majority can do without.
func (c *cluster) slowLinkOf(g *group, client, server trace.NodeID) obstacle {
	h := g.health
	if g.name.isKey() {
		h = c.healthAt(g, server)
	}
	// A leader first awaits the answer to its last call, so a write may cross a link four times.
	const crossings = 4
	isSlow := func(peer trace.NodeID) bool { return crossings*c.delayBetween(server, peer) >= service.SlowFrom }
	prompt := slices.DeleteFunc(slices.Clone(h.working), isSlow)
	// Kudu's masters may answer a table open without asking each other.
	asksMajority := g.name.isKey() || server == g.leader && (g != c.main || len(c.servers) == 0)
	switch {
	case isSlow(client):
		return slowLinkToClient
	case asksMajority && len(prompt) < h.needed && !h.lacksMajority:
		return slowLinksToMajority
	}
	return noObstacle
}

// awaitedFollower returns a follower that waits for its disk while the leader has no majority without it, or else 0.
func (c *cluster) awaitedFollower(g *group, now trace.Time) trace.NodeID {
	isReady := func(node trace.NodeID) bool { return node == g.leader || c.nodes[node].syncsUntil <= now }
	syncing := slices.DeleteFunc(slices.Clone(g.working), isReady)
	othersSuffice := len(g.working)-len(syncing) >= quorum.Majority(len(g.voters))
	if g.leader == 0 || othersSuffice || len(syncing) == 0 {
		return 0
	}
	return syncing[0]
}

// answersAsMaster reports whether a node answers a client's questions about where tablets are. A master does so while
// it believes that it leads.
func (c *cluster) answersAsMaster(node, client trace.NodeID) bool {
	return c.main.members[node].leads() && c.reaches(client, node)
}

// explainReferral finds why a Kudu client does not move on to a tablet's new leader: the master that it asks either
// does not get that leader's report, or cannot commit it.
func (n *Narrator) explainReferral(f *fact, g *group, workload *workloadState) {
	c, master := &n.cluster, workload.master
	if g.leader == 0 || g.leader == workload.replica || !c.answersAsMaster(master, f.series.Client) {
		return
	}
	if c.reachesMajority(c.main, master) && c.linked(master, g.leader) {
		return
	}
	switch f.obstacle {
	case noObstacle:
		f.obstacle, f.peer = staleLocations, master
	case serverPaused, serverUnreached, serverInMinority:
		if workload.sentBack && f.peer == workload.replica {
			f.referrer = master
		}
	}
	f.causes = append(f.causes, cause{what: cutOff, node: master})
}

// announceEndOfOutage tells the viewer how long an outage lasted and how many requests failed. It adds that to the news
// of the election or the regained majority that ended the outage. If there is no such news, it announces the end
// separately.
func (n *Narrator) announceEndOfOutage(g *group, series *service.Series, ended service.Outage) {
	othersHang := n.othersHang(series, ended)
	price := cost{Cost: ended.Cost, series: series, over: true}
	price.isUncounted = ended.Open > 0 || othersHang || !isAlone(series, ended, n.now())
	if price.isUncounted && (ended.Stops == 0 || n.clients.workloads[series].toldEnd == ended.To) {
		return
	}
	// If late results change the count, the age of the news still counts from the end of the outage.
	isLate := n.step.at > ended.To
	isRecent := func() bool { return !isLate || n.until(ended.To+recentTime)() }
	for _, it := range n.news.items {
		isCure := (it.kind == elected || it.kind == majorityBack) && it.group == g.name && it.since >= ended.From
		if isCure && it.holds() {
			f := *it.fact
			isReplaced := func(c cost) bool { return c.series == series && c.isUncounted }
			f.costs = append(slices.DeleteFunc(slices.Clone(f.costs), isReplaced), price)
			holds := it.holds
			n.clients.workloads[series].repeated = repetition{} // A count of later outages begins after this one.
			n.announce(f, func() bool { return holds() && isRecent() })
			return
		}
	}
	if othersHang && ended.Open == 0 { // The sentence would be taken for the end of the whole outage.
		return
	}
	workload := n.clients.workloads[series]
	if !price.isUncounted {
		workload.repeated.add(repetition{cause: workload.cause, cost: price, from: ended.From}, ended.To, n.news.calmSince)
		price, workload.cause = workload.repeated.cost, workload.repeated.cause
	}
	f := fact{topic: topic{kind: served, series: series}, event: series.Requests[ended.Last].End, costs: []cost{price}}
	f.causes = known(workload.cause)
	// Over a slow link every request counts as a short outage. So if no request failed, this news stays even when the
	// next outage begins. Otherwise the headline would flicker.
	// The same goes for a ring, whose client keeps coming back to a coordinator that is cut off.
	recurs := ended.Failed == 0 || g.name.isKey()
	n.announce(f, func() bool { return !g.lacksMajority && (recurs || !workload.troubled) && isRecent() })
}

// othersHang reports whether the client's requests of another kind to the same group are left over from an outage. Its reads
// may all have succeeded, for example, while its writes are yet to fail.
func (n *Narrator) othersHang(series *service.Series, ended service.Outage) bool {
	return slices.ContainsFunc(n.clients.log.Series, func(other *service.Series) bool {
		workload := n.clients.workloads[other]
		hangs := func(open *call) bool { return open.workload == workload && open.isSlow && open.began < ended.To }
		isAlike := other != series && other.Client == series.Client && n.cluster.groupOf(other) == n.cluster.groupOf(series)
		return isAlike && slices.ContainsFunc(n.clients.calls, hangs)
	})
}

// isAlone reports whether an outage is the only one of its disturbance. Otherwise its count would be taken for that of the
// whole fault, which is told once all is well.
func isAlone(series *service.Series, o service.Outage, now service.Instant) bool {
	return slices.ContainsFunc(series.DisturbancesAt(now), func(d service.Disturbance) bool {
		return len(d.Outages) == 1 && d.Outages[0].First == o.First
	})
}
