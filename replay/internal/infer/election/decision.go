package election

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// pendingLines remembers a node's recent Raft lines whose meaning depends on its next lines. etcd logs a vote count
// before the role that results from it, and the start of a campaign before the leader that it lost. The parser cannot
// join these lines, because a file may end between them.
type pendingLines struct {
	// These are the indexes of the two facts that wait for a later line: the latest vote count, and the start of the
	// latest campaign. Each is -1 if no such fact is waiting.
	tally, campaign int
	gotTimeoutNow   bool
	leaderLine      *text.Statement // leaderLine shows that the node is leader. It is nil while the node does not lead.
}

// joinPending completes, in place, the facts whose meaning depends on the node's next lines. It returns any new facts
// that those lines imply. The facts must be sorted by time.
func joinPending(facts []timeline.Fact, c *roster.Roster) (added []timeline.Fact) {
	open := map[roster.NodeIndex]*pendingLines{}
	for i := range facts {
		f := &facts[i]
		if f.Kind == text.Tally {
			f.Kind = text.Note // A vote count is only a note, unless a later line shows that it decided the election.
			f.Peer = roster.None
		}
		s := open[f.Node]
		if s == nil {
			s = &pendingLines{tally: -1, campaign: -1}
			open[f.Node] = s
		}
		implied := s.read(facts, i, c)
		if implied != nil {
			added = append(added, *implied)
		}
	}
	return added
}

// read processes the node's next fact, facts[i]. It returns a new fact if this one implies a step-down that was not
// logged, and nil otherwise.
func (s *pendingLines) read(facts []timeline.Fact, i int, c *roster.Roster) (added *timeline.Fact) {
	f := &facts[i]
	switch f.Statement.Kind {
	case text.RoleIs:
		if s.tally >= 0 && f.Statement.Now {
			decide(&facts[s.tally], f.Statement)
		}
		s.tally = -1
		if f.Statement.Now {
			s.campaign = -1
		}
		s.leaderLine = nil
		if f.Statement.Role == trace.Leader {
			s.leaderLine = f.Statement
		}
	case text.Stands:
		s.campaign = i
		if s.gotTimeoutNow { // The leader asked for this campaign, so the candidate has not lost its leader.
			s.campaign = -1
		}
		s.gotTimeoutNow = false
	case text.Tally:
		s.tally = i
	case text.Urged:
		s.gotTimeoutNow, s.tally = true, -1
	case text.LeaderIs:
		if s.campaign >= 0 && f.Statement.Peer == "" && len(f.Statement.No) > 0 {
			setLostLeader(&facts[s.campaign], f.Statement.No[0], c)
		}
		s.campaign = -1
		// The node says that it is no longer the leader, but we saw no "became follower" line. That line must have been
		// filtered out, so infer the step-down.
		if s.leaderLine != nil && len(f.Statement.No) > 0 && f.Statement.No[0] == f.Statement.Node {
			down := *f
			down.First = true
			s.stepsDown(&down)
			return &down
		}
	case text.AsksVotes, text.HearsVote, text.Votes, text.HearsTerm,
		text.RefusesOld, text.AckLate, text.StepsDown, text.Members:
		s.tally = -1
	case text.Note:
		if f.Statement.Node != "" {
			s.tally = -1
		}
		if s.leaderLine != nil && f.Statement.Reason == text.ReasonMemberRemoved && f.Peer == f.Node {
			s.stepsDown(f)
		}
	}
	return nil
}

// stepsDown rewrites a fact to say that the node stepped down as leader.
func (s *pendingLines) stepsDown(f *timeline.Fact) {
	st := *f.Statement
	st.Group, st.Term = s.leaderLine.Group, s.leaderLine.Term
	f.Kind, f.Statement, f.Peer, s.leaderLine = text.StepsDown, &st, roster.None, nil
}

// decide turns a fact that only counts votes into the result of the election, if the role that the node takes next shows
// a win or a loss:
//
//	<node> has received 2 MsgVoteResp votes and 0 vote rejections
//	<node> became leader at term <term>
func decide(f *timeline.Fact, next *text.Statement) {
	st := *f.Statement
	st.Kind, st.Term, st.Text = text.Decided, next.Term, ""
	switch next.Role {
	case trace.Candidate:
		st.Won = st.Pre
	case trace.Leader:
		st.Won = !st.Pre
	case trace.Follower:
		if st.Pre && st.Term < math.MaxUint64 {
			st.Term++ // A pre-candidate campaigns for the term after its own.
		}
	default:
		return
	}
	if st.Won || next.Role == trace.Follower {
		f.Kind, f.Statement = text.Decided, &st
	}
}

// setLostLeader adds to the start of a campaign which leader the candidate had followed. etcd logs that afterwards:
//
//	raft.node: <node> lost leader <leader> at term <term>
func setLostLeader(f *timeline.Fact, leader string, c *roster.Roster) {
	st := *f.Statement
	st.Peer = leader
	f.Statement = &st
	if p, ok := c.Index[leader]; ok {
		f.Peer = p
	}
}

// JoinDecisions combines consecutive Raft lines of a node into complete facts. For example, a vote count followed by
// "became leader" becomes a won election.
func JoinDecisions(ro *roster.Roster, facts []timeline.Fact) []timeline.Fact {
	added := joinPending(facts, ro)
	if len(added) > 0 {
		return timeline.Merge(ro, facts, added)
	}
	return facts
}
