package raftnode

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace"
)

// Placeholder returns the disk that a new member uses while it copies the data of d. That disk has d's term and no log
// entries. It can store a vote, so the member can still vote if the copy fails.
func (d *Disk) Placeholder() *Disk {
	p := NewDisk[Member](nil)
	p.placeholder = true
	term, _, _ := d.hard()
	must(p.SetHardState(&pb.HardState{Term: new(term)}))
	return p
}

// LastTerm returns the term of the last entry in the log, or 0 if the log has never had one.
func (d *Disk) LastTerm() uint64 {
	_, term := d.lastEntry()
	return term
}

// AsksForVote reports whether the request is for a vote or a pre-vote.
func (r Request) AsksForVote() bool { return isVoteRequest(r.Message) }

// VoteAsTombstone answers a request for a vote on behalf of a member whose data were deleted (KUDU-871). Such a member
// runs no raft node. It judges by its stored term, its stored vote, and the last entry that its log had.
func VoteAsTombstone(disk *Disk, o Options, h Host, r Request, cause trace.EventID) Answer {
	n := &Node{Options: o, host: h, disk: disk, cause: cause, me: NewMember(o.ID, o.Generation)}
	n.term, n.vote, n.commit = disk.hard()
	request := r.Message
	candidate := nodeOf(request.GetFrom())
	isPreVote := request.GetType() == pb.MsgPreVote

	if !isPreVote && request.GetTerm() > n.term {
		n.term, n.vote = request.GetTerm(), 0
		n.emit(trace.Event{Kind: trace.TermAdvanced, Term: uint32(n.term)})
		n.storeVote()
	}

	answer := deny(request)
	if n.wouldVoteFor(request) {
		answer.Term, answer.Reject = request.Term, nil
		if !isPreVote && n.vote == 0 {
			n.vote = request.GetFrom()
			n.emit(trace.Event{Kind: trace.Vote, Peer: candidate, Term: uint32(n.term)})
			n.storeVote()
		}
	} else {
		answer.Term = new(n.term)
		reason := n.Record.Intern(string(n.rejection(request)))
		n.emit(trace.Event{Kind: trace.VoteDenied, Peer: candidate, Term: uint32(request.GetTerm()), Text: reason})
		// Record the term even though no vote was granted. The explanation below refers to it, and for a disk made by
		// Placeholder the trace may not have it yet.
		n.storeVote()
	}
	if n.Record.Detailed() {
		n.explainAnswer(request, Answer{Message: answer})
	}
	return Answer{Message: answer}
}

// wouldVoteFor applies the voting rules of the Raft paper, sections 5.2 and 5.4.1.
func (n *Node) wouldVoteFor(request *pb.Message) bool {
	votedForAnother := request.GetTerm() == n.term && n.vote != 0 && n.vote != request.GetFrom()
	if request.GetTerm() < n.term || votedForAnother {
		return false
	}
	lastIndex, lastTerm := n.disk.lastEntry()
	if request.GetLogTerm() != lastTerm {
		return request.GetLogTerm() > lastTerm
	}
	return request.GetIndex() >= lastIndex
}

// storeVote writes a tombstone's term and vote to its disk and to the trace.
func (n *Node) storeVote() {
	must(n.disk.SetHardState(&pb.HardState{Term: new(n.term), Vote: new(n.vote), Commit: new(n.commit)}))
	n.record(trace.FieldTerm, n.term)
	n.record(trace.FieldVote, uint64(nodeOf(n.vote)))
	n.recordDisk()
}
