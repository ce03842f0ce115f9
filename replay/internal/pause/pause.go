// Package pause is the seventh stage of an import. It decides which silences of a node were pauses, from what the node wrote on
// waking, what others missed, and what it failed to do.
package pause

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"tabletop/engine/trace"
	"tabletop/replay/internal/align"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/election"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Pause is a time in which a process stood still. No line tells of it but those written after it or by others.
type Pause struct {
	Node               roster.NodeIndex
	From, To           corrected.Time // corrected, microseconds since 1970
	FromBound, ToBound int64          // half-widths
	Unbound            bool           // they do not hold: its clock was set meanwhile, and by how much nothing bounds
	Evidence           string
	Whole              bool // all of its cluster stood still
	Alone              bool // no other member of its cluster has a log
	Witnesses          int
	Refs               []logfile.Ref
	first, last        int64  // raw: the silence
	Doubtful           bool   // there is another explanation
	Least              bool   // it began then at the latest, and perhaps long before
	Unread, Patience   int64  // see held
	Startup            bool   // it may as well be the time that its process took to start
	Garbage            bool   // a garbage collection is stated for it
	Killed             bool   // it ended with the process
	Otherwise          string // what else explains the silence of a leader of Kudu
}

// detector is the search for pauses.
type detector struct {
	*align.Clocks
	roster   *roster.Roster
	facts    []timeline.Fact
	evidence *evidence.Record

	byNode      []series                                    // facts of each node, and
	about       []series                                    // of others about it, in order
	starts      [][]int64                                   // of each node's processes by their first stamps, in order
	lost        [][]election.Leadership                     // of each node those that ended, by their ends
	rose        [][]corrected.Time                          // when each node began to lead anything, in order
	left        map[replicaKey][]corrected.Time             // when it stepped down in a group, in order
	leaderships map[election.GroupKey][]election.Leadership // of each group, by their beginnings
	calls       [][]election.VoteRead                       // for the votes of each node
	callAt      []numeric.Finger                            // into those
	sent        [][]corrected.Time                          // when those were sent, in order
	unsent      [][]corrected.Time                          // when others could not connect to call, in order
	granted     map[election.GroupKey][]corrected.Time      // when votes were granted, of each group
	found       [][]Pause                                   // of each node
	timeouts    []int64                                     // for elections, by cluster, 0 where no member gives it
	beats       []int64                                     // between heartbeats, likewise
	hasRoles    []bool                                      // whether a node's log has lines of its roles: one that was filtered would not show a campaign either
	learners    []bool                                      // whether there are members without a vote, by cluster
	logged      [][]roster.NodeIndex                        // the members that have logs, by cluster
	late        []series                                    // facts in which a leader is later with its heartbeats than streams wait, by cluster
	cut         []series                                    // facts in which a stream timed out, by cluster
	missing     []series                                    // facts in which a leader of Kudu is missed, by cluster
	stuck       []series                                    // facts in which something took long that takes no time, by cluster
	events      []series                                    // facts other than slow requests, by cluster
	stood       map[candidateKey][]corrected.Time           // when, in order
	deaths      map[timeline.Stamp]corrected.Time           // by the last line of a killed process: when its connections ended
}

// search finds the pauses that there is evidence for: a silence of all of a node's threads, which the node itself
// explains afterwards, or which others noticed and from which a leader woke to find another in its place. Silences that
// nothing explains are left to the nodes.
func (p *detector) search() (all []Pause) {
	silences := p.silences()
	for _, again := range []bool{false, true} { // that others slept explains a late call that the first time is not explained
		for n := range roster.ByNode(silences) {
			silences[n] = slices.DeleteFunc(silences[n], func(g text.Gap) bool {
				if p.uneventful(n, g) || again && !p.readsLate(n, p.Corrected(n, g.To)) {
					return false
				}
				found, ok := p.judge(n, g)
				if ok {
					p.found[n] = append(p.found[n], found)
				}
				return ok
			})
		}
	}
	p.shareWholePauses()
	for n := range roster.ByNode(silences) {
		all = append(append(all, p.found[n]...), p.untilKilled(n)...)
		p.findEnd(n)
		for _, g := range silences[n] {
			if !p.cutOff(n, p.Corrected(n, g.From), p.Corrected(n, g.To)) {
				p.roster.Nodes[n].Unexplained = append(p.roster.Nodes[n].Unexplained, g)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b Pause) int { return cmp.Compare(a.From, b.From) })
	return all
}

func newDetector(ro *roster.Roster, clocks *align.Clocks, facts []timeline.Fact, calls [][]election.VoteRead) *detector {
	n := len(ro.Nodes)
	p := &detector{roster: ro, Clocks: clocks, facts: facts, calls: calls, callAt: make([]numeric.Finger, n), logged: loggedNodes(ro), timeouts: make([]int64, n), beats: make([]int64, n),
		learners: make([]bool, n), hasRoles: make([]bool, n), found: make([][]Pause, n),
		byNode: make([]series, n), about: make([]series, n), sent: make([][]corrected.Time, n), unsent: make([][]corrected.Time, n),
		late: make([]series, n), cut: make([]series, n), missing: make([]series, n), stuck: make([]series, n), events: make([]series, n),
		granted: map[election.GroupKey][]corrected.Time{}, stood: map[candidateKey][]corrected.Time{}, deaths: map[timeline.Stamp]corrected.Time{}}
	p.lead(election.Leaderships(facts))
	for n := range calls {
		for _, r := range calls[n] {
			if r.Unsent {
				p.unsent[n] = append(p.unsent[n], r.Sent)
			} else {
				p.sent[n] = append(p.sent[n], r.Sent)
			}
		}
		slices.Sort(p.sent[n])
		slices.Sort(p.unsent[n])
	}
	p.index()
	return p
}

// index keeps the facts so that they are found by whom they are about.
func (p *detector) index() {
	for i := range p.facts {
		f := &p.facts[i]
		if f.Statement == nil {
			continue
		}
		if p.byNode[f.Node].add(i, f); f.Kind != text.Slow {
			p.events[p.roster.Nodes[f.Node].Cluster].add(i, f)
		}
		p.hasRoles[f.Node] = p.hasRoles[f.Node] || f.Says(text.RoleIs)
		if cluster := p.roster.Nodes[f.Node].Cluster; f.Kind == text.Start && f.Statement.Length > 0 {
			p.timeouts[cluster], p.beats[cluster] = max(p.timeouts[cluster], f.Statement.Length), int64(min(f.Statement.Index, threshold.MaxHeartbeatInterval))
		}
		switch cluster := p.roster.Nodes[f.Node].Cluster; {
		case f.Kind == text.Late && f.Statement.Length > p.roster.Timeouts(f.Node).Stream:
			p.late[cluster].add(i, f)
		case streamTimedOut(f):
			p.cut[cluster].add(i, f)
		case f.Kind == text.Votes && f.Statement.Won:
			t := p.groupKey(f.Node, f.Statement.Group)
			p.granted[t] = append(p.granted[t], f.At)
		case f.Kind == text.Members && len(f.Statement.No) > 0:
			p.learners[cluster] = true
		case f.Kind == text.Stuck:
			p.stuck[cluster].add(i, f)
		case f.Kind == text.Stands:
			s := candidateKey{f.Node, f.Statement.Group, f.Statement.Pre}
			p.stood[s] = append(p.stood[s], f.At)
			if f.Peer != roster.None && f.Statement.Pre && p.roster.Nodes[f.Node].Profile.NamesLostLeader {
				p.missing[cluster].add(i, f)
			}
		}
		if f.Peer != roster.None && f.Peer != f.Node {
			p.about[f.Peer].add(i, f)
		}
	}
}

// silences returns those of each node that may be pauses.
func (p *detector) silences() [][]text.Gap {
	all := make([][]text.Gap, len(p.roster.Nodes))
	for n := range roster.ByNode(all) {
		silences, opens := p.roster.Nodes[n].Silences, p.laterProcesses(n)
		if g, ok := p.before(n); ok {
			silences = append([]text.Gap{g}, silences...)
		}
		for _, g := range silences {
			if p.Corrected(n, g.To).Sub(p.Corrected(n, g.From)) >= threshold.ShortestPause && !p.started(n, g) && !opens[g.To] {
				all[n] = append(all[n], g)
			}
		}
	}
	return all
}

// lead keeps who led, and when processes started, so that they are found by time.
func (p *detector) lead(all []election.Leadership) {
	n := len(p.roster.Nodes)
	p.starts, p.lost, p.rose, p.leaderships = make([][]int64, n), make([][]election.Leadership, n), make([][]corrected.Time, n), map[election.GroupKey][]election.Leadership{}
	p.left = map[replicaKey][]corrected.Time{}
	for i := range roster.ByNode(p.roster.Nodes) {
		for _, l := range p.roster.Nodes[i].Incarnations {
			if l.Started {
				p.starts[i] = append(p.starts[i], l.From)
			}
		}
		slices.Sort(p.starts[i])
	}
	for _, r := range all {
		p.rose[r.Node] = append(p.rose[r.Node], r.From)
		t := p.groupKey(r.Node, r.Group)
		p.leaderships[t] = append(p.leaderships[t], r)
		if r.Ended {
			p.lost[r.Node] = append(p.lost[r.Node], r)
		}
	}
	for i := range roster.ByNode(p.roster.Nodes) {
		slices.Sort(p.rose[i])
		slices.SortFunc(p.lost[i], func(a, b election.Leadership) int { return cmp.Compare(a.To, b.To) })
		for _, r := range p.lost[i] {
			if r.Own && r.Crash == 0 {
				p.left[replicaKey{i, r.Group}] = append(p.left[replicaKey{i, r.Group}], r.To)
			}
		}
	}
}

// groupKey returns the group that a node names: other clusters may have one of the same name.
func (p *detector) groupKey(n roster.NodeIndex, group string) election.GroupKey {
	return election.GroupKey{Cluster: p.roster.Nodes[n].Cluster, Group: group}
}

// before returns the silence before the first line of a node that begins by stating a pause, or that others had known to lead: what
// came before is not in the log, as in a ticket that quotes a few lines, or when older files are gone. Who began to lead was awake, and
// so was whoever others heard of.
func (p *detector) before(n roster.NodeIndex) (text.Gap, bool) {
	first := p.roster.Nodes[n].First
	woke := p.Corrected(n, first)
	for _, i := range p.byNode[n].since(woke - 1) {
		if f := &p.facts[i]; f.Raw > first+threshold.WakeWindow {
			break
		} else if f.Says(text.Paused) {
			return text.Gap{From: first - f.Statement.Length, To: first}, true
		}
	}
	last, _ := slices.BinarySearch(p.rose[n], woke)
	if !p.roster.Nodes[n].HasLines || last == 0 {
		return text.Gap{}, false
	}
	awake := p.rose[n][last-1].Add(-2 * p.roster.Timeouts(n).LeaderFailure)
	for _, i := range p.about[n].since(awake) {
		if f := &p.facts[i]; f.At >= woke-threshold.WakeWindow {
			break
		} else if p.ran(f) {
			awake = f.At
		}
	}
	return text.Gap{From: first - woke.Sub(awake), To: first}, true
}

// ran reports whether a line shows that its peer ran when it was written. Who had just been silent may read what lay since before; but a
// leader that is refused is back.
func (p *detector) ran(f *timeline.Fact) bool {
	all := p.roster.Nodes[f.Node].Silences
	i, _ := slices.BinarySearchFunc(all, f.Raw-threshold.WakeWindow, func(g text.Gap, at int64) int { return cmp.Compare(g.To, at) })
	return f.Kind == text.RefusesOld || timeline.ShowsPeerRan(f) && (i == len(all) || all[i].To > f.Raw)
}

// started reports whether a silence ends because a process starts, or lies between that and its first part in raft: a member of etcd asks the
// others for the cluster's version before, and waits for up to 7 s. Since 3.6 it says before that which term it found, and hears of nobody yet.
func (p *detector) started(n roster.NodeIndex, g text.Gap) bool {
	i, _ := slices.BinarySearch(p.starts[n], g.From+1)
	return i < len(p.starts[n]) && p.starts[n][i] <= g.To+threshold.WakeWindow ||
		i > 0 && g.To-p.starts[n][i-1] < threshold.StartupTime && (p.joinsBehind(n, g.To) || p.unconnected(n, p.starts[n][i-1], g.To))
}

// unconnected reports whether a member of etcd had no connection yet from the start of its process until a moment, both of its own clock.
func (p *detector) unconnected(n roster.NodeIndex, start, until int64) bool {
	if !p.roster.Nodes[n].Profile.PeerStreams {
		return false
	}
	for _, i := range p.byNode[n].since(p.Corrected(n, start) - 1) {
		if f := &p.facts[i]; f.Raw >= until {
			break
		} else if f.Peer != roster.None && timeline.ShowsPeerRan(f) || f.Statement.Role == trace.Leader {
			return false
		}
	}
	return true
}

// joinsBehind reports whether a process begins to take part in the raft of etcd within a second behind a moment of its own clock.
func (p *detector) joinsBehind(n roster.NodeIndex, raw int64) bool {
	if !p.absent(n, "", raw) {
		return false
	}
	for _, i := range p.byNode[n].since(p.Corrected(n, raw) - 1) {
		if f := &p.facts[i]; f.Raw > raw+threshold.ShortestPause {
			break
		} else if f.Kind == text.RoleIs && f.Statement.Group == "" {
			return true
		}
	}
	return false
}

func (p *detector) judge(n roster.NodeIndex, g text.Gap) (Pause, bool) {
	found := Pause{Node: n, first: g.From, last: g.To, ToBound: threshold.WakeWindow}
	lo, hi := p.Corrected(n, g.From), p.Corrected(n, g.To)
	found.To = p.seen(n, lo, hi)
	start := window{lo, hi, lo.Add(hi.Sub(lo) / 2)}
	p.woke(n, g, &found, &start)
	lo = lo.Add(p.Resolutions[timeline.Instant{Node: n, At: lo}]) // from then on it was surely silent
	missed := p.witnesses(n, lo, hi, &found, &start)
	still := max(p.slept(n, lo, hi, missed, &found, &start), p.abandoned(n, lo, hi, &start), p.leased(n, lo, hi, &start))
	if f := p.clusterResumed(n, lo, hi); f != nil && found.Evidence != report.ByStatement {
		found.Evidence, found.Whole, found.Doubtful, found.Witnesses = report.ByLateness, true, false, 0
		found.Refs = append(found.Refs, f.Ref)
		start.late(f, f.At.Add(-f.Statement.Length))
		start.lo, start.hi = max(lo, start.lo-threshold.WakeWindow), start.hi+threshold.WakeWindow // they fell asleep as they woke: not all at once
	}
	p.resumedWithOthers(n, lo, hi, &found, &start)
	if found.Evidence == "" && !p.proved(g, lo, missed, still, &found, &start) {
		return Pause{}, false
	}
	if ran := p.lastRan(&found, lo, hi, start); ran > start.lo {
		if start.lo, start.hi = ran, max(start.hi, ran); hi.Sub(ran) < threshold.ShortestPause {
			return Pause{}, false
		}
	}
	found.Startup = !found.Doubtful && p.mayBeStartup(&found, start.guess)
	found.Doubtful = found.Doubtful || found.Otherwise != "" || found.Startup
	for _, r := range p.readBetween(n, hi-threshold.ReorderWindow, hi+threshold.WakeWindow) {
		if lo < r.Sent && r.Sent < hi-threshold.WakeWindow { // it lay unread since
			start.hi = min(start.hi, r.Sent)
		}
	}
	found.begins(start)
	return found, true
}

// lastRan returns until when a node demonstrably ran within a silence. A pause that its own log states is not judged by others, and one
// that its own lateness shows only by its clients. Their clock is not aligned, so it counts only where it contradicts the estimate.
func (p *detector) lastRan(found *Pause, lo, hi corrected.Time, start window) (ran corrected.Time) {
	if found.Evidence == report.ByStatement {
		return 0
	}
	estimate := max(start.lo, min(start.guess, start.hi))
	ran = p.evidence.LastAnswer(found.Node, corrected.Span{From: estimate + threshold.PromptRead, To: hi - threshold.PromptRead})
	switch {
	case found.Evidence != report.BySilence:
		return ran
	case p.evidence.Grew(found.Node, hi):
		return hi
	}
	return max(ran, p.followed(found.Node, lo, hi))
}

// proved reports whether what a node did not do in a silence, and what it read behind it, shows that it did not run.
func (p *detector) proved(g text.Gap, lo, missed corrected.Time, still int64, found *Pause, start *window) bool {
	timers := p.roster.Timeouts(found.Node)
	n, hi := found.Node, p.Corrected(found.Node, g.To)
	if p.roster.WarningsOnly(n) { // who writes warnings only is silent for no reason
		return false
	}
	found.Evidence = report.BySilence
	logged := g.From >= p.roster.Nodes[n].First // else it may have missed others before, and its log begins later
	if logged && (p.hung(n, lo, hi, start) || p.missedButInactive(n, lo, hi, start)) {
		return true
	}
	unreached := numeric.AnyBetween(p.unsent[n], lo-1, hi)
	switch {
	case still >= threshold.ShortestDelay, still > 0 && missed < hi, logged && missed <= hi.Add(-timers.LeaderFailure) && p.overdue(n, lo, hi),
		logged && missed <= hi.Add(-timers.Call) && p.wasReplaced(n, lo, hi):
		if still < 2*timers.LeaderFailure && p.troubled(n, max(lo, hi-threshold.StartupTime), hi) {
			found.Otherwise = "its network lost what was sent, as others were missed too"
		}
	case found.Witnesses == 0 || p.called(n, lo, hi) && !p.ignoresWinner(n, lo, hi) || !p.wasReplaced(n, lo, hi) || unreached && !p.calledAtOnce(n, hi):
		return false
	case unreached, p.missedBefore(n, n, lo-threshold.StormWindow, lo+threshold.ShortestPause): // it wrote since: it heard others and was not heard
		found.Otherwise = "its network was cut off"
	}
	p.held(found, lo, hi, missed, still)
	return true
}

// begins has a pause begin within a window.
func (p *Pause) begins(start window) {
	start.hi = max(start.lo, start.hi)
	p.From = max(start.lo, min(start.guess, start.hi))
	p.FromBound = max(p.From.Sub(start.lo), start.hi.Sub(p.From))
	p.Least = p.From == start.hi && p.FromBound >= threshold.TooLate
}

// seen returns when a node was first seen to be awake again: by its own next line, or by others who refused what it sent.
func (p *detector) seen(n roster.NodeIndex, lo, hi corrected.Time) corrected.Time {
	for _, i := range p.about[n].since(max(lo, hi-1_000_000)) {
		f := &p.facts[i]
		if f.At >= hi {
			break
		}
		if f.Kind == text.RefusesOld {
			return f.At
		}
	}
	return hi
}

// window is where a pause began: from lo to hi, most likely at guess.
type window struct{ lo, hi, guess corrected.Time }

// woke looks at what the node itself wrote when it woke.
func (p *detector) woke(n roster.NodeIndex, g text.Gap, found *Pause, start *window) {
	timers := p.roster.Timeouts(n)
	witnessed := sync.OnceValue(func() bool { return p.noticed(n, g) })
	lo, hi := p.Corrected(n, g.From), p.Corrected(n, g.To)
	for _, i := range p.byNode[n].since(hi - 1) {
		f := &p.facts[i]
		if f.Raw > g.To+toldWithin {
			break
		}
		if f.Raw < g.To || f.Statement.Length < threshold.ShortestDelay {
			continue
		}
		told := p.Corrected(n, f.Raw)
		began := told.Add(-f.Statement.Length) // whatever time its clock was set to meanwhile
		// A stated pause is overstated by up to a round of gossip; one without the silence never was: Cassandra's failure
		// detector counts from the start of its process, and calls that a pause when it is first asked.
		overlap := min(hi, told).Sub(max(lo, began))
		if f.Kind == text.Paused && GossipStood(p.facts, p.byNode[n].since(began.Add(-timers.Gossip)), told) != "" {
			continue
		}
		if (f.Kind == text.Late || f.Kind == text.SlowDisk) && p.evidence.Wrote(n, corrected.Span{From: began + threshold.PromptRead, To: lo}) {
			continue // it ran while it waited
		}
		if f.Kind == text.SlowDisk && f.Raw-g.To >= threshold.ShortestDelay {
			continue // a sync that a pause held up ends as the node wakes
		}
		doubtful := f.Kind == text.Paused && overlap < f.Statement.Length-timers.Overstatement()
		if doubtful && !mayBePause(f, overlap) || overlap < f.Statement.Length*8/10 && overlap < hi.Sub(lo)*8/10 {
			continue
		}
		switch f.Kind {
		case text.Paused:
			found.Evidence, found.Doubtful = report.ByStatement, doubtful
			found.Garbage = found.Garbage || f.Statement.Reason == text.ReasonGarbage
			start.stated(f, began, doubtful, timers)
		case text.Late: // it was due when the node slept already
			if witnessed() || p.roster.Nodes[n].Profile.TimersNeedNoDisk {
				found.Evidence = cmp.Or(found.Evidence, report.ByLateness)
			} else if alone := len(p.logged[p.roster.Nodes[n].Cluster]) == 1; wouldBeMissed(f) && (alone || p.frozen(n, began, hi)) {
				found.Evidence, found.Alone, found.Whole = cmp.Or(found.Evidence, report.ByLateness), alone, found.Whole || p.allPatient(n, f)
				found.Doubtful = !found.Whole
			}
			start.late(f, began)
		case text.Stuck, text.SlowDisk: // it was under way when the node fell asleep
			if f.Kind == text.Stuck || witnessed() {
				found.Evidence = cmp.Or(found.Evidence, report.ByLateness)
			}
			start.lo = max(start.lo, began)
			if start.guess = start.lo; f.Statement.Reason == text.ReasonQueued { // the node was awake as it took the call in
				start.hi = min(start.hi, began+threshold.WakeWindow)
			}
		default:
			continue
		}
		found.Refs = append(found.Refs, f.Ref)
	}
	if f := p.brief(n, g); f != nil && len(found.Refs) == 0 {
		start.late(f, p.Corrected(n, f.Raw).Add(-f.Statement.Length))
	}
}

// stated narrows a window by a pause that a node states, which began at a moment by its count.
func (w *window) stated(f *timeline.Fact, began corrected.Time, doubtful bool, t *text.Timeouts) {
	switch w.guess = w.lo; {
	case doubtful: // it may have begun at any time of the silence
	case f.Statement.Reason != text.ReasonFailureDetector: // a collection of garbage, whose length is exact, and which is told somewhat later
		w.lo, w.hi, w.guess = max(w.lo, began.Add(-t.GCReport)), max(w.lo, began), began
	default:
		w.lo = max(w.lo, began)
		if w.hi = min(w.hi, began.Add(t.Gossip)); w.hi < w.lo {
			w.hi = began.Add(t.Overstatement())
		}
		w.guess = w.lo.Add(w.hi.Sub(w.lo) / 2)
	}
}

// brief returns the longest delay that a node states when it wakes, of those that are too short to prove a pause. If there was one it
// tells when that began.
func (p *detector) brief(n roster.NodeIndex, g text.Gap) (longest *timeline.Fact) {
	for _, i := range p.byNode[n].since(p.Corrected(n, g.To) - 1) {
		f := &p.facts[i]
		if f.Raw > g.To+threshold.WakeWindow {
			break
		}
		if f.Kind == text.Late && text.MinGap <= f.Statement.Length && f.Statement.Length < threshold.ShortestDelay && (longest == nil || f.Statement.Length > longest.Statement.Length) {
			longest = f
		}
	}
	return longest
}

// late narrows a window by what was due at a moment at which its node slept already, and had been done once before.
func (w *window) late(f *timeline.Fact, due corrected.Time) {
	if f.Statement.Index > 0 {
		w.lo = max(w.lo, due.Add(-int64(min(f.Statement.Index, threshold.MaxHeartbeatInterval))))
	}
	w.hi = min(w.hi, due)
	w.guess = w.hi
}

// GossipStood says what a Cassandra node did while its gossip stood still, of which its failure detector knows as little as of a
// pause; empty if none of its facts up to a moment shows anything.
func GossipStood(facts []timeline.Fact, own []int, until corrected.Time) string {
	for _, i := range own {
		f := &facts[i]
		switch {
		case f.At > until:
			return ""
		case f.OfGossip(text.ReasonGossipStarted):
			return "an operator had stopped its gossip"
		case f.Kind == text.Note && f.Statement.Reason == text.ReasonForcedRemoval:
			return "it was removing a node by force, which holds up its gossip"
		}
	}
	return ""
}

// mayBePause reports whether a node that counts a pause from before its silence may have stood still in it all the same: one
// that is alone in its ring has nothing to write, and nobody to ask its failure detector about until the next one joins. In a
// recording of DSE a node says so after 49 minutes of silence.
func mayBePause(f *timeline.Fact, silent int64) bool {
	return f.Statement.Reason == text.ReasonFailureDetector && silent >= threshold.StartupTime && silent >= f.Statement.Length*9/10
}

// Facts makes facts of pauses, each with how exactly its moment is known.
func Facts(all []Pause) (inferred []timeline.Fact) {
	for _, p := range all {
		inferred = append(inferred, timeline.Fact{At: p.From, Raw: int64(p.From), Node: p.Node, Peer: roster.None, InferredKind: trace.Pause, Provenance: trace.Inferred, Ref: logfile.Ref{Log: -1, Line: 0},
			Detail: &timeline.InferredDetail{Words: p.began()}})
		if !p.Killed {
			inferred = append(inferred, timeline.Fact{At: max(p.To-1, p.From), Raw: int64(p.To - 1), Node: p.Node, Peer: roster.None, InferredKind: trace.Resume, Provenance: trace.Inferred,
				Ref: logfile.Ref{Log: -1, Line: 0}, Detail: &timeline.InferredDetail{Words: p.within(p.ToBound)}})
		}
	}
	return inferred
}

// began writes how exactly a pause's beginning is known, and whether it was one.
func (p *Pause) began() string {
	exact := p.within(p.FromBound)
	if exact != "" && (p.Least || p.To.Sub(p.From) < p.FromBound) { // and not behind its end
		exact = "begun up to " + format.Duration(p.FromBound) + " earlier"
	}
	if p.Doubtful {
		exact = strings.TrimSuffix(trace.Doubtful+", "+exact, ", ")
	}
	return exact
}

// within writes how exactly a moment of a pause is known.
func (p *Pause) within(bound int64) string {
	if p.Unbound {
		return ""
	}
	return format.HalfWidth(bound)
}
