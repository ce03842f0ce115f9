package chronicle

import (
	"slices"
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
)

// Moment is the cluster at one time. Both the sentences and the picture ask it, so that they agree.
type Moment struct {
	*Chronicle
	At trace.Time
}

// Moment returns the cluster at a time.
func (c *Chronicle) Moment(at trace.Time) Moment { return Moment{Chronicle: c, At: at} }

// State returns the period that a node is in.
func (m Moment) State(n NodeRef) Period { return m.Node(n).Periods[m.periodOf(n)] }

func (m Moment) periodOf(n NodeRef) int {
	periods := m.Node(n).Periods
	return max(0, sort.Search(len(periods), func(i int) bool { return periods[i].From > m.At })-1)
}

// Where returns the nodes that pass a test.
func (c *Chronicle) Where(wanted func(NodeRef) bool) (all []NodeRef) {
	for i := range c.Nodes {
		if n := NodeRef(i + 1); wanted(n) {
			all = append(all, n)
		}
	}
	return all
}

// TabletServers returns Kudu's tablet servers.
func (c *Chronicle) TabletServers() []NodeRef {
	return c.Where(func(n NodeRef) bool { return c.Node(n).TabletServer })
}

// Members returns the masters, or the members of a Raft group or a ring, without those that have left or not yet joined.
func (m Moment) Members() []NodeRef {
	return m.Where(func(n NodeRef) bool { return !m.Node(n).TabletServer && m.State(n).Condition.IsOfMember() })
}

// Voters returns the members that are no learners.
func (m Moment) Voters() []NodeRef {
	return slices.DeleteFunc(m.Members(), func(n NodeRef) bool { return m.State(n).Learner })
}

// Away returns the voters that are known not to take part.
func (m Moment) Away() []NodeRef {
	return slices.DeleteFunc(m.Voters(), func(n NodeRef) bool { return !m.State(n).Condition.IsAway() })
}

// LacksMajority reports whether so many voters are away that the others are no majority. Logs that name fewer than three
// voters have probably missed some. A voter that is stopping may still vote, so it counts only once there is no leader.
func (m Moment) LacksMajority() bool {
	const usual = 3
	members, away := len(m.Voters()), m.Away()
	if m.Outage(NoLeader) == nil {
		away = slices.DeleteFunc(away, func(n NodeRef) bool { return m.State(n).Condition == Stopping })
	}
	return m.System != Ring && m.MoreNodes == 0 && members >= usual && 2*len(away) >= members
}

// Leader returns the node that leads, or 0. If several believe that they do, it is the one in the latest term.
func (m Moment) Leader() (leader NodeRef) {
	if m.Outage(NoLeader) != nil {
		return 0
	}
	for _, n := range m.Members() {
		if state := m.State(n); state.Leads && (leader == 0 || state.Term > m.State(leader).Term) {
			leader = n
		}
	}
	return leader
}

// IsStale reports whether a node believes that it leads, although it does not.
func (m Moment) IsStale(n NodeRef) bool {
	if !m.State(n).Leads {
		return false
	}
	leader := m.Leader()
	return leader == 0 || m.State(leader).Term > m.State(n).Term
}

// Outage returns the present outage of a kind, or nil.
func (m Moment) Outage(kind OutageKind) *Outage {
	for i := range m.Outages {
		if o := &m.Outages[i]; o.Kind == kind && o.Has(m.At) {
			return o
		}
	}
	return nil
}

// Suffering returns the members that are in an outage of a kind, although they run.
func (m Moment) Suffering(kind OutageKind) []NodeRef {
	return m.Where(func(n NodeRef) bool {
		hits := func(o Outage) bool { return o.Kind == kind && o.Has(m.At) && slices.Contains(o.Nodes, n) }
		return !m.State(n).Condition.HasEnded() && slices.ContainsFunc(m.Outages, hits)
	})
}

// Present returns the links that hold at this moment.
func (m Moment) Present(links []Link) (present []Link) {
	for _, l := range links {
		if l.Has(m.At) {
			present = append(present, l)
		}
	}
	return present
}

// Separates reports whether a message from one node is known not to reach another.
func (m Moment) Separates(from, to NodeRef) bool {
	joins := func(l Link) bool {
		return l.Has(m.At) && min(l.A, l.B) == min(from, to) && max(l.A, l.B) == max(from, to)
	}
	sender, receiver := m.State(from).Condition, m.State(to).Condition
	isAcrossCut := (sender == CutOff) != (receiver == CutOff) && !m.State(from).Partly && !m.State(to).Partly
	isDeaf := receiver.HasEnded() || receiver == Paused || receiver == Silent || receiver == NotStarted
	return isAcrossCut || isDeaf || slices.ContainsFunc(m.Cuts, joins)
}

// Sides returns the nodes that are cut off. Those that are cut off together share a list.
func (m Moment) Sides() (all [][]NodeRef) {
	for _, n := range m.Where(func(n NodeRef) bool { return m.State(n).Condition == CutOff }) {
		side := m.State(n).Side
		i := slices.IndexFunc(all, func(nodes []NodeRef) bool { return side != 0 && m.State(nodes[0]).Side == side })
		if i < 0 {
			i, all = len(all), append(all, nil)
		}
		all[i] = append(all[i], n)
	}
	return all
}

// TabletCounts returns the health of the tablets. Its Total is 0 if the logs name none.
func (m Moment) TabletCounts() TabletCounts {
	i := sort.Search(len(m.Tablets), func(i int) bool { return m.Tablets[i].From > m.At })
	if i == 0 {
		return TabletCounts{}
	}
	return m.Tablets[i-1]
}

// IsOfTablets reports whether any tablet is unhealthy at some time.
func (c *Chronicle) IsOfTablets() bool { return slices.ContainsFunc(c.Tablets, TabletCounts.Suffer) }

// Memory returns what a master is rebuilding, or nil.
func (m Moment) Memory(master NodeRef) *Memory {
	for i := range slices.Backward(m.Memories) {
		if memory := &m.Memories[i]; memory.Master == master && memory.Has(m.At) {
			return memory
		}
	}
	return nil
}

// Filled returns the index of the event that has filled a server's slot in a master's memory, or -1.
func (m Moment) Filled(memory *Memory, server NodeRef) int {
	return m.firstSince(memory.From, func(e Event) bool {
		return e.Kind == memory.Awaits && e.From == server && e.To == memory.Master
	})
}

// Loaded returns the index of the event by which a master has loaded the catalog into a memory, or -1.
func (m Moment) Loaded(memory *Memory) int {
	return m.firstSince(memory.From, func(e Event) bool { return e.Kind == Loaded && e.From == memory.Master })
}

func (m Moment) firstSince(since trace.Time, wanted func(Event) bool) int {
	return slices.IndexFunc(m.Events[:m.Happened()], func(e Event) bool { return e.At >= since && wanted(e) })
}

// Happened returns how many events have happened.
func (m Moment) Happened() int {
	return sort.Search(len(m.Events), func(i int) bool { return m.Events[i].At > m.At })
}

// Slots returns the servers whose slots in a memory the logs could show being filled. Only a server's own log shows its
// full report.
func (c *Chronicle) Slots(memory *Memory) []NodeRef {
	return c.Where(func(n NodeRef) bool {
		isShown := memory.Awaits == Registration || memory.Awaits == Report && c.Node(n).HasLog
		return c.Node(n).TabletServer && isShown
	})
}

// Stop returns the stop at this very time, or nil.
func (m Moment) Stop() *Stop {
	if i := slices.IndexFunc(m.Stops, func(s Stop) bool { return s.At == m.At }); i >= 0 {
		return &m.Stops[i]
	}
	return nil
}

// Recent returns the index of the last event after a time that still describes this moment. If that is a message, it also
// returns those of the same kind that other nodes have sent to its target.
func (m Moment) Recent(since trace.Time) (all []int) {
	const most = 5
	for i := m.Happened() - 1; i >= 0 && m.Events[i].At > since && len(all) < most; i-- {
		e := &m.Events[i]
		isApart := func(later int) bool {
			other := &m.Events[later]
			return other.Kind != e.Kind || other.To != e.To || other.To == 0 || other.From == e.From
		}
		if !m.IsOutdated(e) && !slices.ContainsFunc(all, isApart) {
			all = slices.Insert(all, 0, i)
		}
	}
	return all
}

// IsOutdated reports whether drawing an earlier event would misrepresent this moment.
func (m Moment) IsOutdated(e *Event) bool {
	if e.From != 0 && !e.Kind.IsOfClient() {
		if sender := m.State(e.From); sender.From > e.At && !sender.Condition.TakesPart() {
			return true
		}
	}
	switch leader := m.Leader(); {
	case e.Kind == FailedCall && e.To != 0:
		// A process refuses calls for a moment after its start.
		const starting = 1_000_000
		to := m.State(e.To)
		hasJustStarted := to.From > e.At-starting && m.Moment(to.From-1).State(e.To).Condition.HasEnded()
		return (to.From > e.At || hasJustStarted) && to.Condition.TakesPart()
	case e.Kind == Campaign:
		return leader != 0 && m.State(leader).From >= e.At
	}
	return false
}

// Object returns the table or the key that a client's request is about.
func (e *Event) Object() string { return label.ParseOperation(e.Words).Object }

// NextWrongAnswer returns the wrong answer that a client gets now or later, or nil. A story stops at an event or just after
// it, so one from the time of the last stop counts too.
func (m Moment) NextWrongAnswer() *Event {
	since := m.At
	for i, stop := range m.Stops {
		if stop.At <= m.At && len(stop.Events) > 0 && (i+1 == len(m.Stops) || m.At < m.Stops[i+1].At) {
			since = m.Events[stop.Events[0]].At
		}
	}
	if i := slices.IndexFunc(m.Events, func(e Event) bool { return e.Kind == WrongAnswer && e.At >= since }); i >= 0 {
		return &m.Events[i]
	}
	return nil
}

// Contradicted returns the last answer so far that is about the same table or key as the next wrong one, or nil.
func (m Moment) Contradicted() *Event {
	wrong := m.NextWrongAnswer()
	for i := m.Happened() - 1; i >= 0 && wrong != nil; i-- {
		if e := &m.Events[i]; e.Kind == Answer && e.At <= wrong.At && e.Object() == wrong.Object() {
			return e
		}
	}
	return nil
}

// HasFault reports whether anything is known to be wrong with a node at some time.
func (n *Node) HasFault() bool {
	return slices.ContainsFunc(n.Periods, func(p Period) bool { return p.Condition.IsFault() })
}

// Bystander is the rank of a node to which nothing happens.
const Bystander = 3

// Rank says how much a node matters to the chronicle. A picture without room for all keeps those with lower ranks.
func (c *Chronicle) Rank(n NodeRef) int {
	switch {
	case slices.ContainsFunc(c.Stops, func(s Stop) bool { return slices.Contains(s.Nodes, n) }):
		return 0
	case c.Node(n).HasFault():
		return 1
	case slices.ContainsFunc(c.Events, func(e Event) bool { return e.From == n || e.To == n }):
		return 2
	}
	return Bystander
}

// Troubles returns the whole time of each thing that is wrong at this moment.
func (m Moment) Troubles() (all []Span) {
	for _, n := range m.All() {
		if fault, isFaulty := m.Fault(n); isFaulty {
			all = append(all, fault)
		}
		if m.IsStale(n) {
			all = append(all, Span{From: m.At, To: m.Node(n).spanOf(m.periodOf(n)).To})
		}
	}
	for _, l := range slices.Concat(m.Present(m.Cuts), m.Present(m.Suspicions)) {
		all = append(all, l.Span)
	}
	for i := range m.Outages {
		if o := &m.Outages[i]; o.Has(m.At) {
			all = append(all, o.Span)
		}
	}
	return all
}

// Fault returns the time from when a node last ran well until it does so again, or false if nothing is wrong with it. A
// node that was away still counts as that while its state is unknown, because it is back only when it is heard from.
func (m Moment) Fault(n NodeRef) (Span, bool) {
	node := m.Node(n)
	isFaulty := func(i int) bool {
		k := node.Periods[i].Condition
		return k.IsFault() || k == Unknown && i > 0 && node.Periods[i-1].Condition.IsAway()
	}
	first := m.periodOf(n)
	last := first
	if !isFaulty(first) || node.Periods[first].Condition == Removed {
		return Span{}, false
	}
	for first > 0 && isFaulty(first-1) {
		first--
	}
	for last+1 < len(node.Periods) && isFaulty(last+1) {
		last++
	}
	return Span{From: node.Periods[first].From, To: node.spanOf(last).To}, true
}
