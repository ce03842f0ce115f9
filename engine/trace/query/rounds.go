package query

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// round is the history of one ballot of Paxos.
type round struct {
	ballot                    uint32 // 0 in the logs of Paxos v1, which name none
	coordinator               trace.NodeID
	key, value                string // "" where not known
	needed                    int
	began                     trace.EventID
	asked, promised, accepted history[trace.NodeID]
}

// Quorum is how far a ballot has come with its replicas.
type Quorum struct {
	Ballot             uint32 // 0 if it is not logged
	Coordinator        trace.NodeID
	Asked              []trace.NodeID
	Promised, Accepted []trace.NodeID
	Value              string // that was accepted
	// Nodes are the one of these two sets that counts: those that have promised, for the later of two ballots and until any accepts.
	Nodes  []trace.NodeID
	Needed int // by the coordinator's ring; 0 if it is not logged
}

// Reached reports whether the nodes are enough. Logs do not tell how many are, so there two acceptances count.
func (q Quorum) Reached() bool {
	if q.Needed == 0 {
		return len(q.Accepted) > 1
	}
	return len(q.Nodes) >= q.Needed
}

func (q Quorum) asLater() Quorum {
	if q.Promised != nil { // the logs of Paxos v1 do not tell
		q.Nodes = q.Promised
	}
	return q
}

// Shares returns the nodes that are in both quorums.
func (q Quorum) Shares(o Quorum) []trace.NodeID {
	return slices.DeleteFunc(slices.Clone(q.Nodes), func(n trace.NodeID) bool { return !slices.Contains(o.Nodes, n) })
}

// readPaxos follows what a Cassandra node asks for, and what it writes to its disk when it is asked.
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
	for _, v := range h.upTo(e) {
		nodes = append(nodes, v.value)
	}
	slices.Sort(nodes)
	return nodes
}

// round returns a ballot's round, begun now if it is new. Without ballots a round lasts until another coordinator's begins.
func (x *Index) round(ballot uint32, coordinator trace.NodeID, now trace.EventID) *round {
	r := x.ballots[ballot]
	if r == nil || ballot == 0 && r.coordinator != coordinator {
		r = &round{ballot: ballot, coordinator: coordinator, began: now}
		x.rounds, x.ballots[ballot] = append(x.rounds, r), r
	}
	return r
}

// recentRounds returns the rounds that have begun, as far back as a frame may search.
func (s State) recentRounds() []*round {
	const most = 500
	all := s.index.rounds
	all = all[:sort.Search(len(all), func(i int) bool { return all[i].began > s.Event() })]
	return all[max(0, len(all)-most):]
}

// quorums returns the latest ballot of a key, and before it the last one under which a value was accepted: safety rests on one
// node having accepted that and promised this. That of another coordinator is preferred, since only that one may have had another ring.
func (s State) quorums(key string) (all []Quorum) {
	for _, r := range slices.Backward(s.recentRounds()) {
		if r.key != key && r.key != "" {
			continue
		}
		q := Quorum{Ballot: r.ballot, Coordinator: r.coordinator, Asked: nodesUpTo(r.asked, s.Event()), Needed: r.needed,
			Promised: nodesUpTo(r.promised, s.Event()), Accepted: nodesUpTo(r.accepted, s.Event()), Value: r.value}
		if q.Nodes = q.Accepted; q.Nodes == nil {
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
	slices.SortFunc(keys, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return keys
}
