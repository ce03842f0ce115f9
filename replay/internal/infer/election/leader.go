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

// leaderInference is the search for leaders in what others state of them.
type leaderInference struct {
	roster   *roster.Roster
	clock    func(node roster.NodeIndex, raw int64) corrected.Time
	calls    [][]VoteRead // for the votes of each node
	all      []timeline.LeaderEvidence
	places   map[timeline.LeaderClaim]int        // 1 + place in all
	led      map[GroupKey]uint64                 // the highest term so far that had a leader
	known    map[GroupKey]uint64                 // the highest term that anybody shows
	stood    map[CampaignKey]corrected.Time      // when last
	denied   map[timeline.LeaderClaim]bool       // refused by somebody
	shown    map[timeline.LeaderClaim]bool       // by a line of its own
	follows  map[Replica]int                     // 1 + place in all
	groups   map[roster.NodeIndex][]string       // those in which a node has followed somebody since its process began
	stands   map[Replica]bool                    // since it followed somebody
	latest   map[Replica]int                     // 1 + place in all of the last one about a node
	since    map[roster.NodeIndex]*timeline.Fact // the first of each node's own
	serves   map[Replica]uint64                  // the term in which a node last became a follower: it does not lead that one
	resigned map[Replica]bool                    // it stepped down for want of a majority
	misses   map[int]int64                       // by cluster: two election timeouts of etcd's, within which a member stands that misses its leader
	heads    map[term]roster.NodeIndex           // the one leader of a term: who says so himself, or else whom others name first

	statesTerm map[roster.NodeIndex]bool // some line of its own gives its term
}

// term is one of a group of a cluster.
type term struct {
	GroupKey
	number uint64
}

// Replica is a node's part in a raft group.
type Replica struct {
	Node  roster.NodeIndex
	Group string
}

// GroupKey is the leadership of a group.
type GroupKey struct {
	Cluster int
	Group   string
}

// inferFromClaims finds when a node that turns out to have led must have believed so. A log that begins in the middle, or a ticket
// that quotes a few lines, shows the leader late, a log that is missing not at all; others knew it. It returns the roles to
// be inferred, and what others state of the leaders. Leaderships of which no own line tells end with that if the group
// went on to a higher term. Facts are in the order of time.
func inferFromClaims(facts []timeline.Fact, calls [][]VoteRead, c *roster.Roster, clock func(node roster.NodeIndex, raw int64) corrected.Time) (inferred []timeline.Fact, heard map[timeline.LeaderClaim]*timeline.LeaderEvidence) {
	h := &leaderInference{roster: c, clock: clock, calls: calls, places: map[timeline.LeaderClaim]int{}, led: map[GroupKey]uint64{}, known: map[GroupKey]uint64{}, stood: map[CampaignKey]corrected.Time{},
		denied: map[timeline.LeaderClaim]bool{}, shown: map[timeline.LeaderClaim]bool{}, heads: map[term]roster.NodeIndex{}, follows: map[Replica]int{}, groups: map[roster.NodeIndex][]string{}, stands: map[Replica]bool{},
		misses: map[int]int64{}, latest: map[Replica]int{}, since: map[roster.NodeIndex]*timeline.Fact{}, serves: map[Replica]uint64{}, resigned: map[Replica]bool{}}
	h.statesTerm = map[roster.NodeIndex]bool{}
	for i := range facts {
		if f := &facts[i]; f.Statement != nil {
			h.hear(f, GroupKey{c.Nodes[f.Node].Cluster, f.Statement.Group})
		}
	}
	for n := range roster.ByNode(c.Nodes) {
		h.followed(n, c.Nodes[n].Last)
	}
	inferred, heard = h.earlier(facts), map[timeline.LeaderClaim]*timeline.LeaderEvidence{}
	for i := range h.all {
		t := &h.all[i]
		group := GroupKey{c.Nodes[t.Node].Cluster, t.Group}
		if h.heads[term{group, t.Term}] != t.Node {
			continue
		}
		if heard[t.LeaderClaim] = t; h.shown[t.LeaderClaim] {
			continue
		}
		inferred = append(inferred, leads(t.First, t.LeaderClaim, t.When(t.First)))
		overtaken := t.Term < h.known[group] && !h.leadsOnUnaware(t, group)
		if overtaken || t.First.Kind == text.Stands && c.Nodes[t.First.Node].Profile.MissesPeersInTime { // it is known only by being missed
			inferred = append(inferred, t.EndFact(t.Until(nil)))
		}
	}
	return inferred, heard
}

// leadsOnUnaware reports whether a leader's own log goes on without a word of the higher terms, in which nobody led.
// A member that is cut off raises its term alone.
func (h *leaderInference) leadsOnUnaware(t *timeline.LeaderEvidence, group GroupKey) bool {
	n := &h.roster.Nodes[t.Node]
	if !n.HasLines || !n.Profile.FollowersLogLeader || h.statesTerm[t.Node] || h.led[group] > t.Term {
		return false
	}
	return h.clock(t.Node, n.First) <= t.First.At && h.clock(t.Node, n.Last) > t.Until(nil).Add(2*t.Timeout)
}

// hear takes in what a statement shows of others.
func (h *leaderInference) hear(f *timeline.Fact, t GroupKey) {
	h.known[t] = max(h.known[t], timeline.OwnTerm(f))
	if timeline.OwnTerm(f) > 0 {
		h.statesTerm[f.Node] = true
	}
	w, won := timeline.WinOf(f)
	if won {
		h.led[t] = max(h.led[t], w.Term)
	}
	h.still(f, t)
	c, ok := claimed(f)
	if won && !ok || f.Kind == text.StepsDown {
		h.heads[term{t, f.Statement.Term}], h.resigned[Replica{f.Node, t.Group}] = f.Node, Resigns(f)
	}
	if !ok {
		return
	}
	if of := (Replica{c.Node, c.Group}); h.resigned[of] && h.serves[of] == c.Term && h.places[c] == 0 { // its own lines tell when that ended
		return
	}
	if _, known := h.heads[term{t, c.Term}]; !known {
		h.heads[term{t, c.Term}] = c.Node
	}
	at := h.places[c] - 1
	if at < 0 {
		at = len(h.all)
		usual := h.roster.Timeouts(f.Node)
		h.all = append(h.all, timeline.LeaderEvidence{LeaderClaim: c, First: f, Timeout: max(usual.LeaderFailure+usual.Heartbeat, h.misses[t.Cluster])})
		h.all[at].Last = h.all[at].When(f)
		h.places[c] = at + 1
	}
	switch holds := h.holds(f, c, t); {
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
		h.follows[by], h.stands[by] = at+1, false
	}
}

// still extends what is known of a leadership by lines that do not name it: who gives up a leader of etcd has followed it until
// then, and who hears of a higher term led on in its own. That is not so where its process started anew: it had become a follower in
// that term, or its log begins there.
func (h *leaderInference) still(f *timeline.Fact, t GroupKey) {
	by := Replica{f.Node, f.Statement.Group}
	if h.since[f.Node] == nil {
		h.since[f.Node] = f
	}
	switch at := h.follows[by] - 1; {
	case f.Kind == text.Start:
		h.misses[t.Cluster] = max(h.misses[t.Cluster], 2*f.Statement.Length)
		h.followed(f.Node, h.roster.Nodes[f.Node].LastLineBefore(f.Raw))
	case f.Kind == text.TermIs && f.Statement.Reason == text.ReasonFromDisk:
		delete(h.follows, by)
	case f.Kind == text.Stands:
		h.stands[by] = true
	case f.Kind == text.LeaderIs && len(f.Statement.No) > 0 && at >= 0:
		if s := &h.all[at]; s.Term >= h.led[t] {
			s.AddLoss(f)
		}
		delete(h.follows, by)
	case f.Kind == text.LeaderIs && len(f.Statement.No) > 0 && f.Statement.No[0] == f.Statement.Node && f.Statement.Node != "": // itself
		if own := h.latest[by] - 1; own >= 0 {
			h.all[own].Last = f.At
		}
	case f.Kind == text.RoleIs && f.Statement.Now && f.Statement.Role == trace.Follower:
		h.serves[by] = f.Statement.Term
	case f.Kind == text.HearsTerm && f.Statement.Index > 0 && h.serves[by] < f.Statement.Index:
		if own := h.places[timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Index}] - 1; own >= 0 && h.since[f.Node].At <= h.all[own].Until(nil) {
			h.all[own].Last = f.At
		}
	}
}

// followed extends what is known of leaderships to the last line of a process that followed them to its end: who misses a leader says so.
func (h *leaderInference) followed(node roster.NodeIndex, last int64) {
	for _, group := range h.groups[node] {
		by := Replica{node, group}
		if at := h.follows[by] - 1; at >= 0 && !h.stands[by] {
			if t := &h.all[at]; t.Term >= h.led[GroupKey{h.roster.Nodes[node].Cluster, group}] {
				t.Contacts = append(t.Contacts, timeline.LastContact{Node: node, At: h.clock(node, last).Add(-t.Timeout)})
			}
		}
		delete(h.follows, by)
	}
	delete(h.groups, node)
}

// holds reports whether a claim shows that it still held. Who is behind may name a leader that has long had a successor, who
// goes on standing has not heard of the leader since it began, and a leader steps down when it is first refused: who was
// paused refuses later what it sent before, and reads calls for votes as late.
func (h *leaderInference) holds(f *timeline.Fact, c timeline.LeaderClaim, t GroupKey) bool {
	switch f.Kind {
	case text.RefusesOld:
		late := slices.ContainsFunc(readBetween(h.calls[f.Node], f.At-threshold.WakeWindow, f.At+threshold.WakeWindow), func(r VoteRead) bool { return r.Late() >= threshold.TooLate })
		was := h.denied[c]
		h.denied[c] = true
		return !was && !late
	case text.Stands:
		k := CampaignKey{Node: f.Node, group: c.Group, Term: f.Statement.Term}
		was, again := h.stood[k]
		h.stood[k] = f.At
		return !again || f.At.Sub(was) > threshold.StormWindow
	}
	return c.Term >= h.led[t]
}

// earlier infers that nodes whose first line as leader comes late led since others first spoke of them.
func (h *leaderInference) earlier(facts []timeline.Fact) (inferred []timeline.Fact) {
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Statement.Term == 0 || f.Kind != text.StepsDown && (f.Kind != text.RoleIs || f.Statement.Role != trace.Leader) {
			continue
		}
		c := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}
		if h.shown[c] {
			continue
		}
		h.shown[c] = true
		at := h.places[c] - 1
		if at >= 0 && h.all[at].First.At < f.At && (f.Kind == text.StepsDown || !f.Statement.Now) {
			inferred = append(inferred, leads(h.all[at].First, c, h.all[at].When(h.all[at].First)))
		}
	}
	return inferred
}

// claimed returns whom a statement shows to lead or to have led.
func claimed(f *timeline.Fact) (timeline.LeaderClaim, bool) {
	if f.Peer == roster.None || f.Peer == f.Node || f.Statement.Term == 0 {
		return timeline.LeaderClaim{}, false
	}
	switch f.Kind {
	case text.RefusesOld, text.LeaderIs, text.Urged:
		return timeline.LeaderClaim{Node: f.Peer, Group: f.Statement.Group, Term: f.Statement.Term}, true
	case text.Stands: // stands for the term behind that of the leader it lost
		return timeline.LeaderClaim{Node: f.Peer, Group: f.Statement.Group, Term: f.Statement.Term - 1}, f.Statement.Term > 1
	}
	return timeline.LeaderClaim{}, false
}

// leads is the role that a claim proves, as a statement of the node itself.
func leads(by *timeline.Fact, c timeline.LeaderClaim, at corrected.Time) timeline.Fact {
	st := &text.Statement{Kind: text.RoleIs, Group: c.Group, Term: c.Term, Role: trace.Leader}
	return timeline.Fact{At: at, Raw: int64(at), Node: c.Node, Peer: roster.None, Kind: text.RoleIs, Statement: st, Ref: by.Ref, Provenance: trace.Inferred}
}

// namelessTerms finds the terms of leaders whose first line as such gives none, as the sys catalog's "current role is:
// LEADER": a later line of the same leadership does.
func namelessTerms(facts []timeline.Fact) (inferred []timeline.Fact) {
	open := map[Replica]int{}   // 1 + the line without a term
	named := map[Replica]bool{} // leads by a line with a term
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Statement.Group == "" && f.Kind != text.RoleIs {
			continue
		}
		r := Replica{f.Node, f.Statement.Group}
		at := open[r] - 1
		term := f.Statement.Term
		switch f.Kind {
		case text.RoleIs:
			named[r] = f.Statement.Role == trace.Leader && (term > 0 || named[r])
		case text.StepsDown, text.Stands, text.TermIs:
			named[r] = false
		}
		switch {
		case f.Kind == text.RoleIs && f.Statement.Role == trace.Leader && term == 0 && at < 0:
			if !named[r] {
				open[r] = i + 1
			}
			continue
		case f.Kind == text.RefusesOld:
			term = f.Statement.Index
		case f.Kind == text.RoleIs && f.Statement.Role == trace.Leader && !f.Statement.Now, f.Kind == text.StepsDown:
		case f.Kind == text.RoleIs, f.Kind == text.Stands, f.Kind == text.TermIs:
			delete(open, r) // another leadership, or none
			continue
		default:
			continue
		}
		if at >= 0 && term > 0 {
			known := leads(&facts[at], timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: term}, facts[at].At)
			known.First = true
			inferred = append(inferred, known)
			delete(open, r)
		}
	}
	return inferred
}

// Clocks is what this stage needs of the clocks. They are estimated from its campaigns, and so come later.
type Clocks interface {
	Corrected(node roster.NodeIndex, raw int64) corrected.Time
	Between(a, b *timeline.Fact) int64
	FactsApart(a, b *timeline.Fact) (int64, bool)
}

// Leaders is what others' lines show of leaders and of the calls for votes.
type Leaders struct {
	Evidence map[timeline.LeaderClaim]*timeline.LeaderEvidence
	Calls    [][]VoteRead // for the votes of each node, as it read them
}

// InferLeaders adds who led by what others say. The facts must have their corrected times and the nodes' crashes.
func InferLeaders(ro *roster.Roster, clocks Clocks, facts []timeline.Fact) ([]timeline.Fact, Leaders) {
	calls := voteReads(facts, Campaigns(facts, ro, clocks.Between), ro, clocks.FactsApart)
	led, heard := inferFromClaims(facts, calls, ro, clocks.Corrected)
	return timeline.Merge(ro, facts, led, namelessTerms(facts), ledUntilStepDown(facts, heard), endsOfOvertaken(facts, heard)), Leaders{heard, calls}
}
