// Package election matches each Raft campaign with the lines of its voters, and infers leaders that only other nodes
// mention. Package align estimates the clocks from these matches, so this package takes the clocks as an interface.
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

// Campaign is one election or pre-election that a node started. It refers to log lines by their index in the facts.
type Campaign struct {
	Node    roster.NodeIndex
	Group   string
	Term    uint64
	Pre     bool
	Start   int // Start is the index of the fact that starts the campaign.
	Asks    int // Asks is the index of the first fact that requests votes, or -1 if there is none.
	Decided int // Decided is the index of the fact that gives the result, or -1 if there is none.
	Won     bool
	Voters  []timeline.VoteExchange
}

// Campaigns finds all campaigns in facts, which must be sorted by time. The function clockError returns by how much the
// measured time between two facts may be wrong.
func Campaigns(facts []timeline.Fact, c *roster.Roster, clockError func(a, b *timeline.Fact) int64) []Campaign {
	m := &campaignMatcher{
		facts:      facts,
		roster:     c,
		clockError: clockError,
		byKey:      map[CampaignKey][]int{},
		asked:      map[voteRequestKey]int{},
		firstTerm:  map[Replica]uint64{},
	}
	starts := 0
	for i := range facts {
		starts += numeric.Bit(facts[i].Kind == text.Stands)
	}
	m.all = slices.Grow(m.all, starts)
	for i := range facts {
		m.addCandidateFact(i)
	}
	for i := range facts {
		m.leaderAsDecision(i)
		m.addVoterFact(i)
	}
	return m.all
}

// CampaignKey identifies a campaign by candidate, Raft group and term. Repeated pre-elections share one key.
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

type campaignMatcher struct {
	facts      []timeline.Fact
	roster     *roster.Roster
	clockError func(a, b *timeline.Fact) int64
	all        []Campaign
	// byKey lists the campaigns that have each key, oldest first, as indexes into campaignMatcher.all. A key has several
	// campaigns if a pre-election was repeated.
	byKey map[CampaignKey][]int
	// asked remembers the last request that each voter received from each candidate, so that the voter's answer can be
	// matched with the request. The value is the fact's index plus one.
	asked map[voteRequestKey]int
	// firstTerm is the first term that appears in each replica's own log.
	firstTerm map[Replica]uint64
}

func campaignKeyOf(f *timeline.Fact) CampaignKey {
	return CampaignKey{f.Node, f.Statement.Group, f.Statement.Term, f.Statement.Pre}
}

// addCandidateFact records a candidate's side of a campaign: its start, the requests, the answers and the result.
//
//	<node> became candidate at term <term>
//	<node> … sent MsgVote request to <voter> at term <term>
//	<node> received MsgVoteResp from <voter> at term <term>
func (m *campaignMatcher) addCandidateFact(i int) {
	f := &m.facts[i]
	mayConcernCampaign := timeline.IsRaft(f.Kind) || f.Kind == text.Unreachable
	if f.Statement == nil || !mayConcernCampaign {
		return
	}
	k := campaignKeyOf(f)
	if r := (Replica{f.Node, k.group}); m.firstTerm[r] == 0 {
		m.firstTerm[r] = timeline.OwnTerm(f)
	}
	at := m.last(k)
	switch f.Kind {
	case text.Stands:
		// Kudu logs the start of one campaign twice: once with the reason, and once with the configuration.
		const sameCampaignWindow = 20_000
		justStarted := at >= 0 && m.all[at].Asks < 0 && m.all[at].Decided < 0
		if justStarted && f.Raw-m.facts[m.all[at].Start].Raw < sameCampaignWindow {
			return
		}
		m.all = append(m.all, Campaign{Node: f.Node, Group: k.group, Term: k.Term, Pre: k.pre, Start: i, Asks: -1, Decided: -1})
		m.byKey[k] = append(m.byKey[k], len(m.all)-1)
	case text.AsksVotes:
		if at < 0 {
			return
		}
		c := &m.all[at]
		if c.Asks < 0 {
			c.Asks = i
		}
		for _, id := range BoundedVoters(f.Statement.Yes) {
			if to, ok := m.roster.Index[id]; ok && c.Voter(to) == nil {
				c.addVoter(to)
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
			atOnce := f.At < m.facts[m.all[at].Start].At+threshold.PromptRead
			if atOnce && f.Statement.Reason == text.ReasonCallRefused {
				v.Refused = true
			}
			if f.Statement.Reason == text.ReasonSilentProcess || f.Statement.Reason == text.ReasonConnectTimeout {
				v.Unsent = true
			}
		}
	case text.HearsVote:
		if at >= 0 && f.Peer != roster.None {
			if v := m.all[at].Voter(f.Peer); v != nil && v.Heard < 0 {
				v.Heard, v.Granted = i, f.Statement.Won
			}
		}
	}
}

func (m *campaignMatcher) decide(c *Campaign, i int) {
	st := m.facts[i].Statement
	c.Decided, c.Won = i, st.Won
	for k := range c.Voters {
		v := &c.Voters[k]
		if v.Heard >= 0 {
			continue
		}
		yes := ListsNode(m.roster, st.Yes, v.To)
		if yes || ListsNode(m.roster, st.No, v.To) {
			v.Heard, v.Granted = i, yes
		}
	}
}

// leaderAsDecision counts a campaign as won when its candidate logs that it leads that term. The line with the
// election's result may be missing, for example from a ticket that quotes only a few lines.
func (m *campaignMatcher) leaderAsDecision(i int) {
	f := &m.facts[i]
	if f.Statement == nil || f.Kind != text.RoleIs || f.Statement.Role != trace.Leader || f.Statement.Term == 0 {
		return
	}
	at := m.last(CampaignKey{Node: f.Node, group: f.Statement.Group, Term: f.Statement.Term})
	if at >= 0 && m.all[at].Decided < 0 && f.At >= m.facts[m.all[at].Start].At {
		m.all[at].Decided, m.all[at].Won = i, true
	}
}

// BoundedVoters cuts a list of voters to threshold.MaxVoters, so that a malformed line cannot slow the import down.
func BoundedVoters(voters []string) []string { return voters[:min(len(voters), threshold.MaxVoters)] }

// ListsNode reports whether a list of voter IDs includes the given node.
func ListsNode(c *roster.Roster, voters []string, nodeIndex roster.NodeIndex) bool {
	return slices.ContainsFunc(BoundedVoters(voters), func(id string) bool {
		n, ok := c.Index[id]
		return ok && n == nodeIndex
	})
}

// Voter returns the campaign's vote request to a node, or nil if that node is not known to have been asked.
func (c *Campaign) Voter(nodeIndex roster.NodeIndex) *timeline.VoteExchange {
	i := slices.IndexFunc(c.Voters, func(v timeline.VoteExchange) bool { return v.To == nodeIndex })
	if i < 0 {
		return nil
	}
	return &c.Voters[i]
}

// addVoter adds a vote request to the campaign. No line of the voter is matched with it yet.
func (c *Campaign) addVoter(voter roster.NodeIndex) *timeline.VoteExchange {
	c.Voters = append(c.Voters, timeline.VoteExchange{
		From: c.Node, To: voter, Group: c.Group, Term: c.Term, Pre: c.Pre,
		Sent: c.Start, Received: -1, Answered: -1, Heard: -1, Sure: true,
	})
	return &c.Voters[len(c.Voters)-1]
}

// addVoterFact records a voter's side of a campaign: the arrival of the request, and the answer.
//
//	Received RequestConsensusVote() RPC: … candidate_uuid: "<candidate>" candidate_term: <term> …
//	Leader election vote request: Granting yes vote for candidate <candidate> in term <term>
func (m *campaignMatcher) addVoterFact(i int) {
	f := &m.facts[i]
	if f.Statement == nil || f.Peer == roster.None {
		return
	}
	a := voteRequestKey{f.Node, f.Peer, f.Statement.Group, f.Statement.Pre}
	switch f.Kind {
	case text.WasAsked:
		m.asked[a] = i + 1
		v := m.findExchange(i, CampaignKey{f.Peer, f.Statement.Group, f.Statement.Term, f.Statement.Pre})
		if v != nil && v.Received < 0 {
			v.Received = i
		}
	case text.Votes:
		term := f.Statement.Term
		const answerWindow = 1_000_000
		// The line that grants a pre-vote has the voter's term, and some answers have no term. In both cases, take the
		// campaign's term from the request that the voter has just logged.
		needsTerm := term == 0 || f.Statement.Pre
		if request := m.asked[a] - 1; request >= 0 && needsTerm && f.Raw-m.facts[request].Raw < answerWindow {
			term = m.facts[request].Statement.Term
		}
		alreadyInTerm := m.grantsForOwnTerm(f)
		if alreadyInTerm {
			term = f.Statement.Index
		}
		v := m.findExchange(i, CampaignKey{f.Peer, f.Statement.Group, term, f.Statement.Pre})
		if v != nil && v.Answered < 0 {
			v.Answered, v.Sure = i, v.Sure && !alreadyInTerm
			if v.Received < 0 && m.asked[a] == 0 {
				v.Received = i // etcd logs the request's arrival and the answer in one line.
			}
		}
	}
}

// grantsForOwnTerm reports whether a granted pre-vote was for the voter's current term instead of the next one. etcd
// logs only the voter's term, and the request is normally for the term after it:
//
//	<voter> … cast MsgPreVote for <candidate> […] at term <voter's term>
//
// A voter that was paused may learn the new term from other messages before it reads the old request. We conclude that
// this happened if the request for the next term had not been sent yet, and the old request was still unanswered.
func (m *campaignMatcher) grantsForOwnTerm(f *timeline.Fact) bool {
	if !f.Statement.Pre || !f.Statement.Won || f.Statement.Index == 0 || f.Statement.Index+1 != f.Statement.Term {
		return false
	}
	own := m.last(CampaignKey{f.Peer, f.Statement.Group, f.Statement.Index, true})
	if own < 0 || !m.mayHaveBegun(own, f) {
		return false
	}
	next := m.byKey[CampaignKey{f.Peer, f.Statement.Group, f.Statement.Term, true}]
	if len(next) > 0 && m.mayHaveBegun(next[0], f) {
		return false
	}
	v := m.all[own].Voter(f.Node)
	if v == nil || v.Answered >= 0 {
		return false
	}
	if v.Heard < 0 {
		return true
	}
	// The candidate may have logged the arrival of this very answer.
	heardAfter := m.facts[v.Heard].At.Sub(f.At)
	return v.Granted && -threshold.ReorderWindow < heardAfter && heardAfter < threshold.PromptRead
}

// mayHaveBegun reports whether a campaign may have begun before the given fact, allowing for the error of the clocks.
func (m *campaignMatcher) mayHaveBegun(campaignIndex int, f *timeline.Fact) bool {
	start := &m.facts[m.all[campaignIndex].Start]
	return start.At.Sub(f.At) <= m.clockError(start, f)
}

// findExchange returns the vote request that a voter logged in m.facts[i], or nil if the campaign is unknown. If the
// campaign does not list that voter yet, the voter is added. Repeated pre-elections share the given key. Voters normally
// read a request at once, so the latest campaign that may have begun before the voter's line is chosen.
func (m *campaignMatcher) findExchange(i int, k CampaignKey) *timeline.VoteExchange {
	f := &m.facts[i]
	all := m.byKey[k]
	if len(all) == 0 {
		return nil
	}
	begun, _ := slices.BinarySearchFunc(all, f.At+1, func(j int, at corrected.Time) int {
		return cmp.Compare(m.facts[m.all[j].Start].At, at)
	})
	for begun < len(all) {
		start := &m.facts[m.all[all[begun]].Start]
		if start.At.Sub(f.At) > m.clockError(start, f) {
			break
		}
		begun++
	}
	if begun == 0 && !m.logsAllRounds(k) {
		return nil
	}
	c := &m.all[all[max(0, begun-1)]]
	v := c.Voter(f.Node)
	if v == nil { // The candidate's line that lists the voters is missing.
		if len(c.Voters) >= threshold.MaxVoters {
			return nil
		}
		v = c.addVoter(f.Node)
	}
	v.Sure = v.Sure && len(m.byKey[k]) == 1
	return v
}

// logsAllRounds reports whether the candidate's log begins early enough to show every campaign with the given key. A
// real election is held only once, but a node repeats a pre-election until its term changes, even across restarts. So a
// log that begins in term 4 may lack the first pre-elections for term 5.
func (m *campaignMatcher) logsAllRounds(k CampaignKey) bool {
	first := m.firstTerm[Replica{k.Node, k.group}]
	logBeginsEarlier := 0 < first && first+1 < k.Term
	return !k.pre || logBeginsEarlier
}

// last returns the index of the latest campaign with the given key, or -1 if there is none.
func (m *campaignMatcher) last(k CampaignKey) int {
	if all := m.byKey[k]; len(all) > 0 {
		return all[len(all)-1]
	}
	return -1
}

// TermRefusal holds the indexes of two facts: a node rejects a message from an old term, and the old leader learns of
// the higher term from that rejection.
type TermRefusal struct{ Refuses, Hears int }

// TermRefusals finds the occasions on which a node rejected a message from an outdated leader. It pairs the node's line
// with the line in which that leader receives the rejection:
//
//	Rejecting Update request from peer <old leader> for earlier term <term>. Current term is …
//	Peer responded invalid term: Peer: permanent_uuid: "<node>" …
func TermRefusals(facts []timeline.Fact) (all []TermRefusal) {
	type pair struct {
		refuser, refused roster.NodeIndex
		group            string
	}
	waiting := map[pair][]int{}
	const maxDelay = 60_000_000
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
			// Drop the rejections that are too old to have caused this line.
			for len(w) > 0 && f.At.Sub(facts[w[0]].At) >= maxDelay {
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
