package raftnode

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace/vocab"
)

// refusal is the reason why a voter denied a vote or a pre-vote, in the words of the trace.
type refusal string

const (
	leaderAlive   refusal = vocab.DeniedLeaderAlive
	justRestarted refusal = vocab.DeniedJustRestarted
	staleTerm     refusal = vocab.DeniedStaleTerm
	alreadyVoted  refusal = vocab.DeniedAlreadyVoted
	followsLeader refusal = vocab.DeniedFollowsLeader
	staleLog      refusal = vocab.DeniedStaleLog
)

// rejection returns why raft has just rejected a vote request. Raft gives no reason, so this function repeats the tests
// of raft's Step in the same order. The node's state is still the one that raft decided on, because a rejection changes
// nothing once raft has adopted the request's term.
func (n *Node) rejection(request *pb.Message) refusal {
	switch {
	case request.GetTerm() < n.term:
		return staleTerm
	case request.GetTerm() > n.term || n.vote == request.GetFrom():
		// The request is a pre-vote for a later term, or comes from the candidate that already has this node's vote.
		// Raft rejects those only if the candidate's log is behind.
		return staleLog
	case n.vote != 0:
		return alreadyVoted
	case n.leader != 0:
		return followsLeader
	}
	return staleLog
}

// withholding returns why the node currently refuses all vote requests. Either it has recently heard from a leader, or
// it has just restarted, and a leader's lease may still rely on its promise from before the restart.
func (n *Node) withholding() refusal {
	if n.abstains {
		return justRestarted
	}
	return leaderAlive
}
