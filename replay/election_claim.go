package replay

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// claim is what others state of a leader's belief: that they refused what it sent as leader of Term, that it was named as
// the one that led until it failed.
type claim struct {
	node  int
	group string
	term  uint64
}

// testimony is all that others state of one claim.
type testimony struct {
	claim
	first  *fact   // the one that shows it first
	last   int64   // until when it is known to have held
	lost   []loser // those who lost the leader, or followed it until their process ended
	misses int64   // how long ago who misses it may have heard of it
}

// loser is who lost a leader of which it had heard at a moment, unless it slept then.
type loser struct {
	node int
	at   int64
}

// until returns until when a claim is known to have held, with the pauses of each node as far as they are known. Who slept found what
// the leader had sent before when it woke.
func (t *testimony) until(still []spans) int64 { return max(t.last, t.missed(still)) }

// missed returns until when those heard of a leader who then lost it, 0 if nobody did.
func (t *testimony) missed(still []spans) (last int64) {
	for _, l := range t.lost {
		if l.node < len(still) {
			if i, ok := still[l.node].open(l.at, l.at); ok {
				l.at = still[l.node].from[i]
			}
		}
		last = max(last, l.at)
	}
	return last
}

// hearing is the search for leaders in what others state of them.
type hearing struct {
	cast    *cast
	clock   func(node int, raw int64) int64
	calls   [][]reading // for the votes of each node
	all     []testimony
	places  map[claim]int       // 1 + place in all
	led     map[throne]uint64   // the highest term so far that had a leader
	known   map[throne]uint64   // the highest term that anybody shows
	stood   map[candidacy]int64 // when last
	denied  map[claim]bool      // refused by somebody
	shown   map[claim]bool      // by a line of its own
	follows map[replica]int     // 1 + place in all
	groups  map[int][]string    // those in which a node has followed somebody since its process began
	stands  map[replica]bool    // since it followed somebody
	latest  map[replica]int     // 1 + place in all of the last one about a node
	since   map[int]*fact       // the first of each node's own
	serves  map[replica]uint64  // the term in which a node last became a follower: it does not lead that one
	misses  map[int]int64       // by cluster: two election timeouts of etcd's, within which a member stands that misses its leader
	heads   map[term]int        // the one leader of a term: who says so himself, or else whom others name first
}

// term is one of a group of a cluster.
type term struct {
	throne
	number uint64
}

// replica is a node's part in a raft group.
type replica struct {
	node  int
	group string
}

// throne is the leadership of a group.
type throne struct {
	cluster int
	group   string
}

// claims finds when a node that turns out to have led must have believed so. A log that begins in the middle, or a ticket
// that quotes a few lines, shows the leader late, a log that is missing not at all; others knew it. It returns the roles to
// be inferred, and what others state of the leaders. Reigns of which no own line tells end with that if the group
// went on to a higher term. Facts are in the order of time.
func claims(facts []fact, calls [][]reading, c *cast, clock func(node int, raw int64) int64) (inferred []fact, heard map[claim]*testimony) {
	h := &hearing{cast: c, clock: clock, calls: calls, places: map[claim]int{}, led: map[throne]uint64{}, known: map[throne]uint64{}, stood: map[candidacy]int64{},
		denied: map[claim]bool{}, shown: map[claim]bool{}, heads: map[term]int{}, follows: map[replica]int{}, groups: map[int][]string{}, stands: map[replica]bool{},
		misses: map[int]int64{}, latest: map[replica]int{}, since: map[int]*fact{}, serves: map[replica]uint64{}}
	for i := range facts {
		if f := &facts[i]; f.st != nil {
			h.hear(f, throne{c.players[f.node].cluster, f.st.Group})
		}
	}
	for n := range c.players {
		h.followed(n, c.players[n].last)
	}
	inferred, heard = h.earlier(facts), map[claim]*testimony{}
	for i := range h.all {
		t := &h.all[i]
		group := throne{c.players[t.node].cluster, t.group}
		if h.heads[term{group, t.term}] != t.node {
			continue
		}
		if heard[t.claim] = t; h.shown[t.claim] {
			continue
		}
		inferred = append(inferred, leads(t.first, t.claim, t.when(t.first)))
		if t.term < h.known[group] {
			inferred = append(inferred, t.ends(t.until(nil)))
		}
	}
	return inferred, heard
}

// ends is where a reign ends of which nothing more is known.
func (t *testimony) ends(last int64) fact {
	return fact{at: last + 1, raw: last + 1, node: t.node, peer: none, infer: trace.Note, ends: true,
		unstated: &unstated{group: t.group, words: "no longer reported as leader", told: t}, prov: trace.Inferred, ref: ref{-1, 0}}
}

// hear takes in what a statement shows of others.
func (h *hearing) hear(f *fact, t throne) {
	h.known[t] = max(h.known[t], ownTerm(f))
	w, won := wins(f)
	if won {
		h.led[t] = max(h.led[t], w.term)
	}
	h.still(f, t)
	c, ok := claimed(f)
	if won && !ok || f.what == text.StepsDown {
		h.heads[term{t, f.st.Term}] = f.node
	}
	if !ok {
		return
	}
	if _, known := h.heads[term{t, c.term}]; !known {
		h.heads[term{t, c.term}] = c.node
	}
	at := h.places[c] - 1
	if at < 0 {
		at = len(h.all)
		h.all = append(h.all, testimony{claim: c, first: f, misses: max(misses, h.misses[t.cluster])})
		h.all[at].last = h.all[at].when(f)
		h.places[c] = at + 1
	}
	switch holds := h.holds(f, c, t); {
	case holds && f.what == text.Stands:
		h.all[at].loses(f)
	case holds:
		h.all[at].last = max(h.all[at].last, f.at)
	}
	h.latest[replica{c.node, c.group}] = at + 1
	if f.what == text.LeaderIs {
		by := replica{f.node, f.st.Group}
		if h.follows[by] == 0 {
			h.groups[f.node] = append(h.groups[f.node], f.st.Group)
		}
		h.follows[by], h.stands[by] = at+1, false
	}
}

// loses takes in that a node lost the leader.
func (t *testimony) loses(f *fact) { t.lost = append(t.lost, loser{f.node, f.at - t.misses}) }

// still extends what is known of a reign by lines that do not name it: who gives up a leader of etcd has followed it until
// then, and who hears of a higher term led on in its own. That is not so where its process started anew: it had become a follower in
// that term, or its log begins there.
func (h *hearing) still(f *fact, t throne) {
	by := replica{f.node, f.st.Group}
	if h.since[f.node] == nil {
		h.since[f.node] = f
	}
	switch at := h.follows[by] - 1; {
	case f.what == text.Start:
		h.misses[t.cluster] = max(h.misses[t.cluster], 2*f.st.Length)
		h.followed(f.node, h.cast.players[f.node].lastLineBefore(f.raw))
	case f.what == text.TermIs && f.st.Text == raftBegins:
		delete(h.follows, by)
	case f.what == text.Stands:
		h.stands[by] = true
	case f.what == text.LeaderIs && len(f.st.No) > 0 && at >= 0:
		if s := &h.all[at]; s.term >= h.led[t] {
			s.loses(f)
		}
		delete(h.follows, by)
	case f.what == text.LeaderIs && len(f.st.No) > 0 && f.st.No[0] == f.st.Node && f.st.Node != "": // itself
		if own := h.latest[by] - 1; own >= 0 {
			h.all[own].last = f.at
		}
	case f.what == text.RoleIs && f.st.Now && f.st.Role == trace.Follower:
		h.serves[by] = f.st.Term
	case f.what == text.HearsTerm && f.st.Index > 0 && h.serves[by] < f.st.Index:
		if own := h.places[claim{f.node, f.st.Group, f.st.Index}] - 1; own >= 0 && h.since[f.node].at <= h.all[own].until(nil) {
			h.all[own].last = f.at
		}
	}
}

// followed extends what is known of reigns to the last line of a process that followed them to its end: who misses a leader says so.
func (h *hearing) followed(node int, last int64) {
	for _, group := range h.groups[node] {
		by := replica{node, group}
		if at := h.follows[by] - 1; at >= 0 && !h.stands[by] {
			if t := &h.all[at]; t.term >= h.led[throne{h.cast.players[node].cluster, group}] {
				t.lost = append(t.lost, loser{node, h.clock(node, last) - t.misses})
			}
		}
		delete(h.follows, by)
	}
	delete(h.groups, node)
}

// holds reports whether a claim shows that it still held. Who is behind may name a leader that has long had a successor, who
// goes on standing has not heard of the leader since it began, and a leader steps down when it is first refused: who was
// paused refuses later what it sent before, and reads calls for votes as late.
func (h *hearing) holds(f *fact, c claim, t throne) bool {
	switch f.what {
	case text.RefusesOld:
		late := slices.ContainsFunc(readFrom(h.calls[f.node], f.at-wakes, f.at+wakes), func(r reading) bool { return r.late() >= tooLate })
		was := h.denied[c]
		h.denied[c] = true
		return !was && !late
	case text.Stands:
		k := candidacy{node: f.node, group: c.group, term: f.st.Term}
		was, again := h.stood[k]
		h.stood[k] = f.at
		return !again || f.at-was > stormFor
	}
	return c.term >= h.led[t]
}

// earlier infers that nodes whose first line as leader comes late led since others first spoke of them.
func (h *hearing) earlier(facts []fact) (inferred []fact) {
	for i := range facts {
		f := &facts[i]
		if f.st == nil || f.st.Term == 0 || f.what != text.StepsDown && (f.what != text.RoleIs || f.st.Role != trace.Leader) {
			continue
		}
		c := claim{f.node, f.st.Group, f.st.Term}
		if h.shown[c] {
			continue
		}
		h.shown[c] = true
		at := h.places[c] - 1
		if at >= 0 && h.all[at].first.at < f.at && (f.what == text.StepsDown || !f.st.Now) {
			inferred = append(inferred, leads(h.all[at].first, c, h.all[at].when(h.all[at].first)))
		}
	}
	return inferred
}

// claimed returns whom a statement shows to lead or to have led.
func claimed(f *fact) (claim, bool) {
	if f.peer == none || f.peer == f.node || f.st.Term == 0 {
		return claim{}, false
	}
	switch f.what {
	case text.RefusesOld, text.LeaderIs, text.Urged:
		return claim{f.peer, f.st.Group, f.st.Term}, true
	case text.Stands: // stands for the term behind that of the leader it lost
		return claim{f.peer, f.st.Group, f.st.Term - 1}, f.st.Term > 1
	}
	return claim{}, false
}

// when returns the moment of which a claim tells: who stands had last heard of the leader before it missed it, a heartbeat
// more to be sure.
func (t *testimony) when(f *fact) int64 {
	if f.what == text.Stands {
		return f.at - t.misses
	}
	return f.at
}

// misses is how long ago who misses a leader may have heard of it at most, but where members of etcd say that they wait longer.
const misses = detects + 500_000

// leads is the role that a claim proves, as a statement of the node itself.
func leads(by *fact, c claim, at int64) fact {
	st := &text.Statement{Kind: text.RoleIs, Group: c.group, Term: c.term, Role: trace.Leader}
	return fact{at: at, raw: at, node: c.node, peer: none, what: text.RoleIs, st: st, ref: by.ref, prov: trace.Inferred}
}

// namelessTerms finds the terms of leaders whose first line as such gives none, as the sys catalog's "current role is:
// LEADER": a later line of the same reign does.
func namelessTerms(facts []fact) (inferred []fact) {
	open := map[replica]int{}   // 1 + the line without a term
	named := map[replica]bool{} // leads by a line with a term
	for i := range facts {
		f := &facts[i]
		if f.st == nil || f.st.Group == "" && f.what != text.RoleIs {
			continue
		}
		r := replica{f.node, f.st.Group}
		at := open[r] - 1
		term := f.st.Term
		switch f.what {
		case text.RoleIs:
			named[r] = f.st.Role == trace.Leader && (term > 0 || named[r])
		case text.StepsDown, text.Stands, text.TermIs:
			named[r] = false
		}
		switch {
		case f.what == text.RoleIs && f.st.Role == trace.Leader && term == 0 && at < 0:
			if !named[r] {
				open[r] = i + 1
			}
			continue
		case f.what == text.RefusesOld:
			term = f.st.Index
		case f.what == text.RoleIs && f.st.Role == trace.Leader && !f.st.Now, f.what == text.StepsDown:
		case f.what == text.RoleIs, f.what == text.Stands, f.what == text.TermIs:
			delete(open, r) // another reign, or none
			continue
		default:
			continue
		}
		if at >= 0 && term > 0 {
			known := leads(&facts[at], claim{f.node, f.st.Group, term}, facts[at].at)
			known.first = true
			inferred = append(inferred, known)
			delete(open, r)
		}
	}
	return inferred
}

// clockSource is what this stage needs of the clocks. They are estimated from its campaigns, and so come later.
type clockSource interface {
	corrected(node int, raw int64) int64
	between(a, b *fact) int64
	factsApart(a, b *fact) (int64, bool)
}

// leaderFindings is what others' lines show of leaders and of the calls for votes.
type leaderFindings struct {
	heard map[claim]*testimony
	calls [][]reading // for the votes of each node, as it read them
}

// inferLeaders adds who led by what others say. The facts must have their corrected times and the nodes' crashes.
func inferLeaders(nodes *cast, clocks clockSource, facts []fact) ([]fact, leaderFindings) {
	calls := readings(facts, contests(facts, nodes, clocks.between), nodes, clocks.factsApart)
	led, heard := claims(facts, calls, nodes, clocks.corrected)
	return merge(nodes, facts, led, namelessTerms(facts)), leaderFindings{heard, calls}
}
