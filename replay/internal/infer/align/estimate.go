package align

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/clock"
	"tabletop/replay/internal/infer/election"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/kudu"
	"tabletop/replay/text"
)

// edge is a pair of lines on different nodes where the first event caused the second. The first line may still have
// been written up to slack microseconds after the second.
type edge struct {
	before, after int // These are the indexes of the two facts: the cause and its effect.
	slack         int64
}

// edges returns the pairs of lines whose order is known, and which therefore constrain the clocks:
//   - A vote request is received after its campaign started.
//   - A vote, or a rejection of an old term, is received after it was sent.
//   - A follower names a leader after that leader was elected.
//   - A connection is reported as open after the other end accepted it.
//   - A peer learns that a server leaves its cluster after that server began to leave.
func edges(facts []timeline.Fact, campaigns []election.Campaign) (all []edge) {
	for i := range campaigns {
		for _, v := range campaigns[i].Voters {
			if v.Sure && v.Received >= 0 {
				all = append(all, edge{before: v.Sent, after: v.Received})
			}
			if !v.Sure || v.Answered < 0 || v.Heard < 0 {
				continue
			}
			if v.Granted || facts[v.Heard].Kind == text.HearsVote {
				all = append(all, edge{before: v.Answered, after: v.Heard})
			}
		}
	}
	for _, t := range election.TermRefusals(facts) {
		all = append(all, edge{before: t.Refuses, after: t.Hears})
	}
	return slices.Concat(all, leaderEdges(facts), connections(facts), leaveEdges(facts))
}

// AcceptDelay is how much later the accepting node may log a connection than the node that opened it. It can be later
// because the accepting node replies first and logs afterwards. Recordings show up to 58 ms in 258 connections of busy
// Cassandra nodes, and up to 125 ms in 1228 connections of etcd members. There is no limit in the other direction,
// because the opening node may be paused before it logs.
const AcceptDelay = 250_000

// connections returns an edge for each connection that both of its nodes logged, from the accepting line to the opening
// line:
//
//	… connection established, …
//	… successfully connected, …
//
// etcd reopens its streams under the same name, so their lines are paired in order. That is safe only if both nodes
// logged the same number of them, and both logs include the start of the process.
func connections(facts []timeline.Fact) (all []edge) {
	type ends struct {
		accepted, opened []int
		startMissing     bool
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
		aboutConnection := f.Kind == text.Connects || f.Kind == text.Accepts
		if !aboutConnection || f.Peer == roster.None {
			continue
		}
		s := sockets[f.Statement.Text]
		if s == nil {
			s = &ends{}
			sockets[f.Statement.Text] = s
		}
		states[i] = now[f.Node]
		s.startMissing = s.startMissing || !started[f.Node]
		if f.Kind == text.Accepts {
			s.accepted = append(s.accepted, i)
		} else {
			s.opened = append(s.opened, i)
		}
	}
	for _, name := range sorting.Sorted(maps.Keys(sockets)) {
		s := sockets[name]
		isStream := len(s.opened) > 0 && facts[s.opened[0]].Statement.Stream
		nameIsReused := isStream || len(s.opened) > 1
		ambiguous := s.startMissing && nameIsReused
		if len(s.accepted) != len(s.opened) || ambiguous {
			continue
		}
		for k, i := range s.opened {
			accept, open := &facts[s.accepted[k]], &facts[i]
			acceptor, opener := states[s.accepted[k]], states[i]
			sameNodes := accept.Node == open.Peer && accept.Peer == open.Node
			if sameNodes && !opener.tooLateFor(open, acceptor) && !acceptor.tooLateFor(accept, opener) {
				all = append(all, edge{before: s.accepted[k], after: i, slack: AcceptDelay})
			}
		}
	}
	return allowBusy(facts, all)
}

// raftState holds the start time of a node's process and the node's current term.
type raftState struct {
	started int64
	term    uint64
}

// tooLateFor reports whether two lines were wrongly paired as the two ends of one etcd stream, which can happen in
// truncated logs. The receiver is the state of the node that wrote the given line. If that node has just started and
// its term is already well above its peer's, the peer's line must be about an older stream.
func (s raftState) tooLateFor(end *timeline.Fact, other raftState) bool {
	justStarted := end.Raw-s.started < threshold.StartupTime
	otherIsKnown := other.term > 0 || other.started > 0
	return end.Statement.Stream && justStarted && otherIsKnown && s.term > other.term+1
}

// busyDelay is how late a Cassandra node may log an accepted connection when it is short of CPU. Recordings show up to
// 715 ms while several nodes started on two cores.
const busyDelay = 1_000_000

// allowBusy keeps a busy Cassandra node from being mistaken for one with a wrong clock. Both seem to log accepted
// connections late, but a wrong clock shifts every connection, whereas load is temporary. So if the delays between two
// nodes may be temporary and none exceeds busyDelay, the edges of the late connections get more slack.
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
		temporary := l.least <= AcceptDelay || l.last-l.first <= busyDelay
		if !facts[e.after].Statement.Stream && by > AcceptDelay && l.most <= busyDelay && temporary {
			all[i].slack = busyDelay
		}
	}
	return all
}

// becomesLeader reports whether f is the line in which its node becomes leader.
func becomesLeader(f *timeline.Fact) bool {
	return f.Statement != nil && f.Kind == text.RoleIs && f.Statement.Now && f.Statement.Role == trace.Leader
}

// leaderEdges returns an edge from each leader's election to each follower's first mention of that leader and term:
//
//	<leader> became leader at term <term>
//	raft.node: <follower> elected leader <leader> at term <term>
func leaderEdges(facts []timeline.Fact) (all []edge) {
	type subject struct {
		timeline.LeaderClaim
		by roster.NodeIndex
	}
	elected, seen := map[timeline.LeaderClaim]int{}, map[subject]bool{}
	for i := range facts {
		if f := &facts[i]; becomesLeader(f) && f.Statement.Term > 0 {
			c := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}
			if _, ok := elected[c]; !ok {
				elected[c] = i
			}
		}
	}
	for i := range facts {
		f := &facts[i]
		namesOtherNode := f.Peer != roster.None && f.Peer != f.Node
		if f.Statement == nil || f.Kind != text.LeaderIs || !namesOtherNode || f.Statement.Term == 0 {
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

// fitClocks estimates the offsets between the nodes' clocks and corrects the facts. Clocks that no message proves wrong
// are left alone.
//
// Some lines are matched by time, such as the answers to repeated vote requests, and that fails while clocks are far
// apart. So if the first estimate corrects any clock, the lines are matched again and the estimate is repeated.
func (m *estimator) fitClocks(raw bool) {
	all := edges(m.facts, election.Campaigns(m.facts, m.roster, m.Between))
	m.estimate(all)
	if slices.Contains(slices.Collect(maps.Values(m.Trusted)), false) {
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

// keepRaw undoes the correction, so that every fact has its original timestamp.
func (m *estimator) keepRaw() {
	m.Raw = true
	for i := range m.facts {
		m.facts[i].At = corrected.Time(m.facts[i].Raw)
	}
}

// estimate fits the clocks to the given pairs of lines, and corrects the times of the facts.
func (m *estimator) estimate(all []edge) {
	all = slices.DeleteFunc(all, func(e edge) bool { return m.isOutOfOrder(&m.facts[e.before]) || m.isOutOfOrder(&m.facts[e.after]) })
	messages := make([]clock.Edge, len(all))
	for i, e := range all {
		a, b := &m.facts[e.before], &m.facts[e.after]
		messages[i] = clock.Edge{
			From: m.Clock(a.Node, a.Raw), To: m.Clock(b.Node, b.Raw),
			Sent: a.Raw - e.slack, Received: b.Raw + b.Blur(),
		}
	}
	messages = append(append(messages, m.catalogEdges()...), m.backStepEdges()...)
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

// isOutOfOrder reports whether a line's timestamp is in a time that its file passes through twice. Such a timestamp
// does not tell by which setting of the clock the line was written.
func (m *estimator) isOutOfOrder(f *timeline.Fact) bool {
	if f.Ref.Log < 0 {
		return false
	}
	l := m.roster.Logs[f.Ref.Log]
	return slices.ContainsFunc(l.Disorders, func(d logfile.Disorder) bool {
		return l.Stamp(d.Earliest) <= f.Raw && f.Raw <= l.Stamp(d.Latest)
	})
}

// placeSteps narrows down when each clock step happened. Messages only show that a step came between two of them, but
// the gaps in the node's timestamps can say more:
//   - A forward step leaves a gap of at least its own size. If there is only one such gap, the step is in it.
//   - If the node wrote nothing between the two messages, a backward step is in that silence.
//   - Otherwise the likeliest time is a process start, because clocks are often set when a machine boots. Failing that,
//     a backward step is put in the longest gap. Times near such a guess stay uncertain by the size of the step.
func (m *estimator) placeSteps() {
	if len(m.Fit.Steps) == 0 {
		return
	}
	starts := m.processStarts()
	for i, s := range m.Fit.Steps {
		shortest := s.JumpUS
		if !math.IsInf(s.BoundUS, 0) { // Without a finite bound, JumpUS is already the minimum size of the step.
			shortest -= s.BoundUS
		}
		canBePlaced := s.JumpUS < 0 || shortest >= text.MinGap
		if !math.IsNaN(shortest) && canBePlaced {
			n := m.Timing.NodeOf[s.Node]
			m.placeStep(i, &m.roster.Nodes[n], starts[n], shortest)
		}
	}
}

// processStarts returns, for each node, the first timestamp of every process whose start is logged.
func (m *estimator) processStarts() [][]int64 {
	all := make([][]int64, len(m.roster.Nodes))
	boots := make([]int64, len(m.roster.Nodes))
	begun := map[timeline.NodeLog]bool{}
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

// tableKey identifies a Kudu table by its name, which both masters and tablet servers log.
type tableKey struct {
	cluster int
	table   string
}

// createsTablet returns the table's name and ID if f says that a Kudu tablet server creates a tablet for it.
func (m *estimator) createsTablet(f *timeline.Fact) (w tableKey, id string, ok bool) {
	if f.Statement == nil || f.Kind != text.Note {
		return tableKey{}, "", false
	}
	table, id, ok := kudu.TableOfNewTablet(f.Statement)
	return tableKey{m.roster.Nodes[f.Node].Cluster, table}, id, ok
}

// catalogEdges returns the edges that relate the clocks of Kudu's masters to those of its tablet servers. A tablet is
// created after a master received the request for its table:
//
//	Servicing CreateTable request from …
//	Processing CreateTablet for tablet <tablet> (DEFAULT_TABLE table=<name> [id=<id>]) …
//
// A table name that was requested or created more than once is skipped, because the matching request is ambiguous and
// may be missing. The result also includes the edges from reportEdges.
func (m *estimator) catalogEdges() (all []clock.Edge) {
	elected, made := map[timeline.LeaderClaim]int64{}, map[election.Replica]bool{}
	asked, tables := map[tableKey][]*timeline.Fact{}, map[tableKey]map[string]bool{}
	for i := range m.facts {
		f := &m.facts[i]
		if f.Statement == nil {
			continue
		}
		c := timeline.LeaderClaim{Node: f.Node, Group: f.Statement.Group, Term: f.Statement.Term}
		if _, ok := elected[c]; becomesLeader(f) && !ok {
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
			all = append(all, clock.Edge{
				From: m.Clock(by.Node, by.Raw), To: m.Clock(f.Node, f.Raw),
				Sent: by.Raw, Received: f.Raw,
			})
		}
	}
	return append(all, m.reportEdges(elected)...)
}

// reportEdges returns an edge from each tablet leader's election to the first line in which each master learns of it:
//
//	T <tablet> P <server> reported cstate change: … leader changed from <none> to <server> …
func (m *estimator) reportEdges(elected map[timeline.LeaderClaim]int64) (all []clock.Edge) {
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

// repair fixes the facts that still precede their cause after the clocks were corrected. It moves each to just after
// its cause, along with any later facts of the same node that would otherwise be out of order.
func (m *estimator) repair(all []edge) {
	sorting.SortStableFunc(all, func(a, b edge) int { return cmp.Compare(m.facts[a.before].At, m.facts[b.before].At) })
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
		// Never move a fact by over a second, because such a difference suggests that the lines were paired wrongly.
		if late.At >= at || at.Sub(late.At) > 1_000_000 {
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

// estimator holds the facts from which the Clocks are being estimated.
type estimator struct {
	*Clocks
	facts []timeline.Fact
}

// Estimate estimates the nodes' clocks from the messages that both sender and receiver logged. It corrects the times of
// the facts in place unless raw is set, sorts the facts by time, and updates the nodes' silences.
func Estimate(ro *roster.Roster, facts []timeline.Fact, raw bool) *Clocks {
	a := estimator{&Clocks{roster: ro, Timing: newTiming(ro, ro.Logs)}, facts}
	a.fitClocks(raw)
	a.noteResolutions()
	a.remeasureSilences()
	return a.Clocks
}

// Outlier is a pair of lines whose known order does not fit the estimated clocks. Either the estimate ignored the pair
// as a likely mismatch, or the pair is one of several that contradict each other.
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
		contradicts := contradictory && messages[i].Received < messages[i].Sent
		if !suspects[i] && !contradicts {
			continue
		}
		a, b := &m.facts[e.before], &m.facts[e.after]
		found = append(found, Outlier{
			Before:        a.Ref,
			After:         b.Ref,
			Nodes:         [2]roster.NodeIndex{a.Node, b.Node},
			Raw:           [2]int64{a.Raw, b.Raw},
			Component:     l.Component,
			Contradictory: contradictory,
		})
	}
	return found
}
