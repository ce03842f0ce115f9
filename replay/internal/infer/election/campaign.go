// Package election is the fourth stage of an import. It matches campaigns with their voters' lines, and infers leaders that only
// others name. The clocks are estimated from its matches, so it takes them as an interface.
package election

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Campaign is one campaign: an election or pre-election that one node started.
type Campaign struct {
	Node    roster.NodeIndex
	Group   string
	Term    uint64
	Pre     bool
	Start   int // facts: Stands
	Asks    int // AsksVotes, -1 when there is no such line
	Decided int // Decided, -1 when it never was
	Won     bool
	Voters  []timeline.VoteExchange
}

// Campaigns finds the campaigns in facts that are in the order of time, of which two lie as far apart as they seem but for
// what off tells.
func Campaigns(facts []timeline.Fact, c *roster.Roster, off func(a, b *timeline.Fact) int64) []Campaign {
	m := &matching{facts: facts, roster: c, off: off, named: map[CampaignKey][]int{}, asked: map[voteRequestKey]int{}, earliest: map[Replica]uint64{}}
	stands := 0
	for i := range facts {
		stands += numeric.Bit(facts[i].Kind == text.Stands)
	}
	m.all = slices.Grow(m.all, stands)
	for i := range facts {
		m.candidate(i)
	}
	for i := range facts {
		m.leaderAsDecision(i)
		m.voter(i)
	}
	return m.all
}

type CampaignKey struct {
	Node  roster.NodeIndex
	group string
	Term  uint64
	pre   bool
}

type voteRequestKey struct {
	voter, candidate roster.NodeIndex
	group            string
	pre              bool
}

type matching struct {
	facts  []timeline.Fact
	roster *roster.Roster
	off    func(a, b *timeline.Fact) int64
	all    []Campaign
	named  map[CampaignKey][]int  // in the order of their starts; a pre-election may be repeated
	asked  map[voteRequestKey]int // 1 + the last WasAsked of a voter: the answer follows it
	// earliest is the first term in which a node's lines show it.
	earliest map[Replica]uint64
}

func key(f *timeline.Fact) CampaignKey {
	return CampaignKey{f.Node, f.Statement.Group, f.Statement.Term, f.Statement.Pre}
}

// candidate takes in what candidates state.
func (m *matching) candidate(i int) {
	f := &m.facts[i]
	if f.Statement == nil || !timeline.IsRaft(f.Kind) && f.Kind != text.Unreachable {
		return
	}
	k := key(f)
	if r := (Replica{f.Node, k.group}); m.earliest[r] == 0 {
		m.earliest[r] = timeline.OwnTerm(f)
	}
	at := m.last(k)
	switch f.Kind {
	case text.Stands:
		const same = 20_000 // Kudu writes two lines: the reason, and the configuration
		if at >= 0 && m.all[at].Asks < 0 && m.all[at].Decided < 0 && f.Raw-m.facts[m.all[at].Start].Raw < same {
			return
		}
		m.all = append(m.all, Campaign{Node: f.Node, Group: k.group, Term: k.Term, Pre: k.pre, Start: i, Asks: -1, Decided: -1})
		m.named[k] = append(m.named[k], len(m.all)-1)
	case text.AsksVotes:
		if at < 0 {
			return
		}
		c := &m.all[at]
		if c.Asks < 0 {
			c.Asks = i
		}
		for _, id := range BoundedVoters(f.Statement.Yes) {
			if to, ok := m.roster.Index[id]; ok && !slices.ContainsFunc(c.Voters, func(v timeline.VoteExchange) bool { return v.To == to }) {
				c.Voters = append(c.Voters, timeline.VoteExchange{From: f.Node, To: to, Group: k.group, Term: k.Term, Pre: k.pre,
					Sent: c.Start, Received: -1, Answered: -1, Heard: -1, Sure: true})
			}
		}
	case text.Decided:
		if at >= 0 && m.all[at].Decided < 0 {
			m.decide(&m.all[at], i)
		}
	case text.Unreachable:
		if at < 0 || f.Peer == roster.None {
			return
		}
		if v := m.all[at].Voter(f.Peer); v != nil {
			v.Refused = v.Refused || f.Statement.Reason == text.ReasonCallRefused && f.At < m.facts[m.all[at].Start].At+threshold.PromptRead
			v.Unsent = v.Unsent || f.Statement.Reason == text.ReasonSilentProcess || f.Statement.Reason == text.ReasonConnectTimeout
		}
	case text.HearsVote:
		if at >= 0 && f.Peer != roster.None {
			if v := m.all[at].Voter(f.Peer); v != nil && v.Heard < 0 {
				v.Heard, v.Granted = i, f.Statement.Won
			}
		}
	}
}

func (m *matching) decide(c *Campaign, i int) {
	st := m.facts[i].Statement
	c.Decided, c.Won = i, st.Won
	for k := range c.Voters {
		v := &c.Voters[k]
		yes := ListsNode(m.roster, st.Yes, v.To)
		if v.Heard < 0 && (yes || ListsNode(m.roster, st.No, v.To)) {
			v.Heard, v.Granted = i, yes
		}
	}
}

// leaderAsDecision takes a leader's first line for the decision where that is missing, as in a ticket that quotes a few lines.
func (m *matching) leaderAsDecision(i int) {
	f := &m.facts[i]
	if f.Statement == nil || f.Kind != text.RoleIs || f.Statement.Role != trace.Leader || f.Statement.Term == 0 {
		return
	}
	if at := m.last(CampaignKey{Node: f.Node, group: f.Statement.Group, Term: f.Statement.Term}); at >= 0 && m.all[at].Decided < 0 && f.At >= m.facts[m.all[at].Start].At {
		m.all[at].Decided, m.all[at].Won = i, true
	}
}

func BoundedVoters(voters []string) []string { return voters[:min(len(voters), threshold.MaxVoters)] }

// ListsNode reports whether a node is among some voters.
func ListsNode(c *roster.Roster, voters []string, nodeIndex roster.NodeIndex) bool {
	return slices.ContainsFunc(BoundedVoters(voters), func(id string) bool {
		n, ok := c.Index[id]
		return ok && n == nodeIndex
	})
}

func (c *Campaign) Voter(nodeIndex roster.NodeIndex) *timeline.VoteExchange {
	i := slices.IndexFunc(c.Voters, func(v timeline.VoteExchange) bool { return v.To == nodeIndex })
	if i < 0 {
		return nil
	}
	return &c.Voters[i]
}

// voter takes in what voters state: that they were asked, and what they answered.
func (m *matching) voter(i int) {
	f := &m.facts[i]
	if f.Statement == nil || f.Peer == roster.None {
		return
	}
	a := voteRequestKey{f.Node, f.Peer, f.Statement.Group, f.Statement.Pre}
	switch f.Kind {
	case text.WasAsked:
		m.asked[a] = i + 1
		if v := m.call(i, CampaignKey{f.Peer, f.Statement.Group, f.Statement.Term, f.Statement.Pre}); v != nil && v.Received < 0 {
			v.Received = i
		}
	case text.Votes:
		term := f.Statement.Term
		const soon = 1_000_000
		if was := m.asked[a] - 1; was >= 0 && (term == 0 || f.Statement.Pre) && f.Raw-m.facts[was].Raw < soon {
			term = m.facts[was].Statement.Term // a granted pre-vote names the voter's own term
		}
		learnt := m.learnt(f)
		if learnt {
			term = f.Statement.Index
		}
		if v := m.call(i, CampaignKey{f.Peer, f.Statement.Group, term, f.Statement.Pre}); v != nil && v.Answered < 0 {
			v.Answered, v.Sure = i, v.Sure && !learnt
			if v.Received < 0 && m.asked[a] == 0 {
				v.Received = i // etcd has one line for both
			}
		}
	}
}

// learnt reports whether a member of etcd had already heard of the term for which it read the call that it granted: it does not write
// for which it was asked, and one that was stopped may read first what others sent it later. Then the call for the term behind its own
// had not been sent yet, and that for its own was not answered.
func (m *matching) learnt(f *timeline.Fact) bool {
	if !f.Statement.Pre || !f.Statement.Won || f.Statement.Index == 0 || f.Statement.Index+1 != f.Statement.Term {
		return false
	}
	next, own := m.named[CampaignKey{f.Peer, f.Statement.Group, f.Statement.Term, true}], m.last(CampaignKey{f.Peer, f.Statement.Group, f.Statement.Index, true})
	if own < 0 || !m.began(own, f) || len(next) > 0 && m.began(next[0], f) {
		return false
	}
	v := m.all[own].Voter(f.Node)
	return v != nil && v.Answered < 0 && v.Heard < 0
}

// began reports whether a campaign can have begun before a voter's line.
func (m *matching) began(campaignIndex int, f *timeline.Fact) bool {
	start := &m.facts[m.all[campaignIndex].Start]
	return start.At.Sub(f.At) <= m.off(start, f)
}

// call finds the call that a voter's line speaks of: of the campaigns of that name the last one that can have begun before.
// A call is read at once, unless its reader was stopped.
func (m *matching) call(i int, k CampaignKey) *timeline.VoteExchange {
	f := &m.facts[i]
	all := m.named[k]
	if len(all) == 0 {
		return nil
	}
	behind, _ := slices.BinarySearchFunc(all, f.At+1, func(j int, at corrected.Time) int { return cmp.Compare(m.facts[m.all[j].Start].At, at) })
	for behind < len(all) {
		start := &m.facts[m.all[all[behind]].Start]
		if start.At.Sub(f.At) > m.off(start, f) {
			break
		}
		behind++
	}
	if behind == 0 && !m.whole(k) {
		return nil
	}
	c := &m.all[all[max(0, behind-1)]]
	v := c.Voter(f.Node)
	if v == nil { // the line that names the voters is missing
		if len(c.Voters) >= threshold.MaxVoters {
			return nil
		}
		c.Voters = append(c.Voters, timeline.VoteExchange{From: c.Node, To: f.Node, Group: k.group, Term: k.Term, Pre: k.pre, Sent: c.Start,
			Received: -1, Answered: -1, Heard: -1, Sure: true})
		v = &c.Voters[len(c.Voters)-1]
	}
	v.Sure = v.Sure && len(m.named[k]) == 1
	return v
}

// whole reports whether a log has all campaigns of a name. Pre-elections are repeated, also by a next process, until a term begins: of
// those in the term in which a log begins the first may be missing, and a voter's line is about one of them.
func (m *matching) whole(k CampaignKey) bool {
	first := m.earliest[Replica{k.Node, k.group}]
	return !k.pre || 0 < first && first+1 < k.Term
}

// last returns the last campaign of a name, -1 for none.
func (m *matching) last(k CampaignKey) int {
	if all := m.named[k]; len(all) > 0 {
		return all[len(all)-1]
	}
	return -1
}

// TermRefusal is a refusal by one who knows a later term, and the line in which the old leader hears of it.
type TermRefusal struct{ Refuses, Hears int }

// TermRefusals matches refusals with the next line of the refused that hears of a term from the refuser.
func TermRefusals(facts []timeline.Fact) (all []TermRefusal) {
	type pair struct {
		refuser, refused roster.NodeIndex
		group            string
	}
	waiting := map[pair][]int{}
	const longest = 60_000_000
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Peer == roster.None {
			continue
		}
		switch f.Kind {
		case text.RefusesOld:
			p := pair{f.Node, f.Peer, f.Statement.Group}
			waiting[p] = append(waiting[p], i)
		case text.HearsTerm:
			p := pair{f.Peer, f.Node, f.Statement.Group}
			w := waiting[p]
			for len(w) > 0 && f.At.Sub(facts[w[0]].At) >= longest { // nobody heard of that one
				w = w[1:]
			}
			if len(w) > 0 {
				all = append(all, TermRefusal{w[0], i})
				w = w[1:]
			}
			waiting[p] = w
		}
	}
	return all
}
