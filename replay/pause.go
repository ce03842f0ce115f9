package replay

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// pause is a time in which a process stood still. No line tells of it but those written after it or by others.
type pause struct {
	node               int
	from, to           int64 // corrected, microseconds since 1970
	fromBound, toBound int64 // half-widths
	unbound            bool  // they do not hold: its clock was set meanwhile, and by how much nothing bounds
	evidence           string
	whole              bool // all of its cluster stood still
	alone              bool // no other member of its cluster has a log
	witnesses          int
	refs               []ref
	first, last        int64  // raw: the silence
	doubtful           bool   // there is another explanation
	least              bool   // it began then at the latest, and perhaps long before
	unread, patience   int64  // see held
	killed             bool   // it ended with the process
	otherwise          string // what else explains the silence of a leader of Kudu
}

// localPause is how Cassandra's failure detector names what it states.
const localPause = "local pause"

const (
	// shortestPause is what a silence must last to be looked at.
	shortestPause = 1_000_000
	// shortestLate is the shortest delay that proves a pause: 0.73 s was recorded in a process that was never stopped, and
	// a pause of 1 s shows as 0.85 s or so.
	shortestLate = 850_000
	// gossips is how long a round of gossip takes, at most.
	gossips = 1_100_000
	// gcTold is how long after a collection of garbage Cassandra writes of it, at most: 0.33 s was recorded.
	gcTold = 400_000
	// overstates is how much too long a stated pause may be: by the round in which nobody was looked at before it, and by one
	// more where that round was skipped because the node was busy.
	overstates = 2 * gossips
	// wakes is how long after a resume the lines come that tell of it: 0.6 to 40 ms were recorded.
	wakes = 100_000
	// jumble is how far out of order the lines of threads are that wake together.
	jumble = 10_000
	// maxAllowed is the longest time between two heartbeats that is believed.
	maxAllowed = 60_000_000
	// startsFor is how long a process takes to start, at most: until then it is no wonder that its failure detector was not asked.
	startsFor = 60_000_000
	// tries is how long senders go on trying to reach a node.
	tries = 30_000_000
	// detects is when Kudu's followers notice that their leader is gone: 1.5 s after its last update, by default.
	detects = 1_500_000
	// updates is how often Kudu's leaders call their followers at least.
	updates = 500_000
)

// pausing is the search for pauses.
type pausing struct {
	*clockSet
	cast  *cast
	facts []fact

	byNode   [][]int             // facts of each node, and
	about    [][]int             // of others about it, in order
	starts   [][]int64           // of each node's processes by their first stamps, in order
	lost     [][]reign           // of each node those that ended, by their ends
	rose     [][]int64           // when each node began to lead anything, in order
	left     map[seat][]int64    // when it stepped down in a group, in order
	thrones  map[throne][]reign  // of each group, by their beginnings
	calls    [][]reading         // for the votes of each node
	sent     [][]int64           // when those were sent, in order
	unsent   [][]int64           // when others could not connect to call, in order
	granted  map[throne][]int64  // when votes were granted, of each group
	found    [][]pause           // of each node
	timeouts []int64             // for elections, by cluster, 0 where no member gives it
	beats    []int64             // between heartbeats, likewise
	learners []bool              // whether there are members without a vote, by cluster
	logged   [][]int             // the members that have logs, by cluster
	late     [][]int             // facts in which a leader is later with its heartbeats than streams wait, by cluster
	cut      [][]int             // facts in which a stream timed out, by cluster
	missing  [][]int             // facts in which a leader of Kudu is missed, by cluster
	stuck    [][]int             // facts in which something took long that takes no time, by cluster
	stood    map[stander][]int64 // when, in order
	deaths   map[instant]int64   // by the last line of a killed process: when its connections ended
}

// standstills finds the pauses that there is evidence for: a silence of all of a node's threads, which the node itself
// explains afterwards, or which others noticed and from which a leader woke to find another in its place. Silences that
// nothing explains are left to the players.
func (p *pausing) standstills() (all []pause) {
	silences := p.silences()
	for range 2 { // that others slept explains what the first time is not explained
		for n := range silences {
			silences[n] = slices.DeleteFunc(silences[n], func(g text.Gap) bool {
				found, ok := p.judge(n, g)
				if ok {
					p.found[n] = append(p.found[n], found)
				}
				return ok
			})
		}
	}
	for n := range silences {
		all = append(append(all, p.found[n]...), p.untilKilled(n)...)
		p.findEnd(n)
		for _, g := range silences[n] {
			if !p.cutOff(n, p.corrected(n, g.From), p.corrected(n, g.To)) {
				p.cast.players[n].unexplained = append(p.cast.players[n].unexplained, g)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b pause) int { return cmp.Compare(a.from, b.from) })
	return all
}

func newPausing(nodes *cast, clocks *clockSet, facts []fact, calls [][]reading) *pausing {
	n := len(nodes.players)
	p := &pausing{cast: nodes, clockSet: clocks, facts: facts, calls: calls, logged: nodes.logged(), timeouts: make([]int64, n), beats: make([]int64, n),
		learners: make([]bool, n), found: make([][]pause, n),
		byNode: make([][]int, n), about: make([][]int, n), sent: make([][]int64, n), unsent: make([][]int64, n),
		late: make([][]int, n), cut: make([][]int, n), missing: make([][]int, n), stuck: make([][]int, n),
		granted: map[throne][]int64{}, stood: map[stander][]int64{}, deaths: map[instant]int64{}}
	p.lead(reigns(facts))
	for n := range calls {
		for _, r := range calls[n] {
			if r.unsent {
				p.unsent[n] = append(p.unsent[n], r.sent)
			} else {
				p.sent[n] = append(p.sent[n], r.sent)
			}
		}
		slices.Sort(p.sent[n])
		slices.Sort(p.unsent[n])
	}
	p.index()
	return p
}

// index keeps the facts so that they are found by whom they are about.
func (p *pausing) index() {
	for i := range p.facts {
		f := &p.facts[i]
		if f.st == nil {
			continue
		}
		p.byNode[f.node] = append(p.byNode[f.node], i)
		if cluster := p.cast.players[f.node].cluster; f.what == text.Start && f.st.Length > 0 {
			p.timeouts[cluster], p.beats[cluster] = max(p.timeouts[cluster], f.st.Length), int64(min(f.st.Index, maxAllowed))
		}
		switch cluster := p.cast.players[f.node].cluster; {
		case f.what == text.Late && f.st.Length > streamTimeout:
			p.late[cluster] = append(p.late[cluster], i)
		case f.timedOut():
			p.cut[cluster] = append(p.cut[cluster], i)
		case f.what == text.Votes && f.st.Won:
			t := p.throne(f.node, f.st.Group)
			p.granted[t] = append(p.granted[t], f.at)
		case f.what == text.Members && len(f.st.No) > 0:
			p.learners[cluster] = true
		case f.what == text.Stuck:
			p.stuck[cluster] = append(p.stuck[cluster], i)
		case f.what == text.Stands:
			s := stander{f.node, f.st.Group, f.st.Pre}
			p.stood[s] = append(p.stood[s], f.at)
			if f.peer != none && f.st.Pre && p.cast.players[f.node].kind != trace.Member {
				p.missing[cluster] = append(p.missing[cluster], i)
			}
		}
		if f.peer != none && f.peer != f.node {
			p.about[f.peer] = append(p.about[f.peer], i)
		}
	}
}

// silences returns those of each node that may be pauses.
func (p *pausing) silences() [][]text.Gap {
	all := make([][]text.Gap, len(p.cast.players))
	for n := range all {
		silences := p.cast.players[n].silences
		if g, ok := p.before(n); ok {
			silences = append([]text.Gap{g}, silences...)
		}
		for _, g := range silences {
			if p.corrected(n, g.To)-p.corrected(n, g.From) >= shortestPause && !p.started(n, g) {
				all[n] = append(all[n], g)
			}
		}
	}
	return all
}

// lead keeps who led, and when processes started, so that they are found by time.
func (p *pausing) lead(all []reign) {
	n := len(p.cast.players)
	p.starts, p.lost, p.rose, p.thrones = make([][]int64, n), make([][]reign, n), make([][]int64, n), map[throne][]reign{}
	p.left = map[seat][]int64{}
	for i := range n {
		for _, l := range p.cast.players[i].lives {
			if l.started {
				p.starts[i] = append(p.starts[i], l.from)
			}
		}
		slices.Sort(p.starts[i])
	}
	for _, r := range all {
		p.rose[r.node] = append(p.rose[r.node], r.from)
		t := p.throne(r.node, r.group)
		p.thrones[t] = append(p.thrones[t], r)
		if r.ended {
			p.lost[r.node] = append(p.lost[r.node], r)
		}
	}
	for i := range n {
		slices.Sort(p.rose[i])
		slices.SortFunc(p.lost[i], func(a, b reign) int { return cmp.Compare(a.to, b.to) })
		for _, r := range p.lost[i] {
			if r.own && r.crash == 0 {
				p.left[seat{i, r.group}] = append(p.left[seat{i, r.group}], r.to)
			}
		}
	}
}

// throne returns the group that a node names: other clusters may have one of the same name.
func (p *pausing) throne(n int, group string) throne { return throne{p.cast.players[n].cluster, group} }

// since returns those of some facts, in the order of time, that lie behind a moment.
func (p *pausing) since(facts []int, at int64) []int {
	n, _ := slices.BinarySearchFunc(facts, at+1, func(i int, at int64) int { return cmp.Compare(p.facts[i].at, at) })
	return facts[n:]
}

// before returns the silence before the first line of a node that begins by stating a pause, or that others had known to lead: what
// came before is not in the log, as in a ticket that quotes a few lines, or when older files are gone. Who began to lead was awake, and
// so was whoever others heard of.
func (p *pausing) before(n int) (text.Gap, bool) {
	first := p.cast.players[n].first
	woke := p.corrected(n, first)
	for _, i := range p.since(p.byNode[n], woke-1) {
		if f := &p.facts[i]; f.raw > first+wakes {
			break
		} else if f.says(text.Paused) {
			return text.Gap{From: first - f.st.Length, To: first}, true
		}
	}
	last, _ := slices.BinarySearch(p.rose[n], woke)
	if !p.cast.players[n].spoken || last == 0 {
		return text.Gap{}, false
	}
	awake := p.rose[n][last-1] - 2*detects
	for _, i := range p.since(p.about[n], awake) {
		if f := &p.facts[i]; f.at >= woke-wakes {
			break
		} else if p.ran(f) {
			awake = f.at
		}
	}
	return text.Gap{From: first - (woke - awake), To: first}, true
}

// ran reports whether a line shows that its peer ran when it was written. Who had just been silent may read what lay since before; but a
// leader that is refused is back.
func (p *pausing) ran(f *fact) bool {
	all := p.cast.players[f.node].silences
	i, _ := slices.BinarySearchFunc(all, f.raw-wakes, func(g text.Gap, at int64) int { return cmp.Compare(g.To, at) })
	return f.what == text.RefusesOld || cameFrom(f) && (i == len(all) || all[i].To > f.raw)
}

// started reports whether a silence ends because a process starts, or lies between that and its first part in raft: a member of etcd asks the
// others for the cluster's version before, and waits for up to 7 s. Since 3.6 it says before that which term it found, and hears of nobody yet.
func (p *pausing) started(n int, g text.Gap) bool {
	i, _ := slices.BinarySearch(p.starts[n], g.From+1)
	return i < len(p.starts[n]) && p.starts[n][i] <= g.To+wakes ||
		i > 0 && g.To-p.starts[n][i-1] < startsFor && (p.joinsBehind(n, g.To) || p.secluded(n, p.starts[n][i-1], g.To))
}

// secluded reports whether a member of etcd had no connection yet from the start of its process until a moment, both of its own clock.
func (p *pausing) secluded(n int, start, until int64) bool {
	if !p.cast.players[n].profile.PeerStreams {
		return false
	}
	for _, i := range p.since(p.byNode[n], p.corrected(n, start)-1) {
		if f := &p.facts[i]; f.raw >= until {
			break
		} else if f.peer != none && cameFrom(f) || f.st.Role == trace.Leader {
			return false
		}
	}
	return true
}

// joinsBehind reports whether a process begins to take part in the raft of etcd within a second behind a moment of its own clock.
func (p *pausing) joinsBehind(n int, raw int64) bool {
	if !p.absent(n, "", raw) {
		return false
	}
	for _, i := range p.since(p.byNode[n], p.corrected(n, raw)-1) {
		if f := &p.facts[i]; f.raw > raw+shortestPause {
			break
		} else if f.what == text.RoleIs && f.st.Group == "" {
			return true
		}
	}
	return false
}

func (p *pausing) judge(n int, g text.Gap) (pause, bool) {
	found := pause{node: n, first: g.From, last: g.To, toBound: wakes}
	lo, hi := p.corrected(n, g.From), p.corrected(n, g.To)
	found.to = p.seen(n, lo, hi)
	start := window{lo, hi, lo + (hi-lo)/2}
	p.woke(n, g, &found, &start)
	lo += p.blurs[instant{n, lo}] // from then on it was surely silent
	missed := p.witnesses(n, lo, hi, &found, &start)
	still := max(p.slept(n, lo, hi, missed, &found, &start), p.abandoned(n, lo, hi, &start), p.leased(n, lo, hi, &start))
	if f := p.thawed(n, lo, hi); f != nil && found.evidence != report.ByStatement {
		found.evidence, found.whole, found.doubtful, found.witnesses = report.ByLateness, true, false, 0
		found.refs = append(found.refs, f.ref)
		start.late(f, f.at-f.st.Length)
		start.lo, start.hi = max(lo, start.lo-wakes), start.hi+wakes // they fell asleep as they woke: not all at once
	}
	p.stirred(n, lo, hi, &found, &start)
	if found.evidence == "" && !p.proved(g, lo, missed, still, &found, &start) {
		return pause{}, false
	}
	if led := p.followed(n, lo, hi); found.evidence == report.BySilence && led > start.lo {
		start.lo, start.hi = led, max(start.hi, led)
		if hi-led < shortestPause {
			return pause{}, false
		}
	}
	found.doubtful = found.doubtful || found.otherwise != ""
	for _, r := range readFrom(p.calls[n], hi-jumble, hi+wakes) {
		if lo < r.sent && r.sent < hi-wakes { // it lay unread since
			start.hi = min(start.hi, r.sent)
		}
	}
	found.begins(start)
	return found, true
}

// proved reports whether what a node did not do in a silence, and what it read behind it, shows that it did not run.
func (p *pausing) proved(g text.Gap, lo, missed, still int64, found *pause, start *window) bool {
	n, hi := found.node, p.corrected(found.node, g.To)
	if p.cast.curt(n) { // who writes warnings only is silent for no reason
		return false
	}
	found.evidence = report.BySilence
	logged := g.From >= p.cast.players[n].first // else it may have missed others before, and its log begins later
	if logged && (p.hung(n, lo, hi, start) || p.mute(n, lo, hi, start)) {
		return true
	}
	unreached := some(p.unsent[n], lo-1, hi)
	switch {
	case still >= shortestLate, still > 0 && missed < hi, logged && missed <= hi-detects && p.overdue(n, lo, hi),
		logged && missed <= hi-complains && p.deposed(n, lo, hi):
		if still < 2*detects && p.troubled(n, max(lo, hi-startsFor), hi) {
			found.otherwise = "its network lost what was sent, as others were missed too"
		}
	case found.witnesses == 0 || p.called(n, lo, hi) && !p.ignoresWinner(n, lo, hi) || !p.deposed(n, lo, hi) || unreached && !p.calledAtOnce(n, hi):
		return false
	case unreached, p.missedBefore(n, n, lo-stormFor, lo+shortestPause): // it wrote since: it heard others and was not heard
		found.otherwise = "its network was cut off"
	}
	p.held(found, lo, hi, missed, still)
	return true
}

// begins has a pause begin within a window.
func (p *pause) begins(start window) {
	start.hi = max(start.lo, start.hi)
	p.from = max(start.lo, min(start.guess, start.hi))
	p.fromBound = max(p.from-start.lo, start.hi-p.from)
	p.least = p.from == start.hi && p.fromBound >= tooLate
}

// seen returns when a node was first seen to be awake again: by its own next line, or by others who refused what it sent.
func (p *pausing) seen(n int, lo, hi int64) int64 {
	for _, i := range p.since(p.about[n], max(lo, hi-1_000_000)) {
		f := &p.facts[i]
		if f.at >= hi {
			break
		}
		if f.what == text.RefusesOld {
			return f.at
		}
	}
	return hi
}

// window is where a pause began: from lo to hi, most likely at guess.
type window struct{ lo, hi, guess int64 }

// woke looks at what the node itself wrote when it woke.
func (p *pausing) woke(n int, g text.Gap, found *pause, start *window) {
	witnessed := sync.OnceValue(func() bool { return p.noticed(n, g) })
	lo, hi := p.corrected(n, g.From), p.corrected(n, g.To)
	for _, i := range p.since(p.byNode[n], hi-1) {
		f := &p.facts[i]
		if f.raw > g.To+2_000_000 {
			break
		}
		if f.raw < g.To || f.st.Length < shortestLate {
			continue
		}
		told := p.corrected(n, f.raw)
		began := told - f.st.Length // whatever time its clock was set to meanwhile
		// A stated pause is overstated by up to a round of gossip; one without the silence never was: Cassandra's failure
		// detector counts from the start of its process, and calls that a pause when it is first asked.
		overlap := min(hi, told) - max(lo, began)
		if f.what == text.Paused && gossipStood(p.facts, p.since(p.byNode[n], began-gossips), told) != "" {
			continue
		}
		doubtful := f.what == text.Paused && overlap < f.st.Length-overstates
		if doubtful && !f.mayBePause(overlap) || overlap < f.st.Length*8/10 && overlap < (hi-lo)*8/10 {
			continue
		}
		switch f.what {
		case text.Paused:
			found.evidence, found.doubtful = report.ByStatement, doubtful
			start.stated(f, began, doubtful)
		case text.Late: // it was due when the node slept already
			if witnessed() || p.cast.players[n].profile.TimersNeedNoDisk {
				found.evidence = cmp.Or(found.evidence, report.ByLateness)
			} else if alone := len(p.logged[p.cast.players[n].cluster]) == 1; f.wouldBeMissed() && (alone || p.frozen(n, began, hi)) {
				found.evidence, found.alone, found.whole = cmp.Or(found.evidence, report.ByLateness), alone, found.whole || p.allPatient(n, f)
				found.doubtful = !found.whole
			}
			start.late(f, began)
		case text.Stuck, text.SlowDisk: // it was under way when the node fell asleep
			if f.what == text.Stuck || witnessed() {
				found.evidence = cmp.Or(found.evidence, report.ByLateness)
			}
			start.lo = max(start.lo, began)
			if start.guess = start.lo; f.st.Text == text.Queued { // the node was awake as it took the call in
				start.hi = min(start.hi, began+wakes)
			}
		default:
			continue
		}
		found.refs = append(found.refs, f.ref)
	}
	if f := p.brief(n, g); f != nil && len(found.refs) == 0 {
		start.late(f, p.corrected(n, f.raw)-f.st.Length)
	}
}

// stated narrows a window by a pause that a node states, which began at a moment by its count.
func (w *window) stated(f *fact, began int64, doubtful bool) {
	switch w.guess = w.lo; {
	case doubtful: // it may have begun at any time of the silence
	case f.st.Text != localPause: // a collection of garbage, whose length is exact, and which is told somewhat later
		w.lo, w.hi, w.guess = max(w.lo, began-gcTold), max(w.lo, began), began
	default:
		w.lo = max(w.lo, began)
		if w.hi = min(w.hi, began+gossips); w.hi < w.lo {
			w.hi = began + overstates
		}
		w.guess = w.lo + (w.hi-w.lo)/2
	}
}

// brief returns the longest delay that a node states when it wakes, of those that are too short to prove a pause. If there was one it
// tells when that began.
func (p *pausing) brief(n int, g text.Gap) (longest *fact) {
	for _, i := range p.since(p.byNode[n], p.corrected(n, g.To)-1) {
		f := &p.facts[i]
		if f.raw > g.To+wakes {
			break
		}
		if f.what == text.Late && text.MinGap <= f.st.Length && f.st.Length < shortestLate && (longest == nil || f.st.Length > longest.st.Length) {
			longest = f
		}
	}
	return longest
}

// late narrows a window by what was due at a moment at which its node slept already, and had been done once before.
func (w *window) late(f *fact, due int64) {
	if f.st.Index > 0 {
		w.lo = max(w.lo, due-int64(min(f.st.Index, maxAllowed)))
	}
	w.hi = min(w.hi, due)
	w.guess = w.hi
}

// gossipStood says what a Cassandra node did while its gossip stood still, of which its failure detector knows as little as of a
// pause; empty if none of its facts up to a moment shows anything.
func gossipStood(facts []fact, own []int, until int64) string {
	for _, i := range own {
		f := &facts[i]
		switch {
		case f.at > until:
			return ""
		case f.ofGossip(gossipStarted):
			return "an operator had stopped its gossip"
		case f.what == text.Note && strings.HasPrefix(f.st.Text, "Assassinating "):
			return "it was removing a node by force, which holds up its gossip"
		}
	}
	return ""
}

// mayBePause reports whether a node that counts a pause from before its silence may have stood still in it all the same: one
// that is alone in its ring has nothing to write, and nobody to ask its failure detector about until the next one joins. In a
// recording of DSE a node says so after 49 minutes of silence.
func (f *fact) mayBePause(silent int64) bool {
	return f.st.Text == localPause && silent >= startsFor && silent >= f.st.Length*9/10
}

// stillness makes facts of pauses, each with how exactly its moment is known.
func stillness(all []pause) (inferred []fact) {
	for _, p := range all {
		inferred = append(inferred, fact{at: p.from, raw: p.from, node: p.node, peer: none, infer: trace.Pause, prov: trace.Inferred, ref: ref{-1, 0},
			unstated: &unstated{words: p.began()}})
		if !p.killed {
			inferred = append(inferred, fact{at: max(p.to-1, p.from), raw: p.to - 1, node: p.node, peer: none, infer: trace.Resume, prov: trace.Inferred,
				ref: ref{-1, 0}, unstated: &unstated{words: p.within(p.toBound)}})
		}
	}
	return inferred
}

// began writes how exactly a pause's beginning is known, and whether it was one.
func (p *pause) began() string {
	exact := p.within(p.fromBound)
	if exact != "" && (p.least || p.to-p.from < p.fromBound) { // and not behind its end
		exact = "begun up to " + span(0, p.fromBound) + " earlier"
	}
	if p.doubtful {
		exact = strings.TrimSuffix(trace.Doubtful+", "+exact, ", ")
	}
	return exact
}

// within writes how exactly a moment of a pause is known.
func (p *pause) within(bound int64) string {
	if p.unbound {
		return ""
	}
	return within(bound)
}
