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

// table is one of Kudu's, under all its names.
type table struct {
	name      string // its last one
	first     string
	former    []string
	namedAt   corrected.Time // since when it has that name, as far as lines show
	requested bool           // a master's log has the request that made it
	tablets   []*tablet
	size      int // 0 if that is not known
	// incomplete says that one of its tablets could suffer without a line that shows it.
	incomplete bool
}

// table returns the one that a line calls by a name. A master that wakes still uses the name that it knew, so only a
// rename takes a table back to a former one.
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

// allowRename lets the table that a request renames take its new name, though it had that before.
func (all *tablets) allowRename(change timeline.TableChange) {
	for _, t := range all.tables {
		if t.name == change.Table {
			t.former = slices.DeleteFunc(t.former, func(name string) bool { return name == change.NewName })
		}
	}
}

// creation is a request for a table or a partition, with the new tablets that a master heard of before the next one.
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

// assign finds the table of new tablets whose servers have no log. A master's line does not name it, so it is that of
// the other tablets which followed the same request, if all of those agree and are replicated alike.
func (all creations) assign() {
	for i, c := range all {
		k := slices.IndexFunc(c.tablets, func(t *tablet) bool { return t.table != nil && t.table.first == c.Table })
		if k < 0 {
			continue
		}
		named := c.tablets[k]
		named.table.requested = named.table.requested || c.Verb == timeline.Create
		differs := func(t *tablet) bool {
			return t.table != nil && t.table != named.table || len(t.holders) != len(named.holders)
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

// takeSizes takes the sizes of tables from ksck. ByName has those of which it lists a tablet.
func (all *tablets) takeSizes(saved *ksck.Report, byName map[string]*table) {
	for _, t := range all.all {
		if t.table != nil && t.table.name == t.table.first && byName[t.table.name] == nil {
			byName[t.table.name] = t.table
		}
	}
	unseen := false
	for name, size := range saved.Sizes {
		unseen = unseen || size > 0 && byName[name] == nil
	}
	for name, t := range byName {
		t.size = max(t.size, saved.Sizes[name])
		t.incomplete = t.incomplete || unseen // the sum over all tables is a bound then
	}
}

// countTables finds the tables of which all tablets are known, and those whose health is.
func (all *tablets) countTables(absences []cause.Absence) {
	var tables []*table
	strays := map[int]bool{} // by cluster: a new tablet is of no known table
	for _, t := range all.all {
		switch {
		case t.table == nil:
			strays[t.cluster] = strays[t.cluster] || t.created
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
		// Without the request, a new tablet may be a new partition of a table that has older ones.
		inServersLogs := len(all.older[first.cluster]) == 0 && all.unloggedServers(first.cluster) < len(first.holders)
		allSeen := first.created && (inServersLogs || table.requested && !strays[first.cluster])
		if allSeen || slices.ContainsFunc(table.tablets, func(t *tablet) bool { return t.loaded }) {
			table.size = max(table.size, len(table.tablets))
		}
		unwatched := func(t *tablet) bool {
			return !t.configured || slices.ContainsFunc(t.holders, func(n roster.NodeIndex) bool { return !watched[n] })
		}
		table.incomplete = table.incomplete || len(table.tablets) < table.size || slices.ContainsFunc(table.tablets, unwatched)
	}
}

// watched returns, by node, whether the logs tell when it was out: it has one, or other servers saw its process end.
func (all *tablets) watched(absences []cause.Absence) []bool {
	watched := slices.Clone(all.fullLog)
	for _, a := range absences {
		watched[a.Node] = watched[a.Node] || a.Ended && a.Known == a.To && all.serversLogged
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

// tellTablesApart marks a table whose name another one was given later. Both existed at once, and must not be summed up.
func (all *tablets) tellTablesApart() {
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

// forgetSizes makes all counts bounds, as some tablets were left out.
func (all *tablets) forgetSizes() {
	for _, t := range all.all {
		if t.table != nil {
			t.table.size = 0
		}
	}
}
