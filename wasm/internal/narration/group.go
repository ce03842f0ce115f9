package narration

import (
	"slices"

	"tabletop/engine/trace"
)

// group is a raft group: the masters, the members of a store, or the replicas of a tablet.
type group struct {
	name    groupName
	members []member // by node
	wanted  int      // how many voters it should have
	deleted bool

	elected   trace.NodeID // the winner of the highest term
	term      uint64
	electedAt trace.Time
	loss      cause // why it needs a new leader
	campaigns int   // since the user's last command

	retry     retry
	replaced  trace.NodeID // the server that the next copy is to replace
	weakened  bool         // whether it has lacked a working voter, and not been told healthy since
	disturbed trace.Time   // when a workload last had an outage here

	standing // as it was last judged
}

// member is a node's part in a group.
type member struct {
	founded bool // whether it has ever taken part
	open    bool // whether it has a role now
	stored  bool // whether a tablet server has the replica's data
	role    trace.Role
	term    uint64
	config  *config

	motive   cause      // why it last campaigned, if not by its timer
	answered trace.Time // when the leader last heard from it, or began to wait
	givenUp  bool       // whether the leader counts it as failed
	copy     *tabletCopy
}

func (m *member) leads() bool { return m.open && m.role == trace.Leader }

type config struct {
	index     uint64
	voters    []voter
	nonVoters []trace.NodeID
}

// voter is a node on one of its disks. After a wipe the node is no longer that voter.
type voter struct {
	node       trace.NodeID
	generation int
}

func (c *config) hasVoter(n trace.NodeID) bool {
	return slices.ContainsFunc(c.voters, func(v voter) bool { return v.node == n })
}

func (c *config) has(n trace.NodeID) bool { return c.hasVoter(n) || slices.Contains(c.nonVoters, n) }

// tabletCopy lasts from a server's fetching a replica until that replica votes.
type tabletCopy struct {
	event  trace.EventID
	began  trace.Time
	source trace.NodeID
}

// retry is a master's next search for a server to copy a tablet to.
type retry struct {
	master trace.NodeID
	at     trace.Time
}

// standing is how well a group can work.
type standing struct {
	config
	leader        trace.NodeID   // 0 unless it runs and reaches a majority
	working       []trace.NodeID // the voters that the leader reaches, or else the most that any voter reaches
	missing       []cause        // why each of the other voters does not count
	lacksMajority bool
}

func (c *cluster) standingOf(g *group) standing {
	s := standing{config: g.latestConfig()}
	for _, v := range s.voters {
		if c.absence(g, v) != noMishap {
			continue
		}
		reached := c.votersReached(g, s.voters, v.node)
		if v.node == g.elected && g.members[v.node].leads() && 2*len(reached) > len(s.voters) {
			s.leader, s.working = v.node, reached
			break
		}
		if len(reached) > len(s.working) {
			s.working = reached
		}
	}
	s.lacksMajority = 2*len(s.working) <= len(s.voters)
	for _, v := range s.voters {
		switch what := c.absence(g, v); {
		case what != noMishap:
			s.missing = append(s.missing, cause{what: what, node: v.node})
		case slices.Contains(s.working, v.node):
		case s.lacksMajority:
			s.missing = append(s.missing, cause{what: severed})
		default:
			s.missing = append(s.missing, cause{what: cutOff, node: v.node})
		}
	}
	return s
}

// latestConfig returns the last one that was known if every disk has been lost.
func (g *group) latestConfig() config {
	var latest *config
	for i := range g.members {
		m := &g.members[i]
		if m.config != nil && (latest == nil || m.config.index > latest.index || m.config.index == latest.index && m.leads()) {
			latest = m.config
		}
	}
	if latest == nil {
		return g.config
	}
	return *latest
}

func (c *cluster) votersReached(g *group, voters []voter, from trace.NodeID) (reached []trace.NodeID) {
	for _, v := range voters {
		if c.absence(g, v) == noMishap && c.linked(from, v.node) {
			reached = append(reached, v.node)
		}
	}
	return reached
}

func (c *cluster) reachesMajority(g *group, from trace.NodeID) bool {
	return 2*len(c.votersReached(g, g.voters, from)) > len(g.voters)
}

// absence returns what keeps a voter from taking part in its group, whatever the network does.
func (c *cluster) absence(g *group, v voter) mishap {
	n, m := &c.nodes[v.node], &g.members[v.node]
	switch {
	case n.generation != v.generation:
		return wiped
	case !n.started:
		return notStarted
	case n.process == trace.Crashed:
		return crashed
	case n.process == trace.Paused:
		return paused
	case m.open, !m.founded && !g.weakened: // The members of a new group start one after the other.
		return noMishap
	case m.stored || g == c.main:
		return opening
	}
	return lacksReplica
}

// lossOfLeader returns why the node that was elected last does not work as the leader.
func (c *cluster) lossOfLeader(g *group) cause {
	for _, missing := range g.missing {
		if missing.node == g.elected {
			return missing
		}
	}
	if g.members[g.elected].leads() && !g.lacksMajority && g.hasVoter(g.elected) {
		return cause{what: cutOff, node: g.elected}
	}
	return cause{}
}

// replacementObstacle returns why the masters would not replace a server's replica, if its leader asked for that.
func (c *cluster) replacementObstacle(g *group, server trace.NodeID) obstacle {
	master := c.main.leader
	isSpare := func(other trace.NodeID) bool {
		isKnown := master == 0 || c.linked(master, other)
		return c.runs(other) && isKnown && !g.has(other) && !slices.Contains(c.maintained, other)
	}
	switch {
	case slices.Contains(c.maintained, server):
		return inMaintenance
	case c.main.lacksMajority:
		return noLeadingMaster
	case master != 0 && g.leader != 0 && !c.linked(master, g.leader):
		return masterUnreached
	case len(g.nonVoters) == 0 && !slices.ContainsFunc(c.servers, isSpare):
		return noSpareServer
	}
	return noObstacle
}
