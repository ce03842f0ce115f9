package query

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// round is the history of one ballot of Paxos.
type round struct {
	ballot                    uint32 // ballot is 0 in the logs of Paxos v1, which do not name ballots.
	coordinator               trace.NodeID
	key, value                string // key and value are "" if they are not known.
	needed                    int
	began                     trace.EventID
	asked, promised, accepted history[trace.NodeID]
}

// Quorum says which replicas have promised and accepted a ballot so far.
type Quorum struct {
	Ballot             uint32 // Ballot is 0 if the logs do not show it.
	Coordinator        trace.NodeID
	Asked              []trace.NodeID
	Promised, Accepted []trace.NodeID
	Value              string // Value is the accepted value.
	// Nodes are the replicas that count towards the quorum: those that have accepted, or those that have promised if
	// none has accepted yet. When two ballots are compared, the later one always counts its promises.
	Nodes  []trace.NodeID
	Needed int // Needed is the size of a quorum according to the coordinator's ring, or 0 if the logs do not show it.
}

// Reached reports whether the quorum has enough nodes. If the logs do not show how many are needed, two acceptances
// count as enough.
func (q Quorum) Reached() bool {
	if q.Needed == 0 {
		return len(q.Accepted) > 1
	}
	return len(q.Nodes) >= q.Needed
}

func (q Quorum) asLater() Quorum {
	// The logs of Paxos v1 do not show promises.
	if q.Promised != nil {
		q.Nodes = q.Promised
	}
	return q
}

// Shares returns the nodes that are in both quorums.
func (q Quorum) Shares(o Quorum) []trace.NodeID {
	return slices.DeleteFunc(slices.Clone(q.Nodes), func(n trace.NodeID) bool { return !slices.Contains(o.Nodes, n) })
}

// readPaxos updates the rounds from a Cassandra node's prepare requests, and from the Paxos state that it writes.
func (x *Index) readPaxos(id trace.EventID, e *trace.Event) {
	t := x.trace
	if e.Kind == trace.Request && e.Term != 0 && t.Text(e.Text) == vocab.PrepareLabel {
		addNode(&x.round(e.Term, e.Node, id).asked, id, e.Peer)
	}
	for _, c := range t.Changes(id) {
		if c.Field != trace.FieldCell {
			continue
		}
		key, text := t.Text(c.Key), t.Text(trace.StringID(c.Value))
		if name, ok := vocab.Rounds.Name(key); ok {
			if begun, ok := vocab.ParseRound(text); ok {
				r := x.round(begun.Ballot, c.Node, id)
				r.key, r.needed = name, begun.Quorum
				for _, name := range begun.Asked {
					addNode(&r.asked, id, t.Lookup(name))
				}
			}
			continue
		}
		switch state, ok := vocab.ParseAcceptorCell(key, text); {
		case !ok || state.Family == vocab.Committed || e.Peer == 0:
		case state.Family == vocab.Promised:
			r := x.round(state.Ballot, e.Peer, id)
			r.key = state.Key
			addNode(&r.asked, id, c.Node)
			addNode(&r.promised, id, c.Node)
		default:
			r := x.round(state.Ballot, e.Peer, id)
			r.key, r.value = state.Key, state.Value
			addNode(&r.accepted, id, c.Node)
		}
	}
}

func addNode(h *history[trace.NodeID], e trace.EventID, n trace.NodeID) {
	if n != 0 && !slices.ContainsFunc(*h, func(v version[trace.NodeID]) bool { return v.value == n }) {
		*h = append(*h, version[trace.NodeID]{e, n})
	}
}

func nodesUpTo(h history[trace.NodeID], e trace.EventID) (nodes []trace.NodeID) {
	for _, v := range versionsUpTo(h, e) {
		nodes = append(nodes, v.value)
	}
	sorting.Sort(nodes)
	return nodes
}

// round returns the round of a ballot, and begins one if the ballot is new. In logs without ballots, a round lasts
// until another coordinator begins one.
func (x *Index) round(ballot uint32, coordinator trace.NodeID, now trace.EventID) *round {
	r := x.ballots[ballot]
	if r == nil || ballot == 0 && r.coordinator != coordinator {
		r = &round{ballot: ballot, coordinator: coordinator, began: now}
		x.rounds, x.ballots[ballot] = append(x.rounds, r), r
	}
	return r
}

// recentRounds returns the latest rounds that have begun at the cursor. Their number is limited, because they are
// searched in every frame.
func (s State) recentRounds() []*round {
	const most = 500
	all := s.index.rounds
	all = all[:sort.Search(len(all), func(i int) bool { return all[i].began > s.Event() })]
	return all[max(0, len(all)-most):]
}

// quorums returns up to two ballots of a key: an earlier one in which a value was accepted, and the latest one. The
// pair shows whether Paxos is safe, which requires some node to have accepted the first and promised the second. For
// the earlier ballot it prefers one of another coordinator, because only that can have had a different view of the
// ring.
func (s State) quorums(key string) (all []Quorum) {
	for _, r := range slices.Backward(s.recentRounds()) {
		if r.key != key && r.key != "" {
			continue
		}
		q := Quorum{Ballot: r.ballot, Coordinator: r.coordinator, Asked: nodesUpTo(r.asked, s.Event()), Needed: r.needed,
			Promised: nodesUpTo(r.promised, s.Event()), Accepted: nodesUpTo(r.accepted, s.Event()), Value: r.value}
		q.Nodes = q.Accepted
		if q.Nodes == nil {
			q.Nodes, q.Value = q.Promised, ""
		}
		switch {
		case all == nil:
			all = []Quorum{q}
		case q.Accepted == nil || q.Value == vocab.NoChange:
		case q.Coordinator != all[len(all)-1].Coordinator:
			return []Quorum{q, all[len(all)-1].asLater()}
		case len(all) == 1:
			all = []Quorum{q, all[0].asLater()}
		}
	}
	return all
}

// Keys returns the keys of the latest ballots, sorted.
func (s State) Keys() (keys []string) {
	const most = 100
	for _, r := range slices.Backward(s.recentRounds()) {
		if r.key != "" && len(keys) < most && !slices.Contains(keys, r.key) {
			keys = append(keys, r.key)
		}
	}
	sorting.SortFunc(keys, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return keys
}
