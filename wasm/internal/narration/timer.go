package narration

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// timerKind says what happens when a timer runs out.
type timerKind uint8

const (
	noTimer timerKind = iota
	// When one of these timers runs out, a repair advances. They are shown in preference to the others, even
	// if they run out later.
	replacementTimer
	copyTimer
	hintsTimer
	// When one of these timers runs out, a node only changes its view of other nodes, and nothing is repaired.
	presumedDeadTimer
	givingUpTimer
	countedDownTimer
	leavingTimer
	locationsTimer
)

// timer is a prediction of what the cluster will do if the user does nothing more.
type timer struct {
	kind   timerKind
	at     trace.Time
	server trace.NodeID
	master trace.NodeID // the node that judges the server; in a ring that is a peer or a client
	alike  int          // how many servers are presumed dead at about that time
	tablet groupName    // zero if the timer concerns all of the server's replicas
	table  string       // the table whose locations a client forgets
	// isFirst says that the same is to happen later to other replicas of the server.
	isFirst bool
	again   bool // whether the server has recently got other hints
}

func (t timer) outranks(other timer) bool {
	repairs, otherRepairs := t.kind < presumedDeadTimer, other.kind < presumedDeadTimer
	if repairs != otherRepairs {
		return repairs
	}
	return t.at < other.at
}

func (n *Narrator) nextTimer() timer {
	c, now := &n.cluster, n.step.at
	if c.isErratic() { // A late or lost message may depose the leader that counts the time, or hold a repair up.
		return timer{}
	}
	all := slices.Concat(c.suspicionTimers(now), c.hintTimers(now), n.locationTimers())
	for _, g := range c.groups {
		if c.exists(g) && g != c.main && !g.lacksMajority {
			all = append(all, c.timersOf(g, now)...)
		}
	}
	// A heartbeat that was lost in a cut can still cost the master its leadership just after the cut is healed.
	const electionAfterCut = 3 * second
	keepsLeading := c.healedAt == 0 || !n.until(c.healedAt+electionAfterCut)()
	for _, server := range c.servers {
		if at := c.presumedDeadAt(c.main.leader, server); keepsLeading && now < at && at < never {
			all = append(all, timer{kind: presumedDeadTimer, at: at, server: server, master: c.main.leader})
		}
	}
	var next timer
	for _, t := range all {
		if next.kind == noTimer || t.outranks(next) {
			next = t
		}
	}
	for _, t := range all {
		if t.kind == presumedDeadTimer && t.at < next.at+second {
			next.alike++
		}
	}
	n.judgeAt(next.at)
	if next.kind != copyTimer && c.concernsAllReplicas(next, all) {
		next.tablet = groupName{}
	}
	next.isFirst = next.tablet.isTablet() && slices.ContainsFunc(all, func(t timer) bool {
		return t.kind == next.kind && t.server == next.server && t.tablet != next.tablet
	})
	return next
}

// locationTimers returns when the cached locations expire by which clients still write, if no master can renew them.
func (n *Narrator) locationTimers() (all []timer) {
	c := &n.cluster
	if !c.main.lacksMajority {
		return nil
	}
	for _, s := range n.untroubledWrites() {
		client := &c.nodes[s.Client]
		at := client.located[s.Table] + vocab.LocationsLast
		if at > n.step.at && !client.oddClock && c.lastingMasterFor(s.Client) == 0 {
			all = append(all, timer{kind: locationsTimer, at: at, table: s.Table})
		}
	}
	return all
}

// concernsAllReplicas reports whether next.server has several replicas, and each has a timer of the same kind as next,
// which runs out at about the same time.
func (c *cluster) concernsAllReplicas(next timer, all []timer) bool {
	const together = 10 * second
	replicas := 0
	for _, g := range c.groups {
		isAlike := func(t timer) bool {
			sameReplica := t.server == next.server && t.tablet == g.name
			return sameReplica && t.kind == next.kind && t.at < next.at+together
		}
		if !c.exists(g) || !g.hasVoter(next.server) {
			continue
		}
		if !slices.ContainsFunc(all, isAlike) {
			return false
		}
		replicas++
	}
	return replicas > 1
}

// timeToGiveUp returns how long a server must be silent before its leader counts it as failed. The leader checks only
// between two calls, and each call to a paused or cut-off server lasts until its timeout, so the time is rounded up to
// whole calls. A short timeout is ignored, because the random pauses between calls outweigh it.
func (c *cluster) timeToGiveUp(g *group, server trace.NodeID) trace.Time {
	refusesCalls := c.nodes[server].process == trace.Crashed && c.linked(g.leader, server)
	if refusesCalls || c.callTimeout < 10*second {
		return c.consideredFailed
	}
	calls := (c.consideredFailed + c.callTimeout - 1) / c.callTimeout
	return calls * c.callTimeout
}

// mayChooseUnreached reports whether the masters may give a tablet's next replica to a server that its leader cannot
// reach, so that no copy begins.
func (c *cluster) mayChooseUnreached(g *group) bool {
	return slices.ContainsFunc(c.servers, func(server trace.NodeID) bool {
		isReached := func(from trace.NodeID) bool { return c.linked(from, server) }
		isCutOff := func(from trace.NodeID) bool { return !isReached(from) }
		mayBeChosen := c.runs(server) && !g.has(server) && slices.ContainsFunc(c.main.possibleLeaders(), isReached)
		return mayBeChosen && slices.ContainsFunc(g.possibleLeaders(), isCutOff)
	})
}

func (c *cluster) timersOf(g *group, now trace.Time) (all []timer) {
	for _, server := range c.servers {
		m := &g.members[server]
		isFetching := m.copy != nil && !m.stored && c.runs(server)
		if isFetching && c.reaches(server, m.copy.source) && !c.nodes[server].oddClock {
			return []timer{{kind: copyTimer, at: m.copy.began + c.copyTime, server: server, tablet: g.name}}
		}
	}
	for _, missing := range g.missing {
		server, m := missing.node, &g.members[missing.node]
		answers := missing.what != cutOff && c.reaches(g.leader, server) // Even an error counts as a sign of life.
		if answers || c.nodes[g.leader].oddClock || c.consideredFailed == 0 {
			continue
		}
		t := timer{kind: replacementTimer, at: m.answered + c.timeToGiveUp(g, server), server: server, tablet: g.name}
		needsSuccessor := len(g.voters)+len(g.nonVoters) <= g.wanted
		if !needsSuccessor || c.replacementObstacle(g, server) != noObstacle || c.mayChooseUnreached(g) {
			t.kind = givingUpTimer
		}
		switch {
		// A leader is about to be elected, and it will count the server's silence from its election.
		case g.leader == 0:
			t.at = now + second + c.timeToGiveUp(g, server)
		case !m.givenUp:
		case t.kind == replacementTimer && g.retry.master == c.main.leader && g.retry.at > now:
			t.at = g.retry.at
		default:
			continue
		}
		all = append(all, t)
	}
	return all
}
