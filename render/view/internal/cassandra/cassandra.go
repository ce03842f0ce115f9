// Package cassandra reads what only Cassandra has on the stage: a node's ballot, and what it says of the ring and of Paxos.
package cassandra

import (
	"cmp"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Promised returns the ballot that a node has promised to keep to, false if it has promised none.
func Promised(t *trace.Trace, n *trace.NodeState) (uint32, bool) {
	promised, _, _ := query.Acceptor(t, n, "")
	return promised.Ballot, promised.Ballot != 0
}

// Says returns what a node says of itself: its phase, else whom it misses, else what it has agreed to. It may be nothing.
func Says(t *trace.Trace, n *trace.NodeState) string {
	return cmp.Or(phase(t, n), misses(t, n), holds(t, n))
}

func phase(t *trace.Trace, n *trace.NodeState) string {
	cell, _ := query.Find(t, n, trace.Memory, vocab.KeyPhase)
	return [...]string{vocab.Joining: "I join the ring.", vocab.Leaving: "I leave the ring.", vocab.Left: "I have left the ring.",
		vocab.Drained: "I serve nobody.", vocab.GossipStopped: "I do not gossip."}[vocab.ParsePhase(cell.Text)]
}

// misses says which others a node holds for down.
func misses(t *trace.Trace, n *trace.NodeState) string {
	var down []string
	for c := range query.Cells(t, n, trace.Memory, vocab.Sees) {
		if vocab.PeerState(c.Text) == vocab.PeerDown {
			down = append(down, c.Name)
		}
	}
	switch len(down) {
	case 0:
		return ""
	case 1:
		return down[0] + " is down."
	}
	return strconv.Itoa(len(down)) + " nodes are down."
}

// holds says what a replica has agreed to last: what was committed is not to be undone. That nothing changes says nothing.
func holds(t *trace.Trace, n *trace.NodeState) string {
	switch _, accepted, committed := query.Acceptor(t, n, ""); {
	case accepted.Value != "" && accepted.Value != vocab.NoChange:
		return "I accepted " + accepted.Value + "."
	case committed.Value != "":
		return committed.Value + " is committed."
	}
	return ""
}
