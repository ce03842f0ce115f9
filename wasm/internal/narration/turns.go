package narration

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
)

// This file explains the requests that wait although the main group has a leader: those of a client that takes etcd's
// members in turn, and a user's own.

// takesTurns reports whether a command starts a workload that goes to each member in turn.
func takesTurns(c engine.Command) bool {
	namesMember := func(word string) bool { return strings.HasPrefix(word, "at=") }
	return c.Verb == "workload" && slices.Contains(c.Args[1:], "steady") && !slices.ContainsFunc(c.Args, namesMember)
}

// silenceOf returns why a member of the main group accepts a client's request and gives no answer, or noObstacle.
func (c *cluster) silenceOf(member, client trace.NodeID) obstacle {
	g := c.main
	switch {
	case !g.hasVoter(member), c.nodes[member].process == trace.Crashed:
		return noObstacle
	case c.nodes[member].process == trace.Paused:
		return serverPaused
	case !c.linked(client, member):
		return serverUnreached
	case g.leader != 0 && !c.linked(member, g.leader):
		return serverInMinority
	}
	return noObstacle
}

// servesSomewhere reports whether the main group has a leader, and some member that can answer a client.
func (c *cluster) servesSomewhere(client trace.NodeID) bool {
	answers := func(v voter) bool { return c.runs(v.node) && c.silenceOf(v.node, client) == noObstacle }
	return c.main.leader != 0 && !c.main.lacksMajority && slices.ContainsFunc(c.main.voters, answers)
}

// withoutTurnsAtSilentMembers leaves out the outages that have only requests to a silent member. The next request goes to
// another member, so the cluster has had no outage. That holds for a present outage only if isServed says that some member answers.
func (w *workloadState) withoutTurnsAtSilentMembers(outages []service.Outage, made []service.Request, isServed bool) []service.Outage {
	return slices.DeleteFunc(outages, func(o service.Outage) bool {
		end := o.Last + 1
		if o.Over {
			end-- // That is the success.
		} else if !isServed {
			return false
		}
		isElsewhere := func(r service.Request) bool { return !w.atSilentMember[r.Invoke] }
		return w.atSilentMember[made[o.First].Invoke] && !slices.ContainsFunc(made[o.First:max(o.First, end)], isElsewhere)
	})
}

// judgeTurns finds the members at which a client's requests hang, while the others serve it.
func (n *Narrator) judgeTurns() {
	c, g := &n.cluster, n.cluster.main
	for _, open := range n.clients.calls {
		hangs := open.workload != nil && open.workload.atSilentMember[open.invoke] && open.isSlow
		if !hangs || g.leader == 0 || c.nodes[open.client].stopped {
			continue
		}
		f := fact{topic: topic{kind: inTurn, node: open.client}}
		for _, v := range g.voters {
			if why := c.silenceOf(v.node, open.client); why != noObstacle {
				f.count, f.peer, f.obstacle = f.count+1, v.node, why
			}
			if c.nodes[v.node].process != trace.Crashed {
				f.of++
			}
		}
		if 0 < f.count && f.count < f.of {
			n.confirm(f)
		}
	}
}

var silenceWords = map[obstacle]string{
	serverPaused: "is paused", serverUnreached: "is out of the client's reach", serverInMinority: "cannot reach the leader",
}

func (w wording) turns(f *fact) string {
	where := fmt.Sprintf("at %s, which %s", w.name(f.peer), silenceWords[f.obstacle])
	if f.count > 1 {
		where = "at members that cannot answer"
	}
	return fmt.Sprintf("The client takes the members in turn, so %d in %d requests %s %s.",
		f.count, f.of, inflect(f.count > 1, "hangs", "hang"), where)
}

// judgeWaitingUsers adds to a user's open request the server that holds it up, once the request is slow.
func (n *Narrator) judgeWaitingUsers() {
	c := &n.cluster
	for _, open := range n.clients.calls {
		it := n.news.find(topic{kind: request, request: open.invoke})
		if it == nil || open.workload != nil {
			continue
		}
		why := noObstacle
		if n.judgeAt(open.began + service.SlowFrom); n.step.at >= open.began+service.SlowFrom {
			why = c.silenceOf(open.server, open.client)
		}
		if f := *it.fact; f.obstacle != why || why != noObstacle && f.waitsAt != open.server {
			f.obstacle, f.waitsAt, f.wasStale = why, open.server, c.main.members[open.server].leads()
			it.fact = &f
		}
	}
}

// whyItWaits returns the reason why a user's request has no answer yet, or "".
func (w wording) whyItWaits(f *fact) string {
	switch {
	case f.obstacle == noObstacle:
		return ""
	case f.obstacle == serverInMinority && f.wasStale:
		return fmt.Sprintf("It waits at %s, which still believes that it leads, but reaches no majority.", w.name(f.waitsAt))
	}
	return fmt.Sprintf("It waits at %s, which %s.", w.name(f.waitsAt), silenceWords[f.obstacle])
}
