package tracegen

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// tablets is what all logs together tell of Kudu's tablets. A line may name a tablet's table or its servers long after
// they are needed, so this is gathered before any event is written.
type tablets struct {
	byID    map[string]*tablet
	older   map[int][]*tablet // by cluster: those that were made before the logs begin
	sizes   map[tableKey]int  // of the tables of which all tablets are known
	fullLog []bool            // by node: it has a log, and not only of warnings
}

type tableKey struct {
	cluster int
	name    string
}

type tablet struct {
	id, table string
	tableID   uint64
	cluster   int
	created   bool // in the time of the logs
	loaded    bool // a master named it as it loaded its whole catalog
	// holders are the servers that had it first. They are all of them if a configuration is known.
	holders    []roster.NodeIndex
	configured bool
	named      bool // the trace has its table
}

func gatherTablets(ro *roster.Roster, facts []timeline.Fact) *tablets {
	all := &tablets{byID: map[string]*tablet{}, older: map[int][]*tablet{}, sizes: map[tableKey]int{}}
	for n, p := range roster.ByNode(ro.Nodes) {
		all.fullLog = append(all.fullLog, p.HasLines && !ro.WarningsOnly(n))
	}
	var inOrder []*tablet
	createdTables := map[tableKey]bool{}
	lastNames := map[uint64]string{} // by the id of a table
	for i := range facts {
		f := &facts[i]
		if f.Statement == nil || !all.fullLog[f.Node] && ro.Nodes[f.Node].HasLines { // warnings tell of no recovery
			continue
		}
		cluster := ro.Nodes[f.Node].Cluster
		if name, ok := timeline.CreatesTable(f); ok {
			createdTables[tableKey{cluster, name}] = true
		}
		id := f.Statement.Group
		if id == "" || id == trace.SysCatalog || !ro.Nodes[f.Node].Profile.TabletServers && !f.Statement.Told {
			continue
		}
		if all.byID[id] == nil {
			all.byID[id] = &tablet{id: id, cluster: cluster}
			inOrder = append(inOrder, all.byID[id])
		}
		all.byID[id].take(ro, f)
		if f.Statement.NamesTable() {
			lastNames[f.Statement.Index] = f.Statement.Text
		}
	}
	for _, t := range inOrder {
		if t.table != "" {
			t.table = lastNames[t.tableID]
		}
		if !t.created && len(t.holders) > 0 {
			all.older[t.cluster] = append(all.older[t.cluster], t)
		}
	}
	all.nameAndCount(ro, inOrder, createdTables)
	return all
}

// take takes in a fact about the tablet.
func (t *tablet) take(ro *roster.Roster, f *timeline.Fact) {
	st := f.Statement
	if st.NamesTable() {
		t.table, t.tableID = st.Text, st.Index
		t.loaded = t.loaded || st.Reason == text.ReasonLoadsTablet
		return
	}
	// A tablet has its first leader soon after it is made, whichever of these lines the logs have.
	firstElection := f.Kind == text.Stands && st.Term == 1
	if st.Reason == text.ReasonCreatesReplica || st.Reason == text.ReasonTabletRuns || firstElection {
		t.created = true
	}
	if t.configured {
		return
	}
	switch {
	case f.Kind == text.Members:
		t.configured = true
		joins := func(n roster.NodeIndex) bool { return slices.Contains(st.No, ro.Nodes[n].ID) }
		t.holders = slices.DeleteFunc(t.holders, joins)
		if len(st.Yes)%2 == 1 { // else a change is under way, and one that was just evicted may be among the holders
			t.holders = nil
		}
		for _, id := range st.Yes {
			if n, ok := ro.Index[id]; ok {
				t.addHolder(ro, n)
			}
		}
	case st.Reason == text.ReasonReplicaFailed, st.Reason == text.ReasonReplicaAbsent:
		t.addHolder(ro, f.Node)
	case st.Reason == text.ReasonPeerReplicaFailed, f.Kind == text.PeerSilent, f.Kind == text.Unreachable, timeline.IsRaft(f.Kind):
		t.addHolder(ro, f.Node)
		t.addHolder(ro, f.Peer)
	}
}

func (t *tablet) addHolder(ro *roster.Roster, n roster.NodeIndex) {
	const most = 15 // Kudu allows seven replicas
	isServer := n != roster.None && ro.Nodes[n].Kind == trace.TabletServer
	if isServer && len(t.holders) < most && !slices.Contains(t.holders, n) {
		t.holders = append(t.holders, n)
	}
}

// nameAndCount adds the names that saved output of ksck gives, and finds the tables of which all tablets are known.
func (all *tablets) nameAndCount(ro *roster.Roster, inOrder []*tablet, createdTables map[tableKey]bool) {
	counts, whole := map[tableKey]int{}, map[tableKey]bool{}
	for _, t := range inOrder {
		listed := 0
		for _, l := range ro.Logs {
			if l.Ksck == nil {
				continue
			}
			if t.table == "" {
				t.table = l.Ksck.Tables[t.id]
			}
			listed = max(listed, l.Ksck.Sizes[t.table])
		}
		k := tableKey{t.cluster, t.table}
		if t.created || len(t.holders) > 0 || t.loaded {
			counts[k]++
		}
		all.sizes[k] = max(all.sizes[k], listed)
		// Without the request, a new tablet may be a new partition of a table that has older ones.
		madeInLogs := t.created && (createdTables[k] || len(all.older[t.cluster]) == 0)
		whole[k] = whole[k] || t.loaded || madeInLogs && all.serversLogged(ro, t.cluster)
	}
	for k, count := range counts {
		if whole[k] {
			all.sizes[k] = max(all.sizes[k], count)
		}
	}
}

// serversLogged reports whether each tablet of a cluster would be in some log: it takes three servers without one to
// hide a tablet.
func (all *tablets) serversLogged(ro *roster.Roster, cluster int) bool {
	const replicas = 3
	unlogged := 0
	for n, p := range roster.ByNode(ro.Nodes) {
		if p.Cluster == cluster && p.Kind == trace.TabletServer && !all.fullLog[n] {
			unlogged++
		}
	}
	return unlogged < replicas
}
