package etcd

import (
	"tabletop/engine/raftnode"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

const (
	// healthInterval is how long a peer must have been connected for the checks to count it (HealthInterval).
	healthInterval = 5_000_000
	// readyPercent is the share of the leader's log that a learner needs for its promotion (readyPercentThreshold).
	readyPercent = 90
)

// changeCheck decides whether a change of members is prudent, before it is proposed. The member that has the request
// judges by what it knows itself (etcd 3.7, server/etcdserver/server.go).
type changeCheck struct {
	member  *member
	request *request
}

func (c changeCheck) refuse(result, rule string, args ...any) {
	c.member.answer(c.request, result, rule, args...)
}

func majority(voters int) int { return voters/2 + 1 }

// refusesChange makes the checks of --strict-reconfig-check for an addition or a removal. If one fails, it answers the
// client and returns true.
func (c changeCheck) refusesChange() bool {
	if !c.member.options.StrictReconfig || c.request.change.Kind == raftnode.Promote {
		return false
	}
	c.member.watchPeers()
	members, other := c.member.raft.Members(), c.request.change.Member
	voters := len(members.Voters)
	switch c.request.change.Kind {
	case raftnode.AddVoter:
		isSecond := voters == 1 && c.countStarted(0) == 1
		return !isSecond && (c.refusesUnstarted(c.countStarted(0), voters+1) || c.refusesUnconnected(0, voters+1))
	case raftnode.AddNonVoter: // A learner is checked as if it would vote.
		return voters > 1 && c.refusesUnconnected(0, voters+1)
	}
	if members.Learns(other) {
		return false
	}
	rest := voters
	if members.Votes(other) {
		rest--
	}
	if c.refusesUnstarted(c.countStarted(other), rest) {
		return true
	}
	isGone := other != c.member.identity() && (!members.Has(other) || !c.member.isConnectedTo(other, 0))
	return !isGone && c.refusesUnconnected(1, rest)
}

// countStarted counts the voters, other than one, that have ever served clients.
func (c changeCheck) countStarted(except raftnode.Member) (started int) {
	for _, voter := range c.member.raft.Members().Voters {
		if node := c.member.system.members[voter.Node()-1]; voter != except && node.identity() == voter && node.hasStarted {
			started++
		}
	}
	return started
}

func (c changeCheck) refusesUnstarted(started, voters int) bool {
	if started >= majority(voters) {
		return false
	}
	c.refuse(vocab.ResultNotEnoughStarted, "After the change, a majority would be %d of %d voters, and only %d of them "+
		"would ever have started.", majority(voters), voters, started)
	return true
}

// refusesUnconnected refuses a change unless the connected voters, less those that leave, are a majority afterwards.
func (c changeCheck) refusesUnconnected(leaving, voters int) bool {
	connected := -leaving
	for _, voter := range c.member.raft.Members().Voters {
		if voter == c.member.identity() || c.member.isConnectedTo(voter, healthInterval) {
			connected++
		}
	}
	if connected >= majority(voters) {
		return false
	}
	c.refuse(vocab.ResultUnhealthy, "%s wants %d voters that would remain and have been connected to it for the last %s, "+
		"itself included. It counts %d.", c.member.name, majority(voters), trace.Duration(healthInterval), connected)
	return true
}

func (c changeCheck) refusesPromotion() bool {
	members, learner := c.member.raft.Members(), c.request.change.Member
	has, all := c.member.raft.Match(learner), c.member.raft.Match(c.member.identity())
	switch {
	case !members.Has(learner):
		c.refuse(vocab.ResultNoSuchMember, "%s is not a member.", c.request.key)
	case 100*has < readyPercent*all:
		c.refuse(vocab.ResultLearnerBehind, "%s has confirmed %d of the leader's %d entries, and a promotion needs %d %%.",
			c.request.key, has, all, readyPercent)
	default:
		return c.member.options.StrictReconfig && c.refusesUnstarted(c.countStarted(0)+1, len(members.Voters)+1)
	}
	return true
}
