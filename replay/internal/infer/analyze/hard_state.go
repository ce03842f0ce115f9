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

// replicaOf is a node's part in a raft group under one of its identities: what it promised under another does not bind it.
type replicaOf struct {
	node      roster.NodeIndex
	id, group string
}

// hardState is what a replica must not take back: its term, and its vote in a term.
type hardState struct {
	term uint64
	by   *timeline.Fact // shows the term; nil once another process runs
	vote uint64
	to   roster.NodeIndex // the candidate it voted for in that term
	line *timeline.Fact
}

// hardStates finds nodes whose term goes back in one process, and such as voted for two candidates in one term. A vote is on the
// disk and outlives its process; but a replica that shows a lower term after a start has lost its disk, and its votes with
// it.
func (j *pass) hardStates() {
	standing := map[int]*election.Campaign{}
	for _, g := range j.Leadership.Groups {
		for _, k := range g.Campaigns {
			if !k.Pre && k.Term > 0 {
				standing[k.Start] = k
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
				o.by = nil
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
		j.inTerm(o, f)
		switch k := standing[i]; {
		case k != nil:
			j.votesFor(o, f, f.Node, k.Term)
		case f.Kind == text.Votes && f.Statement.Won && !f.Statement.Pre && f.Peer != roster.None && f.Statement.Term > 0:
			j.votesFor(o, f, f.Peer, f.Statement.Term)
		}
	}
}

// inTerm takes in a line in which a replica enters a term. Only such lines of one file count, which come later both by
// their place and by their stamp: a ticket may quote lines in any order, and a clock may be set back. A member that begins
// anew begins with term 1.
func (j *pass) inTerm(o *hardState, f *timeline.Fact) {
	term := f.Statement.Term
	if term == 0 || f.Kind != text.TermIs && !(f.Kind == text.RoleIs && f.Statement.Now) {
		return
	}
	if was := o.by; was != nil && 1 < term && term < o.term && was.Ref.Log == f.Ref.Log && was.Ref.Line < f.Ref.Line && was.Raw <= f.Raw {
		says := claim.New(claim.TermWentBack).
			With("term", claim.Number(o.term)).
			With("lowerTerm", claim.Number(term)).
			Of(f.Node).In(f.Statement.Group).During(was.At, f.At).By(was.Ref, f.Ref)
		j.add(check.TermRegression, says)
	} else if term < o.term && (o.by == nil || term <= 1) {
		o.vote = 0
	} else if term < o.term {
		return
	}
	o.term, o.by = term, f
}

// votesFor takes in a vote.
func (j *pass) votesFor(o *hardState, f *timeline.Fact, candidate roster.NodeIndex, term uint64) {
	if term < o.vote {
		return
	}
	if term == o.vote && candidate != o.to {
		voted := func(n roster.NodeIndex) claim.Claim {
			return claim.New(claim.Candidate).With("itself", claim.Flag(n == f.Node)).Of(n)
		}
		says := claim.New(claim.VotedTwice).
			With("first", voted(o.to)).
			With("second", voted(candidate)).
			With("term", claim.Number(term)).
			Of(f.Node, o.to, candidate).In(f.Statement.Group).
			During(o.line.At, f.At).By(o.line.Ref, f.Ref)
		j.add(check.DoubleVote, says)
	}
	o.vote, o.to, o.line = term, candidate, f
}
