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

// tablets is what all logs together tell of Kudu's tablets. A line may name a tablet's table or its servers long after
// they are needed, so this is gathered before any event is written.
type tablets struct {
	roster  *roster.Roster
	all     []*tablet // in the order in which lines name them
	byID    map[string]*tablet
	tables  map[uint64]*table // by their ids
	older   map[int][]*tablet // by cluster: those that were made before the logs begin
	fullLog []bool            // by node: it has a log that was not filtered
	// serversLogged says that some tablet server has one, and healthTold that a line could tell of a tablet's health.
	serversLogged, healthTold bool
}

type tablet struct {
	id        string
	table     *table // nil if that is not known
	cluster   int
	created   bool           // in the time of the logs
	loaded    bool           // a master named it as it loaded its whole catalog
	deletedBy corrected.Time // when a server first deleted it for good, 0 if none did
	// holders are the servers that had it first. They are all of them if a configuration is known.
	holders    []roster.NodeIndex
	configured bool

	// These follow the trace as it is written.
	members        []roster.NodeIndex
	voters         []string
	index          uint64 // of that configuration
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
			all.healthTold = all.healthTold || known.FullLog(n) || missed || len(known.Wipes(n)) > 0
		}
	}
	if len(known.CutTabletServers()) > 0 { // each change of a tablet is logged once, so a missing one falsifies all that follows
		all.healthTold = false
		return all
	}
	var requests creations
	for i := range known.Facts {
		f := &known.Facts[i]
		if f.Statement == nil || !all.fullLog[f.Node] || !ro.Nodes[f.Node].Profile.TabletServers { // warnings tell of no recovery
			continue
		}
		requests.take(f, all.take(f))
	}
	requests.assign()
	all.addKsck()
	for _, t := range all.all {
		if !t.created && len(t.holders) > 0 && all.healthTold {
			all.older[t.cluster] = append(all.older[t.cluster], t)
		}
	}
	all.countTables(absences)
	all.tellTablesApart()
	return all
}

func (all *tablets) tablet(id string, cluster int) *tablet {
	if all.byID[id] == nil {
		all.byID[id] = &tablet{id: id, cluster: cluster}
		all.all = append(all.all, all.byID[id])
	}
	return all.byID[id]
}

// take takes in a fact, and returns the tablet that it is about, nil for none.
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
	// A tablet has its first leader soon after it is made, whichever of these lines the logs have.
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
		if len(st.Yes)%2 == 1 { // else a change is under way, and one that was just evicted may be among the holders
			t.holders = nil
		}
		t.configure(ro, st.Yes)
	case st.Reason == text.ReasonReplicaFailed, st.Reason == text.ReasonReplicaAbsent:
		t.addHolder(ro, f.Node)
	case st.Reason == text.ReasonPeerReplicaFailed, f.Kind == text.PeerSilent, f.Kind == text.Unreachable, timeline.IsRaft(f.Kind):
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
	const most = 15 // Kudu allows seven replicas
	isServer := n != roster.None && ro.Nodes[n].Kind == trace.TabletServer
	if isServer && len(t.holders) < most && !slices.Contains(t.holders, n) {
		t.holders = append(t.holders, n)
	}
}

// addKsck adds what saved output of ksck tells of tables and of the tablets whose servers no line gives.
func (all *tablets) addKsck() {
	for _, l := range all.roster.Logs {
		if l.Ksck == nil {
			continue
		}
		byName := map[string]*table{} // as ksck has them, which may have run before or after a rename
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

// place returns a tablet that ksck lists, nil if the logs know neither it nor its servers. Ksck may have run long after
// the logs end, so its servers count only where no line contradicts them.
func (all *tablets) place(listed ksck.Tablet) *tablet {
	var servers []roster.NodeIndex
	for _, id := range listed.Voters {
		if n, ok := all.roster.Index[id]; ok {
			servers = append(servers, n)
		}
	}
	t := all.byID[listed.ID]
	noRoom := t == nil && len(all.all) >= timeline.MaxReplicas
	if len(servers) == 0 || len(servers) < len(listed.Voters) || noRoom || listed.ID == "" || listed.ID == trace.SysCatalog {
		return t
	}
	t = all.tablet(listed.ID, all.roster.Nodes[servers[0]].Cluster)
	contradicts := func(n roster.NodeIndex) bool { return !slices.Contains(servers, n) }
	if !t.configured && !slices.ContainsFunc(t.holders, contradicts) {
		t.configure(all.roster, listed.Voters)
	}
	return t
}
