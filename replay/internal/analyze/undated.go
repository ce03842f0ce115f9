package analyze

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// undatedIndex finds what stands around lines without a time.
type undatedIndex struct {
	byLog  [][]*timeline.Fact // with a statement, by line
	tables map[table][]request
}

// table is a table as the logs of a cluster name it. A line that does not show whose it is counts in its own log.
type table struct {
	name    string
	cluster int // none if it is not known
	log     int // if the cluster is not known
}

// request is a request to create or to delete a table, with the last ones of those up to it: 1 + their places.
type request struct {
	at   corrected.Time
	node roster.NodeIndex // node, none if the line does not tell
	ref  logfile.Ref
	made bool
	// creation and deletion lead to the last of either up to this one, 1 + the place.
	creation, deletion int
}

// then orders requests by time, at equal times as they stand in the logs.
func (r *request) then(o *request) int {
	return cmp.Or(cmp.Compare(r.at, o.at), cmp.Compare(r.ref.Log, o.ref.Log), cmp.Compare(r.ref.Line, o.ref.Line))
}

func (j *pass) around() *undatedIndex {
	a := &undatedIndex{byLog: make([][]*timeline.Fact, len(j.roster.Logs)), tables: map[table][]request{}}
	for i := range j.facts {
		if f := &j.facts[i]; f.Statement != nil && f.Ref.Log >= 0 {
			a.byLog[f.Ref.Log] = append(a.byLog[f.Ref.Log], f)
		}
	}
	for _, facts := range a.byLog {
		slices.SortStableFunc(facts, func(a, b *timeline.Fact) int { return cmp.Compare(a.Ref.Line, b.Ref.Line) })
	}
	for i, l := range j.roster.Logs {
		for k := range l.Statements {
			j.requested(a, i, &l.Statements[k])
		}
	}
	for _, all := range a.tables { // each by itself
		slices.SortStableFunc(all, func(a, b request) int { return a.then(&b) })
		creation, deletion := 0, 0
		for i := range all {
			if all[i].made {
				creation = i + 1
			} else {
				deletion = i + 1
			}
			all[i].creation, all[i].deletion = creation, deletion
		}
	}
	return a
}

// requested takes in a line about a table.
func (j *pass) requested(a *undatedIndex, log int, st *text.Statement) {
	if st.Kind != text.Catalog {
		return
	}
	verb, name, ok := strings.Cut(st.Text, " ")
	if !ok || verb != "create" && verb != "delete" && verb != "soft-delete" {
		return
	}
	t, node, at := table{name, roster.NoCluster, log}, roster.None, corrected.Time(st.At)
	if n, ok := j.roster.Index[j.roster.Owner(log, st)]; ok {
		t.cluster, t.log = j.roster.Nodes[n].Cluster, 0
		node, at = n, j.Corrected(n, st.At)
	}
	a.tables[t] = append(a.tables[t], request{at: at, node: node, ref: logfile.Ref{Log: int32(log), Line: int32(st.Line)}, made: verb == "create"})
}

// beside returns the facts of a log before and behind a line, nil for none.
func (a *undatedIndex) beside(log, line int) (before, after *timeline.Fact) {
	facts := a.byLog[log]
	at := func(line int) int {
		i, _ := slices.BinarySearchFunc(facts, line, func(f *timeline.Fact, line int) int { return cmp.Compare(int(f.Ref.Line), line) })
		return i
	}
	if i := at(line); i > 0 {
		before = facts[at(int(facts[i-1].Ref.Line))] // the first of that line
	}
	if i := at(line + 1); i < len(facts) {
		after = facts[i]
	}
	return before, after
}

// created returns the last request to create a table before a moment, and whether the table was deleted since.
func (a *undatedIndex) created(log, cluster int, name string, before corrected.Time) (asked *request, deleted bool) {
	var gone *request
	for _, t := range [...]table{{name, cluster, 0}, {name, roster.NoCluster, log}} {
		all := a.tables[t]
		n, _ := slices.BinarySearchFunc(all, before+1, func(r request, at corrected.Time) int { return cmp.Compare(r.at, at) })
		if n == 0 {
			continue
		}
		if i := all[n-1].creation; i > 0 && (asked == nil || all[i-1].then(asked) > 0) {
			asked = &all[i-1]
		}
		if i := all[n-1].deletion; i > 0 && (gone == nil || all[i-1].then(gone) > 0) {
			gone = &all[i-1]
		}
	}
	return asked, gone != nil && (asked == nil || gone.then(asked) > 0)
}
