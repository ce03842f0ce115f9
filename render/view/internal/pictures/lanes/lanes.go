// Package lanes draws the space-time lanes: a row for each node, with its roles, messages and operations over time.
package lanes

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
)

// Lanes is the index of a whole trace for the space-time diagram, which has one lane for each node. It holds each
// node's states over time, the messages grouped by importance, and the clients' operations. It is built once per trace,
// and each frame looks up only the visible part.
type Lanes struct {
	trace *trace.Trace
	group trace.GroupID
	whole Axis // whole maps the times of the whole run to positions from 0 to 1.
	rows  []lane
	// filtered has the send events of the messages that a member discarded after they arrived.
	filtered map[trace.EventID]bool
	// These lists hold send events in time order. The list beats has the heartbeats and their acknowledgements, which
	// are dropped first when the lanes are crowded, and calls has the other messages. The list stale has the messages
	// whose term is older than the receiver's; those are always drawn.
	calls, beats, stale []trace.EventID
	// When the tablet servers share one row, these lists hold the send events of their reports to the masters. The
	// reports with content are in carrying, and the others in empty.
	carrying, empty []trace.EventID
	servers         int   // servers is the index of the row that the tablet servers share, or -1 if there is none.
	clients         int   // clients is the number of rows for clients. These rows come first.
	asked           int   // asked is the number of clients, which may exceed the number of their rows.
	lesson          bool  // lesson is true if the trace has stops. The lanes then do not reveal how the run ends.
	place           []int // place has the row index of each node, or -1 for a node without a row.
	// tracks says in which of its client's rows an operation is drawn, since a client can have several. It maps the
	// operation's Invoke event to an offset from the client's first row.
	tracks map[trace.EventID]int
}

// lane is one row of the diagram. It belongs to one node, or to several clients that are never active at the same time.
// In a shared row, node is 0.
type lane struct {
	node      trace.NodeID
	client    bool
	name      string
	intervals []Interval
	ops       []operation // ops has the client's operations, sorted by the time of their calls.
	// open is the index of the first operation that was never answered, or len(ops) if all were answered.
	open  int
	crew  []server // crew has the tablet servers that share this row.
	tries []attempt
	// forgot maps the time of each crash of a leading master to the number of tablets that had been reported to it,
	// which the crash erased from its memory.
	forgot map[trace.Time]vocab.Rebuilt
	cuts   [][2]trace.Time // cuts has the intervals in which the node could reach no other member.
	syncs  [][2]trace.Time // syncs has the intervals in which the node waited for a slow disk.
}

// operation is one client operation in a lane. The field end is NoEvent if the operation was never answered.
type operation struct {
	call, done  trace.Time
	invoke, end trace.EventID
}

// Interval is a period in which a node's process state, role and term did not change. It ends when the node's next
// Interval begins.
type Interval struct {
	From                         trace.Time
	Process                      trace.Process
	Role                         trace.Role
	Term                         uint32
	HasProcess, HasRole, HasTerm bool
	// GuessedProcess and GuessedRole are true if Process or Role was inferred rather than stated by a log line.
	GuessedProcess, GuessedRole bool
	ShutDown                    bool // ShutDown is true if the process ended in an orderly shutdown.
	Doubtful                    bool // Doubtful is true if the pause is uncertain, so the process may have been running.
	Suspended                   bool // Suspended is true if the node's clock is stopped during the pause.
	PoweredOff                  bool // PoweredOff is true if the node crashed because it lost power.
	// Stale is true if the node runs as a leader although a leader of a later term has been elected.
	Stale bool
}

// NewLanes builds the lanes of a trace in one pass. Stops has the times of the lesson's stops, which determine the
// scale of the time axis.
func NewLanes(t *trace.Trace, group trace.GroupID, stops []trace.Time) *Lanes {
	l := &Lanes{trace: t, group: group, whole: NewAxis(t.End(), stops), lesson: len(stops) > 0, filtered: map[trace.EventID]bool{}}
	b := laneBuilder{lanes: l, now: make([]Interval, len(t.Nodes())), intervals: make([][]Interval, len(t.Nodes())),
		later: make([]uint32, len(t.Nodes())), rebuilt: map[trace.NodeID]vocab.Rebuilt{}}
	ops := trace.Operations(t)
	l.seat(ops)
	for i := range t.Events {
		b.read(trace.EventID(i))
	}
	sorting.Sort(l.stale)
	l.stale = slices.Compact(l.stale)
	for i, row := range l.place {
		if row >= 0 && l.rows[row].node != 0 {
			l.rows[row].intervals = b.intervals[i]
		}
	}
	if l.servers >= 0 {
		for i := range l.rows[l.servers].crew {
			s := &l.rows[l.servers].crew[i]
			s.intervals = b.intervals[s.node-1]
		}
		l.leaveOutServers()
	}
	for _, o := range ops {
		if i := l.rowOf(o.Invoke); i >= 0 {
			r := &l.rows[i]
			r.ops = append(r.ops, operation{o.Call, o.Return, o.Invoke, o.End})
			if !o.Open() && r.open == len(r.ops)-1 {
				r.open++
			}
		}
	}
	return l
}

// laneBuilder tracks each node's state while NewLanes reads the events of a trace.
type laneBuilder struct {
	lanes     *Lanes
	now       []Interval
	intervals [][]Interval
	// later has, for each node, the highest term in which a leader was elected since the node took its current role.
	later   []uint32
	rebuilt map[trace.NodeID]vocab.Rebuilt
}

func (b *laneBuilder) read(id trace.EventID) {
	e := &b.lanes.trace.Events[id]
	if e.Kind.IsSend() && !b.report(id, e) {
		if b.isHeartbeat(e) {
			b.lanes.beats = append(b.lanes.beats, id)
		} else {
			b.lanes.calls = append(b.lanes.calls, id)
		}
	}
	t := b.lanes.trace
	droppedAtNode := e.Kind == trace.Drop && e.Cause >= 0 && e.Node != 0
	if droppedAtNode && query.MayRunPaxos(t, e.Node) && t.Arrival(e.Cause) != id {
		b.lanes.filtered[e.Cause] = true
	}
	if e.Kind == trace.Command {
		b.cut(id, e.At)
	}
	if e.Node != 0 && (e.Kind == trace.Note || e.Kind == trace.Crash) {
		b.sync(id, e)
	}
	cluster, changed := 0, false
	for _, c := range b.lanes.trace.Changes(id) {
		b.remember(c, e)
		if c.Field == trace.FieldProcess && trace.Process(c.Value) == trace.Crashed {
			b.lose(c.Node, e.At)
		}
		changesRoleOrTerm := c.Group == b.lanes.group && (c.Field == trace.FieldRole || c.Field == trace.FieldTerm)
		if c.Field == trace.FieldProcess || changesRoleOrTerm {
			b.change(c, e.Prov == trace.Inferred)
			if n := &b.now[c.Node-1]; c.Field == trace.FieldProcess {
				n.ShutDown, n.Doubtful = b.lanes.trace.ShutDown(id), b.lanes.trace.Doubtful(id)
				n.Suspended, n.PoweredOff = t.Text(e.Text) == vocab.Suspended, t.Text(e.Text) == vocab.PoweredOff
			}
			cluster, changed = b.lanes.trace.Node(c.Node).Cluster, true
			b.note(c.Node, e.At)
		}
	}
	if e.Node != 0 && e.Group == b.lanes.group && query.ShowsElection(e) {
		b.markStale(b.lanes.trace.Node(e.Node).Cluster, e.Term, e.At)
	} else if changed {
		b.markStale(cluster, 0, e.At)
	}
	if (e.Kind == trace.Arrive || e.Kind == trace.Receive) && e.Cause >= 0 && e.Node != 0 {
		if sent := b.lanes.trace.Events[e.Cause]; sent.Term != 0 && b.now[e.Node-1].HasTerm && sent.Term < b.now[e.Node-1].Term {
			b.lanes.stale = append(b.lanes.stale, e.Cause)
		}
	}
}

// isHeartbeat reports whether a message is a heartbeat or the acknowledgement of one.
func (b *laneBuilder) isHeartbeat(e *trace.Event) bool {
	events := b.lanes.trace.Events
	if e.Kind != trace.Answer || e.Cause < 0 {
		return e.Kind == trace.Heartbeat
	}
	read := &events[e.Cause]
	return read.Kind == trace.Heartbeat || read.Cause >= 0 && events[read.Cause].Kind == trace.Heartbeat
}

func (b *laneBuilder) change(c trace.Change, guessed bool) {
	n := &b.now[c.Node-1]
	// Reset a forgotten field to zero, so that equal states compare as equal.
	if c.Forget {
		c.Value = 0
	}
	switch c.Field {
	case trace.FieldProcess:
		n.Process, n.HasProcess, n.GuessedProcess = trace.Process(c.Value), !c.Forget, guessed && !c.Forget
	case trace.FieldRole:
		n.Role, n.HasRole, n.GuessedRole = trace.Role(c.Value), !c.Forget, guessed && !c.Forget
		b.later[c.Node-1] = 0
	case trace.FieldTerm:
		n.Term, n.HasTerm = uint32(c.Value), !c.Forget
	}
	n.Stale = n.Stale && n.leads()
}

// markStale marks the stale leaders of a cluster, by the same rule as query.State.LaterTerm. Elected is the term of the
// election that the current event shows, or 0 if it shows none.
func (b *laneBuilder) markStale(cluster int, elected uint32, at trace.Time) {
	nodes, leading := b.lanes.trace.Nodes(), uint32(0)
	for i, n := range nodes {
		if v := b.now[i]; n.Cluster == cluster && v.HasRole && v.Role == trace.Leader && v.Process != trace.Crashed {
			leading = max(leading, v.Term)
		}
	}
	for i, n := range nodes {
		if n.Cluster != cluster {
			continue
		}
		b.later[i] = max(b.later[i], elected)
		if v := &b.now[i]; v.leads() {
			v.Stale = v.Term < max(leading, b.later[i])
			b.note(trace.NodeID(i+1), at)
		}
	}
}

// note starts a new interval for a node if its current state differs from that of its last interval.
func (b *laneBuilder) note(node trace.NodeID, at trace.Time) {
	list := b.intervals[node-1]
	if n := len(list); n > 0 && list[n-1].From == at {
		list = list[:n-1]
	}
	next := b.now[node-1]
	if n := len(list); n > 0 {
		next.From = list[n-1].From
		if next == list[n-1] {
			b.intervals[node-1] = list
			return
		}
	}
	next.From = at
	b.intervals[node-1] = append(list, next)
}

// leads reports whether the node is a running leader whose term is known.
func (v Interval) leads() bool {
	isLeader := v.HasRole && v.Role == trace.Leader && v.HasTerm
	isStopped := v.HasProcess && v.Process != trace.Running
	return isLeader && !isStopped
}

// At returns a node's state at a given time. It reports false if the node has no lane of its own, or nothing is known
// about it yet.
func (l *Lanes) At(node trace.NodeID, when trace.Time) (Interval, bool) {
	row := l.row(node)
	if row < 0 || l.rows[row].node != node {
		return Interval{}, false
	}
	list := l.rows[row].intervals
	i := at(list, when)
	if i < 0 {
		return Interval{}, false
	}
	return list[i], true
}

// Grow replaces the trace with a longer one that has the same beginning, so that each node's last bar extends to the
// new end. The added events do not appear until the lanes are rebuilt with NewLanes.
func (l *Lanes) Grow(t *trace.Trace) { l.trace = t }

// Rows returns how many lanes there are.
func (l *Lanes) Rows() int { return len(l.rows) }

// Whole returns the axis that maps the times of the whole run to positions from 0 to 1.
func (l *Lanes) Whole() Axis { return l.whole }

// Rescale replaces the axis that Whole returns, so that two runs side by side can share one time scale.
func (l *Lanes) Rescale(whole Axis) { l.whole = whole }

// at returns the index of the interval that contains a time, or -1 if the time is before the first interval.
func at(list []Interval, when trace.Time) int {
	return sort.Search(len(list), func(i int) bool { return list[i].From > when }) - 1
}

// row returns the index of a node's lane, or -1 if the node has none.
func (l *Lanes) row(n trace.NodeID) int {
	if n == 0 || int(n) > len(l.place) {
		return -1
	}
	return l.place[n-1]
}

// sent returns how many of the listed send events happened before a given time. The list must be in time order.
func (l *Lanes) sent(list []trace.EventID, at trace.Time) int {
	return sort.Search(len(list), func(i int) bool { return l.trace.Events[list[i]].At >= at })
}

// Under returns what is at a point of the lanes drawn in area. If the point is on a lane's name, it returns that node.
// Otherwise it returns the time at the point.
func (m *Instant) Under(l *Lanes, area draw.Rect, z Zoom, at draw.Point) (trace.NodeID, trace.Time) {
	f, at := l.pointedAt(m, area, z, at)
	along, across := at.X, at.Y
	for i, r := range l.rows {
		if along < f.left && f.top(i) <= across && across < f.top(i+1) {
			return r.node, 0
		}
	}
	return 0, max(0, min(f.axis.Time(float64(along)), l.trace.End()))
}

// mostSentence limits how many items the sentence about one node lists.
const mostSentence = 12

// Sentences describes the lanes for screen readers, in one sentence per node. The argument ahead is the earliest time
// that the viewer has not seen yet, and everything from then on is left out. If it is 0, the whole run is described.
func (l *Lanes) Sentences(ahead trace.Time) []string {
	hidden := func(at trace.Time) bool { return ahead > 0 && at >= ahead }
	var out []string
	for i := range l.rows {
		r := &l.rows[i]
		var parts []string
		more := 0
		tell := func(words string) {
			if len(parts) < mostSentence {
				parts = append(parts, words)
			} else {
				more++
			}
		}
		for _, o := range r.ops {
			words, result := l.told(o)
			words += " from " + seconds(o.call, 3)
			switch {
			case hidden(o.call):
				continue
			case o.end != trace.NoEvent && !hidden(o.done):
				words += " to " + seconds(o.done, 3) + " s: " + result
			case ahead > 0:
				words += " s"
			default:
				words += " s, never answered"
			}
			tell(words)
		}
		for _, v := range r.intervals {
			if hidden(v.From) {
				break
			}
			words := v.words()
			if v.HasProcess && query.Absent(l.trace, v.Process, v.From) {
				words = paint.Unstarted
			}
			if words != "" && !r.client {
				tell("from " + seconds(v.From, 3) + " s " + words)
			}
		}
		for _, s := range r.syncs {
			if !hidden(s[1]) {
				tell("from " + seconds(s[0], 3) + " s a sync of " + paint.Elapsed(s[1]-s[0]))
			}
		}
		if r.crew != nil && ahead == 0 {
			for _, words := range l.tell(r) {
				tell(words)
			}
		}
		if ahead == 0 {
			for _, words := range l.tellTries(r) {
				tell(words)
			}
		}
		if more > 0 {
			parts = append(parts, strconv.Itoa(more)+" more")
		}
		if len(parts) > 0 {
			out = append(out, r.name+": "+strings.Join(parts, "; ")+".")
		}
	}
	return out
}

// told returns the labels of an operation and of its result. The result is empty if the operation was never answered.
func (l *Lanes) told(o operation) (op, result string) {
	asked := label.OperationOf(l.trace, o.invoke)
	asked.Value = "" // A lane names the operation without what it writes.
	op = paint.Asked(asked)
	if o.end != trace.NoEvent {
		result = vocab.ShortResult(l.trace.Text(l.trace.Events[o.end].Text))
	}
	return op, result
}

// words describes a node's state in an interval, such as "paused, leader of term 2". It returns "" if there is nothing
// to say.
func (v Interval) words() string {
	words := ""
	if v.HasRole {
		words = v.Role.String()
	}
	if v.Stale {
		words = "stale " + words
	}
	if v.HasTerm && words != "" {
		words += " of term " + strconv.FormatUint(uint64(v.Term), 10)
	}
	if v.GuessedRole && words != "" {
		words += " (inferred)"
	}
	if v.HasProcess && v.Process != trace.Running {
		words = strings.TrimSuffix(v.process()+", "+words, ", ")
	}
	return words
}

// process names the state of the process.
func (v Interval) process() string {
	switch {
	case v.Suspended:
		return vocab.Suspended
	case v.PoweredOff:
		return vocab.PoweredOff
	}
	return v.Process.String()
}
