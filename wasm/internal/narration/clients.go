package narration

import (
	"maps"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
)

// idleTime is how long after its last request a workload counts as stopped. The command that stops it leaves no event.
const idleTime = 2 * second

// clients follows the requests of users and of workloads.
type clients struct {
	log       service.Log
	calls     []*call // that have no result yet, the oldest first
	accounts  map[*service.Series]*account
	busyUntil trace.Time // when the workloads count as stopped, unless a request of theirs is under way
}

// call is a request under way.
type call struct {
	invoke   trace.EventID
	began    trace.Time
	client   trace.NodeID
	account  *account // nil for a user's request
	isSlow   bool
	refusals int
}

// account is what has been told of one kind of routine request.
type account struct {
	server   trace.NodeID // where the last message of such a request went
	lost     bool         // whether the network has lost that message, or its answer
	notFound bool         // whether the last request was told that its table does not exist
	replica  trace.NodeID // the last tablet server that it went to
	master   trace.NodeID // the last master that it has asked for the tablet's leader
	sentBack bool         // whether that master has named the same server again
	lastCall trace.Time
	troubled bool // whether an outage has begun, and its end has not been told
	cause    cause
	// isExplained says that the sentence about its outage depends on the server.
	isExplained bool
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
	return now < c.busyUntil || slices.ContainsFunc(c.calls, func(open *call) bool { return open.account != nil })
}

func (c *clients) runsWorkload(client trace.NodeID, now trace.Time) bool {
	isWaiting := slices.ContainsFunc(c.calls, func(open *call) bool { return open.client == client && open.account != nil })
	hasWorked := slices.ContainsFunc(c.log.Series, func(s *service.Series) bool { return s.Client == client && c.accounts[s] != nil })
	return isWaiting || hasWorked && now < c.busyUntil
}

// forget drops what a crashed client was doing. Its outages have no end, because its workload does not come back.
func (c *clients) forget(client trace.NodeID) {
	c.calls = slices.DeleteFunc(c.calls, func(open *call) bool { return open.client == client })
	maps.DeleteFunc(c.accounts, func(s *service.Series, _ *account) bool { return s.Client == client })
}

func (c *clients) writesTo(g groupName, now trace.Time) bool {
	return slices.ContainsFunc(c.log.Series, func(s *service.Series) bool {
		return s.Table == g.table && s.Tablet == g.number && c.accounts[s] != nil && now < c.accounts[s].lastCall+idleTime
	})
}

// hasBecomeSlow reports whether an outage has begun that the last judgement did not see.
func (c *clients) hasBecomeSlow(now trace.Time) bool {
	return slices.ContainsFunc(c.calls, func(open *call) bool {
		return open.account != nil && !open.isSlow && now-open.began >= service.SlowFrom
	})
}

// routineRequest finds a request in the log. The account is nil if no workload has made it.
func (c *clients) routineRequest(invoke trace.EventID) (*account, service.Request) {
	for _, series := range c.log.Series {
		made := series.MadeBy(service.Instant{Event: invoke})
		if !series.Routine || len(made) == 0 || made[len(made)-1].Invoke != invoke {
			continue
		}
		if c.accounts[series] == nil {
			c.accounts[series] = &account{}
		}
		return c.accounts[series], made[len(made)-1]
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
	case e.Kind == trace.Request && isClient(e.Node):
		if open := c.callOf(query.InvokeBehind(n.trace, id)); open != nil && open.account != nil {
			n.noteAttempt(open.account, e)
		}
	case e.Kind == trace.Drop && (isClient(e.Node) || isClient(e.Peer)) && n.cluster.runs(e.Node):
		if open := c.callOf(query.InvokeBehind(n.trace, id)); open != nil && open.account != nil {
			open.account.lost = true
		}
	case e.Kind == trace.Refusal && isClient(e.Peer):
		if open := c.callOf(query.InvokeBehind(n.trace, id)); open != nil {
			open.refusals++
		}
	}
}

// noteAttempt notes which server a routine request now waits for.
func (n *Narrator) noteAttempt(account *account, send *trace.Event) {
	// A client asks all masters at once who leads, so the last of those messages says nothing about whom it waits for.
	wasAtMaster := account.server != 0 && n.trace.Node(account.server).Kind == trace.Master
	asksAll := wasAtMaster && n.trace.Text(send.Text) == vocab.DiscoveryLabel
	if asksAll || account.server == send.Peer && !account.lost {
		return
	}
	if n.trace.Node(send.Peer).Kind == trace.TabletServer {
		if wasAtMaster {
			account.master = account.server
		}
		account.sentBack = wasAtMaster && account.replica == send.Peer
		account.replica = send.Peer
	}
	account.server, account.lost = send.Peer, false
	n.cluster.changed = n.cluster.changed || account.isExplained
}

func (n *Narrator) beginCall(invoke trace.EventID) {
	c, e := &n.clients, &n.trace.Events[invoke]
	account, _ := c.routineRequest(invoke)
	c.calls = append(c.calls, &call{invoke: invoke, began: e.At, client: e.Node, account: account})
	if account == nil {
		f := fact{topic: topic{kind: request, request: invoke}, event: invoke}
		n.announceMove(f, func() bool { return c.callOf(invoke) != nil })
		return
	}
	if client := &n.cluster.nodes[e.Node]; client.lostWork {
		client.lostWork = false
		n.announceMove(fact{topic: topic{kind: workloadBack, node: e.Node}, event: invoke}, always)
	}
	account.lastCall = e.At
	n.cluster.changed = n.cluster.changed || account.troubled
}

func (n *Narrator) endCall(id trace.EventID) {
	c, e := &n.clients, &n.trace.Events[id]
	c.calls = slices.DeleteFunc(c.calls, func(open *call) bool { return open.invoke == e.Cause })
	account, made := c.routineRequest(e.Cause)
	if account == nil {
		n.announce(fact{topic: topic{kind: request, request: e.Cause}, event: id}, always)
		return
	}
	c.busyUntil = e.At + idleTime
	account.notFound = vocab.TraitsOf(n.trace).Catalog && n.trace.Text(e.Text) == vocab.ResultNotFound
	account.troubled = account.troubled || made.OutcomeAt(n.now()) != service.Succeeded
	n.cluster.changed = n.cluster.changed || account.troubled
}

// judgeOutages tells the workloads' outages. It returns those of stalled groups, which the group's own sentence tells.
func (n *Narrator) judgeOutages() map[*group][]cost {
	c := &n.clients
	for _, open := range c.calls {
		if open.account != nil && n.step.at-open.began >= service.SlowFrom {
			open.isSlow, open.account.troubled = true, true
		}
	}
	ofStalled := map[*group][]cost{}
	for _, series := range c.log.Series {
		account := c.accounts[series]
		if account == nil || !account.troubled {
			continue
		}
		g, made, outages := n.cluster.groupOf(series), series.MadeBy(n.now()), series.OutagesAt(n.now())
		if len(outages) == 0 {
			continue
		}
		last := outages[len(outages)-1]
		price := cost{series: series, failing: last.Failed > 0, lasting: n.step.at >= last.From+lastingTime}
		n.judgeAt(last.From + lastingTime)
		g.disturbed, account.isExplained = n.step.at, false
		n.judgeAt(c.busyUntil)
		switch {
		case last.Over:
			n.tellEndOfOutage(g, series, last)
			account.master, account.sentBack = 0, false
			account.troubled, account.cause = false, cause{}
		case last.Last < len(made)-1: // Another workload has begun.
			account.troubled, account.cause = false, cause{}
		case !c.hasWorkload(n.step.at) || g.deleted:
		case g.isStalled() && n.cluster.runs(series.Client):
			ofStalled[g], account.cause = append(ofStalled[g], price), cause{}
		default:
			f := fact{topic: topic{kind: outage, series: series}, event: made[last.Last].Invoke, costs: []cost{price}}
			n.explainOutage(&f, g, account)
			n.explainReferral(&f, g, account)
			n.confirm(f)
		}
	}
	return ofStalled
}

// groupOf returns the raft group that serves a kind of request. Of a table that was created twice it is the later one.
func (c *cluster) groupOf(series *service.Series) *group {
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
func (n *Narrator) explainOutage(f *fact, g *group, account *account) {
	c, client, server := &n.cluster, f.series.Client, account.server
	account.isExplained = true
	// A master that answers holds a write up only for a moment, so the trouble is still with the last tablet server.
	if account.replica != 0 && c.answersAsMaster(server, client) && !account.lost {
		server = account.replica
	}
	// Kudu's client leaves a server at once if that refuses the connection or does not lead. A store's client stays.
	movesOn := vocab.TraitsOf(n.trace).Catalog
	staysInMinority := g.members != nil && (g.members[server].leads() || !movesOn) && !c.reachesMajority(g, server)
	switch {
	case !c.runs(client):
		f.obstacle = clientPaused
	case account.notFound:
		f.obstacle = tableMissing
	case server == 0:
	case g != c.main && n.trace.Node(server).Kind == trace.Master && c.main.lacksMajority:
		f.obstacle = noLeadingMaster
	case !c.linked(client, server):
		f.obstacle, f.peer, account.cause = serverUnreached, server, cause{what: cutOff, node: server}
	case c.nodes[server].process == trace.Paused:
		f.obstacle, f.peer, account.cause = serverPaused, server, cause{what: paused, node: server}
	case !c.runs(server) && !movesOn:
		f.obstacle, f.peer, account.cause = serverCrashed, server, cause{what: crashed, node: server}
	case account.lost:
		f.obstacle = messageLost
	case staysInMinority && c.exists(g):
		f.obstacle, f.peer, account.cause = serverInMinority, server, cause{what: cutOff, node: server}
	case c.nodes[server].syncsUntil > n.step.at:
		f.obstacle, f.peer, account.cause = serverSyncs, server, cause{what: waitedForDisk, node: server}
		n.judgeAt(c.nodes[server].syncsUntil)
	case !movesOn && account.lastCall < g.electedAt:
		f.obstacle = sentBeforeElection
	case movesOn && g.leader != 0 && !c.linked(client, g.leader):
		f.obstacle, f.peer, account.cause = serverUnreached, g.leader, cause{what: cutOff, node: g.leader}
	case g != c.main && n.trace.Node(server).Kind == trace.Master:
		f.obstacle = noLeadingMaster
	}
	if f.peer != 0 {
		f.causes = known(account.cause)
	}
}

// answersAsMaster reports whether a node tells a client where tablets are. It does so while it believes that it leads.
func (c *cluster) answersAsMaster(node, client trace.NodeID) bool {
	return c.main.members[node].leads() && c.reaches(client, node)
}

// explainReferral finds why a Kudu client does not move on to a tablet's new leader: the master that it asks either
// does not get that leader's report, or cannot commit it.
func (n *Narrator) explainReferral(f *fact, g *group, account *account) {
	c, master := &n.cluster, account.master
	if g.leader == 0 || g.leader == account.replica || !c.answersAsMaster(master, f.series.Client) {
		return
	}
	if c.reachesMajority(c.main, master) && c.linked(master, g.leader) {
		return
	}
	switch f.obstacle {
	case noObstacle:
		f.obstacle, f.peer = staleLocations, master
	case serverPaused, serverUnreached, serverInMinority:
		if account.sentBack && f.peer == account.replica {
			f.referrer = master
		}
	}
	f.causes = append(f.causes, cause{what: cutOff, node: master})
}

// tellEndOfOutage adds the cost to the sentence about what has ended the outage, or else gives it one of its own.
func (n *Narrator) tellEndOfOutage(g *group, series *service.Series, ended service.Outage) {
	price := cost{series: series, over: true, length: ended.Length(), failed: ended.Failed}
	for _, it := range n.news.items {
		isCure := (it.kind == elected || it.kind == majorityBack) && it.group == g.name && it.since >= ended.From
		if isCure && it.holds() {
			f := *it.fact
			f.costs = append(slices.Clip(f.costs), price)
			n.announce(f, it.holds)
			return
		}
	}
	f := fact{topic: topic{kind: served, series: series}, event: series.Requests[ended.Last].End, costs: []cost{price}}
	account := n.clients.accounts[series]
	f.causes = known(account.cause)
	// Behind a slow link each request is an outage. A mere wait is told as past, so that the headline need not flicker.
	n.announce(f, func() bool { return !g.lacksMajority && (ended.Failed == 0 || !account.troubled) })
}
