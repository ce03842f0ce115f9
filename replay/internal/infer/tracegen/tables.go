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

// table is a Kudu table, with all the names that it has had.
type table struct {
	name      string // name is the table's latest name.
	first     string
	former    []string
	namedAt   corrected.Time // namedAt is when the logs first show the latest name.
	requested bool           // requested is true if a master logged the request to create the table.
	tablets   []*tablet
	size      int // size is the total number of tablets, or 0 if that is unknown.
	// incomplete is true if one of the table's tablets could be unhealthy without any log showing it.
	incomplete bool
}

// table returns the table that a fact mentions, and records a new name if the fact gives one. A former name does not
// count as new, because a master that was paused during a rename still logs the old name.
func (all *tablets) table(f *timeline.Fact) *table {
	id, name := f.Statement.Index, f.Statement.Text
	t := all.tables[id]
	if t == nil {
		t = &table{first: name, name: name, namedAt: f.At}
		all.tables[id] = t
	}
	if t.name != name && !slices.Contains(t.former, name) {
		t.former = append(t.former, t.name)
		t.name, t.namedAt = name, f.At
	}
	return t
}

// allowRename handles a request to rename a table back to a former name, so that this name is no longer ignored as
// stale.
func (all *tablets) allowRename(change timeline.TableChange) {
	for _, t := range all.tables {
		if t.name == change.Table {
			t.former = slices.DeleteFunc(t.former, func(name string) bool { return name == change.NewName })
		}
	}
}

// creation is a request to create a table or a partition, with the new tablets that were reported before the next such
// request.
type creation struct {
	timeline.TableChange
	tablets []*tablet
}

type creations []creation

func (all *creations) take(f *timeline.Fact, t *tablet) {
	change := timeline.TableChangeOf(f)
	addsPartition := change.Verb == timeline.Alter && f.Statement.Index > 0
	switch {
	case change.Verb == timeline.Create, addsPartition:
		*all = append(*all, creation{TableChange: change})
	case f.Statement.Reason == text.ReasonTabletRuns && t != nil && len(*all) > 0:
		last := &(*all)[len(*all)-1]
		last.tablets = append(last.tablets, t)
	}
}

// assign infers the table of new tablets that appear only in the master's log, which does not name their table. We
// assume that all tablets created after one request belong to one table, so one tablet with a known table is enough.
// Nothing is inferred if the tablets of several requests may be mixed, for example if their replica counts differ.
func (all creations) assign() {
	for i, c := range all {
		k := slices.IndexFunc(c.tablets, func(t *tablet) bool { return t.table != nil && t.table.first == c.Table })
		if k < 0 {
			continue
		}
		named := c.tablets[k]
		named.table.requested = named.table.requested || c.Verb == timeline.Create
		differs := func(t *tablet) bool {
			ofOtherTable := t.table != nil && t.table != named.table
			return ofOtherTable || len(t.holders) != len(named.holders)
		}
		earlierPending := i > 0 && len(all[i-1].tablets) == 0
		if earlierPending || slices.ContainsFunc(c.tablets, differs) {
			continue
		}
		for _, t := range c.tablets {
			t.table = named.table
		}
	}
}

// takeSizes sets each table's number of tablets from saved ksck output. The map byName translates ksck's table names to
// our tables. Tables that the map lacks are added to it, unless they were renamed.
func (all *tablets) takeSizes(saved *ksck.Report, byName map[string]*table) {
	for _, t := range all.all {
		if t.table != nil && t.table.name == t.table.first && byName[t.table.name] == nil {
			byName[t.table.name] = t.table
		}
	}
	unseen := false
	for name, size := range saved.Sizes {
		if size > 0 && byName[name] == nil {
			unseen = true
		}
	}
	for name, t := range byName {
		t.size = max(t.size, saved.Sizes[name])
		// If ksck lists a table that the logs lack, any total over all tables is only a lower bound.
		t.incomplete = t.incomplete || unseen
	}
}

// countTables gives each table its tablets. It then decides whether the table's size is known, and whether the logs
// would show every problem with its tablets.
func (all *tablets) countTables(absences []cause.Absence) {
	var tables []*table
	hasUnassigned := map[int]bool{} // hasUnassigned marks the clusters that have a new tablet whose table is unknown.
	for _, t := range all.all {
		switch {
		case t.table == nil:
			hasUnassigned[t.cluster] = hasUnassigned[t.cluster] || t.created
		case t.created || t.loaded || len(t.holders) > 0:
			if len(t.table.tablets) == 0 {
				tables = append(tables, t.table)
			}
			t.table.tablets = append(t.table.tablets, t)
		}
	}
	watched := all.watched(absences)
	for _, table := range tables {
		first := table.tablets[0]
		// A table's size is known if the logs show the creation of the whole table. New tablets alone do not prove
		// that, because they could be a new partition of a table that is older than the logs.
		inServersLogs := len(all.older[first.cluster]) == 0 && all.unloggedServers(first.cluster) < len(first.holders)
		inMastersLog := table.requested && !hasUnassigned[first.cluster]
		creationLogged := inServersLogs || inMastersLog
		allSeen := first.created && creationLogged
		if allSeen || slices.ContainsFunc(table.tablets, func(t *tablet) bool { return t.loaded }) {
			table.size = max(table.size, len(table.tablets))
		}
		unwatched := func(t *tablet) bool {
			return !t.configured || slices.ContainsFunc(t.holders, func(n roster.NodeIndex) bool { return !watched[n] })
		}
		if len(table.tablets) < table.size || slices.ContainsFunc(table.tablets, unwatched) {
			table.incomplete = true
		}
	}
}

// watched reports for each node whether the logs show when it was down. They do if the node has a full log, or if other
// servers saw its process end.
func (all *tablets) watched(absences []cause.Absence) []bool {
	watched := slices.Clone(all.fullLog)
	for _, a := range absences {
		if a.Ended && a.Known == a.To && all.serversLogged {
			watched[a.Node] = true
		}
	}
	return watched
}

func (all *tablets) unloggedServers(cluster int) (count int) {
	for n := range all.roster.Nodes {
		if p := &all.roster.Nodes[n]; p.Cluster == cluster && p.Kind == trace.TabletServer && !all.fullLog[n] {
			count++
		}
	}
	return count
}

// markFormerTables appends " (former)" to a table's name if another table was later renamed to it. Otherwise the
// tablets of the two tables would be counted together.
func (all *tablets) markFormerTables() {
	type key struct {
		cluster int
		name    string
	}
	renamed := map[key]corrected.Time{}
	for _, t := range all.tables {
		if t.name != t.first && len(t.tablets) > 0 {
			k := key{t.tablets[0].cluster, t.name}
			renamed[k] = max(cmp.Or(renamed[k], evidence.Dawn), t.namedAt)
		}
	}
	for _, t := range all.tables {
		if len(t.tablets) == 0 {
			continue
		}
		if at, taken := renamed[key{t.tablets[0].cluster, t.name}]; taken && t.namedAt < at {
			t.name += " (former)"
		}
	}
}

// forgetSizes marks every table's size as unknown, so that counts become lower bounds. It is used when the import
// skipped some tablets.
func (all *tablets) forgetSizes() {
	for _, t := range all.all {
		if t.table != nil {
			t.table.size = 0
		}
	}
}
