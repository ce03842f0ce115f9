package replay

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/text"
)

// edge is a pair of lines of two nodes of which the first must have come before the second, or at most slack
// microseconds behind it.
type edge struct {
	before, after int // facts
	slack         int64
}

// edges returns the pairs by which clocks can be judged: a call is received after its sender stood for election, an
// answer is heard after it was given, a refusal after it was made, a leader known after it was elected, a connection open
// after it was accepted.
func edges(facts []fact, contests []contest) (all []edge) {
	for i := range contests {
		for _, v := range contests[i].voters {
			if v.sure && v.received >= 0 {
				all = append(all, edge{before: v.sent, after: v.received})
			}
			if v.sure && v.answered >= 0 && v.heard >= 0 && (v.granted || facts[v.heard].what == text.HearsVote) {
				all = append(all, edge{before: v.answered, after: v.heard})
			}
		}
	}
	for _, t := range talks(facts) {
		all = append(all, edge{before: t.refuses, after: t.hears})
	}
	return append(append(all, successions(facts)...), connections(facts)...)
}

// opens is how much later than the end that opened a connection the end that accepted it may write so. It answers, which
// is what the other one waits for, and writes then: up to 58 ms later in 258 recorded pairs of busy Cassandra nodes, and up to
// 125 ms in 1228 of etcd members. How long after that answer the other end writes is open, for it may have been stopped
// meanwhile.
const opens = 250_000

// connections returns the two ends of each connection that both nodes write of: it was accepted before it was open. Of one that
// is opened again and again, as etcd's streams, the ends belong together in their order, if there are as many of both and both
// logs show them from the start of a process on; else two ends may be of two streams.
func connections(facts []fact) (all []edge) {
	type ends struct {
		accepted, opened []int
		headless         bool
	}
	sockets, started := map[string]*ends{}, map[int]bool{}
	for i := range facts {
		f := &facts[i]
		if f.what == text.Start || f.what == text.Boot {
			started[f.node] = true
		}
		if f.what != text.Connects && f.what != text.Accepts || f.peer == none {
			continue
		}
		s := sockets[f.st.Text]
		if s == nil {
			s = &ends{}
			sockets[f.st.Text] = s
		}
		if s.headless = s.headless || !started[f.node]; f.what == text.Accepts {
			s.accepted = append(s.accepted, i)
		} else {
			s.opened = append(s.opened, i)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sockets)) {
		s := sockets[name]
		if again := strings.HasPrefix(name, "stream "); len(s.accepted) != len(s.opened) || s.headless && (again || len(s.opened) > 1) {
			continue
		}
		for k, i := range s.opened {
			if a, b := &facts[s.accepted[k]], &facts[i]; a.node == b.peer && a.peer == b.node {
				all = append(all, edge{before: s.accepted[k], after: i, slack: opens})
			}
		}
	}
	return allowBusy(facts, all)
}

// busy is how much later than the end that opened a connection a Cassandra node may write of it for want of a processor: up to 715 ms were
// recorded while several started on two cores.
const busy = 1_000_000

// allowBusy gives more slack to connections of Cassandra nodes that were accepted late, if a busy machine explains it: none of the same two nodes
// is later than that, and some are in time, or all are of one moment.
func allowBusy(facts []fact, all []edge) []edge {
	type pair struct{ from, to int }
	type lateness struct{ least, most, first, last int64 }
	pairs := map[pair]*lateness{}
	late := func(e edge) (pair, int64) {
		a, b := &facts[e.before], &facts[e.after]
		return pair{a.node, b.node}, a.raw - b.raw
	}
	for _, e := range all {
		p, by := late(e)
		at := facts[e.after].raw
		if l := pairs[p]; l == nil {
			pairs[p] = &lateness{by, by, at, at}
		} else {
			*l = lateness{min(l.least, by), max(l.most, by), min(l.first, at), max(l.last, at)}
		}
	}
	for i, e := range all {
		p, by := late(e)
		l := pairs[p]
		if stream := strings.HasPrefix(facts[e.after].st.Text, "stream "); !stream && by > opens && l.most <= busy && (l.least <= opens || l.last-l.first <= busy) {
			all[i].slack = busy
		}
	}
	return all
}

// successions returns the pairs of a leader's first line as such and others' first mention of it in that term.
func successions(facts []fact) (all []edge) {
	type subject struct {
		claim
		by int
	}
	elected, seen := map[claim]int{}, map[subject]bool{}
	for i := range facts {
		if f := &facts[i]; f.st != nil && f.what == text.RoleIs && f.st.Now && f.st.Role == trace.Leader && f.st.Term > 0 {
			c := claim{f.node, f.st.Group, f.st.Term}
			if _, ok := elected[c]; !ok {
				elected[c] = i
			}
		}
	}
	for i := range facts {
		f := &facts[i]
		if f.st == nil || f.what != text.LeaderIs || f.peer == none || f.peer == f.node || f.st.Term == 0 {
			continue
		}
		c := claim{f.peer, f.st.Group, f.st.Term}
		if from, ok := elected[c]; ok && !seen[subject{c, f.node}] {
			seen[subject{c, f.node}] = true
			all = append(all, edge{before: from, after: i})
		}
	}
	return all
}

// fitClocks estimates how far the nodes' clocks stood apart and corrects the facts by it. Clocks that no message proves
// wrong are left alone.
//
// Where clocks are far apart, lines can be matched only once that is known: what a repeated call was answered, what was
// refused within a minute. So the estimate is made again with the clocks as the first one has them.
func (m *aligning) fitClocks(raw bool) {
	all := edges(m.facts, contests(m.facts, m.cast, m.between))
	if m.estimate(all); slices.Contains(slices.Collect(maps.Values(m.trusted)), false) {
		order(m.facts, m.cast)
		all = edges(m.facts, contests(m.facts, m.cast, m.between))
		m.estimate(all)
	}
	if raw {
		m.leave()
	} else {
		m.repair(all)
	}
	order(m.facts, m.cast)
}

// leave puts every line back to its own stamp.
func (m *aligning) leave() {
	m.left = true
	for i := range m.facts {
		m.facts[i].at = m.facts[i].raw
	}
}

// estimate finds the clocks by pairs of lines, and corrects the facts.
func (m *aligning) estimate(all []edge) {
	messages := make([]clock.Edge, len(all))
	for i, e := range all {
		a, b := &m.facts[e.before], &m.facts[e.after]
		messages[i] = clock.Edge{From: m.clock(a.node, a.raw), To: m.clock(b.node, b.raw), Sent: a.raw - e.slack, Received: b.raw + b.blur()}
	}
	messages = append(append(messages, m.told()...), m.passing()...)
	origin := int64(0)
	if len(m.facts) > 0 {
		origin = m.facts[0].at
	}
	m.fit = clock.Estimate(len(m.timing.of), messages, origin, clock.Options{ResolutionUS: m.resolution()})
	m.placeSteps()
	m.timing.adopt(m.fit)
	m.trusted = m.trustworthy(messages)
	m.doubtful = m.doubts(all, messages)
	for i := range m.facts {
		m.facts[i].at = m.corrected(m.facts[i].node, m.facts[i].raw)
	}
}

// placeSteps finds when clocks were set, by the holes in the stamps of all that a node wrote. A step forward leaves one that is as
// long: if there is but one, the step is there; what was written behind it need not wait for the next message to be moved. At a
// step back its node was silent for as long, whatever its stamps say: that is known to be so if it wrote nothing in all that
// time. Else a clock is set where its machine starts, or the longest hole is the likeliest place, and all times beside it stay as
// unsure as the step is large.
func (m *aligning) placeSteps() {
	if len(m.fit.Steps) == 0 {
		return
	}
	births := m.births()
	for i, s := range m.fit.Steps {
		shortest := s.JumpUS
		if !math.IsInf(s.BoundUS, 0) { // else it went as far at least
			shortest -= s.BoundUS
		}
		if !math.IsNaN(shortest) && (s.JumpUS < 0 || shortest >= text.MinGap) {
			n := m.timing.of[s.Node]
			m.placeStep(i, &m.cast.players[n], births[n], shortest)
		}
	}
}

// placeStep finds when a player's clock was set, by silences of a length at least, and by when its processes began.
func (c *clockSet) placeStep(step int, p *player, births []int64, shortest float64) {
	s := c.fit.Steps[step]
	var holes []text.Gap
	for _, g := range p.silences {
		if g.From >= s.After && g.To <= s.At+opens && float64(g.To-g.From) >= shortest {
			holes = append(holes, g)
		}
	}
	var born []int64
	for _, at := range births {
		if at > s.After && at <= s.At+opens && float64(at-p.lastLineBefore(at)) >= shortest {
			born = append(born, at)
		}
	}
	switch {
	case len(holes) == 1 && (s.JumpUS > 0 || holes[0].From == s.After && holes[0].To >= s.At):
		c.fit.Narrow(step, holes[0].From, holes[0].To)
	case len(born) == 1:
		c.fit.Place(step, born[0])
	case len(holes) > 0 && s.JumpUS < 0:
		c.fit.Place(step, slices.MaxFunc(holes, func(a, b text.Gap) int { return cmp.Compare(a.To-a.From, b.To-b.From) }).To)
	}
}

// births returns the first stamps of each node's processes, of those that say that they start.
func (m *aligning) births() [][]int64 {
	all, boots, begun := make([][]int64, len(m.cast.players)), make([]int64, len(m.cast.players)), map[place]bool{}
	for i := range m.facts {
		f := &m.facts[i]
		switch {
		case f.says(text.Boot) && f.raw-boots[f.node] >= bootsFor:
			boots[f.node] = f.raw
		case f.says(text.Start):
			at, in := f.raw, place{f.node, int(f.ref.log)}
			if first, ok := m.cast.players[f.node].opens[in.log]; ok && !begun[in] && at-first < bannerAfter {
				at = first
			} else if at-boots[f.node] < bootsFor {
				at = boots[f.node]
			}
			all[f.node], boots[f.node], begun[in] = append(all[f.node], at), 0, true
		}
	}
	return all
}

// wish is a request for a table, as its masters and tablet servers know it.
type wish struct {
	cluster int
	table   string
}

// makes returns of which table a tablet server's line makes a tablet, and that table's identity.
func (m *aligning) makes(f *fact) (w wish, id string, ok bool) {
	if f.st == nil || f.what != text.Note {
		return wish{}, "", false
	}
	_, rest, ok := strings.Cut(f.st.Text, "creates a tablet (DEFAULT_TABLE table=")
	table, rest, _ := strings.Cut(rest, " [id=")
	id, _, _ = strings.Cut(rest, "]")
	return wish{m.cast.players[f.node].cluster, table}, id, ok
}

// told returns what Kudu's masters and tablet servers show of one another's clocks: a tablet is made after a master was
// asked for its table, and a leader's election is reported to a master after it. A table that was asked for or made more than
// once shows nothing: the first request may be missing.
func (m *aligning) told() (all []clock.Edge) {
	elected, made := map[claim]int64{}, map[replica]bool{}
	asked, tables := map[wish][]*fact{}, map[wish]map[string]bool{}
	for i := range m.facts {
		f := &m.facts[i]
		if f.st == nil {
			continue
		}
		c := claim{f.node, f.st.Group, f.st.Term}
		if _, ok := elected[c]; f.what == text.RoleIs && f.st.Now && f.st.Role == trace.Leader && !ok {
			elected[c] = f.raw
		}
		if table, ok := strings.CutPrefix(f.st.Text, "create "); ok && f.what == text.Catalog {
			w := wish{m.cast.players[f.node].cluster, table}
			asked[w] = append(asked[w], f)
		}
		if w, id, ok := m.makes(f); ok {
			if tables[w] == nil {
				tables[w] = map[string]bool{}
			}
			tables[w][id] = true
		}
	}
	for i := range m.facts {
		f := &m.facts[i]
		w, _, ok := m.makes(f)
		if !ok || len(asked[w]) != 1 || len(tables[w]) != 1 {
			continue
		}
		if r, by := (replica{f.node, f.st.Group}), asked[w][0]; !made[r] && by.node != f.node {
			made[r] = true
			all = append(all, clock.Edge{From: m.clock(by.node, by.raw), To: m.clock(f.node, f.raw), Sent: by.raw, Received: f.raw})
		}
	}
	return append(all, m.reported(elected)...)
}

// reported returns the pairs of a tablet leader's election and a master's first line that says it was reported.
func (m *aligning) reported(elected map[claim]int64) (all []clock.Edge) {
	type report struct {
		claim
		master int
	}
	seen := map[report]int{}
	for i, l := range m.cast.logs {
		for k := range l.statements {
			st := &l.statements[k]
			if !st.Told || st.Kind != text.LeaderIs || st.Peer == "" || st.Term == 0 {
				continue
			}
			by := *st
			by.Told, by.Node = false, ""
			master, known := m.cast.index[m.cast.owners(i, &by)]
			leader, ok := m.cast.index[st.Peer]
			r := report{claim{leader, st.Group, st.Term}, master}
			at, was := elected[r.claim]
			if !known || !ok || !was || master == leader {
				continue
			}
			if k, ok := seen[r]; ok {
				all[k].Received = min(all[k].Received, st.At)
				continue
			}
			seen[r] = len(all)
			all = append(all, clock.Edge{From: m.clock(leader, at), To: m.clock(master, st.At), Sent: at, Received: st.At})
		}
	}
	return all
}

// resolution is the unit of the coarsest stamps, in microseconds: Cassandra's are cut to milliseconds.
func (c *clockSet) resolution() int64 {
	for _, l := range c.cast.logs {
		if l.dialect != nil && !l.sink.Exact && len(l.statements) > 0 {
			return 1000
		}
	}
	return 1
}

// trustworthy returns for each component of the fit whether its clocks contradict no message as they stand: then there is
// no reason to change them.
func (c *clockSet) trustworthy(messages []clock.Edge) map[int]bool {
	ok := map[int]bool{}
	for _, l := range c.fit.Lines {
		ok[l.Component] = true
	}
	for i, e := range messages {
		if e.Received < e.Sent && !slices.Contains(c.fit.Suspects, i) {
			ok[c.fit.Lines[e.From].Component] = false
		}
	}
	return ok
}

// corrected turns a stamp of a node into the time of the reference.
func (c *clockSet) corrected(node int, raw int64) int64 {
	r := c.clock(node, raw)
	if c.left || r >= len(c.fit.Lines) || c.trusted[c.fit.Lines[r].Component] {
		return raw
	}
	return c.fit.Correct(r, raw)
}

// halfWidth returns how far off the corrected time of a stamp may be: 0 where nothing was corrected, or nothing binds the
// node's clock to others. It is false for a clock that was set, and that nothing binds to what it showed before.
func (c *clockSet) halfWidth(node int, raw int64) (off int64, known bool) {
	r := c.clock(node, raw)
	b := c.fit.Bound(r, raw)
	switch bound := !math.IsInf(b, 0) && !math.IsNaN(b); {
	case !bound:
		return 0, len(c.timing.steps[node]) == 0
	case c.trusted[c.fit.Lines[r].Component]:
		return 0, true
	}
	return int64(math.Ceil(b)), true
}

// repair moves what still comes before its cause just behind it, with what its node wrote next.
func (m *aligning) repair(all []edge) {
	slices.SortStableFunc(all, func(a, b edge) int { return cmp.Compare(m.facts[a.before].at, m.facts[b.before].at) })
	byNode := make([][]int, len(m.cast.players))
	place := make([]int, len(m.facts))
	for i := range m.facts {
		n := m.facts[i].node
		place[i] = len(byNode[n])
		byNode[n] = append(byNode[n], i)
	}
	for _, e := range all {
		at := m.facts[e.before].at + 1 - e.slack
		late := &m.facts[e.after]
		if late.at >= at || at-late.at > 1_000_000 { // a wrong match is no reason to move a line by a second
			continue
		}
		for _, i := range byNode[late.node][place[e.after]:] {
			if m.facts[i].at >= at {
				break
			}
			m.facts[i].at, m.facts[i].prov = at, trace.Repaired
		}
	}
}

// clockSet is what is known of the nodes' clocks: how to correct a stamp, and how sure the result is.
type clockSet struct {
	cast     *cast
	timing   *timing
	fit      clock.Fit
	trusted  map[int]bool // components of fit whose clocks need no correction
	left     bool         // the clocks are judged, and left as they stand
	doubtful []doubt      // lines that the clocks could not explain
	blurs    map[instant]int64
}

// aligning is the estimation of the clocks.
type aligning struct {
	*clockSet
	facts []fact
}

// alignClocks estimates the clocks from matched messages. It corrects the times of the facts unless they are to stay raw, sorts
// them by these, and measures the nodes' silences anew.
func alignClocks(nodes *cast, facts []fact, raw bool) *clockSet {
	a := aligning{&clockSet{cast: nodes, timing: newTiming(nodes, nodes.logs)}, facts}
	a.fitClocks(raw)
	a.blur()
	a.remeasure()
	return a.clockSet
}
