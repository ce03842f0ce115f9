package content

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/view/internal/frame/viewmodel"
)

// Memory is what the picture shows of a master's in-memory state, which a crash erases.
type Memory struct {
	Lost   bool
	Tables []Table // Tables is the copy of the catalog that a leader has loaded.
	Lacks  []string
	// LacksMislead is true if those tables are listed only because their lack can make an answer wrong.
	LacksMislead bool
	// Loading is true from a master's election until it has loaded the catalog, and Loaded is the line by which it has
	// done so. Only a chronicle sets them.
	Loading bool
	Loaded  *chronicle.Event
	// Leaders is Kudu 0.7's map from tablets to their leaders, which only the servers' reports fill.
	Leaders     []Tablet
	MapsLeaders bool // MapsLeaders is true if the master has such a map, even an empty one.
	// Reported has each tablet with the schema version that tablet servers have reported for it, or with NoVersion if
	// none has reported it.
	Reported []Tablet
	// Servers has the tablet servers, whether or not they have registered. Unless AllServers is set, there may be others.
	Servers    []Server
	AllServers bool
	Slots      Slots
	// FullReports summarizes the master's record of which servers have sent it a full tablet report. It is set if the
	// master keeps such a record and the record has entries, or if the stop points at the record. Otherwise it is nil.
	FullReports *FullReports
	Lease       *query.Lease
}

// Slots says what it takes for a server to count as known.
type Slots uint8

// A master's memory shows heartbeats. Its log shows only registrations, and the servers' logs show the reports that they sent.
const (
	Heartbeats Slots = iota
	Registrations
	SentReports
)

// Server is what a master knows about one tablet server.
type Server struct {
	Name         string
	Known        bool // The server has registered with the master.
	PresumedDown bool
	// HasReported is true if the server is drawn as having sent the master a full report of its tablets.
	HasReported bool
	OwesReport  bool // The master is a new leader, and still waits for this server's full report.
}

// FullReports sums up a master's record of which tablet servers have sent it a full report.
type FullReports struct {
	Count   int
	Term    uint64 // Term is the term in which the latest report arrived.
	OneTerm bool   // All the reports arrived in that term.
}

func (r masterReader) readMemory() Memory {
	f := r.Frame
	if r.Account != nil {
		return r.readLoggedMemory()
	}
	if r.Process == trace.Crashed || !r.Started {
		return Memory{Lost: r.Started}
	}
	m := Memory{Tables: r.tables(trace.Memory), Lacks: r.lacks(trace.Memory), LacksMislead: f.Unscripted()}
	m.AllServers = r.Contents == viewmodel.Known
	if lease, held := f.State.Lease(r.ID, f.Group, f.Now()); held && r.Leads() && lease.Term == uint64(r.Term) {
		m.Lease = &lease
	}
	if !r.WithServers {
		return m
	}
	noted, _ := r.known.FullReports()
	remembersReports := r.known.NotesFullReports && noted > 0
	hasLed := r.Leads() || len(m.Tables) > 0 || remembersReports || r.isCloseUp()
	m.MapsLeaders = r.known.MapsLeaders
	tablets := r.tablets()
	mapped := slices.ContainsFunc(tablets, func(t query.Tablet) bool { return t.MappedLeader != "" })
	reported := slices.ContainsFunc(tablets, func(t query.Tablet) bool { return t.Reported != query.NoVersion })
	isAboutLeaders := aboutCell(f, r.ID, string(vocab.Replicas)) || (&Master{Node: r.Node}).PointsAt(trace.Memory, vocab.Tablet)
	withLeaders := r.known.MapsLeaders && (hasLed || mapped) || isAboutLeaders
	showsVersions := r.versions && !r.known.MapsLeaders
	isOfLesson := r.isCloseUp() && f.Focus.Theme.HasCells(trace.Memory, vocab.Reported)
	withReports := showsVersions && (hasLed || reported) || aboutReports(f, r.ID) || isOfLesson
	for _, t := range tablets {
		tablet := Tablet{TabletName: t.TabletName, Pending: t.State != vocab.Running, Leader: t.Leader, Version: t.Reported}
		if r.known.MapsLeaders {
			tablet.Leader, tablet.Outdated = t.MappedLeader, r.hasOtherLeader(t)
		}
		if withLeaders {
			m.Leaders = append(m.Leaders, tablet)
		}
		if withReports {
			m.Reported = append(m.Reported, tablet)
		}
	}
	for _, s := range r.known.Servers {
		m.Servers = append(m.Servers, r.server(s))
	}
	hasRoomForRecord := r.known.NotesFullReports && r.isCloseUp() && (f.History.Altered || f.Focus.Theme.Has(query.FullReportsSubject))
	if remembersReports || hasRoomForRecord || about(f, r.ID, query.FullReportsSubject) {
		m.FullReports = r.fullReports()
	}
	return m
}

// hasOtherLeader reports whether a tablet is led by another server than the one in the master's map.
func (r masterReader) hasOtherLeader(t query.Tablet) bool {
	f, leaders := r.Frame, 0
	for _, n := range f.Nodes[f.Members:] {
		if role, _, known := f.State.Role(n.ID, t.Group); known && role == trace.Leader {
			if n.Name == t.MappedLeader {
				return false
			}
			leaders++
		}
	}
	return t.MappedLeader != "" && leaders > 0
}

func (r masterReader) server(s query.Server) Server {
	f := r.Frame
	server := Server{Name: f.Trace().Node(s.Node).Name, Known: s.Heard != trace.NoEvent}
	if !server.Known {
		return server
	}
	// A paused master cannot notice that a server is silent, so it keeps the opinion that it had when it was paused.
	at := f.Now()
	if process := r.State.Process; trace.Process(process.V) == trace.Paused {
		at = f.Trace().TimeOf(process.Source)
	}
	opinion, _ := f.State.Opinion(r.ID, s.Node, 0, at)
	cell, _ := query.Find(f.Trace(), r.State, trace.Memory, vocab.Server.Key(server.Name))
	server.PresumedDown = opinion == query.PresumedDown
	server.HasReported = cell.Text == vocab.ReportedAll
	if r.Leads() && r.rebuild.UnderWay() {
		server.HasReported = slices.Contains(r.rebuild.Reported, s.Node)
		server.OwesReport = !server.HasReported
	}
	return server
}

func (r masterReader) fullReports() *FullReports {
	count, term := r.known.FullReports()
	earlier := func(s query.Server) bool { return s.FullReport != 0 && s.FullReport != term }
	return &FullReports{Count: count, Term: term, OneTerm: !slices.ContainsFunc(r.known.Servers, earlier)}
}
