package replay

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/text"
)

// council is a raft group of a cluster: its candidacies and who won.
type council struct {
	cluster  int
	group    string
	contests []*contest        // by their start
	wins     []win             // by time
	terms    map[uint64]bool   // of wins
	heights  peaks             // the same of wins
	real     map[candidacy]int // the last start of each real election, by node and term
	facts    []int             // those with a statement about it
	follows  []int             // those of them in which a node finds a leader
	back     peaks             // by follows: when the node had come back last, once that has been asked for
	naming   map[int][]int     // by player: facts with a configuration that names it
	crews    map[int][]int     // by fact: the voters of that configuration, once they have been asked for
	led      []*led            // in the order in which they first led
	stops    map[int][]int64   // by player: when its replica was shut down
	sights   []sight           // by time
	failed   []int             // facts: a leader could not reach a follower
}

// led is when a node led a group.
type led struct {
	node   int
	reigns []text.Gap
	places []int   // of the reigns among those of all
	signs  []int64 // until when lines tell of them: its own, or those of others
	spans
}

// win is the first that anybody shows of a term's leader.
type win struct {
	term uint64
	node int
	at   int64
	by   ref
}

// councils returns the raft groups that elect, in the order in which they show.
func (j *judging) councils() (all []*council) {
	at := map[throne]*council{}
	in := func(node int, group string) *council {
		p := throne{j.cast.players[node].cluster, group}
		if at[p] == nil {
			at[p] = &council{cluster: p.cluster, group: p.group, real: map[candidacy]int{}, terms: map[uint64]bool{},
				naming: map[int][]int{}, crews: map[int][]int{}, stops: map[int][]int64{}}
			all = append(all, at[p])
		}
		return at[p]
	}
	for i := range j.facts {
		f := &j.facts[i]
		if f.says(text.Stop) && f.st.Group != "" {
			if c := at[throne{j.cast.players[f.node].cluster, f.st.Group}]; c != nil {
				c.stops[f.node] = append(c.stops[f.node], f.at)
			}
		}
		if f.failed() {
			c := in(f.node, f.st.Group)
			c.failed = append(c.failed, i)
		}
		if f.st == nil || !ofRaft(f.what) {
			continue
		}
		c := in(f.node, f.st.Group)
		c.facts = append(c.facts, i)
		if f.what == text.Members {
			j.named(c, i)
		}
		if f.what == text.LeaderIs && f.peer != none && f.peer != f.node {
			c.follows = append(c.follows, i)
		}
		if w, ok := wins(f); ok && !c.terms[w.term] {
			c.terms[w.term] = true
			c.wins = append(c.wins, w)
		}
	}
	for i := range j.contests {
		k := &j.contests[i]
		c := in(k.node, k.group)
		c.contests = append(c.contests, k)
		if !k.pre {
			c.real[candidacy{node: k.node, term: k.term}] = k.start
		}
	}
	for i, r := range reigns(j.facts) {
		last := int64(0)
		if t := j.heard[claim{r.node, r.group, r.term}]; t != nil {
			if last = t.until(j.still); !r.own {
				r.to = min(r.to, last)
			}
		}
		if p := &j.cast.players[r.node]; p.spoken {
			last = max(last, j.corrected(r.node, p.last))
		}
		in(r.node, r.group).reigned(i, r, last)
	}
	for _, c := range all {
		j.sights(c)
		c.heights = newPeaks(len(c.wins), func(i int) (uint64, int) { return c.wins[i].term, c.wins[i].node })
		for _, l := range c.led {
			l.spans = newSpans(l.reigns)
		}
	}
	return all
}

// named takes in a configuration.
func (j *judging) named(c *council, i int) {
	for _, id := range atMost(j.facts[i].st.Yes) {
		n, ok := j.cast.index[id]
		if all := c.naming[n]; ok && (len(all) == 0 || all[len(all)-1] != i) {
			c.naming[n] = append(all, i)
		}
	}
}

// reigned takes in a reign, those of maxVoters nodes at most.
func (c *council) reigned(place int, r reign, last int64) {
	i := slices.IndexFunc(c.led, func(l *led) bool { return l.node == r.node })
	if i < 0 && len(c.led) == maxVoters {
		return
	}
	if i < 0 {
		i = len(c.led)
		c.led = append(c.led, &led{node: r.node})
	}
	l := c.led[i]
	l.reigns, l.places, l.signs = append(l.reigns, text.Gap{From: r.from, To: r.to}), append(l.places, place), append(l.signs, last)
}

// ofRaft reports whether a statement is about a raft group: only these have one, and etcd's is not named.
func ofRaft(k text.Kind) bool {
	switch k {
	case text.Members, text.RoleIs, text.TermIs, text.Stands, text.AsksVotes, text.WasAsked, text.Votes, text.HearsVote,
		text.Decided, text.LeaderIs, text.StepsDown, text.RefusesOld, text.HearsTerm:
		return true
	}
	return false
}

func wins(f *fact) (win, bool) {
	w := win{term: f.st.Term, node: f.node, at: f.at, by: f.ref}
	switch {
	case w.term == 0:
		return w, false
	case f.what == text.RoleIs:
		return w, f.st.Role == trace.Leader
	case f.what == text.Decided:
		return w, f.st.Won && !f.st.Pre
	case f.what == text.LeaderIs && f.peer != none:
		w.node = f.peer
		return w, true
	}
	return w, false
}

// behind returns the place of the first win behind a moment.
func (c *council) behind(at int64) int {
	i, _ := slices.BinarySearchFunc(c.wins, at+1, func(w win, at int64) int { return cmp.Compare(w.at, at) })
	return i
}

// nextWin returns the first win behind a moment.
func (c *council) nextWin(at int64) (win, bool) {
	i := c.behind(at)
	if i == len(c.wins) {
		return win{}, false
	}
	return c.wins[i], true
}

// attempt reports whether a candidacy is an attempt of its own. A pre-election that was won goes on as an election, and
// both are one attempt.
func (c *council) attempt(k *contest) bool {
	went, ok := c.real[candidacy{node: k.node, term: k.term}]
	return !(k.pre && k.won && ok && went > k.start)
}

// leading returns a node that led and was awake at a moment, among those that a list does not exclude: of several the one
// that began first.
func (j *judging) leading(c *council, at int64, but []int) (int, bool) {
	best, place := none, 0
	for _, l := range c.led {
		i, ok := l.open(at, at)
		if ok && (best == none || l.places[i] < place) && !slices.Contains(but, l.node) && !j.stillAt(l.node, at) && !j.downAt(l.node, at) && l.signs[i] >= at {
			best, place = l.node, l.places[i]
		}
	}
	return best, best != none
}

// stretch is a time without a quorum.
type stretch struct {
	from, to int64
	calm     int64 // the end of a candidacy behind which its candidate had a leader again; 0 for none
	since    int64 // the last sign of a leader, where he may have been gone since then; 0 where that is known better
	nodes    []int
	stood    []int // who campaigned, each as often as it did
	voters   []int
	refs     []ref
	mute     []int  // those of them who did not answer and of whom there is no log
	told     string // the leader that stepped down for it
	down     []int  // the voters that did not run, where they were a majority
	silent   []int  // those of them who are known not to have answered anybody; nil where that is not known
	by       ref    // the line that ends it
	least    bool   // it may have gone on
}

// silentTo returns who did not answer a leader that heard no majority: of three voters neither of the others, as one would have made it.
// Of more nobody knows which.
func silentTo(leader int, voters []int) []int {
	if len(voters) > 3 || !slices.Contains(voters, leader) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(voters), func(v int) bool { return v == leader })
}

// bothSilent returns who is known not to have answered in either of two times, as far as that is known of each.
func bothSilent(a, b []int) []int {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	return slices.DeleteFunc(slices.Clone(a), func(v int) bool { return !slices.Contains(b, v) })
}

// quorums finds times without a quorum: nobody leads who is awake, a candidate gets no answer from a majority of the
// voters, and nobody wins. Or a leader says that it steps down for want of a quorum. They last until somebody wins.
func (j *judging) quorums(c *council) {
	found := slices.Concat(j.dark(c), j.resigned(c), j.vain(c))
	slices.SortStableFunc(found, func(a, b stretch) int { return cmp.Compare(a.from, b.from) })
	var all []stretch
	for _, s := range found {
		s.to, s.by = j.ledAgain(c, s.from)
		if s.calm > 0 && s.calm < s.to {
			s.to, s.by, s.least = s.calm, s.refs[0], true
		}
		s.refs = append(s.refs, s.by)
		if n := len(all); n > 0 && s.from <= all[n-1].to+tooLate { // a leader that wakes and steps down at once did not lead
			all[n-1].join(s)
		} else {
			all = append(all, s)
		}
	}
	for _, s := range all {
		j.quorum(c, s)
	}
}

// join takes in a time that overlaps.
func (s *stretch) join(o stretch) {
	if o.to > s.to {
		s.to, s.by, s.least = o.to, o.by, o.least
	}
	if len(s.voters) == 0 || len(s.stood) == 0 && len(o.stood) > 0 { // those who did not answer tell more than who votes afterwards
		s.voters = o.voters
	}
	s.mute = append(s.mute, o.mute...)
	s.silent = bothSilent(s.silent, o.silent)
	s.nodes, s.refs, s.stood = append(s.nodes, o.nodes...), append(s.refs, o.refs...), append(s.stood, o.stood...)
	s.told, s.since = cmp.Or(s.told, o.told), cmp.Or(s.since, o.since)
	if len(s.down) == 0 {
		s.down = o.down
	}
}

// resigned finds the times that begin with a leader who steps down for want of a quorum.
func (j *judging) resigned(c *council) (found []stretch) {
	for _, i := range c.facts {
		f := &j.facts[i]
		if !f.resigns() {
			continue
		}
		if _, ok := j.leading(c, f.at, []int{f.node}); !ok { // else it is a minority that lost it
			voters := j.voters(c, &contest{node: f.node, start: i, asks: -1})
			found = append(found, stretch{from: f.at, nodes: []int{f.node}, refs: []ref{f.ref}, voters: voters, told: j.name(f.node),
				silent: silentTo(f.node, voters)})
		}
	}
	return found
}

// vain finds the times that begin with a candidacy that too few answered.
func (j *judging) vain(c *council) (found []stretch) {
	again, calm := map[int]int64{}, map[int]int64{} // by player: when it stood next, and when it had a leader again
	for _, k := range slices.Backward(c.contests) {
		calm[k.node] = j.calm(k, again[k.node], calm[k.node])
		if s, ok := j.unanswered(c, k, again[k.node]); ok {
			s.calm = calm[k.node]
			found = append(found, s)
		}
		again[k.node] = j.facts[k.start].at
	}
	return found
}

func (j *judging) quorum(c *council, s stretch) {
	since, lasted := j.leaderless(c, s)
	v := verdict{kind: check.LostQuorum, group: c.group, from: since.at, to: s.to, nodes: s.nodes, refs: append([]ref{since.ref}, s.refs...),
		routine: j.meant(s.voters, s.from) && s.by.log < 0} // a cluster that was started again had an outage all the same
	if s.since > 0 && since.at-s.since > tooLate {
		lasted = check.Roughly(trace.Time(s.to-since.at), 0, false, true) + " and at most " + span(s.since, s.to)
	}
	if s.by.log < 0 && s.to == j.ends[c.cluster] {
		lasted += ", until the end of the log"
	}
	v.text = j.nobody(c, s, since) + check.OfGroup(c.group) + " for " + lasted
	var why []string
	if len(s.down) > 0 {
		part := ""
		if len(s.stood) > 0 { // somebody ran
			part = " for part of that time"
		}
		why = append(why, j.names(s.down)+" "+are(len(s.down))+" not running"+part)
	}
	if s.told != "" {
		why = append(why, s.told+" stepped down because it could not reach a majority")
	}
	if len(s.stood) > 0 {
		why = append(why, j.names(s.stood)+" campaigned "+times(len(s.stood))+" and got no answer from a majority of "+j.names(s.voters))
	}
	for _, v := range s.voters { // that it cannot reach one is said now and then
		if e := j.cast.players[v].end; len(s.stood) > 0 && e != nil && e.at <= s.from && !slices.Contains(s.silent, v) && !slices.Contains(s.down, v) {
			s.silent = append(s.silent, v)
		}
	}
	if len(s.silent) > 0 {
		why = append(why, j.names(s.silent)+" did not answer")
	}
	if len(s.mute) > 0 { // it may be the candidate that was cut off
		slices.Sort(s.mute)
		why = append(why, "there is no log of "+j.names(s.mute))
	}
	if v.text += ": " + strings.Join(why, "; "); s.told != "" && j.cast.curt(s.nodes[0]) {
		v.to = v.from
		v.text = strings.Join(why, "; ") + "; when there was a leader again is not in the logs, which have warnings only"
	}
	j.add(v)
}

func are(n int) string {
	if n == 1 {
		return "was"
	}
	return "were"
}

// nobody says who knew that nobody led since a leader was lost. Where there is no log of a majority, those may have had a leader.
func (j *judging) nobody(c *council, s stretch, since loss) string {
	unheard := 0
	for _, v := range s.voters {
		p := &j.cast.players[v]
		unheard += b2i(!p.spoken || s.from < j.corrected(v, p.first) || s.from > j.corrected(v, p.last))
	}
	switch {
	case len(s.voters) > 0 && unheard > len(s.voters)/2, j.mayLead(c, s):
	case since.paused:
		return "there was no awake leader"
	default:
		return "there was no leader"
	}
	return j.names(s.nodes) + " knew of no leader"
}

// mayLead reports whether the last leader that anybody followed has no log of that time and is not known to have ended, and no majority
// stood for his place: he may have led on.
func (j *judging) mayLead(c *council, s stretch) bool {
	before := len(c.follows) - len(j.from(c.follows, s.from))
	if before == 0 {
		return false
	}
	n := j.facts[c.follows[before-1]].peer
	leader := &j.cast.players[n]
	stood := slices.Compact(slices.Sorted(slices.Values(s.nodes)))
	return (!leader.spoken || j.corrected(n, leader.last) < s.from && leader.end == nil) && len(stood) <= len(s.voters)/2
}

// unanswered reports whether a candidacy failed because too few voters answered, while nobody led who was awake. Who
// stands again has given up waiting for answers; again is when, 0 for never.
func (j *judging) unanswered(c *council, k *contest, again int64) (stretch, bool) {
	start := j.facts[k.start].at
	if k.won {
		return stretch{}, false
	}
	end := max(j.ends[c.cluster], j.corrected(k.node, j.cast.players[k.node].last))
	if k.decided >= 0 {
		end = j.facts[k.decided].at
	} else if w, ok := c.nextWin(start); ok {
		end = w.at
	}
	gaveUp := k.decided < 0 && again > start && again <= end
	if gaveUp {
		end = again
	}
	voters := j.voters(c, k)
	if len(voters) < 2 {
		return stretch{}, false
	}
	silent := []int{k.node} // and he himself, who does not lead
	s := stretch{from: start, nodes: []int{k.node}, stood: []int{k.node}, voters: voters, refs: []ref{j.facts[k.start].ref}}
	for _, v := range voters {
		if v == k.node {
			continue
		}
		if r, ok := j.silent(k, v, start, end, gaveUp); ok {
			silent = append(silent, v)
			if !j.cast.players[v].spoken {
				s.mute = append(s.mute, v)
			}
			s.refs = append(s.refs, r)
		}
	}
	s.silent = silent[1:]
	if _, ok := j.leading(c, start, []int{k.node}); ok { // it leads on, though this one cannot reach it
		return stretch{}, false
	}
	return s, len(voters)+1-len(silent) < len(voters)/2+1
}

// voters returns who may vote in a candidacy: the group's last configuration before it that names the candidate, or else
// the first one behind it, or else those who were asked. Nobody if the log does not tell.
func (j *judging) voters(c *council, k *contest) (all []int) {
	if named := c.naming[k.node]; len(named) > 0 {
		i, _ := slices.BinarySearch(named, k.start+1)
		return j.crew(c, named[max(0, i-1)])
	}
	if k.asks >= 0 {
		all = append(all, k.node)
		for _, v := range k.voters {
			if !slices.Contains(all, v.to) {
				all = append(all, v.to)
			}
		}
	}
	slices.Sort(all)
	return all
}

// crew returns the voters of a configuration, in order.
func (j *judging) crew(c *council, i int) []int {
	crew, ok := c.crews[i]
	if ok {
		return crew
	}
	for _, id := range atMost(j.facts[i].st.Yes) {
		if n, ok := j.cast.index[id]; ok {
			crew = append(crew, n)
		}
	}
	slices.Sort(crew)
	c.crews[i] = slices.Compact(crew)
	return c.crews[i]
}

// silent reports whether a voter gave a candidate no answer, and the line that shows it: the candidate could not reach
// it, or it is known not to have run. An etcd candidate writes down each answer, so none written is none if it waited for
// an election timeout, or gave up.
func (j *judging) silent(k *contest, voter int, start, end int64, gaveUp bool) (ref, bool) {
	m := k.voter(voter)
	if m != nil {
		heard := m.heard >= 0 && (m.granted || j.facts[m.heard].what == text.HearsVote)
		if heard || m.answered >= 0 && j.facts[m.answered].at <= end || m.received >= 0 && j.facts[m.received].at <= end {
			return ref{}, false
		}
	}
	if some(j.answers[answer{voter, k.node, k.pre}], start-1, end) { // without a term, or none: a lease makes etcd ignore calls
		return ref{}, false
	}
	if f := j.unreachable(k, voter, start, end+wakes); f != nil {
		return f.ref, true
	}
	stand := &j.facts[k.start]
	if j.paused(voter, start, end) || j.downAt(voter, start) && j.downAt(voter, min(end, start+tooLate)) {
		return stand.ref, true
	}
	life, ok := j.lifeAt(k.node, stand.raw)
	return stand.ref, j.profile(stand.ref).VotersIgnoreCalls && (gaveUp || ok && life.to > stand.raw+tooLate && end > start+tooLate)
}

// unreachable returns the first line in a time in which a candidate says that it cannot reach a voter.
func (j *judging) unreachable(k *contest, voter int, from, to int64) (first *fact) {
	found := len(j.facts)
	for _, term := range [...]uint64{0, k.term} {
		if all := j.from(j.unreached[unreached{k.node, voter, term}], from); len(all) > 0 && all[0] < found && j.facts[all[0]].at <= to {
			found, first = all[0], &j.facts[all[0]]
		}
	}
	return first
}
