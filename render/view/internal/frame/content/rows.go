package content

import (
	"cmp"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Listing holds the rows of a small Kudu table, grouped by tablet, for the views that draw every row.
type Listing struct {
	Name    string // empty while the run has no table
	Key     string // the name of the table's first column
	Tablets []ListedTablet
}

// ListedTablet is a tablet with the rows of its most advanced replica.
type ListedTablet struct {
	vocab.TabletName
	Range    vocab.KeyRange // the zero value for a tablet whose keys are not a range
	Keys     []int64
	Replicas int // the number of replicas that the tablet should have
}

// ReadListing returns the first table of a run.
func ReadListing(state query.State, catalog trace.GroupID) (l Listing) {
	for _, history := range state.AllTablets().All {
		status, exists := history.At(state.Event())
		if !exists || l.Name != "" && history.Table != l.Name {
			continue
		}
		tablet := ListedTablet{TabletName: history.TabletName, Replicas: status.Wanted}
		tablet.Range, _ = state.KeyRange(history.Tablet)
		for _, replica := range status.Replicas {
			if keys := state.StoredRows(replica.Server, history.Group); len(keys) > len(tablet.Keys) {
				tablet.Keys = keys
			}
		}
		l.Name, l.Tablets = history.Table, append(l.Tablets, tablet)
	}
	sorting.SortFunc(l.Tablets, func(a, b ListedTablet) int { return a.Number - b.Number })
	l.Key = keyColumn(state, catalog, l.Name)
	return l
}

func keyColumn(state query.State, catalog trace.GroupID, table string) (name string) {
	if master := state.DefaultSubject(catalog); master != 0 {
		cell, _ := query.Find(state.Trace(), state.Node(master), trace.Disk, vocab.Table.Key(table))
		name, _, _ = strings.Cut(vocab.ParseTableRow(cell.Text).Schema, " ")
	}
	return cmp.Or(name, "key")
}

// Keys returns the keys of all the table's rows, sorted.
func (l Listing) Keys() (all []int64) {
	for _, t := range l.Tablets {
		all = append(all, t.Keys...)
	}
	sorting.Sort(all)
	return all
}

// Placement returns the servers that a master's disk lists for the tablet.
func (t Tablet) Placement() vocab.Placement { return vocab.ParseTabletRow(t.record).Placement }

// Countdown returns the earliest deadline at which a tablet's leader will declare a crashed or paused server failed. It
// reports false until some leader has noticed that the server does not answer.
func Countdown(state query.State, server trace.NodeID) (first vocab.SilentReplica, found bool) {
	if process, _ := state.Process(server); process == trace.Running {
		return first, false
	}
	for _, history := range state.AllTablets().All {
		silent, noted := state.SilentReplica(server, history.Group)
		isCurrent := noted > state.Node(server).Process.Source
		if isCurrent && (!found || silent.Deadline < first.Deadline) {
			first, found = silent, true
		}
	}
	return first, found
}
