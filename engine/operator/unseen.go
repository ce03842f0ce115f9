package operator

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/quorum"
)

// This file chooses the sentence about what a tool does not show. The first that applies is the one that misleads most.

// isCut reports whether the messages between two nodes do not arrive, in either direction.
func (c cluster) isCut(a, b trace.NodeID) bool {
	return slices.ContainsFunc(c.links, func(l query.LinkFault) bool {
		return l.Links(a, b) && (l.Effect == fault.Cuts || l.Effect == fault.Clogs)
	})
}

// first returns the first of some nodes that passes a test, or 0.
func first(nodes []trace.NodeID, passes func(trace.NodeID) bool) trace.NodeID {
	if i := slices.IndexFunc(nodes, passes); i >= 0 {
		return nodes[i]
	}
	return 0
}

func (c cluster) unseenByEtcdctl(members []trace.NodeID, answers func(trace.NodeID) bool) string {
	const tool = "The table"
	silence := ""
	if n := first(members, func(n trace.NodeID) bool { return !answers(n) }); n != 0 {
		silence = "The table does not show why " + c.name(n) + " gives no answer: a crash, a pause and a cut look the same."
	}
	if n := first(members, func(n trace.NodeID) bool { _, started := c.Process(n); return !started }); n != 0 {
		silence = "The table does not show that " + c.name(n) + " has never run, or whether it votes. " +
			"etcdctl member list does. From etcd 3.6 on, it needs no majority with --consistency=s."
	}
	return cmp.Or(c.staleLeader(tool, members, answers), c.unannounced(tool, members), c.faultyLink(tool), c.slowDisk(tool), silence,
		"The table does not show links or disks: each member answers by itself, without asking another.")
}

func (c cluster) unannounced(tool string, members []trace.NodeID) string {
	n := first(members, func(n trace.NodeID) bool { return c.answers(n) && !c.Announced(n) })
	if n == 0 {
		return ""
	}
	return tool + " does not show that " + c.name(n) + " runs: after a start, a member answers nobody until it has caught up with a leader."
}

// laterTerm returns a sentence to append if a member's row has another term than the picture, or "".
func (c cluster) laterTerm(hasRow func(trace.NodeID) bool) string {
	sentence, highest := "", uint64(0)
	for _, n := range c.members() {
		if _, term, _ := c.Role(n, c.group); hasRow(n) && term > max(highest, c.Log(n, c.group).AppliedTerm) {
			sentence, highest = fmt.Sprintf(" %s is in term %d, but RAFT TERM is that of the last applied entry.", c.name(n), term), term
		}
	}
	return sentence
}

func (c cluster) unseenByKsck(masters []trace.NodeID, leader trace.NodeID, isOK bool) string {
	const tool = "ksck"
	answering := slices.DeleteFunc(slices.Clone(masters), func(n trace.NodeID) bool { return !c.answers(n) })
	lastly := "ksck does not show what clients suffer, nor which master leads, as long as the masters agree."
	switch {
	case leader == 0:
		return "ksck does not show the tablets, because it learns of them from a leading master. They may still take writes."
	case len(answering) < quorum.Majority(len(masters)):
		return "ksck does not show that the catalog cannot change: " + c.name(leader) +
			" has no majority, but still calls itself the leader."
	case len(answering) < len(masters):
		lastly = "ksck does not show that the other masters work: it says “Corruption” for one that gives no answer, " +
			"although no data is damaged."
	case !isOK:
		lastly = "ksck does not show what clients suffer: a tablet takes writes only while it has a leader that reaches a majority."
	}
	return cmp.Or(c.faultyLink(tool), c.slowDisk(tool), lastly)
}

func (c cluster) staleLeader(tool string, members []trace.NodeID, answers func(trace.NodeID) bool) string {
	n := first(members, func(n trace.NodeID) bool { return answers(n) && c.LaterTerm(n, c.group) != 0 })
	if n == 0 {
		return ""
	}
	return tool + " does not show that " + c.name(n) + " has been replaced: each row is one member's belief, so compare the terms."
}

func (c cluster) faultyLink(tool string) string {
	if len(c.links) == 0 {
		return ""
	}
	isToServers := func(l query.LinkFault) bool { return l.A != c.machine && l.B != c.machine }
	l, state := c.links[max(0, slices.IndexFunc(c.links, isToServers))], "is faulty"
	if c.isCut(l.A, l.B) {
		state = "is cut"
	}
	server := first([]trace.NodeID{l.A, l.B}, func(n trace.NodeID) bool { return n != c.machine && c.isCut(c.machine, n) })
	switch process, _ := c.Process(cmp.Or(server, l.A)); {
	case server != 0 && process == trace.Running:
		return fmt.Sprintf("%s does not show that %s runs: the command is given on the client's machine, which cannot reach it.",
			tool, c.name(server))
	case l.AroundNode && c.Trace().Node(l.A).Kind != trace.Client:
		return fmt.Sprintf("%s does not show that %s is cut off from the other servers.", tool, c.name(l.A))
	}
	return fmt.Sprintf("%s does not show that the link between %s and %s %s.", tool, c.name(l.A), c.name(l.B), state)
}

func (c cluster) slowDisk(tool string) string {
	servers := c.NodesOf(trace.Member, trace.Master, trace.TabletServer)
	n := first(servers, func(n trace.NodeID) bool { return c.Disk(n).Every != 0 || c.Disk(n).Syncing })
	if n == 0 {
		return ""
	}
	return tool + " does not show that the disk of " + c.name(n) + " is slow."
}
