package election

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// leaderInference collects what other nodes logged about each leader, in one pass over the facts.
type leaderInference struct {
	roster    *roster.Roster
	clock     clockFunc
	voteReads [][]VoteRead // voteReads holds the vote requests that each node received.
	all       []timeline.LeaderEvidence

	// These three maps refer to entries of leaderInference.all. Each value is an index plus one, so that 0 means no
	// entry.
	byClaim map[timeline.LeaderClaim]int
	follows map[Replica]int // follows points to the leadership that a replica currently follows.
	latest  map[Replica]int // latest points to the leadership of each replica that other nodes mentioned most recently.

	highestLedTerm map[GroupKey]uint64 // highestLedTerm counts only terms that are known to have had a leader.
	highestTerm    map[GroupKey]uint64
	// leaderOfTerm holds the node that logged winning each term, or else the first node that others named as its
	// leader.
	leaderOfTerm map[term]roster.NodeIndex
	lastCampaign map[CampaignKey]corrected.Time
	// maxTimeout is twice each cluster's logged election timeout. A follower without a leader campaigns within this
	// time.
	maxTimeout map[int]int64

	// rejected holds the leaders that have had a message rejected because their term was outdated.
	rejected   map[timeline.LeaderClaim]bool
	selfLogged map[timeline.LeaderClaim]bool // These leaderships appear in the leader's own log.

	campaigning  map[Replica]bool   // These replicas have campaigned since they last named a leader.
	followerTerm map[Replica]uint64 // followerTerm is the term in which each replica last became a follower.
	resigned     map[Replica]bool   // These replicas stepped down because they had lost their quorum.

	// groups lists the Raft groups in which each node's current process has followed a leader.
	groups     map[roster.NodeIndex][]string
	firstFact  map[roster.NodeIndex]*timeline.Fact
	statesTerm map[roster.NodeIndex]bool // These nodes have logged their own term at least once.
}

// term identifies one Raft term of one group.
type term struct {
	GroupKey
	number uint64
}

// Replica identifies one node's membership in one Raft group.
type Replica struct {
	Node  roster.NodeIndex
	Group string
}

// GroupKey identifies a Raft group among all the clusters of an import.
type GroupKey struct {
	Cluster int
	Group   string
}

// clockFunc converts a timestamp on a node's own clock to corrected time.
type clockFunc func(node roster.NodeIndex, raw int64) corrected.Time

// evidenceByLeader holds what other nodes logged about each leader and term.
type evidenceByLeader = map[timeline.LeaderClaim]*timeline.LeaderEvidence

func newLeaderInference(c *roster.Roster, clock clockFunc, reads [][]VoteRead) *leaderInference {
	return &leaderInference{
		roster:         c,
		clock:          clock,
		voteReads:      reads,
		byClaim:        map[timeline.LeaderClaim]int{},
		follows:        map[Replica]int{},
		latest:         map[Replica]int{},
		highestLedTerm: map[GroupKey]uint64{},
		highestTerm:    map[GroupKey]uint64{},
		leaderOfTerm:   map[term]roster.NodeIndex{},
		lastCampaign:   map[CampaignKey]corrected.Time{},
		maxTimeout:     map[int]int64{},
		rejected:       map[timeline.LeaderClaim]bool{},
		selfLogged:     map[timeline.LeaderClaim]bool{},
		campaigning:    map[Replica]bool{},
		followerTerm:   map[Replica]uint64{},
		resigned:       map[Replica]bool{},
		groups:         map[roster.NodeIndex][]string{},
		firstFact:      map[roster.NodeIndex]*timeline.Fact{},
		statesTerm:     map[roster.NodeIndex]bool{},
	}
}

// inferFromClaims infers leaderships from the lines of other nodes, because the leader's own log may begin late or be
// missing. It returns the inferred facts and the evidence about each leader. If a leadership is not in the leader's own
// log and the group moved on to a higher term, it ends with its last evidence. The facts must be sorted by time.
func inferFromClaims(
	facts []timeline.Fact, reads [][]VoteRead, c *roster.Roster, clock clockFunc,
) (inferred []timeline.Fact, heard evidenceByLeader) {
	h := newLeaderInference(c, clock, reads)
	for i := range facts {
		if f := &facts[i]; f.Statement != nil {
			h.addFact(f, GroupKey{c.Nodes[f.Node].Cluster, f.Statement.Group})
		}
	}
	for n := range roster.ByNode(c.Nodes) {
		h.extendToLastLine(n, c.Nodes[n].Last)
	}
	inferred, heard = h.backdateLeaders(facts), evidenceByLeader{}
	for i := range h.all {
		t := &h.all[i]
		group := GroupKey{c.Nodes[t.Node].Cluster, t.Group}
		if h.leaderOfTerm[term{group, t.Term}] != t.Node {
			continue
		}
		heard[t.LeaderClaim] = t
		if h.selfLogged[t.LeaderClaim] {
			continue
		}
		inferred = append(inferred, inferredLeaderFact(t.First, t.LeaderClaim, t.When(t.First)))
		overtaken := t.Term < h.highestTerm[group] && !h.keepsLeadingUnaware(t, group)
		firstNamedWhenLost := t.First.Kind == text.Stands && c.Nodes[t.First.Node].Profile.MissesPeersInTime
		if overtaken || firstNamedWhenLost {
			inferred = append(inferred, t.EndFact(t.Until(nil)))
		}
	}
	return inferred, heard
}

// keepsLeadingUnaware reports whether a leader kept leading although another member reached a higher term. That happens
// when an isolated member raises its term by campaigning in vain. We assume it only if nobody won a higher term, and the
// leader's log continues with no mention of any term.
func (h *leaderInference) keepsLeadingUnaware(t *timeline.LeaderEvidence, group GroupKey) bool {
	n := &h.roster.Nodes[t.Node]
	if !n.HasLines || !n.Profile.FollowersLogLeader || h.statesTerm[t.Node] || h.highestLedTerm[group] > t.Term {
		return false
	}
	return h.clock(t.Node, n.First) <= t.First.At && h.clock(t.Node, n.Last) > t.Until(nil).Add(2*t.Timeout)
}

// addFact records what one fact shows about the leaders of the given Raft group.
func (h *leaderInference) addFact(f *timeline.Fact, t GroupKey) {
	h.highestTerm[t] = max(h.highestTerm[t], timeline.OwnTerm(f))
	if timeline.OwnTerm(f) > 0 {
		h.statesTerm[f.Node] = true
	}
	w, won := timeline.WinOf(f)
	if won {
		h.highestLedTerm[t] = max(h.highestLedTerm[t], w.Term)
	}
	h.extendIndirectly(f, t)
	c, ok := claimedLeader(f)
	wonItself := won && !ok
	if wonItself || f.Kind == text.StepsDown {
		h.leaderOfTerm[term{t, f.Statement.Term}] = f.Node
		h.resigned[Replica{f.Node, t.Group}] = Resigns(f)
	}
	if !ok {
		return
	}
	// Ignore a line that first names a leader after that leader has resigned. The leader's own log says when it stopped.
	if of := (Replica{c.Node, c.Group}); h.resigned[of] && h.followerTerm[of] == c.Term && h.byClaim[c] == 0 {
		return
	}
	if _, known := h.leaderOfTerm[term{t, c.Term}]; !known {
		h.leaderOfTerm[term{t, c.Term}] = c.Node
	}
	at := h.byClaim[c] - 1
	if at < 0 {
		at = len(h.all)
		usual := h.roster.Timeouts(f.Node)
		timeout := max(usual.LeaderFailure+usual.Heartbeat, h.maxTimeout[t.Cluster])
		h.all = append(h.all, timeline.LeaderEvidence{LeaderClaim: c, First: f, Timeout: timeout})
		h.all[at].Last = h.all[at].When(f)
		h.byClaim[c] = at + 1
	}
	holds := h.showsStillLeading(f, c, t)
	switch {
	case holds && f.Kind == text.Stands:
		h.all[at].AddLoss(f)
	case holds:
		h.all[at].Last = max(h.all[at].Last, f.At)
	}
	h.latest[Replica{c.Node, c.Group}] = at + 1
	if f.Kind == text.LeaderIs {
		by := Replica{f.Node, f.Statement.Group}
		if h.follows[by] == 0 {
			h.groups[f.Node] = append(h.groups[f.Node], f.Statement.Group)
		}
		h.follows[by], h.campaigning[by] = at+1, false
	}
}

// extendIndirectly moves the known end of a leadership later, using lines that show only that the leadership has just
// ended. Either a follower loses the leader, or the leader hears of a higher term:
//
//	raft.node: <follower> lost leader <leader> at term <term>
//	<leader> … received a MsgVote message with higher term from <peer> …
//
// The second line is ignored if the leader may have restarted earlier, because a restarted node keeps its term but no
// longer leads. We suspect a restart if the node became a follower in the term that it had won. We also suspect one if
// the node's log begins after the last evidence of its leadership.
func (h *leaderInference) extendIndirectly(f *timeline.Fact, t GroupKey) {
	by := Replica{f.Node, f.Statement.Group}
	if h.firstFact[f.Node] == nil {
		h.firstFact[f.Node] = f
	}
	namesPreviousLeader := f.Kind == text.LeaderIs && len(f.Statement.No) > 0
	switch at := h.follows[by] - 1; {
	case f.Kind == text.Start:
		h.maxTimeout[t.Cluster] = max(h.maxTimeout[t.Cluster], 2*f.Statement.Length)
		h.extendToLastLine(f.Node, h.roster.Nodes[f.Node].LastLineBefore(f.Raw))
	case f.Kind == text.TermIs && f.Statement.Reason == text.ReasonFromDisk:
		delete(h.follows, by)
	case f.Kind == text.Stands:
		h.campaigning[by] = true
	case namesPreviousLeader && at >= 0:
		if s := &h.all[at]; s.Term >= h.highestLedTerm[t] {
			s.AddLoss(f)
		}
		delete(h.follows, by)
	case namesPreviousLeader && f.Statement.No[0] == f.Statement.Node && f.Statement.Node != "":
		// The writer of the line was itself the previous leader.
		if own := h.latest[by] - 1; own >= 0 {
			h.all[own].Last = f.At
		}
	case f.Kind == text.RoleIs && f.Statement.Now && f.Statement.Role == trace.Follower:
		h.followerTerm[by] = f.Statement.Term
	case f.Kind == text.HearsTerm && f.Statement.Index > 0 && h.followerTerm[by] < f.Statement.Index:
		own := h.byClaim[timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Index}] - 1
		if own >= 0 && h.firstFact[f.Node].At <= h.all[own].Until(nil) {
			h.all[own].Last = f.At
		}
	}
}

// extendToLastLine uses the last line of a follower's process as evidence that the follower's leaders were still
// leading. A follower logs the loss of a leader within one election timeout. So if it logged no loss, it had heard from
// the leader at most one timeout before that last line.
func (h *leaderInference) extendToLastLine(node roster.NodeIndex, last int64) {
	for _, group := range h.groups[node] {
		by := Replica{node, group}
		if at := h.follows[by] - 1; at >= 0 && !h.campaigning[by] {
			if t := &h.all[at]; t.Term >= h.highestLedTerm[GroupKey{h.roster.Nodes[node].Cluster, group}] {
				t.Contacts = append(t.Contacts, timeline.LastContact{Node: node, At: h.clock(node, last).Add(-t.Timeout)})
			}
		}
		delete(h.follows, by)
	}
	delete(h.groups, node)
}

// showsStillLeading reports whether a fact shows that the claimed leader was still leading at about that time. Three kinds
// of line are out of date:
//   - A rejection of the leader's term, if it is not the first one or its writer has just resumed from a pause. The
//     leader steps down at the first rejection, and a paused node rejects messages that were sent long ago.
//   - A repeated campaign, because the candidate has not heard from the leader since its first attempt.
//   - Any other line that names the leader after a higher term has been won.
func (h *leaderInference) showsStillLeading(f *timeline.Fact, c timeline.LeaderClaim, t GroupKey) bool {
	switch f.Kind {
	case text.RefusesOld:
		nearby := readBetween(h.voteReads[f.Node], f.At-threshold.WakeWindow, f.At+threshold.WakeWindow)
		late := slices.ContainsFunc(nearby, func(r VoteRead) bool { return r.Late() >= threshold.TooLate })
		was := h.rejected[c]
		h.rejected[c] = true
		return !was && !late
	case text.Stands:
		k := CampaignKey{Node: f.Node, group: c.Group, Term: f.Statement.Term}
		was, again := h.lastCampaign[k]
		h.lastCampaign[k] = f.At
		return !again || f.At.Sub(was) > threshold.StormWindow
	}
	return c.Term >= h.highestLedTerm[t]
}

// backdateLeaders infers when a leadership began, if the leader's log shows that the node led but lacks the election.
// The leadership is taken to begin when another node first named this leader.
func (h *leaderInference) backdateLeaders(facts []timeline.Fact) (inferred []timeline.Fact) {
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Statement.Term == 0 {
			continue
		}
		if f.Kind != text.StepsDown && !statesLeaderRole(f) {
			continue
		}
		c := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}
		if h.selfLogged[c] {
			continue
		}
		h.selfLogged[c] = true
		at := h.byClaim[c] - 1
		electedEarlier := f.Kind == text.StepsDown || !f.Statement.Now
		if at >= 0 && h.all[at].First.At < f.At && electedEarlier {
			inferred = append(inferred, inferredLeaderFact(h.all[at].First, c, h.all[at].When(h.all[at].First)))
		}
	}
	return inferred
}

// statesLeaderRole reports whether a fact, which must have a statement, says that its node is a leader.
func statesLeaderRole(f *timeline.Fact) bool {
	return f.Kind == text.RoleIs && f.Statement.Role == trace.Leader
}

// claimedLeader returns the peer that a line shows to be, or to have been, the leader of some term:
//
//	raft.node: <node> elected leader <peer> at term <term>
//	Starting pre-election (detected failure of leader <peer>)
func claimedLeader(f *timeline.Fact) (timeline.LeaderClaim, bool) {
	if f.Peer == roster.None || f.Peer == f.Node || f.Statement.Term == 0 {
		return timeline.LeaderClaim{}, false
	}
	switch f.Kind {
	case text.RefusesOld, text.LeaderIs, text.Urged:
		return timeline.LeaderClaim{Node: f.Peer, Group: f.Statement.Group, Term: f.Statement.Term}, true
	case text.Stands: // A node that loses the leader of term 4 campaigns for term 5, so subtract one.
		return timeline.LeaderClaim{Node: f.Peer, Group: f.Statement.Group, Term: f.Statement.Term - 1}, f.Statement.Term > 1
	}
	return timeline.LeaderClaim{}, false
}

// inferredLeaderFact builds a fact which says that the claimed leader was leading at the given time. The new fact cites
// the same log line as the given fact.
func inferredLeaderFact(by *timeline.Fact, c timeline.LeaderClaim, at corrected.Time) timeline.Fact {
	st := &text.Statement{Kind: text.RoleIs, Group: c.Group, Term: c.Term, Role: trace.Leader}
	return timeline.Fact{
		At: at, Raw: int64(at), Node: c.Node, Peer: roster.None,
		Kind: text.RoleIs, Statement: st, Ref: by.Ref, Provenance: trace.Inferred,
	}
}

// inferMissingTerms finds the term of a leadership that begins with a line without a term, such as the first line below.
// The term is taken from a later line of the same leadership, such as the second:
//
//	This master's current role is: LEADER
//	Stepping down as leader of term <term>
func inferMissingTerms(facts []timeline.Fact) (inferred []timeline.Fact) {
	open := map[Replica]int{}       // The value is the 1-based index of the fact that still lacks a term.
	termKnown := map[Replica]bool{} // These replicas currently lead in a term that is already known.
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil {
			continue
		}
		if f.Statement.Group == "" && f.Kind != text.RoleIs {
			continue
		}
		r := Replica{f.Node, f.Statement.Group}
		at := open[r] - 1
		term := f.Statement.Term
		switch f.Kind {
		case text.RoleIs:
			hasTerm := term > 0 || termKnown[r]
			termKnown[r] = f.Statement.Role == trace.Leader && hasTerm
		case text.StepsDown, text.Stands, text.TermIs:
			termKnown[r] = false
		}
		switch {
		case statesLeaderRole(f) && term == 0 && at < 0:
			if !termKnown[r] {
				open[r] = i + 1
			}
			continue
		case f.Kind == text.RefusesOld:
			term = f.Statement.Index
		case statesLeaderRole(f) && !f.Statement.Now, f.Kind == text.StepsDown:
		case f.Kind == text.RoleIs, f.Kind == text.Stands, f.Kind == text.TermIs:
			delete(open, r) // The leadership is over, so later lines cannot supply its term.
			continue
		default:
			continue
		}
		if at >= 0 && term > 0 {
			leader := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: term}
			known := inferredLeaderFact(&facts[at], leader, facts[at].At)
			known.First = true
			inferred = append(inferred, known)
			delete(open, r)
		}
	}
	return inferred
}

// Clocks is the part of align.Clocks that this package uses. It is an interface because align imports this package.
type Clocks interface {
	Corrected(node roster.NodeIndex, raw int64) corrected.Time
	Between(a, b *timeline.Fact) int64
	FactsApart(a, b *timeline.Fact) (int64, bool)
}

// Leaders holds the evidence that InferLeaders collected: what other nodes logged about each leader, and when each
// voter handled the requests for its vote.
type Leaders struct {
	Evidence map[timeline.LeaderClaim]*timeline.LeaderEvidence
	Calls    [][]VoteRead // Calls holds the vote requests to each node, in the order in which it read them.
}

// InferLeaders adds facts for the starts and ends of leaderships that the leaders' own logs do not show. The given
// facts must already have corrected times and include the nodes' crashes.
func InferLeaders(ro *roster.Roster, clocks Clocks, facts []timeline.Fact) ([]timeline.Fact, Leaders) {
	calls := voteReads(facts, Campaigns(facts, ro, clocks.Between), ro, clocks.FactsApart)
	led, heard := inferFromClaims(facts, calls, ro, clocks.Corrected)
	merged := timeline.Merge(ro, facts,
		led, inferMissingTerms(facts), ledUntilStepDown(facts, heard), endsOfOvertaken(facts, heard))
	return merged, Leaders{Evidence: heard, Calls: calls}
}
