// Package query answers typed questions about a trace at a cursor: a member's log, a group's membership, what a master knows of
// tablets, what a node believes, and which links are faulty.
//
// It reads events, cells and annotations. Where a trace lacks them, as one from logs does, the answer says that it is not known;
// nothing is guessed.
//
//	var index query.Index
//	log := index.At(cursor).Log(node, group)
package query

import (
	"slices"
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// history holds the successive versions of a value, sorted by the event that set each. It has no methods, because the
// compiler would make a copy of each for every T in every package that imports this one.
type history[T any] []version[T]

type version[T any] struct {
	since trace.EventID
	value T
}

func setVersion[T any](h *history[T], e trace.EventID, value T) {
	if n := len(*h); n > 0 && (*h)[n-1].since == e {
		*h = (*h)[:n-1]
	}
	*h = append(*h, version[T]{e, value})
}

// versionsUpTo returns the versions that were set at or before an event.
func versionsUpTo[T any](h history[T], e trace.EventID) history[T] {
	return h[:sort.Search(len(h), func(i int) bool { return h[i].since > e })]
}

// lastVersion returns the latest value, and the event that set it or NoEvent.
func lastVersion[T any](h history[T]) (value T, since trace.EventID) {
	if len(h) == 0 {
		return value, trace.NoEvent
	}
	return h[len(h)-1].value, h[len(h)-1].since
}

func versionAt[T any](h history[T], e trace.EventID) (T, trace.EventID) {
	return lastVersion(versionsUpTo(h, e))
}

// member is the history of one node in one raft group.
type member struct {
	leases     history[vocab.Lease]
	log        history[Log]
	configs    history[vocab.Config]
	identities history[vocab.Identity]
	campaigns  history[campaign]
	matches    map[trace.NodeID]history[vocab.Match]
	reports    map[string]history[[]report] // reports is keyed by tablet.

	fullReports   history[[]vocab.FullReportHad]
	storedServers history[[]string]
}

type memberKey struct {
	node  trace.NodeID
	group trace.GroupID
}

type entryKey struct {
	group trace.GroupID
	vocab.EntryID
}

// Index holds the history that a cursor does not have, so that a query need not search the trace. The zero value is
// ready to use. An index reads only the new events of a live run as it grows, and starts over when it is given another
// trace.
type Index struct {
	trace               *trace.Trace
	events, annotations int // These count the trace's events and annotations that have been indexed.
	members             map[memberKey]*member
	entries             map[entryKey]string
	mapsLeaders         bool // mapsLeaders is true if some master ever keeps a map of replicas in memory, as in Kudu 0.7.
	notesFullReports    bool // notesFullReports is true if some master ever notes a full report.
	storesServers       bool // storesServers is true if some master ever keeps a list of servers on disk.
	serversLog          bool // serversLog is true if some tablet server has a logged event.
	tablets             map[string]history[vocab.TabletName]
	// elections holds each group's Elected event with the highest term so far.
	elections map[trace.GroupID]history[trace.EventID]
	// leaders holds each group's events for which ShowsElection is true.
	leaders         map[trace.GroupID]history[struct{}]
	callers         map[trace.NodeID]bool
	machines        map[trace.NodeID]history[machine]
	announcements   map[trace.NodeID]announcement
	longestTimeouts map[trace.GroupID]trace.Time
	clientCaches    clientCaches
	tabletFacts     tabletFacts
	hasValues       bool
	cache           mapCache
	tabletReader    TabletReader
	rounds          []*round // rounds holds the Paxos rounds in the order in which they began.
	ballots         map[uint32]*round
}

// State is a trace at a cursor. It is valid until the cursor moves.
type State struct {
	*trace.Cursor
	index *Index
}

// At returns the state at a cursor.
func (x *Index) At(c *trace.Cursor) State {
	t := c.Trace()
	if !t.Extends(x.trace) {
		*x = Index{
			members:         map[memberKey]*member{},
			entries:         map[entryKey]string{},
			tablets:         map[string]history[vocab.TabletName]{},
			elections:       map[trace.GroupID]history[trace.EventID]{},
			leaders:         map[trace.GroupID]history[struct{}]{},
			callers:         map[trace.NodeID]bool{},
			ballots:         map[uint32]*round{},
			machines:        map[trace.NodeID]history[machine]{},
			announcements:   map[trace.NodeID]announcement{},
			longestTimeouts: map[trace.GroupID]trace.Time{},
		}
	}
	x.trace = t
	for annotations := t.Annotations(); ; x.events++ {
		for ; x.annotations < len(annotations) && int(annotations[x.annotations].Event) < x.events; x.annotations++ {
			x.readAnnotation(annotations[x.annotations])
		}
		if x.events == len(t.Events) {
			return State{c, x}
		}
		x.readEvent(trace.EventID(x.events))
	}
}

// EverCalls reports whether a client makes a request anywhere in the trace.
func (s State) EverCalls(client trace.NodeID) bool { return s.index.callers[client] }

// ServersLog reports whether any tablet server has an event that comes from a log line, anywhere in the trace.
func (s State) ServersLog() bool { return s.index.serversLog }

// member returns the history of a node in a group for writing, and creates it if needed.
func (x *Index) member(n trace.NodeID, g trace.GroupID) *member {
	m := x.members[memberKey{n, g}]
	if m == nil {
		m = &member{matches: map[trace.NodeID]history[vocab.Match]{}, reports: map[string]history[[]report]{}}
		x.members[memberKey{n, g}] = m
	}
	return m
}

// member returns the history of a node in a group for reading. It is empty if the node was never in the group.
func (s State) member(n trace.NodeID, g trace.GroupID) member {
	if m := s.index.members[memberKey{n, g}]; m != nil {
		return *m
	}
	return member{}
}

func (x *Index) readEvent(id trace.EventID) {
	e := &x.trace.Events[id]
	x.noteMapChanges(id)
	x.readMachine(id, e)
	x.readValues(id)
	if e.Node == 0 {
		return
	}
	x.readTimeouts(id, e)
	x.serversLog = x.serversLog || e.Prov == trace.Logged && x.trace.Node(e.Node).Kind == trace.TabletServer
	if ShowsElection(e) {
		x.leaders[e.Group] = append(x.leaders[e.Group], version[struct{}]{since: id})
	}
	switch e.Kind {
	case trace.Append, trace.Truncate, trace.Commit, trace.Apply:
		name := ""
		// A trace made from the recorded calls of a user's own Raft has no annotations, so the entry's name is in the
		// event's text.
		if e.Kind == trace.Append && e.Prov == trace.Inferred {
			name = x.trace.Text(e.Text)
		}
		x.member(e.Node, e.Group).changeLog(id, e, name)
	case trace.Invoke:
		x.callers[e.Node] = true
	case trace.Crash:
		x.forgetFullReports(id, e.Node)
	case trace.Wipe:
		x.wipe(id, e)
	case trace.PreCampaign, trace.Campaign, trace.Elected, trace.Receive:
		x.readElection(id, e)
	case trace.Note:
		if index, ok := vocab.ParseCompactionNote(x.trace.Text(e.Text)); ok {
			x.member(e.Node, e.Group).compact(id, index)
		} else if index, ok := vocab.ParseRestoredNote(x.trace.Text(e.Text)); ok {
			x.member(e.Node, e.Group).restore(id, index)
		}
	}
	if kind := x.trace.Node(e.Node).Kind; kind == trace.Master {
		x.readReports(id, e)
		x.renewFullReport(id, e)
	} else if e.Group == 0 && MayRunPaxos(x.trace, e.Node) {
		x.readPaxos(id, e)
	}
	if e.Prov == trace.Simulated && x.trace.Node(e.Node).Kind == trace.Member {
		x.readAnnouncement(id, e)
	}
}

func (x *Index) wipe(id trace.EventID, e *trace.Event) {
	for g := range trace.GroupID(len(x.trace.Groups())) {
		if m := x.members[memberKey{e.Node, g + 1}]; m != nil && (e.Group == 0 || e.Group == g+1) {
			setVersion(&m.log, id, Log{Known: true})
			setVersion(&m.configs, id, vocab.Config{})
			setVersion(&m.storedServers, id, nil)
			if e.Group == 0 {
				setVersion(&m.identities, id, vocab.Identity{})
			}
		}
	}
}

func (x *Index) readAnnotation(a trace.Annotation) {
	m := x.member(a.Node, a.Group)
	switch v := a.Value.(type) {
	case vocab.DiskLog:
		m.replaceLog(a.Event, v)
	case vocab.Config:
		if had, _ := lastVersion(m.configs); had.Index != v.Index || !slices.Equal(had.Members(), v.Members()) {
			setVersion(&m.configs, a.Event, v)
		}
	case vocab.EntryName:
		x.entries[entryKey{a.Group, v.EntryID}] = v.Name
	case vocab.CachedLeader:
		x.clientCaches.note(a.Event, a.Node, v)
	case vocab.Lease:
		setIfChanged(&m.leases, a.Event, v)
	case vocab.FullReportHad:
		x.notesFullReports = true
		m.noteFullReport(a.Event, v)
	case vocab.StoredServers:
		x.storesServers = true
		setVersion(&m.storedServers, a.Event, v.Names)
	case vocab.Identity:
		setIfChanged(&m.identities, a.Event, v)
	case vocab.Match:
		h := m.matches[v.Follower]
		setIfChanged(&h, a.Event, v)
		m.matches[v.Follower] = h
	case vocab.TabletName:
		h := x.tablets[v.Tablet]
		setIfChanged(&h, a.Event, v)
		x.tablets[v.Tablet] = h
		setVersion(&x.cache.changes, a.Event, struct{}{})
	default:
		x.tabletFacts.read(a)
	}
}

func setIfChanged[T comparable](h *history[T], e trace.EventID, value T) {
	if had, _ := lastVersion(*h); had != value {
		setVersion(h, e, value)
	}
}
