package align

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/clock"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/kudu"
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
func edges(facts []timeline.Fact, campaigns []election.Campaign) (all []edge) {
	for i := range campaigns {
		for _, v := range campaigns[i].Voters {
			if v.Sure && v.Received >= 0 {
				all = append(all, edge{before: v.Sent, after: v.Received})
			}
			if v.Sure && v.Answered >= 0 && v.Heard >= 0 && (v.Granted || facts[v.Heard].Kind == text.HearsVote) {
				all = append(all, edge{before: v.Answered, after: v.Heard})
			}
		}
	}
	for _, t := range election.TermRefusals(facts) {
		all = append(all, edge{before: t.Refuses, after: t.Hears})
	}
	return append(append(all, successions(facts)...), connections(facts)...)
}

// AcceptDelay is how much later than the end that opened a connection the end that accepted it may write so. It answers, which
// is what the other one waits for, and writes then: up to 58 ms later in 258 recorded pairs of busy Cassandra nodes, and up to
// 125 ms in 1228 of etcd members. How long after that answer the other end writes is open, for it may have been stopped
// meanwhile.
const AcceptDelay = 250_000

// connections returns the two ends of each connection that both nodes write of: it was accepted before it was open. Of one that
// is opened again and again, as etcd's streams, the ends belong together in their order, if there are as many of both and both
// logs show them from the start of a process on; else two ends may be of two streams.
func connections(facts []timeline.Fact) (all []edge) {
	type ends struct {
		accepted, opened []int
		headless         bool
	}
	sockets, started := map[string]*ends{}, map[roster.NodeIndex]bool{}
	now, states := map[roster.NodeIndex]raftState{}, map[int]raftState{}
	for i := range facts {
		f := &facts[i]
		if f.Kind == text.Start || f.Kind == text.Boot {
			started[f.Node], now[f.Node] = true, raftState{started: f.Raw}
		} else if f.Statement != nil && timeline.OwnTerm(f) > 0 {
			now[f.Node] = raftState{now[f.Node].started, timeline.OwnTerm(f)}
		}
		if f.Kind != text.Connects && f.Kind != text.Accepts || f.Peer == roster.None {
			continue
		}
		s := sockets[f.Statement.Text]
		if s == nil {
			s = &ends{}
			sockets[f.Statement.Text] = s
		}
		states[i] = now[f.Node]
		if s.headless = s.headless || !started[f.Node]; f.Kind == text.Accepts {
			s.accepted = append(s.accepted, i)
		} else {
			s.opened = append(s.opened, i)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sockets)) {
		s := sockets[name]
		if again := len(s.opened) > 0 && facts[s.opened[0]].Statement.Stream; len(s.accepted) != len(s.opened) || s.headless && (again || len(s.opened) > 1) {
			continue
		}
		for k, i := range s.opened {
			if a, b := &facts[s.accepted[k]], &facts[i]; a.Node == b.Peer && a.Peer == b.Node &&
				!states[i].tooLateFor(b, states[s.accepted[k]]) && !states[s.accepted[k]].tooLateFor(a, states[i]) {
				all = append(all, edge{before: s.accepted[k], after: i, slack: AcceptDelay})
			}
		}
	}
	return allowBusy(facts, all)
}

// raftState is when a node's process started, and in which term it is.
type raftState struct {
	started int64
	term    uint64
}

// tooLateFor reports whether one end of a stream is of a later time than the other: its process has just started, with a term that
// the other had not nearly reached. Logs that were cut show one end of each of two streams then.
func (s raftState) tooLateFor(end *timeline.Fact, other raftState) bool {
	return end.Statement.Stream && end.Raw-s.started < threshold.StartupTime && s.term > other.term+1 && (other.term > 0 || other.started > 0)
}

// busyDelay is how much later than the end that opened a connection a Cassandra node may write of it for want of a processor: up to 715 ms were
// recorded while several started on two cores.
const busyDelay = 1_000_000

// allowBusy gives more slack to connections of Cassandra nodes that were accepted late, if a busy machine explains it: none of the same two nodes
// is later than that, and some are in time, or all are of one moment.
func allowBusy(facts []timeline.Fact, all []edge) []edge {
	type pair struct{ from, to roster.NodeIndex }
	type lateness struct{ least, most, first, last int64 }
	pairs := map[pair]*lateness{}
	late := func(e edge) (pair, int64) {
		a, b := &facts[e.before], &facts[e.after]
		return pair{a.Node, b.Node}, a.Raw - b.Raw
	}
	for _, e := range all {
		p, by := late(e)
		at := facts[e.after].Raw
		if l := pairs[p]; l == nil {
			pairs[p] = &lateness{by, by, at, at}
		} else {
			*l = lateness{min(l.least, by), max(l.most, by), min(l.first, at), max(l.last, at)}
		}
	}
	for i, e := range all {
		p, by := late(e)
		l := pairs[p]
		if !facts[e.after].Statement.Stream && by > AcceptDelay && l.most <= busyDelay && (l.least <= AcceptDelay || l.last-l.first <= busyDelay) {
			all[i].slack = busyDelay
		}
	}
	return all
}

// successions returns the pairs of a leader's first line as such and others' first mention of it in that term.
func successions(facts []timeline.Fact) (all []edge) {
	type subject struct {
		timeline.LeaderClaim
		by roster.NodeIndex
	}
	elected, seen := map[timeline.LeaderClaim]int{}, map[subject]bool{}
	for i := range facts {
		if f := &facts[i]; f.Statement != nil && f.Kind == text.RoleIs && f.Statement.Now && f.Statement.Role == trace.Leader && f.Statement.Term > 0 {
			c := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}
			if _, ok := elected[c]; !ok {
				elected[c] = i
			}
		}
	}
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || f.Kind != text.LeaderIs || f.Peer == roster.None || f.Peer == f.Node || f.Statement.Term == 0 {
			continue
		}
		c := timeline.LeaderClaim{Node: f.Peer, Group: f.Statement.Group, Term: f.Statement.Term}
		if from, ok := elected[c]; ok && !seen[subject{c, f.Node}] {
			seen[subject{c, f.Node}] = true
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
func (m *estimator) fitClocks(raw bool) {
	all := edges(m.facts, election.Campaigns(m.facts, m.roster, m.Between))
	if m.estimate(all); slices.Contains(slices.Collect(maps.Values(m.Trusted)), false) {
		timeline.Sort(m.facts, m.roster)
		all = edges(m.facts, election.Campaigns(m.facts, m.roster, m.Between))
		m.estimate(all)
	}
	if raw {
		m.keepRaw()
	} else {
		m.repair(all)
	}
	timeline.Sort(m.facts, m.roster)
}

// keepRaw puts every line back to its own stamp.
func (m *estimator) keepRaw() {
	m.Raw = true
	for i := range m.facts {
		m.facts[i].At = corrected.Time(m.facts[i].Raw)
	}
}

// estimate finds the clocks by pairs of lines, and corrects the facts.
func (m *estimator) estimate(all []edge) {
	messages := make([]clock.Edge, len(all))
	for i, e := range all {
		a, b := &m.facts[e.before], &m.facts[e.after]
		messages[i] = clock.Edge{From: m.Clock(a.Node, a.Raw), To: m.Clock(b.Node, b.Raw), Sent: a.Raw - e.slack, Received: b.Raw + b.Blur()}
	}
	messages = append(append(messages, m.catalogEdges()...), m.passing()...)
	origin := corrected.Time(0)
	if len(m.facts) > 0 {
		origin = m.facts[0].At
	}
	m.Fit = clock.Estimate(len(m.Timing.NodeOf), messages, int64(origin), clock.Options{ResolutionUS: m.resolution()})
	m.placeSteps()
	m.Timing.adopt(m.Fit)
	m.Trusted = m.trustworthy(messages)
	m.Outliers = m.findOutliers(all, messages)
	for i := range m.facts {
		m.facts[i].At = m.Corrected(m.facts[i].Node, m.facts[i].Raw)
	}
}

// placeSteps finds when clocks were set, by the holes in the stamps of all that a node wrote. A step forward leaves one that is as
// long: if there is but one, the step is there; what was written behind it need not wait for the next message to be moved. At a
// step back its node was silent for as long, whatever its stamps say: that is known to be so if it wrote nothing in all that
// time. Else a clock is set where its machine starts, or the longest hole is the likeliest place, and all times beside it stay as
// unsure as the step is large.
func (m *estimator) placeSteps() {
	if len(m.Fit.Steps) == 0 {
		return
	}
	starts := m.processStarts()
	for i, s := range m.Fit.Steps {
		shortest := s.JumpUS
		if !math.IsInf(s.BoundUS, 0) { // else it went as far at least
			shortest -= s.BoundUS
		}
		if !math.IsNaN(shortest) && (s.JumpUS < 0 || shortest >= text.MinGap) {
			n := m.Timing.NodeOf[s.Node]
			m.placeStep(i, &m.roster.Nodes[n], starts[n], shortest)
		}
	}
}

// processStarts returns the first stamps of each node's processes, of those that say that they start.
func (m *estimator) processStarts() [][]int64 {
	all, boots, begun := make([][]int64, len(m.roster.Nodes)), make([]int64, len(m.roster.Nodes)), map[timeline.NodeLog]bool{}
	for i := range m.facts {
		f := &m.facts[i]
		switch {
		case f.Says(text.Boot) && f.Raw-boots[f.Node] >= threshold.BootTime:
			boots[f.Node] = f.Raw
		case f.Says(text.Start):
			at, in := f.Raw, timeline.NodeLog{Node: f.Node, Log: int(f.Ref.Log)}
			if first, ok := m.roster.Nodes[f.Node].FirstInLog[in.Log]; ok && !begun[in] && at-first < threshold.StartBanner {
				at = first
			} else if at-boots[f.Node] < threshold.BootTime {
				at = boots[f.Node]
			}
			all[f.Node], boots[f.Node], begun[in] = append(all[f.Node], at), 0, true
		}
	}
	return all
}

// tableKey is a request for a table, as its masters and tablet servers know it.
type tableKey struct {
	cluster int
	table   string
}

// createsTablet returns of which table a tablet server's line makes a tablet, and that table's identity.
func (m *estimator) createsTablet(f *timeline.Fact) (w tableKey, id string, ok bool) {
	if f.Statement == nil || f.Kind != text.Note {
		return tableKey{}, "", false
	}
	table, id, ok := kudu.TableOfNewTablet(f.Statement)
	return tableKey{m.roster.Nodes[f.Node].Cluster, table}, id, ok
}

// catalogEdges returns what Kudu's masters and tablet servers show of one another's clocks: a tablet is made after a master was
// asked for its table, and a leader's election is reported to a master after it. A table that was asked for or made more than
// once shows nothing: the first request may be missing.
func (m *estimator) catalogEdges() (all []clock.Edge) {
	elected, made := map[timeline.LeaderClaim]int64{}, map[election.Replica]bool{}
	asked, tables := map[tableKey][]*timeline.Fact{}, map[tableKey]map[string]bool{}
	for i := range m.facts {
		f := &m.facts[i]
		if f.Statement == nil {
			continue
		}
		c := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}
		if _, ok := elected[c]; f.Kind == text.RoleIs && f.Statement.Now && f.Statement.Role == trace.Leader && !ok {
			elected[c] = f.Raw
		}
		if change := timeline.TableChangeOf(f); change.Verb == timeline.Create && change.Table != "" {
			w := tableKey{m.roster.Nodes[f.Node].Cluster, change.Table}
			asked[w] = append(asked[w], f)
		}
		if w, id, ok := m.createsTablet(f); ok {
			if tables[w] == nil {
				tables[w] = map[string]bool{}
			}
			tables[w][id] = true
		}
	}
	for i := range m.facts {
		f := &m.facts[i]
		w, _, ok := m.createsTablet(f)
		if !ok || len(asked[w]) != 1 || len(tables[w]) != 1 {
			continue
		}
		if r, by := (election.Replica{Node: f.Node, Group: f.Statement.Group}), asked[w][0]; !made[r] && by.Node != f.Node {
			made[r] = true
			all = append(all, clock.Edge{From: m.Clock(by.Node, by.Raw), To: m.Clock(f.Node, f.Raw), Sent: by.Raw, Received: f.Raw})
		}
	}
	return append(all, m.reported(elected)...)
}

// reported returns the pairs of a tablet leader's election and a master's first line that says it was reported.
func (m *estimator) reported(elected map[timeline.LeaderClaim]int64) (all []clock.Edge) {
	type report struct {
		timeline.LeaderClaim
		master roster.NodeIndex
	}
	seen := map[report]int{}
	for i, l := range m.roster.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if !st.Told || st.Kind != text.LeaderIs || st.Peer == "" || st.Term == 0 {
				continue
			}
			by := *st
			by.Told, by.Node = false, ""
			master, known := m.roster.Index[m.roster.Owner(i, &by)]
			leader, ok := m.roster.Index[st.Peer]
			r := report{timeline.LeaderClaim{Node: leader, Group: st.Group, Term: st.Term}, master}
			at, was := elected[r.LeaderClaim]
			if !known || !ok || !was || master == leader {
				continue
			}
			if k, ok := seen[r]; ok {
				all[k].Received = min(all[k].Received, st.At)
				continue
			}
			seen[r] = len(all)
			all = append(all, clock.Edge{From: m.Clock(leader, at), To: m.Clock(master, st.At), Sent: at, Received: st.At})
		}
	}
	return all
}

// repair moves what still comes before its cause just behind it, with what its node wrote next.
func (m *estimator) repair(all []edge) {
	slices.SortStableFunc(all, func(a, b edge) int { return cmp.Compare(m.facts[a.before].At, m.facts[b.before].At) })
	byNode := make([][]int, len(m.roster.Nodes))
	place := make([]int, len(m.facts))
	for i := range m.facts {
		n := m.facts[i].Node
		place[i] = len(byNode[n])
		byNode[n] = append(byNode[n], i)
	}
	for _, e := range all {
		at := (m.facts[e.before].At + 1).Add(-e.slack)
		late := &m.facts[e.after]
		if late.At >= at || at.Sub(late.At) > 1_000_000 { // a wrong match is no reason to move a line by a second
			continue
		}
		for _, i := range byNode[late.Node][place[e.after]:] {
			if m.facts[i].At >= at {
				break
			}
			m.facts[i].At, m.facts[i].Provenance = at, trace.Repaired
		}
	}
}

// estimator is the estimation of the clocks.
type estimator struct {
	*Clocks
	facts []timeline.Fact
}

// Estimate estimates the clocks from matched messages. It corrects the times of the facts unless they are to stay raw, sorts
// them by these, and measures the nodes' silences anew.
func Estimate(ro *roster.Roster, facts []timeline.Fact, raw bool) *Clocks {
	a := estimator{&Clocks{roster: ro, Timing: newTiming(ro, ro.Logs)}, facts}
	a.fitClocks(raw)
	a.noteResolutions()
	a.remeasure()
	return a.Clocks
}

// Outlier is a pair of lines of which the second must have come after the first, and by which the clocks make no sense:
// set aside, or one of a contradiction.
type Outlier struct {
	Before, After logfile.Ref
	Nodes         [2]roster.NodeIndex
	Raw           [2]int64
	Component     int
	Contradictory bool
}

// findOutliers returns the pairs of lines that the estimate of the clocks could not explain.
func (m *estimator) findOutliers(all []edge, messages []clock.Edge) (found []Outlier) {
	suspects := map[int]bool{}
	for _, i := range m.Fit.Suspects {
		suspects[i] = true
	}
	for i, e := range all {
		l := m.Fit.Lines[messages[i].From]
		contradictory := l.Evidence == clock.Contradictory
		if !suspects[i] && !(contradictory && messages[i].Received < messages[i].Sent) {
			continue
		}
		a, b := &m.facts[e.before], &m.facts[e.after]
		found = append(found, Outlier{a.Ref, b.Ref, [2]roster.NodeIndex{a.Node, b.Node}, [2]int64{a.Raw, b.Raw}, l.Component, contradictory})
	}
	return found
}
