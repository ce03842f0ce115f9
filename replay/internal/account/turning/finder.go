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

// clusterEvents is what a finder keeps of one cluster, so that no incident has to go through the whole trace.
type clusterEvents struct {
	servers     claim.Nodes
	group       trace.GroupID   // that matters most, 0 without raft
	changes     []trace.EventID // of a process, or of a role or leader in that group
	lost        []trace.EventID // the elections of tablets that were lost
	first, last trace.EventID
}

// NewFinder reads the trace once.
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

// placeAt returns the place behind all events of a moment. The trace has no earlier place than its beginning.
func (f *Finder) placeAt(at corrected.Time) Place {
	at = max(at, f.Origin)
	return Place{At: at, After: f.Trace.At(trace.Time(at.Sub(f.Origin)))}
}

// placeOf returns the place behind an event, and behind the others that its line has led to.
func (f *Finder) placeOf(e trace.EventID) Place {
	for f.Refs[e].Log >= 0 && int(e)+1 < len(f.Refs) && f.Refs[e+1] == f.Refs[e] && f.timeOf(e+1) == f.timeOf(e) {
		e++
	}
	return Place{At: f.timeOf(e), After: e}
}

// eventOf returns the first event of a moment that came from a line.
func (f *Finder) eventOf(line logfile.Ref, at corrected.Time) (trace.EventID, bool) {
	for e := f.Trace.At(trace.Time(at.Sub(f.Origin))-1) + 1; int(e) < len(f.Refs) && f.timeOf(e) == at; e++ {
		if f.Refs[e] == line {
			return e, true
		}
	}
	return trace.NoEvent, false
}

// placeOfLine returns the place at which a line of a moment has just been written.
func (f *Finder) placeOfLine(line logfile.Ref, at corrected.Time) Place {
	if e, ok := f.eventOf(line, at); ok {
		return f.placeOf(e)
	}
	return f.placeAt(at)
}

// within yields those of some events, which are in order, that lie from one moment until another.
func (f *Finder) within(events []trace.EventID, from, to corrected.Time) iter.Seq[trace.EventID] {
	begin := sort.Search(len(events), func(i int) bool { return f.timeOf(events[i]) >= from })
	end := sort.Search(len(events), func(i int) bool { return f.timeOf(events[i]) > to })
	return slices.Values(events[begin:max(begin, end)])
}

// firstChange returns the first event within a time that sets a field of a node to a value which is wanted.
func (s *search) firstChange(n roster.NodeIndex, field trace.Field, from, to corrected.Time, wanted func(uint64) bool,
) (trace.EventID, bool) {
	sets := func(c trace.Change) bool {
		inGroup := field == trace.FieldProcess || c.Group == s.cluster.group
		return c.Node == nodeID(n) && c.Field == field && inGroup && !c.Forget && wanted(c.Value)
	}
	for e := range s.within(s.cluster.changes, from, to) {
		if slices.ContainsFunc(s.Trace.Changes(e), sets) {
			return e, true
		}
	}
	return trace.NoEvent, false
}

// drawn is how the picture has a node.
type drawn struct {
	process            trace.Value
	role, term, leader trace.Value
	unreached          bool // others get no answer from it
}

// drawnAfter returns how the picture has a node behind an event.
func (s *search) drawnAfter(e trace.EventID, n roster.NodeIndex) drawn {
	unknown := trace.Value{Source: trace.NoEvent}
	d := drawn{process: unknown, role: unknown, term: unknown, leader: unknown}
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

func (d drawn) is(p trace.Process) bool { return d.process.Known() && trace.Process(d.process.V) == p }

func (d drawn) stopped() bool { return d.is(trace.Paused) || d.is(trace.Crashed) }

func (d drawn) has(r trace.Role) bool {
	return d.role.Known() && trace.Role(d.role.V) == r && !d.is(trace.Crashed)
}

// follows returns the leader that a node believes in, None for none.
func (d drawn) follows() roster.NodeIndex {
	if !d.leader.Known() {
		return roster.None
	}
	return nodeIndex(trace.NodeID(d.leader.V))
}

// termValue returns a node's term for a claim, nil if that is not known.
func (d drawn) termValue() claim.Value {
	return claim.If(d.term.Known() && d.term.V > 0, claim.Number(d.term.V))
}

// leaderAfter returns the node that believes to lead the highest term behind an event, None if there is none.
func (s *search) leaderAfter(e trace.EventID, counts func(roster.NodeIndex, drawn) bool) roster.NodeIndex {
	leader, term := roster.None, uint64(0)
	for _, n := range s.cluster.servers {
		if d := s.drawnAfter(e, n); d.has(trace.Leader) && counts(n, d) && (leader == roster.None || d.term.V > term) {
			leader, term = n, d.term.V
		}
	}
	return leader
}

func anyLeader(roster.NodeIndex, drawn) bool { return true }

// ofEvent returns a claim about the instant and the line of an event. It is inferred if the event is.
func (f *Finder) ofEvent(kind claim.Kind, e trace.EventID) claim.Claim {
	says := claim.New(kind).During(f.timeOf(e), f.timeOf(e)).By(f.Refs[e])
	if f.Trace.Events[e].Prov == trace.Inferred {
		return says.Known(claim.Inferred)
	}
	return says
}
