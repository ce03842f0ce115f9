package election

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// pendingLines is what a node's raft has written and not yet explained: etcd says in one line that votes were counted and in the
// next what becomes of the candidate, in one that it stands and a few lines later which leader it lost. A file may end in
// between. The places are facts, -1 for none.
type pendingLines struct {
	tally, stands int
	urged         bool
	leads         *text.Statement // by which it leads, nil if it does not
}

// joinPending finds what only the next lines of the same node tell, and returns what they tell besides. Facts are in the order of time.
func joinPending(facts []timeline.Fact, c *roster.Roster) (besides []timeline.Fact) {
	open := map[roster.NodeIndex]*pendingLines{}
	for i := range facts {
		f := &facts[i]
		if f.Kind == text.Tally {
			f.Kind = text.Note // unless it turns out to be more
			f.Peer = roster.None
		}
		s := open[f.Node]
		if s == nil {
			s = &pendingLines{tally: -1, stands: -1}
			open[f.Node] = s
		}
		if f := s.read(facts, i, c); f != nil {
			besides = append(besides, *f)
		}
	}
	return besides
}

// read takes in the next statement of a node, and returns what it states besides, nil for nothing.
func (s *pendingLines) read(facts []timeline.Fact, i int, c *roster.Roster) (besides *timeline.Fact) {
	f := &facts[i]
	switch f.Statement.Kind {
	case text.RoleIs:
		if s.tally >= 0 && f.Statement.Now {
			decide(&facts[s.tally], f.Statement)
		}
		if s.tally = -1; f.Statement.Now {
			s.stands = -1
		}
		if s.leads = nil; f.Statement.Role == trace.Leader {
			s.leads = f.Statement
		}
	case text.Stands:
		if s.stands = i; s.urged { // nobody has failed
			s.stands = -1
		}
		s.urged = false
	case text.Tally:
		s.tally = i
	case text.Urged:
		s.urged, s.tally = true, -1
	case text.LeaderIs:
		if s.stands >= 0 && f.Statement.Peer == "" && len(f.Statement.No) > 0 {
			loses(&facts[s.stands], f.Statement.No[0], c)
		}
		s.stands = -1
		if s.leads != nil && len(f.Statement.No) > 0 && f.Statement.No[0] == f.Statement.Node { // "became follower" is missing, as where lines were picked out
			down := *f
			down.First = true
			s.stepsDown(&down)
			return &down
		}
	case text.AsksVotes, text.HearsVote, text.Votes, text.HearsTerm, text.RefusesOld, text.AckLate, text.StepsDown, text.Members:
		s.tally = -1
	case text.Note:
		if f.Statement.Node != "" {
			s.tally = -1
		}
		if s.leads != nil && f.Statement.Reason == text.ReasonMemberRemoved && f.Peer == f.Node {
			s.stepsDown(f)
		}
	}
	return nil
}

// stepsDown takes a line for the end of the node's leadership.
func (s *pendingLines) stepsDown(f *timeline.Fact) {
	st := *f.Statement
	st.Group, st.Term = s.leads.Group, s.leads.Term
	f.Kind, f.Statement, f.Peer, s.leads = text.StepsDown, &st, roster.None, nil
}

// decide makes a count of votes the decision that it was, if the role that its node takes next shows one.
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
			st.Term++ // it had stood for the term behind its own
		}
	default:
		return
	}
	if st.Won || next.Role == trace.Follower {
		f.Kind, f.Statement = text.Decided, &st
	}
}

// loses says of a campaign which leader its node believed in until then.
func loses(f *timeline.Fact, leader string, c *roster.Roster) {
	st := *f.Statement
	st.Peer = leader
	f.Statement = &st
	if p, ok := c.Index[leader]; ok {
		f.Peer = p
	}
}

// JoinDecisions completes the facts that only the next lines of the same node explain.
func JoinDecisions(ro *roster.Roster, facts []timeline.Fact) []timeline.Fact {
	if besides := joinPending(facts, ro); len(besides) > 0 {
		return timeline.Merge(ro, facts, besides)
	}
	return facts
}
