package turning

import (
	"iter"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// Finder finds the turning points of the incidents of one import.
type Finder struct {
	Input
	cursor   *trace.Cursor
	clusters map[int]*clusterEvents
}

// clusterEvents indexes one cluster's events, so that the trace need not be scanned again for each incident.
type clusterEvents struct {
	servers claim.Nodes
	group   trace.GroupID // group is the cluster's main Raft group, or 0 for a system without Raft.
	// These events start, stop or pause a process, or change a node's role or leader in the main Raft group.
	changes     []trace.EventID
	lost        []trace.EventID // lost has the events in which a tablet's replica loses an election.
	first, last trace.EventID
}

// NewFinder returns a Finder for an import. It scans the trace once to index each cluster's events.
func NewFinder(in Input) *Finder {
	t := in.Trace
	f := &Finder{Input: in, cursor: t.Cursor(), clusters: map[int]*clusterEvents{}}
	for id := range trace.EventID(len(t.Events)) {
		e := &t.Events[id]
		if e.Node == 0 {
			continue
		}
		number := t.Node(e.Node).Cluster
		if f.clusters[number] == nil {
			f.clusters[number] = &clusterEvents{first: id}
		}
		f.clusters[number].take(t, id)
	}
	for i, n := range t.Nodes() {
		if c := f.clusters[n.Cluster]; c != nil && n.Kind != trace.Client {
			c.servers = append(c.servers, roster.NodeIndex(i))
		}
	}
	return f
}

func (c *clusterEvents) take(t *trace.Trace, id trace.EventID) {
	c.last = id
	isMain := func(g trace.GroupID) bool { return g != 0 && check.OfGroup(t.Group(g)) == "" }
	e := &t.Events[id]
	if e.Kind == trace.ElectionLost && !isMain(e.Group) {
		c.lost = append(c.lost, id)
	}
	matters := func(change trace.Change) bool {
		ofRole := change.Field == trace.FieldRole || change.Field == trace.FieldLeader
		if ofRole && isMain(change.Group) {
			c.group = change.Group
			return true
		}
		return change.Field == trace.FieldProcess
	}
	found := false
	for _, change := range t.Changes(id) {
		found = matters(change) || found
	}
	if found {
		c.changes = append(c.changes, id)
	}
}

func (f *Finder) inTrace(n roster.NodeIndex) bool { return n >= 0 && int(n) < len(f.Trace.Nodes()) }

func nodeID(n roster.NodeIndex) trace.NodeID { return trace.NodeID(n + 1) }

func nodeIndex(n trace.NodeID) roster.NodeIndex { return roster.NodeIndex(n) - 1 }

func (f *Finder) timeOf(e trace.EventID) corrected.Time {
	return f.Origin.Add(int64(f.Trace.TimeOf(e)))
}

// placeAt returns the position just after all events at the given time. A time before the trace maps to its start.
func (f *Finder) placeAt(at corrected.Time) Place {
	at = max(at, f.Origin)
	return Place{At: at, After: f.Trace.At(trace.Time(at.Sub(f.Origin)))}
}

// placeOf returns the position just after an event, and after any further events generated from the same log line.
func (f *Finder) placeOf(e trace.EventID) Place {
	for f.Refs[e].Log >= 0 && int(e)+1 < len(f.Refs) && f.Refs[e+1] == f.Refs[e] && f.timeOf(e+1) == f.timeOf(e) {
		e++
	}
	return Place{At: f.timeOf(e), After: e}
}

// eventOf returns the first trace event at the given time that was generated from the given log line.
func (f *Finder) eventOf(line logfile.Ref, at corrected.Time) (trace.EventID, bool) {
	for e := f.Trace.At(trace.Time(at.Sub(f.Origin))-1) + 1; int(e) < len(f.Refs) && f.timeOf(e) == at; e++ {
		if f.Refs[e] == line {
			return e, true
		}
	}
	return trace.NoEvent, false
}

// placeOfLine returns the position just after a log line's events. If the line has no event, it uses the line's time.
func (f *Finder) placeOfLine(line logfile.Ref, at corrected.Time) Place {
	if e, ok := f.eventOf(line, at); ok {
		return f.placeOf(e)
	}
	return f.placeAt(at)
}

// within yields the events in the given time range, including both of its ends. The events must be sorted by time.
func (f *Finder) within(events []trace.EventID, from, to corrected.Time) iter.Seq[trace.EventID] {
	begin := sort.Search(len(events), func(i int) bool { return f.timeOf(events[i]) >= from })
	end := sort.Search(len(events), func(i int) bool { return f.timeOf(events[i]) > to })
	return slices.Values(events[begin:max(begin, end)])
}

// firstChange returns the first event in the given time range that sets a field of a node's state, such as its role, to
// a value that the callback accepts.
func (s *search) firstChange(n roster.NodeIndex, field trace.Field, from, to corrected.Time, wanted func(uint64) bool,
) (trace.EventID, bool) {
	sets := func(c trace.Change) bool {
		inGroup := field == trace.FieldProcess || c.Group == s.cluster.group
		ofField := c.Node == nodeID(n) && c.Field == field && inGroup
		return ofField && !c.Forget && wanted(c.Value)
	}
	for e := range s.within(s.cluster.changes, from, to) {
		if slices.ContainsFunc(s.Trace.Changes(e), sets) {
			return e, true
		}
	}
	return trace.NoEvent, false
}

// nodeState is a node's state at one position in the trace, which is what the picture shows there.
type nodeState struct {
	process            trace.Value
	role, term, leader trace.Value
	unreached          bool // unreached is true if the node's peers get no answer from it.
}

// stateAfter returns a node's state just after the given event.
func (s *search) stateAfter(e trace.EventID, n roster.NodeIndex) nodeState {
	unknown := trace.Value{Source: trace.NoEvent}
	d := nodeState{process: unknown, role: unknown, term: unknown, leader: unknown}
	if !s.inTrace(n) {
		return d
	}
	s.cursor.Seek(e)
	state := s.cursor.Node(nodeID(n))
	d.process = state.Process
	d.unreached = e != trace.NoEvent && slices.ContainsFunc(s.Causes.Absences, func(a cause.Absence) bool {
		return a.Node == n && a.From <= s.timeOf(e) && s.timeOf(e) < a.Known
	})
	if g := state.In(s.cluster.group); g != nil {
		d.role, d.term, d.leader = g.Role, g.Term, g.Leader
	}
	return d
}

func (d nodeState) is(p trace.Process) bool {
	return d.process.Known() && trace.Process(d.process.V) == p
}

func (d nodeState) stopped() bool { return d.is(trace.Paused) || d.is(trace.Crashed) }

func (d nodeState) has(r trace.Role) bool {
	return d.role.Known() && trace.Role(d.role.V) == r && !d.is(trace.Crashed)
}

// follows returns the node that this node believes to be the leader, or roster.None.
func (d nodeState) follows() roster.NodeIndex {
	if !d.leader.Known() {
		return roster.None
	}
	return nodeIndex(trace.NodeID(d.leader.V))
}

// termValue returns the node's term as a value for a claim, or nil if the term is unknown.
func (d nodeState) termValue() claim.Value {
	return claim.If(d.term.Known() && d.term.V > 0, claim.Number(d.term.V))
}

// leaderAfter returns the node that leads just after an event, or roster.None. It considers only the nodes for which
// isEligible returns true. If several of them claim to lead, the highest term wins.
func (s *search) leaderAfter(e trace.EventID, isEligible func(roster.NodeIndex, nodeState) bool) roster.NodeIndex {
	leader, term := roster.None, uint64(0)
	for _, n := range s.cluster.servers {
		d := s.stateAfter(e, n)
		isHighest := leader == roster.None || d.term.V > term
		if d.has(trace.Leader) && isEligible(n, d) && isHighest {
			leader, term = n, d.term.V
		}
	}
	return leader
}

func anyLeader(roster.NodeIndex, nodeState) bool { return true }

// ofEvent returns a new claim with the time and log line of an event. If the event was inferred, so is the claim.
func (f *Finder) ofEvent(kind claim.Kind, e trace.EventID) claim.Claim {
	says := claim.New(kind).During(f.timeOf(e), f.timeOf(e)).By(f.Refs[e])
	if f.Trace.Events[e].Prov == trace.Inferred {
		return says.Known(claim.Inferred)
	}
	return says
}
