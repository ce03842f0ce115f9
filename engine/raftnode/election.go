package raftnode

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

func (n *Node) disarmElection() {
	n.detecting = false
	n.host.Disarm(Timer{Kind: ElectionTimer})
	n.record(trace.FieldTimer, 0)
}

// backoff is drawn after an election was started, lost or granted: E to E·1.5^(failed+1).
func (n *Node) backoff() trace.Time {
	hi := n.timeout()
	for i := 0; i <= n.failed && hi < maxBackoff; i++ {
		hi = hi * 3 / 2
	}
	return n.Random.Between(n.timeout(), max(n.timeout(), min(hi, maxBackoff)))
}

// lead is the moment of becoming leader.
func (n *Node) lead() {
	n.offered, n.abstains = false, false
	n.timing.elected()
	for _, p := range n.peers {
		n.greet(p)
	}
	n.timing.armTick()
}

// greet begins to lead a peer, of which nothing is known yet.
func (n *Node) greet(p *peer) {
	p.outstanding, p.held, p.acked, p.match, p.idle = false, nil, -forever, 0, false
	p.heard, p.exchanges, p.received, p.next, p.lost = n.Clock.Local(), 0, 0, 0, false
	p.unanswered, p.needsCopy = false, false
	n.timing.armHeartbeat(p)
}

// follow is the moment of stepping down.
func (n *Node) follow() {
	for _, p := range n.peers {
		p.held = nil
		n.host.Disarm(Timer{Kind: HeartbeatTimer, Peer: p.id})
	}
	n.reads, n.parting = nil, nil
	n.timing.armElection(n.Random.Around(n.timeout()))
}

// accepted is called for every update of the present leader: the failure detector starts anew.
func (n *Node) accepted(from trace.NodeID, term uint64) {
	n.heard, n.abstains = n.Clock.Local(), false
	n.evidence.update, n.evidence.updated = n.cause, n.host.Now()
	n.failed = 0
	n.timing.acceptedUpdate()
	n.recordHeard(from, term)
	if n.CheckQuorum {
		n.timing.armTick()
	}
}

// heartbeat sends a peer what raft's own heartbeat carries. Raft beats to all peers at once; Kudu has a timer per peer,
// and leaves the beat out while a request is outstanding, so that a frozen peer has one waiting.
func (n *Node) heartbeat(p *peer) {
	if n.role != trace.Leader {
		return
	}
	n.timing.armHeartbeat(p)
	if p.outstanding {
		return
	}
	if !p.idle {
		n.measure(p)
	}
	if host, ok := n.host.(Abandoner); ok && n.isBehindLog(p) {
		host.Abandoned(p.id.Node())
		return
	}
	if p.lost {
		n.update(p, n.probe(p))
		return
	}
	n.update(p, n.beat(p, min(p.match, n.commit)))
}

// beat returns a peer's heartbeat.
func (n *Node) beat(p *peer, commit uint64) *pb.Message {
	if p.last.GetTerm() != n.term || p.last.GetCommit() != commit {
		p.last = &pb.Message{Type: pb.MsgHeartbeat.Enum(), From: new(uint64(n.me)), To: new(uint64(p.id)), Term: new(n.term),
			Commit: new(commit)}
	}
	return p.last
}

// update sends an UpdateConsensus call.
func (n *Node) update(p *peer, m *pb.Message) {
	p.outstanding, p.sent = true, n.Clock.Local()
	p.call = n.host.Call(p.id.Node(), Request{m}, n.UpdateTimeout)
	if m.GetType() == pb.MsgApp && len(m.Entries) > 0 {
		n.timing.armHeartbeat(p)
	}
}

// withheld reports whether a vote request is refused unread: by a leader always, by a follower that heard from its
// leader less than E ago. A leadership transfer overrides it.
func (n *Node) withheld(m *pb.Message) bool {
	if t := m.GetType(); t != pb.MsgVote && t != pb.MsgPreVote {
		return false
	}
	return string(m.GetContext()) != "CampaignTransfer" && n.Clock.Local() < n.withhold
}

// deny answers a vote call in the voter's name as raft expects it: with the caller's own term.
func deny(m *pb.Message) *pb.Message {
	kind, term := pb.MsgVoteResp, m.GetTerm()
	if m.GetType() == pb.MsgPreVote {
		kind, term = pb.MsgPreVoteResp, term-1
	}
	return &pb.Message{Type: kind.Enum(), From: m.To, To: m.From, Term: new(term), Reject: new(true)}
}
