package query

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// report is the last report in which a server told a master of a tablet.
type report struct {
	server trace.NodeID
	event  trace.EventID
}

// readReports follows the cells that only reports fill. The event of taking a report in has the server as its peer.
func (x *Index) readReports(id trace.EventID, e *trace.Event) {
	for _, c := range x.trace.Changes(id) {
		if c.Shelf != trace.Memory || c.Field != trace.FieldCell && c.Field != trace.FieldCellGone {
			continue
		}
		if c.Field == trace.FieldCell && x.trace.Text(c.Key) == vocab.KeyReady {
			// Loading the catalog forgets every report, though the cells of tablets that are no longer in it stay.
			m := x.member(c.Node, c.Group)
			for tablet, h := range m.reports {
				h.set(id, nil)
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
			had, _ := h.last()
			now = append(slices.DeleteFunc(slices.Clone(had), func(r report) bool { return r.server == e.Peer }), report{e.Peer, id})
		}
		h.set(id, now)
		m.reports[tablet] = h
	}
}

// ReplicaRole is what a server is for a tablet.
type ReplicaRole uint8

// The roles. Stored is a replica whose role is not known, or that has none because its server is down.
const (
	NoReplica ReplicaRole = iota
	Stored
	NonVoting
	Following
	Leading
)

// NoVersion is a schema version that is not known.
const NoVersion vocab.Version = -1

// Tablet is a column of a replica map.
type Tablet struct {
	vocab.TabletName
	Group trace.GroupID // 0 before a server has a replica
	State vocab.State   // of its row on the master's disk, empty without one
	// The schema versions on the master's disk, in its memory, and the lowest and highest on the servers.
	Disk, Reported, Lowest, Highest vocab.Version
	// The server that leads it by its row on the master's disk, and by the master's map of replicas. Each is empty for none.
	Leader, MappedLeader string
	// StoredTable is its table's name on the master's disk, which may have missed a rename. It is empty without a row.
	StoredTable string
}

// VersionDiffers reports whether a schema version of the master's is not that of every replica.
func (t Tablet) VersionDiffers(v vocab.Version) bool {
	return v != NoVersion && t.Highest != NoVersion && (v != t.Lowest || v != t.Highest)
}

// Square is one tablet on one server: as the master has it on disk and in memory, and as it is.
type Square struct {
	Tablet, Server       int // places in the map's lists
	Disk, Memory, Actual ReplicaRole
	// The events that set them. Report is NoEvent if the server has not reported the tablet; another's report may still name it.
	DiskSource, Report, ActualSource trace.EventID
	Lost                             bool              // it had been reported when the master crashed
	Data                             vocab.ReplicaData // what the server has; its Version is NoVersion where that is not known
	DataSource                       trace.EventID
}

func differs(believed, actual ReplicaRole) bool {
	return (believed == NoReplica) != (actual == NoReplica) || (believed == Leading) != (actual == Leading)
}

// Server is a row of a replica map.
type Server struct {
	Node  trace.NodeID
	Heard trace.EventID // what last refreshed its registration, NoEvent if it is not registered
	// FullReport is the term of the latest full report, after which the master asks for no other, 0 for none.
	FullReport uint64
	Stored     bool // in the list on the master's disk
}

// ReplicaMap is what a master knows of tablets and their servers, beside the truth.
type ReplicaMap struct {
	Master  trace.NodeID
	Tablets []Tablet // by table and number
	Servers []Server
	Squares []Square // those that have anything
	Logged  bool     // from logs, which tell neither the master's disk nor what each report carried
	// MapsLeaders says that masters keep the tablets' leaders in a map in memory, which only reports fill, as in Kudu 0.7.
	MapsLeaders bool
	// NotesFullReports and StoresServers say whether masters have what Server.FullReport and Server.Stored tell.
	NotesFullReports, StoresServers bool
	// BeforeCrash is the map as it was when the master crashed, nil for one that has not. It must not be changed.
	BeforeCrash *ReplicaMap
}

// LeftOver reports whether a server still has a replica of a tablet that the master's disk has as deleted or replaced.
func (m ReplicaMap) LeftOver(q Square) bool {
	return m.Tablets[q.Tablet].State.Gone() && q.Actual != NoReplica
}

// Rebuilt returns of how many running tablets the master has had a report.
func (m ReplicaMap) Rebuilt() (r vocab.Rebuilt) {
	for _, t := range m.Tablets {
		if t.State == vocab.Running {
			if r.Of++; t.Reported != NoVersion {
				r.Known++
			}
		}
	}
	return r
}

// DiskDiffers reports whether the row of a running tablet is wrong about a square.
func (m ReplicaMap) DiskDiffers(q Square) bool {
	state := m.Tablets[q.Tablet].State
	return !m.Logged && (state == vocab.Running || state == "") && differs(q.Disk, q.Actual)
}

// MemoryDiffers reports whether the master remembers something of a square that is wrong.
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

// square returns a square to fill in. That of a server which the trace lacks is thrown away.
func (b *mapBuilder) square(tablet int, server string) *Square {
	row, ok := b.servers[server]
	if !ok {
		return &Square{}
	}
	i, ok := b.squares[[2]int{tablet, row}]
	if !ok {
		i, b.squares[[2]int{tablet, row}] = len(b.Squares), len(b.Squares)
		b.Squares = append(b.Squares, Square{Tablet: tablet, Server: row, DiskSource: trace.NoEvent, Report: trace.NoEvent, ActualSource: trace.NoEvent,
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

// ReplicaMap returns what a master knows of tablets. The group is that of the masters. Its tablets and squares must not be changed.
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
		if onDisk = true; vocab.ParseReplicaState(c.Text).Removed() {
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
	if !onDisk && b.State.Logged() { // its own log tells of roles, and not of its disk
		for _, g := range state.Groups {
			if g.Term.Known() || g.Role.Known() {
				add(ShortID(t.Group(g.Group)), g.Group, g.Term.Source)
			}
		}
	}
}

// ShortID returns as much of a tablet's id as logs are told by.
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
		for _, name := range b.index.tablets[c.Name].upTo(b.Event()) {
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
		told, _ := reports[tablet.Tablet].at(at)
		for _, r := range told {
			server, p := b.Trace().Node(r.server).Name, placements[tablet.Tablet]
			switch role := roleIn(p, server); {
			case process == trace.Crashed:
				b.square(i, server).Lost = true
			case len(p.Voters) == 0:
				role = Stored
				fallthrough
			case role != NoReplica: // else it reported a tombstone, or has been evicted since
				q := b.square(i, server)
				q.Memory, q.Report = role, r.event
			}
		}
	}
}

func (b *mapBuilder) sorted() ReplicaMap {
	slices.SortFunc(b.Tablets, func(x, y Tablet) int {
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

// TabletName returns a tablet's place in its table at the cursor, or only its id where the trace does not tell.
func (s State) TabletName(id string) vocab.TabletName { return s.TabletNameAt(s.Event(), id) }

// TabletNameAt is TabletName as of another event.
func (s State) TabletNameAt(e trace.EventID, id string) vocab.TabletName {
	name, _ := s.index.tablets[id].at(e)
	name.Tablet = id
	return name
}

// WithTabletNames puts the name of the tablet that a task or a report is about in place of its id.
func (s State) WithTabletNames(text string) string {
	if id := vocab.TaskTablet(text); id != "" {
		return strings.Replace(text, id, s.TabletName(id).String(), 1)
	}
	return text
}
