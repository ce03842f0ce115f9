package cassandra

import (
	"slices"

	"tabletop/engine/netsim"
	"tabletop/engine/sim"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

const gossipInterval trace.Time = 1_000_000

// endpointState is what gossip spreads of a node. Only that node makes new versions, and each start begins a new generation.
type endpointState struct {
	node                trace.NodeID
	generation, version int
	status              vocab.RingStatus
}

func (s endpointState) newerThan(o endpointState) bool {
	return s.generation > o.generation || s.generation == o.generation && s.version > o.version
}

// endpoint is what a node holds of another. Being known, being alive and being in the ring are three different things.
type endpoint struct {
	endpointState // kept of one that was removed, so that only news of it brings it back
	known, alive  bool
	arrivals      arrivals
	learnt        trace.Time    // when it last became known, 0 once it has been alive
	marked        trace.EventID // when alive last changed
}

func (n *node) endpoint(id trace.NodeID) *endpoint { return &n.endpoints[id-1] }

func (n *node) isAlive(id trace.NodeID) bool { return id == n.id || n.endpoint(id).alive }

// startGossip builds the view of a process that starts. After a crash it has the peers on its disk, all down until they answer.
func (n *node) startGossip(established bool, cause trace.EventID) {
	n.endpoints, n.ringChanged = make([]endpoint, len(n.ring)), trace.NoEvent
	for i, status := range n.ring {
		id := trace.NodeID(i + 1)
		e := endpoint{endpointState: endpointState{node: id, status: status}, known: status != "", marked: cause}
		if e.known && established {
			e.generation, e.alive, e.arrivals = 1, true, steadyArrivals(n.now())
		}
		n.endpoints[i] = e
		if e.known {
			n.recordPeer(id)
		}
	}
	n.endpoint(n.id).generation = n.disk.generation
	n.recordStatus()
	n.recordRing()
	for i, seed := range n.system.options.Nodes {
		if id := trace.NodeID(i + 1); !established && id != n.id && (!seed.Joining || n.endpoint(id).known) {
			n.sendGossip(id, gossipSyn, &gossip{digests: n.knownStates()}, cause)
		}
	}
	if n.system.options.Gossip {
		n.detector.checked = n.now()
		n.at(n.now()+n.random.Between(1, gossipInterval), n.gossipRound)
	}
}

// gossipRound contacts a live node, now and then one that is down, and a seed if too few are alive to rely on them.
func (n *node) gossipRound() {
	n.at(n.now()+gossipInterval, n.gossipRound)
	n.endpoint(n.id).version++
	var live, down, seeds []trace.NodeID
	for i, e := range n.endpoints {
		switch {
		case e.node == n.id:
			continue
		case e.alive:
			live = append(live, e.node)
		case e.known && e.status != vocab.StatusLeft:
			down = append(down, e.node)
		}
		if !n.system.options.Nodes[i].Joining && e.status != vocab.StatusLeft {
			seeds = append(seeds, e.node)
		}
	}
	contact := func(among []trace.NodeID) {
		if len(among) > 0 {
			n.sendGossip(among[n.random.Below(int64(len(among)))], gossipSyn, &gossip{digests: n.knownStates()}, trace.NoEvent)
		}
	}
	contact(live)
	if n.random.Below(int64(len(live)+1)) < int64(len(down)) {
		contact(down)
	} else if len(live) == 0 {
		contact(seeds)
	}
	n.detectFailures()
}

func (n *node) sendGossip(to trace.NodeID, v verb, g *gossip, cause trace.EventID) {
	n.system.send(n.process, netsim.Message{To: to, Kind: trace.Heartbeat}, v, g, cause)
}

func (n *node) receiveGossip(r request, g *gossip) {
	var news []endpointState
	for _, own := range n.knownStates() {
		if i := slices.IndexFunc(g.digests, func(d endpointState) bool { return d.node == own.node }); i < 0 || own.newerThan(g.digests[i]) {
			news = append(news, own)
		}
	}
	switch r.verb {
	case gossipSyn:
		n.sendGossip(r.From, gossipAck, &gossip{digests: n.knownStates(), states: news}, r.at)
	case gossipAck:
		n.sendGossip(r.From, gossipAck2, &gossip{states: news}, r.at)
	}
	n.applyStates(g.states, r.at, func() {})
}

func (n *node) knownStates() []endpointState { return n.statesOf(n.system.byToken) }

func (n *node) statesOf(ids []trace.NodeID) (states []endpointState) {
	for _, id := range ids {
		if e := n.endpoint(id); e.known {
			states = append(states, e.endpointState)
		}
	}
	return states
}

func (n *node) isNews(s endpointState) bool {
	return s.node != n.id && s.newerThan(n.endpoint(s.node).endpointState)
}

// ringSettled reports whether ring and pending ranges have caught up with the endpoint states. Until then, that a promise brings no
// news does not show that the electorate stands.
func (n *node) ringSettled() bool {
	return !slices.ContainsFunc(n.endpoints, func(e endpoint) bool { return e.known && e.status != n.calculated[e.node-1] })
}

// applyStates takes in what another node knows. It runs on the gossip stage, and calls done once pending ranges are up to date.
//
// A node that is new, or has restarted, counts as down until its echo has been handled. The reply queues behind this very task,
// and then races with the range calculation and whatever done wakes: that is CASSANDRA-17461.
func (n *node) applyStates(states []endpointState, cause trace.EventID, done func()) {
	s, moved := n.system, false
	for _, state := range states {
		if !n.isNews(state) {
			continue
		}
		e := n.endpoint(state.node)
		before := *e
		e.endpointState, e.known = state, true
		e.arrivals.report(n.now(), state.generation > before.generation)
		moved = moved || state.status != n.ring[state.node-1]
		switch name := s.name(state.node); {
		case state.status == vocab.StatusLeft:
			if before.status != state.status {
				n.markDown(state.node, cause, name+" has left the ring")
			}
			continue
		case !before.known:
			e.learnt = n.now()
			n.markDown(state.node, cause, "learns of "+name+", which counts as down until it answers an echo")
		case state.generation > before.generation && before.alive:
			n.markDown(state.node, cause, name+" has restarted, and counts as down until it answers an echo")
		}
		if !e.alive {
			n.echo(state.node, max(cause, e.marked))
		}
	}
	if !moved {
		n.process.Submit(rangeCalculator, sim.Constant(0), done) // behind a calculation that is under way
		return
	}
	n.process.Continue(gossipStage, s.options.Machine.PeersWrite, func() {
		n.updateRing(cause)
		n.process.Submit(rangeCalculator, s.options.Machine.Ranges, func() {
			n.calculateRanges()
			done()
		})
	})
}

func (n *node) markDown(id trace.NodeID, cause trace.EventID, text string) {
	e := n.endpoint(id)
	e.alive, e.marked = false, n.note(id, 0, cause, text)
	n.recordPeer(id)
}

// echo asks a node whether it is alive. A lost one is sent again only when gossip next brings news of that node.
func (n *node) echo(id trace.NodeID, cause trace.EventID) {
	n.ask(id, echoRequest, plain(label.Echo), 0, cause, func(r response) {
		e := n.endpoint(id)
		if r.body == nil || e.alive || !e.known || e.status == vocab.StatusLeft {
			return
		}
		e.alive, e.marked = true, n.note(id, 0, r.at, n.system.name(id)+" is up")
		n.system.record.Explain(e.marked, nil, "%s has answered the echo, and the one gossip thread of %s has got to the reply.", n.system.name(id), n.name())
		if n.recordPeer(id); e.learnt != 0 {
			n.system.measure(LearnToAlive, e.learnt)
			e.learnt = 0
		}
		n.waiting = slices.DeleteFunc(n.waiting, func(ready func() bool) bool { return ready() })
	})
}

// updateRing is the status handler: the ring follows the endpoint states, and the nodes that own tokens are saved to disk.
func (n *node) updateRing(cause trace.EventID) {
	for i, e := range n.endpoints {
		status := e.status
		if !e.known {
			status = ""
		}
		if status == n.ring[i] {
			continue
		}
		if n.ring[i], n.disk.peers[i] = status, ""; status.OwnsTokens() {
			n.disk.peers[i] = status
		}
		text := "has " + n.system.name(e.node) + " in its ring as " + string(status)
		if status == "" {
			text = "no longer knows of " + n.system.name(e.node)
		}
		n.ringChanged = n.note(e.node, 0, cause, text)
		n.recordPeer(e.node)
		n.recordRing()
	}
}

func (n *node) calculateRanges() {
	if slices.Equal(n.calculated, n.ring) {
		return
	}
	copy(n.calculated, n.ring)
	if !n.system.record.Outline() {
		n.system.record.EmitText(trace.Event{At: n.now(), Kind: trace.Timer, Node: n.id, Cause: n.ringChanged}, "has calculated its pending ranges")
		n.recordOwners()
	}
}

// setView changes what the node holds of an endpoint at once, as the helpers of Cassandra's tests do.
func (n *node) setView(e endpoint, cause trace.EventID) {
	*n.endpoint(e.node) = e
	n.recordPeer(e.node)
	n.updateRing(cause)
	copy(n.calculated, n.ring)
	n.recordOwners()
}
