package raftnode

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"tabletop/engine/trace/vocab"
)

// refusal is why a voter denied a vote or a pre-vote, as the trace gives it.
type refusal string

const (
	leaderAlive   refusal = vocab.DeniedLeaderAlive
	justRestarted refusal = vocab.DeniedJustRestarted
	staleTerm     refusal = vocab.DeniedStaleTerm
	alreadyVoted  refusal = vocab.DeniedAlreadyVoted
	followsLeader refusal = vocab.DeniedFollowsLeader
	staleLog      refusal = vocab.DeniedStaleLog
)

// rejection returns why raft has just rejected a request. Raft does not say, so this repeats the tests of its Step in their order.
// A rejection changes nothing after raft has adopted the request's term, so the state is the one that raft decided on.
func (n *Node) rejection(request *pb.Message) refusal {
	switch {
	case request.GetTerm() < n.term:
		return staleTerm
	case request.GetTerm() > n.term || n.vote == request.GetFrom(): // a pre-vote for a later term, or a repeated request
		return staleLog
	case n.vote != 0:
		return alreadyVoted
	case n.leader != 0:
		return followsLeader
	}
	return staleLog
}

// withholding returns why a vote is withheld. A node that has heard no leader since its start withholds only to keep a lease safe.
func (n *Node) withholding() refusal {
	if n.abstains {
		return justRestarted
	}
	return leaderAlive
}
