package query

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Ring is one node's view of a Cassandra ring and of the replicas for one key. That node is the Viewer. A Ring also
// holds the Paxos state that each node really has for the key.
type Ring struct {
	Key     string
	Viewer  trace.NodeID
	Tokens  bool // Tokens is true if Token, the nodes' tokens and the replicas are known. Logs show none of these.
	Token   int64
	Nodes   []RingNode // Nodes are sorted by their tokens.
	Natural []trace.NodeID
	Pending []trace.NodeID
	Quorums []Quorum // Quorums has at most two elements, the earlier ballot first.
}

// RingNode is a node in a Ring.
type RingNode struct {
	Node  trace.NodeID
	Token int64
	Own   vocab.RingStatus // Own is the status that the node gives itself.
	// Seen is the status that the node Ring.Viewer believes this node to have, or "" if it does not know this node.
	Seen    vocab.RingStatus
	Opinion Opinion
	// These cells are the node's Paxos state on disk for the key. An empty cell has the Source NoEvent.
	Promised, Accepted, Committed PaxosCell
}

// PaxosCell is one column of a replica's Paxos state.
type PaxosCell struct {
	Ballot uint32
	Value  string
	Source trace.EventID
}

// MayRunPaxos reports whether a node's state and messages should be interpreted as those of Cassandra's Paxos and
// gossip. If the trace's header does not say what kind of system it is, that holds for every member, because such a
// trace can combine the logs of several systems.
func MayRunPaxos(t *trace.Trace, n trace.NodeID) bool {
	return t.Node(n).Kind == trace.Member && (t.Header.Traits == nil || t.Header.Traits.Ballots)
}

// HasRing reports whether the trace has nodes on a ring.
func (s State) HasRing() bool {
	return vocab.TraitsOf(s.Trace()).Ring && len(s.NodesOf(trace.Member)) > 0
}

// Ring returns the ring for one key, as the node viewer sees it. The viewer defaults to the coordinator of the latest
// ballot, or else to the first node that has not crashed. The key defaults to that of the latest ballot, or else to
// "0".
func (s State) Ring(viewer trace.NodeID, key string, now trace.Time) Ring {
	t, members := s.Trace(), s.NodesOf(trace.Member)
	for _, r := range slices.Backward(s.recentRounds()) {
		key = cmp.Or(key, r.key)
	}
	ring := Ring{Key: cmp.Or(key, "0"), Viewer: viewer}
	ring.Quorums = s.quorums(ring.Key)
	if !slices.Contains(members, viewer) {
		ring.Viewer = s.defaultViewer(members, ring.Quorums)
	}
	for _, id := range members {
		n := RingNode{Node: id}
		cell, _ := Find(t, s.Node(id), trace.Disk, vocab.KeyToken)
		if token, ok := vocab.ParseToken(cell.Text); ok {
			n.Token, n.Own, ring.Tokens = token.Token, token.Status, true
		}
		cell, _ = Find(t, s.Node(ring.Viewer), trace.Memory, vocab.Ring.Key(t.Node(id).ID))
		n.Seen = vocab.RingStatus(cell.Text)
		n.Opinion, _ = s.Opinion(ring.Viewer, id, 0, now)
		n.Promised, n.Accepted, n.Committed = Acceptor(t, s.Node(id), ring.Key)
		ring.Nodes = append(ring.Nodes, n)
	}
	sorting.SortStableFunc(ring.Nodes, func(a, b RingNode) int { return cmp.Compare(a.Token, b.Token) })
	// Any node may supply the key's token, because it is the same on all nodes and the viewer may have crashed.
	for _, id := range members {
		cell, _ := Find(t, s.Node(id), trace.Memory, vocab.Owners.Key(ring.Key))
		if e, ok := vocab.ParseElectorate(cell.Text); ok {
			ring.Token = e.Token
			if id == ring.Viewer {
				ring.Natural, ring.Pending = s.allNamed(e.Natural), s.allNamed(e.Pending)
			}
		}
	}
	return ring
}

func (s State) defaultViewer(members []trace.NodeID, quorums []Quorum) trace.NodeID {
	if len(quorums) > 0 {
		members = slices.Insert(slices.Clone(members), 0, quorums[len(quorums)-1].Coordinator)
	}
	for _, id := range members {
		if process, _ := s.Process(id); process != trace.Crashed {
			return id
		}
	}
	return append(members, 0)[0]
}

func (s State) allNamed(names []string) (ids []trace.NodeID) {
	for _, name := range names {
		if id := s.named(name); id != 0 {
			ids = append(ids, id)
		}
	}
	return ids
}

// Acceptor returns a node's Paxos state for a key. If the key is "", it returns the most recently written cells of any
// key. The accepted cell is empty once the same proposal is committed.
func Acceptor(t *trace.Trace, n *trace.NodeState, key string) (promised, accepted, committed PaxosCell) {
	promised.Source, accepted.Source, committed.Source = trace.NoEvent, trace.NoEvent, trace.NoEvent
	for _, c := range n.Cells {
		state, ok := vocab.ParseAcceptorCell(t.Text(c.Key), t.Text(c.Text))
		if !ok || key != "" && state.Key != "" && state.Key != key {
			continue
		}
		cell := &committed
		switch state.Family {
		case vocab.Promised:
			cell = &promised
		case vocab.Accepted:
			cell = &accepted
		}
		if c.Source > cell.Source {
			*cell = PaxosCell{state.Ballot, state.Value, c.Source}
		}
	}
	if accepted.Ballot == committed.Ballot && accepted.Value == committed.Value {
		accepted = PaxosCell{Source: trace.NoEvent}
	}
	return promised, accepted, committed
}

// replicaBelief compares the replicas that n believes to own the latest ballot's key with the true owners. The true
// ring is built from the token and the status that each node stores for itself.
func (s State) replicaBelief(n trace.NodeID, now trace.Time) []Belief {
	ring, count := s.Ring(n, "", now), 0
	if ring.Natural == nil {
		return nil
	}
	// Take the longest list as the replication factor, because a node whose ring is incomplete may list fewer replicas.
	for _, other := range ring.Nodes {
		cell, _ := Find(s.Trace(), s.Node(other.Node), trace.Memory, vocab.Owners.Key(ring.Key))
		e, _ := vocab.ParseElectorate(cell.Text)
		count = max(count, len(e.Natural))
	}
	var held, actual []string
	for _, id := range ring.Natural {
		held = append(held, s.Trace().Node(id).Name)
	}
	first := max(0, slices.IndexFunc(ring.Nodes, func(o RingNode) bool { return o.Token >= ring.Token }))
	for _, o := range slices.Concat(ring.Nodes[first:], ring.Nodes[:first]) {
		if o.Own.OwnsTokens() && len(actual) < count {
			actual = append(actual, s.Trace().Node(o.Node).Name)
		}
	}
	b := Belief{Topic: TheReplicas}
	b.judge(held, actual, true)
	return []Belief{b}
}
