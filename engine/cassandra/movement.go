package cassandra

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/coordination"
)

// ringDelay is how long a joining or leaving node waits for its new status to spread before it streams rows.
// Cassandra's default is 30 s.
const ringDelay trace.Time = 5_000_000

// setStatus changes the node's own ring status. Gossip then spreads the change.
func (n *node) setStatus(status vocab.RingStatus, cause trace.EventID) {
	own := *n.endpoint(n.id)
	own.status, own.version, n.disk.status = status, own.version+1, status
	n.setView(own, cause)
	n.recordStatus()
}

// refusesToJoin checks the first gossip that a new node gets, before that node has announced itself. If another node is
// joining or leaving, the process exits, as under cassandra.consistent.rangemovement.
func (n *node) refusesToJoin(states []endpointState, cause trace.EventID) bool {
	if !n.checksRing {
		return false
	}
	i := slices.IndexFunc(states, func(s endpointState) bool {
		return s.node != n.id && (s.status == vocab.StatusBoot || s.status == vocab.StatusLeaving)
	})
	if i < 0 {
		n.checksRing = false
		return false
	}
	moving := states[i].node
	refusal := n.note(moving, 0, cause, "refuses to join while "+n.system.name(moving)+" is joining or leaving")
	n.system.record.Annotate(n.id, 0, coordination.JoinRefused{Moving: moving})
	n.disk.status = vocab.StatusNew
	n.recordStatus()
	n.process.Crash(refusal)
	return true
}

// resumeMovement schedules the streaming of rows after the ring delay, if the node is joining or leaving the ring.
func (n *node) resumeMovement() {
	if status := n.disk.status; status == vocab.StatusBoot || status == vocab.StatusLeaving {
		n.at(n.now()+ringDelay, func() {
			if n.disk.status == status {
				n.streamRows(status)
			}
		})
	}
}

// streamRows exchanges rows with every other node of the ring, and completes the join or the decommission when all have
// answered. Paxos state is not streamed.
func (n *node) streamRows(status vocab.RingStatus) {
	isNoPeer := func(id trace.NodeID) bool { return id == n.id || !n.ring[id-1].OwnsTokens() }
	peers := slices.DeleteFunc(slices.Clone(n.system.byToken), isNoPeer)
	if len(peers) == 0 {
		n.resumeMovement()
		return
	}
	var failed []trace.NodeID
	left := len(peers)
	for _, peer := range peers {
		n.ask(peer, streamRequest, n.rowsFor(peer), 0, trace.NoEvent, func(r response) {
			if r.body == nil {
				failed = append(failed, peer)
			} else {
				n.store(r.body.(stream))
			}
			left--
			switch {
			case left > 0 || n.disk.status != status:
			case failed != nil:
				n.note(failed[0], 0, r.at, "cannot stream with "+n.system.list(failed)+", and will try again")
				n.resumeMovement()
			case status == vocab.StatusBoot:
				n.setStatus(vocab.StatusNormal, r.at)
			default:
				n.setStatus(vocab.StatusLeft, r.at)
			}
		})
	}
}

func (n *node) receiveStream(r request, rows stream) {
	n.store(rows)
	if n.ring[r.From-1] == "" {
		// This node does not know of the joining node yet, and so sends it no writes. The joining node must try again
		// later, or it would miss those writes.
		n.respond(r, notReplica{})
		return
	}
	n.respond(r, n.rowsFor(r.From))
}

// rowsFor returns this node's rows for which another node is a pending replica.
func (n *node) rowsFor(id trace.NodeID) stream {
	rows := stream{}
	for _, k := range n.system.keys {
		if r, ok := n.disk.rows[k]; ok && slices.Contains(n.electorate(k).pending, id) {
			rows[k] = r
		}
	}
	return rows
}

func (n *node) store(rows stream) {
	for _, k := range n.system.keys {
		n.writeRow(k, rows[k])
	}
}
