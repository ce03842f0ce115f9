package engine

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// These roles can be written in place of a node's name. Resolve explains them.
const (
	leader    = "leader"
	oldLeader = "old-leader"
	paused    = "paused"
)

// These roles can also be written in place of a node's name (see Resolve). Their names are not reserved: if a node has
// such a name, it means that node.
const (
	lastCandidate  = "last-candidate"
	firstFollower  = "first-follower"
	secondFollower = "second-follower"
)

// IsRole reports whether a name is reserved for a role in every system, and so cannot name a node.
func IsRole(name string) bool { return name == leader || name == oldLeader || name == paused }

// HasRole reports whether a name is a role of this cluster's system.
func (c *Cluster) HasRole(name string) bool {
	if name == lastCandidate || name == firstFollower || name == secondFollower {
		return c.group != 0 && !slices.ContainsFunc(c.record.Nodes(), func(n trace.Node) bool { return n.ID == name })
	}
	return slices.Contains(c.entry.Roles, name)
}

// Resolve finds a node by its id, or by the role that it currently has:
//
//   - leader is the node that was elected last, if it still believes that it leads.
//   - old-leader is the different node that was elected before that one.
//   - paused is the most recently paused node that is still paused.
//   - last-candidate is the node that began the latest campaign.
//   - first-follower and second-follower are the members other than the one elected last, in the cluster's order.
//
// The name of a replica, such as "leader of orders #1", resolves to the replica's server.
func (c *Cluster) Resolve(name string) (trace.NodeID, error) {
	if replica, ok := vocab.ParseReplicaName(name); ok {
		server, _, err := c.FindReplica(replica)
		return server, err
	}
	c.scan()
	switch {
	case !c.HasRole(name):
	case name == leader:
		if n := len(c.elected); n > 0 && c.leads(c.elected[n-1]) {
			return c.elected[n-1], nil
		}
		return 0, fmt.Errorf("nobody leads now")
	case name == oldLeader:
		for i := len(c.elected) - 2; i >= 0; i-- {
			if c.elected[i] != c.elected[len(c.elected)-1] {
				return c.elected[i], nil
			}
		}
		return 0, fmt.Errorf("no leader has been followed by another yet")
	case name == paused:
		if id := c.pausedLast(); id != 0 {
			return id, nil
		}
		return 0, fmt.Errorf("nobody is paused now")
	case name == lastCandidate:
		if c.candidate == 0 {
			return 0, fmt.Errorf("nobody has campaigned yet")
		}
		return c.candidate, nil
	case name == firstFollower:
		return c.follower(0)
	case name == secondFollower:
		return c.follower(1)
	}
	ids := make([]string, 0, 8)
	for i, n := range c.record.Nodes() {
		if n.ID == name {
			return trace.NodeID(i + 1), nil
		}
		ids = append(ids, n.ID)
	}
	return 0, fmt.Errorf("unknown node %q: want one of %s", name, strings.Join(append(ids, c.entry.Roles...), ", "))
}

func (c *Cluster) leads(id trace.NodeID) bool {
	g := c.record.Node(id).In(c.group)
	if g == nil {
		return false
	}
	role, known := g.Role.Get()
	return known && trace.Role(role) == trace.Leader
}

func (c *Cluster) follower(skip int) (trace.NodeID, error) {
	if len(c.elected) == 0 {
		return 0, fmt.Errorf("nobody has been elected yet")
	}
	for i := range c.record.Nodes() {
		if id := trace.NodeID(i + 1); id != c.elected[len(c.elected)-1] && c.record.Node(id).In(c.group) != nil {
			skip--
			if skip < 0 {
				return id, nil
			}
		}
	}
	return 0, fmt.Errorf("the cluster has no such follower")
}

func (c *Cluster) pausedLast() (last trace.NodeID) {
	since := trace.NoEvent
	for i := range c.record.Nodes() {
		id := trace.NodeID(i + 1)
		if p := c.record.Node(id).Process; trace.Process(p.V) == trace.Paused && p.Source > since {
			last, since = id, p.Source
		}
	}
	return last
}

// scan reads the events that were recorded since its last call, and notes the elections and campaigns among them.
func (c *Cluster) scan() {
	for events := c.record.Events(); c.scanned < len(events); c.scanned++ {
		switch e := &events[c.scanned]; {
		case e.Group != c.group:
		case e.Kind == trace.Elected && e.Term > c.top:
			// A node that learns late that it won an older term does not count as the newest leader.
			c.elected, c.top = append(c.elected, e.Node), e.Term
		case e.Kind == trace.Campaign || e.Kind == trace.PreCampaign:
			c.candidate = e.Node
		}
	}
}
