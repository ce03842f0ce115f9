package query

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// report identifies the last report in which a tablet server told a master about a tablet.
type report struct {
	server trace.NodeID
	event  trace.EventID
}

// readReports records which tablet server has reported which tablet to a master. It finds the reports by the changes
// that they make to the master's memory: the peer of the event that makes such a change is the reporting server.
func (x *Index) readReports(id trace.EventID, e *trace.Event) {
	for _, c := range x.trace.Changes(id) {
		if c.Shelf != trace.Memory || c.Field != trace.FieldCell && c.Field != trace.FieldCellGone {
			continue
		}
		if c.Field == trace.FieldCell && x.trace.Text(c.Key) == vocab.KeyReady {
			// The master has loaded the catalog, and so forgets every report. Clear them all here, because the trace
			// keeps the cells of tablets that are no longer in the catalog.
			m := x.member(c.Node, c.Group)
			for tablet, h := range m.reports {
				setVersion(&h, id, nil)
				m.reports[tablet] = h
			}
		}
		if _, mapped := vocab.Replicas.Name(x.trace.Text(c.Key)); mapped {
			x.mapsLeaders = true
		}
		tablet, ok := vocab.Reported.Name(x.trace.Text(c.Key))
		if !ok {
			continue
		}
		m := x.member(c.Node, c.Group)
		h := m.reports[tablet]
		var now []report
		if c.Field == trace.FieldCell && x.trace.Text(trace.StringID(c.Value)) != vocab.Unknown && e.Peer != 0 {
			had, _ := lastVersion(h)
			now = slices.DeleteFunc(slices.Clone(had), func(r report) bool { return r.server == e.Peer })
			now = append(now, report{e.Peer, id})
		}
		setVersion(&h, id, now)
		m.reports[tablet] = h
	}
}

// ReplicaRole is the role of a server's replica in a tablet.
type ReplicaRole uint8

// These are the roles of a replica. Stored means that the server has the replica, but that its role is not known or the
// server is down.
const (
	NoReplica ReplicaRole = iota
	Stored
	NonVoting
	Following
	Leading
)

// NoVersion is a schema version that is not known.
const NoVersion vocab.Version = -1

// Tablet is what a master knows about one tablet. It is a column of a ReplicaMap, the grid of tablets and servers.
type Tablet struct {
	vocab.TabletName
	Group trace.GroupID // Group is 0 until some server has a replica.
	State vocab.State   // State is the state in the tablet's row on the master's disk, or "" if there is no row.
	// Disk is the tablet's schema version on the master's disk, and Reported the one in the master's memory. Lowest and
	// Highest are the lowest and the highest version that the tablet's replicas really have.
	Disk, Reported, Lowest, Highest vocab.Version
	// Leader is the tablet's leader according to its row on the master's disk. MappedLeader is its leader according to
	// the master's map of replicas in memory. Each is empty if there is none.
	Leader, MappedLeader string
	// StoredTable is the name of the tablet's table on the master's disk, which may have missed a rename. It is empty
	// if there is no row.
	StoredTable string
}

// VersionDiffers reports whether some replica has another schema version than v, which is one of the master's versions.
func (t Tablet) VersionDiffers(v vocab.Version) bool {
	return v != NoVersion && t.Highest != NoVersion && (v != t.Lowest || v != t.Highest)
}

// Square is one cell of a replica map: one tablet on one server. It has the replica's role according to the master's
// disk, according to the master's memory, and in fact.
type Square struct {
	Tablet, Server       int // Tablet and Server are indexes in the lists of the ReplicaMap.
	Disk, Memory, Actual ReplicaRole
	// DiskSource, Report and ActualSource are the events that set Disk, Memory and Actual. Report is NoEvent if this
	// server has not reported the tablet itself, even if the master knows of the replica from another server's report.
	DiskSource, Report, ActualSource trace.EventID
	// Lost is true if the master had a report of this replica in memory, and has lost it by crashing.
	Lost bool
	// Data is what the server stores. Its Version is NoVersion if that is not known.
	Data       vocab.ReplicaData
	DataSource trace.EventID
}

func differs(believed, actual ReplicaRole) bool {
	return (believed == NoReplica) != (actual == NoReplica) || (believed == Leading) != (actual == Leading)
}

// Server is what a master knows about one tablet server. It is a row of a ReplicaMap, the grid of tablets and servers.
type Server struct {
	Node trace.NodeID
	// Heard is the event that last refreshed the server's registration, or NoEvent if it is not registered.
	Heard trace.EventID
	// FullReport is the term in which the master last noted that this server had reported all its tablets, or 0. A
	// master that has such a note does not ask for a full report again.
	FullReport uint64
	Stored     bool // Stored is true if the server is in the list on the master's disk.
}

// ReplicaMap is what a master knows about tablets and their servers, together with their actual state.
type ReplicaMap struct {
	Master  trace.NodeID
	Tablets []Tablet // Tablets are sorted by table and number.
	Servers []Server
	Squares []Square // Squares leaves out the empty squares.
	// Logged is true for a trace from logs, which show neither the master's disk nor the content of each report.
	Logged bool
	// MapsLeaders says that masters keep the tablets' leaders in a map in memory, which only reports fill, as in Kudu 0.7.
	MapsLeaders bool
	// NotesFullReports and StoresServers say whether Server.FullReport and Server.Stored apply to this run's masters.
	NotesFullReports, StoresServers bool
	// BeforeCrash is the map as it was just before the master crashed, or nil if the master is not down. It must not be
	// changed.
	BeforeCrash *ReplicaMap
}

// LeftOver reports whether a server still has a replica of a tablet that, according to the master's disk, has been
// deleted or replaced.
func (m ReplicaMap) LeftOver(q Square) bool {
	return m.Tablets[q.Tablet].State.Gone() && q.Actual != NoReplica
}

// Rebuilt counts the running tablets, and those of them for which the master has had a report.
func (m ReplicaMap) Rebuilt() (r vocab.Rebuilt) {
	for _, t := range m.Tablets {
		if t.State == vocab.Running {
			r.Of++
			if t.Reported != NoVersion {
				r.Known++
			}
		}
	}
	return r
}

// DiskDiffers reports whether the master's disk is wrong about whether a server has, or leads, a tablet. It checks only
// tablets that the disk lists as running or does not list at all. For a trace from logs it is always false.
func (m ReplicaMap) DiskDiffers(q Square) bool {
	state := m.Tablets[q.Tablet].State
	return !m.Logged && (state == vocab.Running || state == "") && differs(q.Disk, q.Actual)
}

// MemoryDiffers reports whether the master's memory lists a replica that the server does not have, or is wrong about
// whether that replica leads.
func (m ReplicaMap) MemoryDiffers(q Square) bool {
	return q.Memory != NoReplica && differs(q.Memory, q.Actual)
}

// mapBuilder collects tablets and squares by name.
type mapBuilder struct {
	State
	ReplicaMap
	servers map[string]int
	tablets map[string]int
	squares map[[2]int]int
}

func (b *mapBuilder) tablet(id string) int {
	i, ok := b.tablets[id]
	if !ok {
		i, b.tablets[id] = len(b.Tablets), len(b.Tablets)
		b.Tablets = append(b.Tablets, Tablet{TabletName: b.TabletName(id), Disk: NoVersion, Reported: NoVersion,
			Lowest: NoVersion, Highest: NoVersion})
	}
	return i
}

// square returns the square of a tablet and a server, and adds it if it is new. For a server that is not in the trace,
// it returns a square that is not added to the map.
func (b *mapBuilder) square(tablet int, server string) *Square {
	row, ok := b.servers[server]
	if !ok {
		return &Square{}
	}
	i, ok := b.squares[[2]int{tablet, row}]
	if !ok {
		i, b.squares[[2]int{tablet, row}] = len(b.Squares), len(b.Squares)
		b.Squares = append(b.Squares, Square{Tablet: tablet, Server: row,
			DiskSource: trace.NoEvent, Report: trace.NoEvent, ActualSource: trace.NoEvent,
			Data: vocab.ReplicaData{Version: NoVersion}})
	}
	return &b.Squares[i]
}

func roleIn(p vocab.Placement, server string) ReplicaRole {
	switch {
	case slices.Contains(p.NonVoters, server):
		return NonVoting
	case !slices.Contains(p.Voters, server):
		return NoReplica
	case p.Leader == server:
		return Leading
	}
	return Following
}

func (s State) newMapBuilder() *mapBuilder {
	b := &mapBuilder{State: s, servers: map[string]int{}, tablets: map[string]int{}, squares: map[[2]int]int{}}
	b.ReplicaMap.Logged, b.MapsLeaders = s.Logged(), s.index.mapsLeaders
	for i, n := range s.NodesOf(trace.TabletServer) {
		b.servers[s.Trace().Node(n).Name], b.Servers = i, append(b.Servers, Server{Node: n, Heard: trace.NoEvent})
		b.readServer(n)
	}
	return b
}

// HostedTablets returns the tablets that any server has. They must not be changed.
func (s State) HostedTablets() []Tablet { return s.cachedMap(0, 0).Tablets }

// ReplicaMap returns what a master knows about tablets. The group g is the masters' raft group. The map's tablets and
// squares are shared, and must not be changed.
func (s State) ReplicaMap(master trace.NodeID, g trace.GroupID) ReplicaMap {
	return s.withServers(s.cachedMap(master, g), g)
}

func (b *mapBuilder) readServer(n trace.NodeID) {
	t, state := b.Trace(), b.Node(n)
	add := func(id string, g trace.GroupID, source trace.EventID) *Tablet {
		i := b.tablet(id)
		q := b.square(i, t.Node(n).Name)
		q.Actual, q.ActualSource = Stored, source
		if role, _, known := b.Role(n, g); known {
			q.Actual = [...]ReplicaRole{trace.Follower: Following, trace.Learner: NonVoting, trace.PreCandidate: Following,
				trace.Candidate: Following, trace.Leader: Leading}[role]
			q.ActualSource = state.In(g).Role.Source
		}
		b.Tablets[i].Group = g
		return &b.Tablets[i]
	}
	onDisk := false
	for c := range b.cells(n, trace.Disk, vocab.Replica) {
		data, known := vocab.ParseReplicaData(c.Text)
		onDisk = true
		if vocab.ParseReplicaState(c.Text).Removed() {
			continue
		}
		if tablet := add(c.Name, c.Group, c.Source); known {
			q := b.square(b.tablet(c.Name), t.Node(n).Name)
			q.Data, q.DataSource = data, c.Source
			if tablet.Lowest == NoVersion || data.Version < tablet.Lowest {
				tablet.Lowest = data.Version
			}
			tablet.Highest = max(tablet.Highest, data.Version)
		}
	}
	// A server's log does not show what is on its disk. So assume that it has a replica of each tablet for which it has
	// logged a term or a role.
	if !onDisk && b.State.Logged() {
		for _, g := range state.Groups {
			if g.Term.Known() || g.Role.Known() {
				add(ShortID(t.Group(g.Group)), g.Group, g.Term.Source)
			}
		}
	}
}

// ShortID returns the first four characters of a tablet's id, by which a trace from logs names the tablet.
func ShortID(id string) string { return id[:min(len(id), 4)] }

func (b *mapBuilder) readDisk() {
	versions := map[string]vocab.Version{}
	for c := range b.cells(b.Master, trace.Disk, vocab.Table) {
		versions[c.Name] = vocab.ParseTableRow(c.Text).Version
	}
	for c := range b.cells(b.Master, trace.Disk, vocab.Tablet) {
		row := vocab.ParseTabletRow(c.Text)
		if _, hosted := b.tablets[c.Name]; row.State.Gone() && !hosted {
			continue
		}
		i := b.tablet(c.Name)
		b.Tablets[i].State, b.Tablets[i].Leader = row.State, row.Leader
		b.Tablets[i].StoredTable = b.Tablets[i].Table
		for _, name := range versionsUpTo(b.index.tablets[c.Name], b.Event()) {
			if _, stored := versions[name.value.Table]; stored {
				b.Tablets[i].StoredTable = name.value.Table
			}
		}
		if v, ok := versions[b.Tablets[i].StoredTable]; ok && !row.State.Gone() {
			b.Tablets[i].Disk = v
		}
		for _, server := range slices.Concat(row.Voters, row.NonVoters) {
			q := b.square(i, server)
			q.Disk, q.DiskSource = roleIn(row.Placement, server), c.Source
		}
	}
}

func (b *mapBuilder) readMemory(g trace.GroupID) {
	loaded, _ := Find(b.Trace(), b.Node(b.Master), trace.Memory, vocab.KeyReady)
	for c := range b.cells(b.Master, trace.Memory, vocab.Reported) {
		if v, known := vocab.ParseVersion(c.Text); known && c.Source >= loaded.Source {
			if i, ok := b.tablets[c.Name]; ok {
				b.Tablets[i].Reported = v
			}
		}
	}
	// Kudu 0.7 keeps the placement that reports give in a map of its own. Later versions keep it in the tablet's row.
	placements := map[string]vocab.Placement{}
	for c := range b.cells(b.Master, trace.Memory, vocab.Tablet) {
		placements[c.Name] = vocab.ParseTabletRow(c.Text).Placement
	}
	for c := range b.cells(b.Master, trace.Memory, vocab.Replicas) {
		p := vocab.ParsePlacement(c.Text)
		if i, ok := b.tablets[c.Name]; ok && p.Leader != "" && c.Source >= loaded.Source {
			b.square(i, p.Leader).Memory, b.Tablets[i].MappedLeader = Leading, p.Leader
		}
		placements[c.Name] = p
	}
	at, reports := b.Event(), b.member(b.Master, g).reports
	process, _ := b.Process(b.Master)
	if process == trace.Crashed {
		at = b.Node(b.Master).Process.Source - 1
	}
	for i, tablet := range b.Tablets {
		told, _ := versionAt(reports[tablet.Tablet], at)
		for _, r := range told {
			server, p := b.Trace().Node(r.server).Name, placements[tablet.Tablet]
			switch role := roleIn(p, server); {
			case process == trace.Crashed:
				b.square(i, server).Lost = true
			case len(p.Voters) == 0:
				role = Stored
				fallthrough
			case role != NoReplica: // NoReplica means that the server reported a tombstone, or has been evicted since.
				q := b.square(i, server)
				q.Memory, q.Report = role, r.event
			}
		}
	}
}

func (b *mapBuilder) sorted() ReplicaMap {
	sorting.SortFunc(b.Tablets, func(x, y Tablet) int {
		return cmp.Or(cmp.Compare(x.Table, y.Table), cmp.Compare(x.Number, y.Number), cmp.Compare(x.Tablet, y.Tablet))
	})
	places := make([]int, len(b.Tablets))
	for i, t := range b.Tablets {
		places[b.tablets[t.Tablet]] = i
	}
	for i := range b.Squares {
		b.Squares[i].Tablet = places[b.Squares[i].Tablet]
	}
	return b.ReplicaMap
}

// TabletName returns a tablet's table and number at the cursor. If the trace does not show them, only the id is set.
func (s State) TabletName(id string) vocab.TabletName { return s.TabletNameAt(s.Event(), id) }

// TabletNameAt is TabletName as of another event.
func (s State) TabletNameAt(e trace.EventID, id string) vocab.TabletName {
	name, _ := versionAt(s.index.tablets[id], e)
	name.Tablet = id
	return name
}

// WithTabletNames replaces the tablet id in the text of a task or a report with the tablet's name.
func (s State) WithTabletNames(text string) string {
	if id := vocab.TaskTablet(text); id != "" {
		return strings.Replace(text, id, s.TabletName(id).String(), 1)
	}
	return text
}
