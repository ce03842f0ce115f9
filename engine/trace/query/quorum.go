package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// campaign is an election as its candidate has seen it so far.
type campaign struct {
	term    uint64
	pre     bool
	granted []trace.NodeID
}

func (x *Index) readElection(id trace.EventID, e *trace.Event) {
	switch e.Kind {
	case trace.PreCampaign, trace.Campaign:
		setVersion(&x.member(e.Node, e.Group).campaigns, id,
			campaign{uint64(e.Term), e.Kind == trace.PreCampaign, []trace.NodeID{e.Node}})
	case trace.Elected:
		h := x.elections[e.Group]
		if last, since := lastVersion(h); since == trace.NoEvent || x.trace.Events[last].Term <= e.Term {
			setVersion(&h, id, id)
			x.elections[e.Group] = h
		}
	case trace.Receive:
		if e.Cause < 0 || x.trace.Events[e.Cause].Kind != trace.Answer {
			return
		}
		answer := &x.trace.Events[e.Cause]
		kind := vocab.KindOf(x.trace, answer)
		if kind != vocab.Vote && kind != vocab.PreVote {
			return
		}
		m := x.member(e.Node, answer.Group)
		c, _ := lastVersion(m.campaigns)
		sameCampaign := c.term == uint64(answer.Term) && c.pre == (kind == vocab.PreVote)
		if sameCampaign && !slices.Contains(c.granted, answer.Node) {
			c.granted = append(slices.Clip(c.granted), answer.Node)
			setVersion(&m.campaigns, id, c)
		}
	}
}

// TallyKind says what a tally counts.
type TallyKind uint8

// The kinds of tally.
const (
	PreVotes TallyKind = iota
	Votes
	Acknowledgements
)

// Tally lists the voters whose votes or acknowledgements a candidate or a leader has, including itself.
type Tally struct {
	Kind     TallyKind
	Node     trace.NodeID
	Term     uint64
	Index    uint64 // Index is the acknowledged entry. It is set only for Acknowledgements.
	Have     []trace.NodeID
	Voters   int
	Majority int
}

// Reached reports whether the tally is a majority.
func (t Tally) Reached() bool { return len(t.Have) >= t.Majority }

func (s State) tally(kind TallyKind, n trace.NodeID, g trace.GroupID, counts func(trace.NodeID) bool) Tally {
	config, _ := s.Config(n, g)
	t := Tally{Kind: kind, Node: n, Voters: len(config.Voters), Majority: config.Majority()}
	for _, m := range config.Voters {
		if id := s.named(m.Node); id != 0 && counts(id) {
			t.Have = append(t.Have, id)
		}
	}
	return t
}

// Votes returns the votes that a candidate has received, or that a leader received for its term. It returns false for
// other nodes. It also returns false for a leader whose known votes are not a majority, as can happen because logs show
// only some votes, and in a simulation for a leader whose configuration has changed since.
func (s State) Votes(n trace.NodeID, g trace.GroupID) (Tally, bool) {
	role, term, known := s.Role(n, g)
	c, since := versionAt(s.member(n, g).campaigns, s.Event())
	if !known || role < trace.PreCandidate || since == trace.NoEvent {
		return Tally{}, false
	}
	isCurrent := c.pre == (role == trace.PreCandidate) && (c.pre || c.term == term)
	if !isCurrent {
		return Tally{}, false
	}
	t := s.tally(Votes, n, g, func(voter trace.NodeID) bool { return slices.Contains(c.granted, voter) })
	t.Term = c.term
	if c.pre {
		t.Kind = PreVotes
	}
	_, changed := s.Config(n, g)
	explainsLeadership := t.Reached() && (changed < since || s.Logged())
	return t, t.Voters > 0 && (role != trace.Leader || explainsLeadership)
}

// Acknowledgements returns which voters a leader knows to have its first uncommitted entry, or its last one if all are committed.
func (s State) Acknowledgements(n trace.NodeID, g trace.GroupID) (Tally, bool) {
	log := s.Log(n, g)
	if _, known := s.Match(n, n, g); !known || log.Last == 0 {
		return Tally{}, false
	}
	index := min(log.Commit+1, log.Last)
	t := s.tally(Acknowledgements, n, g, func(voter trace.NodeID) bool {
		match, _ := s.Match(n, voter, g)
		return match >= index
	})
	_, t.Term, _ = s.Role(n, g)
	t.Index = index
	return t, t.Voters > 0
}

// VoteOf returns whom a member has voted for in its current term, or 0 for nobody, and that term. It returns false if
// the trace does not show them.
func (s State) VoteOf(n trace.NodeID, g trace.GroupID) (chosen trace.NodeID, term uint64, known bool) {
	group := s.Node(n).In(g)
	if group == nil || !group.Term.Known() || !group.Vote.Known() || group.Vote.V > uint64(len(s.Trace().Nodes())) {
		return 0, 0, false
	}
	return trace.NodeID(group.Vote.V), group.Term.V, true
}
