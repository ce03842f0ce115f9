package analyze

import (
	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// replicaOf identifies a replica by node, Raft ID and group. The ID is included because a node that comes back with a
// new ID is not bound by its earlier votes.
type replicaOf struct {
	node      roster.NodeIndex
	id, group string
}

// hardState is the state that Raft requires a replica to persist: its current term and its vote.
type hardState struct {
	term     uint64
	termLine *timeline.Fact // termLine is the line that showed the term. It is reset to nil when the process restarts.
	voteTerm uint64
	votedFor roster.NodeIndex // votedFor is the candidate that got the replica's vote in voteTerm.
	voteLine *timeline.Fact
}

// hardStates reports two violations of Raft's rules: a term that decreases within one process, and votes for two
// candidates in one term. Votes are stored on disk, so they are tracked across restarts. But a replica that restarts
// with a lower term has lost its disk, so its earlier vote is forgotten.
func (j *pass) hardStates() {
	electionAt := map[int]*election.Campaign{}
	for _, g := range j.Leadership.Groups {
		for _, k := range g.Campaigns {
			if !k.Pre && k.Term > 0 {
				electionAt[k.Start] = k
			}
		}
	}
	held := map[replicaOf]*hardState{}
	byNode := make([][]*hardState, len(j.Roster.Nodes))
	for i := range j.Facts {
		f := &j.Facts[i]
		if f.Statement == nil || f.Provenance == trace.Inferred {
			continue
		}
		if f.Kind == text.Start || f.Kind == text.Stop {
			for _, o := range byNode[f.Node] {
				o.termLine = nil
			}
			continue
		}
		if !timeline.IsRaft(f.Kind) {
			continue
		}
		r := replicaOf{f.Node, j.Roster.Owner(int(f.Ref.Log), f.Statement), f.Statement.Group}
		o := held[r]
		if o == nil {
			o = &hardState{}
			held[r] = o
			byNode[f.Node] = append(byNode[f.Node], o)
		}
		j.checkTerm(o, f)
		grantsVote := f.Kind == text.Votes && f.Statement.Won && !f.Statement.Pre
		switch k := electionAt[i]; {
		case k != nil:
			j.checkVote(o, f, f.Node, k.Term)
		case grantsVote && f.Peer != roster.None && f.Statement.Term > 0:
			j.checkVote(o, f, f.Peer, f.Statement.Term)
		}
	}
}

// checkTerm records that a replica entered a term, and reports it if the term decreased:
//
//	<node> became follower at term 5
//	<node> became follower at term 4
//
// Both lines must be in one file, and in order by both position and timestamp, because a ticket may quote lines in any
// order and a clock may be set back. A return to term 1 is not reported, since a recreated member starts there.
func (j *pass) checkTerm(o *hardState, f *timeline.Fact) {
	term := f.Statement.Term
	changesRole := f.Kind == text.RoleIs && f.Statement.Now
	entersTerm := f.Kind == text.TermIs || changesRole
	if term == 0 || !entersTerm {
		return
	}
	was := o.termLine
	inOrder := was != nil && was.Ref.Log == f.Ref.Log && was.Ref.Line < f.Ref.Line && was.Raw <= f.Raw
	mayHaveNewDisk := was == nil || term <= 1
	if inOrder && 1 < term && term < o.term {
		says := claim.New(claim.TermWentBack).
			With("term", claim.Number(o.term)).
			With("lowerTerm", claim.Number(term)).
			Of(f.Node).In(f.Statement.Group).During(was.At, f.At).By(was.Ref, f.Ref)
		j.add(check.TermRegression, says)
	} else if term < o.term && mayHaveNewDisk {
		o.voteTerm = 0
	} else if term < o.term {
		return
	}
	o.term, o.termLine = term, f
}

// checkVote records a replica's vote, and reports it if the replica already voted for another candidate in that term.
func (j *pass) checkVote(o *hardState, f *timeline.Fact, candidate roster.NodeIndex, term uint64) {
	if term < o.voteTerm {
		return
	}
	if term == o.voteTerm && candidate != o.votedFor {
		voted := func(n roster.NodeIndex) claim.Claim {
			return claim.New(claim.Candidate).With("itself", claim.Flag(n == f.Node)).Of(n)
		}
		says := claim.New(claim.VotedTwice).
			With("first", voted(o.votedFor)).
			With("second", voted(candidate)).
			With("term", claim.Number(term)).
			Of(f.Node, o.votedFor, candidate).In(f.Statement.Group).
			During(o.voteLine.At, f.At).By(o.voteLine.Ref, f.Ref)
		j.add(check.DoubleVote, says)
	}
	o.voteTerm, o.votedFor, o.voteLine = term, candidate, f
}
