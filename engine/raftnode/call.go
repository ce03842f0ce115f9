package raftnode

import (
	"slices"
	"strconv"

	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
)

func utoa(v uint64) string { return strconv.FormatUint(v, 10) }

// dispatch sends what raft wants sent: answers to the caller that waits for them, votes and updates as calls.
func (n *Node) dispatch(m *pb.Message) {
	to := Member(m.GetTo())
	switch m.GetType() {
	case pb.MsgAppResp, pb.MsgHeartbeatResp, pb.MsgVoteResp, pb.MsgPreVoteResp:
		if to == n.caller {
			n.answer = m
		}
	case pb.MsgVote, pb.MsgPreVote:
		n.asked = append(n.asked, voteCall{call: n.host.Call(to.Node(), Request{m}, n.drawn), message: m})
	case pb.MsgHeartbeat:
		if len(m.GetContext()) > 0 { // confirms a ReadIndex
			n.push(to, m)
		} else {
			n.timing.periodicHeartbeat(n.peer(to), m)
		}
	case pb.MsgApp, pb.MsgSnap:
		n.push(to, m)
	default:
		n.host.Call(to.Node(), Request{m}, n.UpdateTimeout)
	}
}

// push sends an update, or queues it.
func (n *Node) push(to Member, m *pb.Message) {
	p := n.peer(to)
	if n.timing.mustWait(p) {
		p.held = append(p.held, m)
		return
	}
	n.update(p, m)
}

func isAppend(m *pb.Message) bool { return m.GetType() == pb.MsgApp }

// Handle handles an RPC of a peer. It returns false when raft has no answer to it.
func (n *Node) Handle(from trace.NodeID, r Request) (Answer, bool) {
	a, ok := n.handle(from, r)
	if ok && n.Record.Detailed() {
		n.explainAnswer(r.Message, a)
	}
	return a, ok
}

func (n *Node) handle(from trace.NodeID, r Request) (Answer, bool) {
	if Member(r.Message.GetTo()) != n.me {
		return Answer{Stranger: true}, true
	}
	if n.withheld(r.Message) {
		n.emit(trace.Event{Kind: trace.VoteDenied, Peer: from, Term: uint32(r.Message.GetTerm()),
			Text: n.Record.Intern(string(n.withholding()))})
		return Answer{restarted: n.withholding() == justRestarted}, true
	}
	m := n.nod(r.Message)
	if m == nil {
		m = n.ask(r.Message)
	}
	if m == nil && n.timing.answersOldLeaders() && isUpdate(r.Message) && r.Message.GetTerm() < n.term {
		m = &pb.Message{Type: pb.MsgAppResp.Enum(), From: new(uint64(n.me)), To: r.Message.From, Term: new(n.term)}
	}
	if m == nil {
		return Answer{}, false
	}
	switch r.Message.GetType() {
	case pb.MsgApp, pb.MsgHeartbeat:
		if r.Message.GetTerm() == n.term {
			n.accepted(from, n.term)
		}
	case pb.MsgVote, pb.MsgPreVote:
		if m.GetReject() {
			n.emit(trace.Event{Kind: trace.VoteDenied, Peer: from, Term: uint32(r.Message.GetTerm()),
				Text: n.Record.Intern(string(n.rejection(r.Message)))})
		} else {
			n.timing.granted(r.Message)
		}
	}
	return Answer{Message: m}, true
}

// ask has raft handle a request, and returns its answer.
func (n *Node) ask(m *pb.Message) *pb.Message {
	n.caller, n.answer = Member(m.GetFrom()), nil
	n.step(m)
	answer := n.answer
	n.caller, n.answer = 0, nil
	return answer
}

// quiet reports whether a message is a heartbeat, or the answer to one, of the present term that confirms no read, and
// raft's own clock, which each of them winds, stands still. Most messages of a cluster with many tablets are such.
func (n *Node) quiet(m *pb.Message) bool {
	return heartbeatFastPath && m.GetTerm() == n.term && len(m.GetContext()) == 0 && !n.timing.needsHeartbeats()
}

// nod answers a heartbeat that tells raft nothing: it comes from the leader that it follows, and what is committed it
// knows. Raft would answer the same.
func (n *Node) nod(m *pb.Message) *pb.Message {
	if m.GetType() != pb.MsgHeartbeat || m.GetFrom() != n.leader || n.role > trace.Learner || m.GetCommit() > n.commit ||
		!n.quiet(m) {
		return nil
	}
	if n.nodded.GetTo() != n.leader || n.nodded.GetTerm() != n.term {
		n.nodded = &pb.Message{Type: pb.MsgHeartbeatResp.Enum(), From: new(uint64(n.me)), To: new(n.leader), Term: new(n.term)}
	}
	return n.nodded
}

func (n *Node) step(m *pb.Message) {
	if n.Record.Detailed() {
		n.countVote(m)
	}
	n.evidence.stepping = m
	_ = n.raft.Step(m) // it only reports messages that raft ignores
	if n.Record.Detailed() {
		n.annotateMatch(m)
	}
	n.advance()
	n.evidence.stepping = nil
}

// Answered ends a call with its answer.
func (n *Node) Answered(call uint64, from trace.NodeID, a Answer) {
	if a.Stranger {
		n.Failed(call, from, false)
		return
	}
	i := slices.IndexFunc(n.asked, func(v voteCall) bool { return v.call == call })
	switch {
	case i >= 0:
		m := n.asked[i].message
		n.asked = slices.Delete(n.asked, i, i+1)
		if a.Message == nil {
			n.step(deny(m))
		} else {
			n.step(a.Message)
		}
	case a.Message != nil:
		n.updated(call, a)
	}
}

// updated ends an update with its answer.
func (n *Node) updated(call uint64, a Answer) {
	p := n.peer(Member(a.Message.GetFrom()))
	if p == nil {
		n.parted(call, a)
		return
	}
	done := p.outstanding && p.call == call
	if done {
		p.outstanding = false
		p.acked = max(p.acked, p.sent)
	}
	if !p.idle || p.match != n.tail || a.Message.GetType() != pb.MsgHeartbeatResp || !n.quiet(a.Message) {
		p.idle = false
		n.step(a.Message)
	}
	if done {
		n.annotateLease()
		n.release(p)
	}
	n.exchanged(p)
	// After a copy, only the answer to an append tells the leader how far the peer's new log goes.
	if !p.lost || a.Message.GetType() == pb.MsgAppResp {
		p.needsCopy = false
	}
}

// release sends what waited for the outstanding update.
func (n *Node) release(p *peer) {
	for len(p.held) > 0 && !p.outstanding && n.role == trace.Leader {
		m := p.held[0]
		p.held = p.held[1:]
		if m.GetTerm() == n.term {
			n.update(p, m)
		}
	}
}

// Failed ends a call without an answer. A failed update is not repeated before the next heartbeat.
func (n *Node) Failed(call uint64, to trace.NodeID, timedOut bool) {
	if i := slices.IndexFunc(n.asked, func(v voteCall) bool { return v.call == call }); i >= 0 {
		v := n.asked[i]
		n.asked = slices.Delete(n.asked, i, i+1)
		n.timing.voteFailed(v, to, timedOut)
		return
	}
	p := n.called(call, to)
	if p == nil {
		n.parted(call, Answer{})
		return
	}
	p.outstanding, p.held, p.idle = false, nil, false
	p.unanswered = true
	if n.role == trace.Leader {
		n.raft.ReportUnreachable(uint64(p.id))
		n.advance()
	}
}

// Refused ends a call that the peer's server has answered with an error, because the member does not run there. Kudu counts
// any answer as contact (PeerMessageQueue::UpdatePeerStatus), so a slow copy or a slow start never makes a peer failed.
func (n *Node) Refused(call uint64, to trace.NodeID, needsCopy bool) {
	if p := n.called(call, to); p != nil {
		p.heard = n.Clock.Local()
		p.needsCopy = p.needsCopy || needsCopy
	}
	n.Failed(call, to, false)
}

// called returns the peer that an update was for, nil when another one has taken the call's place.
func (n *Node) called(call uint64, to trace.NodeID) *peer {
	for _, p := range n.peers {
		if n.timing.awaits(p, call, to) {
			return p
		}
	}
	return nil
}

// Describe returns how a request is drawn: its kind, its name, the term and the last log index it carries.
func (r Request) Describe() (kind trace.Kind, name string, term uint32, index uint64) {
	m := r.Message
	term, index = uint32(m.GetTerm()), m.GetIndex()
	switch m.GetType() {
	case pb.MsgHeartbeat:
		return trace.Heartbeat, "heartbeat", term, m.GetCommit()
	case pb.MsgApp:
		if len(m.Entries) == 0 {
			return trace.Heartbeat, "heartbeat", term, m.GetCommit()
		}
		last := m.Entries[len(m.Entries)-1]
		return trace.Request, vocab.Append.With(entryID(last.GetIndex(), last.GetTerm())), term, last.GetIndex()
	case pb.MsgPreVote:
		return trace.Request, vocab.PreVote.String(), term, index
	case pb.MsgVote:
		return trace.Request, vocab.Vote.String(), term, index
	case pb.MsgTimeoutNow:
		return trace.Request, vocab.HandOverLabel, term, index
	}
	return trace.Request, m.GetType().String(), term, index
}

// Describe returns how an answer is drawn.
func (a Answer) Describe(r Request) (kind trace.Kind, name string, term uint32) {
	if a.Stranger {
		return trace.Refusal, "wrong uuid", 0
	}
	if a.restarted {
		return trace.Refusal, string(justRestarted), 0
	}
	if a.Message == nil {
		return trace.Refusal, string(leaderAlive), 0
	}
	m := a.Message
	term = uint32(m.GetTerm())
	switch {
	case m.GetTerm() > r.Message.GetTerm():
		return trace.Refusal, label.TermIs(m.GetTerm()).String(), term
	case m.GetReject() && m.GetType() == pb.MsgAppResp:
		return trace.Refusal, "log does not match", term
	case m.GetReject():
		return trace.Refusal, "vote denied", term
	case m.GetType() == pb.MsgVoteResp:
		return trace.Answer, vocab.Vote.String(), term
	case m.GetType() == pb.MsgPreVoteResp:
		return trace.Answer, vocab.PreVote.String(), term
	}
	return trace.Answer, "ok", term
}
