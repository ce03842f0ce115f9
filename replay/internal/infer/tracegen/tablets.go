package tracegen

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/ksck"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// tablets holds what all logs together show about Kudu's tablets. It is collected before any event is written, because
// the line that names a tablet's table or servers may come long after the tablet's first event.
type tablets struct {
	roster  *roster.Roster
	all     []*tablet // all is in the order in which the logs first mention the tablets.
	byID    map[string]*tablet
	tables  map[uint64]*table // tables is keyed by table id.
	older   map[int][]*tablet // older holds each cluster's tablets that were created before the logs begin.
	fullLog []bool            // fullLog says for each node whether it has an unfiltered log.
	// serversLogged is true if any tablet server has an unfiltered log. healthKnown is true if the logs can show the
	// health of tablets at all.
	serversLogged, healthKnown bool
}

type tablet struct {
	id        string
	table     *table // table is nil if the tablet's table is unknown.
	cluster   int
	created   bool           // created is true if the tablet was created within the time of the logs.
	loaded    bool           // loaded is true if a master listed the tablet while loading its catalog.
	deletedBy corrected.Time // deletedBy is when a server first deleted its replica permanently, or 0.
	// holders lists the servers that had the tablet's first known replicas. The field configured says whether that list
	// is complete.
	holders    []roster.NodeIndex
	configured bool

	// The remaining fields change as the trace is written.
	members        []roster.NodeIndex
	voters         []string
	index          uint64 // index is the Raft log index of the tablet's current configuration.
	named, dropped bool
}

func gatherTablets(known *evidence.Record, absences []cause.Absence) *tablets {
	ro := known.Roster
	all := &tablets{roster: ro, byID: map[string]*tablet{}, tables: map[uint64]*table{}, older: map[int][]*tablet{}}
	for n := range roster.ByNode(ro.Nodes) {
		all.fullLog = append(all.fullLog, known.FullLog(n))
		if ro.Nodes[n].Kind == trace.TabletServer {
			missed := slices.ContainsFunc(absences, func(a cause.Absence) bool { return a.Node == n })
			all.serversLogged = all.serversLogged || known.FullLog(n)
			all.healthKnown = all.healthKnown || known.FullLog(n) || missed || len(known.Wipes(n)) > 0
		}
	}
	// Give up if lines are missing from a tablet server's log. Each change of a replica is logged only once, so one
	// missing line would make all later states wrong.
	if len(known.CutTabletServers()) > 0 {
		all.healthKnown = false
		return all
	}
	var requests creations
	for i := range known.Facts {
		f := &known.Facts[i]
		// Skip filtered logs. A log with only warnings, for example, shows that a replica failed but not that it
		// recovered.
		if f.Statement == nil || !all.fullLog[f.Node] || !ro.Nodes[f.Node].Profile.TabletServers {
			continue
		}
		requests.take(f, all.take(f))
	}
	requests.assign()
	all.addKsck()
	for _, t := range all.all {
		if !t.created && len(t.holders) > 0 && all.healthKnown {
			all.older[t.cluster] = append(all.older[t.cluster], t)
		}
	}
	all.countTables(absences)
	all.markFormerTables()
	return all
}

func (all *tablets) tablet(id string, cluster int) *tablet {
	if all.byID[id] == nil {
		all.byID[id] = &tablet{id: id, cluster: cluster}
		all.all = append(all.all, all.byID[id])
	}
	return all.byID[id]
}

// take records what a fact shows about tables and tablets. It returns the tablet that the fact is about, or nil.
func (all *tablets) take(f *timeline.Fact) *tablet {
	st := f.Statement
	if change := timeline.TableChangeOf(f); change.Verb == timeline.Rename {
		all.allowRename(change)
	}
	var named *table
	if st.NamesTable() {
		named = all.table(f)
	}
	if st.Group == "" || st.Group == trace.SysCatalog {
		return nil
	}
	t := all.tablet(st.Group, all.roster.Nodes[f.Node].Cluster)
	t.table = cmp.Or(named, t.table)
	t.loaded = t.loaded || st.Reason == text.ReasonLoadsTablet
	// A tablet holds its election for term 1 right after it is created, so that election also shows that it is new.
	firstElection := f.Kind == text.Stands && st.Term == 1
	if st.Reason == text.ReasonCreatesReplica || st.Reason == text.ReasonTabletRuns || firstElection {
		t.created = true
	}
	if st.Reason == text.ReasonReplicaDeleted {
		t.deletedBy = cmp.Or(t.deletedBy, f.At)
	}
	if !t.configured {
		t.findHolders(all.roster, f)
	}
	return t
}

func (t *tablet) findHolders(ro *roster.Roster, f *timeline.Fact) {
	switch st := f.Statement; {
	case timeline.HasConfig(f):
		joins := func(n roster.NodeIndex) bool { return slices.Contains(st.No, ro.Nodes[n].ID) }
		t.holders = slices.DeleteFunc(t.holders, joins)
		// Replication factors are normally odd, so an odd number of voters is the full set. With an even number, a
		// voter may just have been evicted, so also keep the servers that earlier lines named.
		if len(st.Yes)%2 == 1 {
			t.holders = nil
		}
		t.configure(ro, st.Yes)
	case st.Reason == text.ReasonReplicaFailed, st.Reason == text.ReasonReplicaAbsent:
		t.addHolder(ro, f.Node)
	case st.Reason == text.ReasonPeerReplicaFailed, f.Kind == text.PeerSilent, f.Kind == text.Unreachable,
		timeline.IsRaft(f.Kind):
		t.addHolder(ro, f.Node)
		t.addHolder(ro, f.Peer)
	}
}

func (t *tablet) configure(ro *roster.Roster, voters []string) {
	for _, id := range voters {
		if n, ok := ro.Index[id]; ok {
			t.addHolder(ro, n)
		}
	}
	t.configured = len(voters) > 0
}

func (t *tablet) addHolder(ro *roster.Roster, n roster.NodeIndex) {
	const most = 15 // This is a generous limit, since Kudu allows at most seven replicas by default.
	isServer := n != roster.None && ro.Nodes[n].Kind == trace.TabletServer
	if isServer && len(t.holders) < most && !slices.Contains(t.holders, n) {
		t.holders = append(t.holders, n)
	}
}

// addKsck uses saved output of `kudu cluster ksck` to fill in the tables and replica locations that the logs do not
// give.
func (all *tablets) addKsck() {
	for _, l := range all.roster.Logs {
		if l.Ksck == nil {
			continue
		}
		// byName is keyed by ksck's name for a table. The logs may use another name if the table was renamed.
		byName := map[string]*table{}
		for _, listed := range l.Ksck.Tablets {
			if t := all.byID[listed.ID]; t != nil && t.table != nil {
				byName[listed.Table] = t.table
			}
		}
		for _, listed := range l.Ksck.Tablets {
			t := all.place(listed)
			if t == nil || t.table != nil {
				continue
			}
			if byName[listed.Table] == nil {
				byName[listed.Table] = &table{name: listed.Table}
			}
			t.table = byName[listed.Table]
		}
		all.takeSizes(l.Ksck, byName)
	}
}

// place returns the tablet for an entry in ksck's output, or nil if the logs know neither the tablet nor its servers.
// ksck may have run long after the logs end, so its replica locations are used only if no log contradicts them.
func (all *tablets) place(listed ksck.Tablet) *tablet {
	var servers []roster.NodeIndex
	for _, id := range listed.Voters {
		if n, ok := all.roster.Index[id]; ok {
			servers = append(servers, n)
		}
	}
	t := all.byID[listed.ID]
	noRoom := t == nil && len(all.all) >= timeline.MaxReplicas
	allServersKnown := len(servers) > 0 && len(servers) == len(listed.Voters)
	isUserTablet := listed.ID != "" && listed.ID != trace.SysCatalog
	if !allServersKnown || !isUserTablet || noRoom {
		return t
	}
	t = all.tablet(listed.ID, all.roster.Nodes[servers[0]].Cluster)
	contradicts := func(n roster.NodeIndex) bool { return !slices.Contains(servers, n) }
	if !t.configured && !slices.ContainsFunc(t.holders, contradicts) {
		t.configure(all.roster, listed.Voters)
	}
	return t
}
