package analyze

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// table identifies a Kudu table by its name and cluster. If a line mentions a table but belongs to no known cluster,
// the index of the log file takes the place of the cluster.
type table struct {
	name         string
	cluster, log int
}

// dated is a log line with its corrected time and, if known, the node that wrote it.
type dated struct {
	at      corrected.Time
	node    roster.NodeIndex
	line    logfile.Ref
	creates bool // creates distinguishes a request to create a table from a request to delete it.
}

// undated reports "table does not exist" errors that have no timestamp, as Kudu's tests print them. Each is dated by
// the lines around it. It is not reported if the table had been deleted before, because then the answer was right.
func (j *pass) undated() {
	requests, answers := map[table][]dated{}, map[int][]*text.Statement{}
	for i, l := range j.Roster.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind != text.Answered && st.Kind != text.Catalog {
				continue
			}
			verb, name, _ := timeline.TableOperation(st)
			createsOrDeletes := verb == timeline.Create || verb == timeline.Delete || verb == timeline.SoftDelete
			switch {
			case st.Kind == text.Answered && st.Undated && !st.Won && verb == timeline.Open:
				answers[i] = append(answers[i], st)
			case st.Kind == text.Catalog && createsOrDeletes:
				t := table{name: name, cluster: roster.NoCluster, log: i}
				line := logfile.Ref{Log: int32(i), Line: int32(st.Line)}
				r := dated{at: corrected.Time(st.At), node: roster.None, line: line, creates: verb == timeline.Create}
				if n, ok := j.Roster.Index[j.Roster.Owner(i, st)]; ok {
					t, r.node, r.at = table{name, j.Node(n).Cluster, 0}, n, j.Corrected(n, st.At)
				}
				requests[t] = append(requests[t], r)
			}
		}
	}
	for _, all := range requests { // Each list is sorted separately, so the order of the map does not matter.
		sorting.SortStableFunc(all, func(a, b dated) int { return cmp.Compare(a.at, b.at) })
	}
	lines := map[int][]dated{} // lines holds the timestamped lines of each log that has an undated error.
	for i := range j.Facts {
		if f := &j.Facts[i]; f.Statement != nil && answers[int(f.Ref.Log)] != nil {
			lines[int(f.Ref.Log)] = append(lines[int(f.Ref.Log)], dated{at: f.At, node: f.Node, line: f.Ref})
		}
	}
	for i := range j.Roster.Logs {
		all := lines[i]
		sorting.SortStableFunc(all, func(a, b dated) int { return cmp.Compare(a.line.Line, b.line.Line) })
		from := func(line int) int {
			return sort.Search(len(all), func(k int) bool { return int(all[k].line.Line) >= line })
		}
		for _, st := range answers[i] {
			if before := from(st.Line) - 1; before >= 0 {
				n := all[from(int(all[before].line.Line))].node
				line := logfile.Ref{Log: int32(i), Line: int32(st.Line)}
				answer := dated{at: max(j.Facts[0].At, j.Corrected(n, st.At)), node: n, line: line}
				_, name, _ := timeline.TableOperation(st)
				j.undatedAnswer(answer, name, all[from(st.Line+1):], requests)
			}
		}
	}
}

// undatedAnswer reports one "table does not exist" error that has no timestamp. It skips the error if the last request
// for that table was to delete it. The slice named after holds the timestamped lines that follow the error in its log,
// which limit how late the error can have happened.
func (j *pass) undatedAnswer(answer dated, name string, after []dated, requests map[table][]dated) {
	cluster, from, to := j.Node(answer.node).Cluster, answer.at, answer.at
	if len(after) > 0 {
		to = max(from, after[0].at)
	}
	var last *dated
	for _, t := range [...]table{{name, cluster, 0}, {name, roster.NoCluster, int(answer.line.Log)}} {
		all := requests[t]
		i := sort.Search(len(all), func(i int) bool { return all[i].at > to }) - 1
		if i < 0 {
			continue
		}
		if last == nil || all[i].at > last.at {
			last = &all[i]
		}
	}
	wasDeleted := last != nil && !last.creates
	if wasDeleted || from > j.Facts[len(j.Facts)-1].At {
		return
	}
	says := claim.New(claim.UndatedAnswer).During(from, to).By(answer.line)
	creation, rivals := claim.New(claim.CreatorUnknown), claim.Nodes{}
	if last != nil {
		says = says.By(last.line)
		creation = claim.New(claim.AskedToCreate).
			With("earlier", claim.If(last.at < from, j.Elapsed(last.node, last.at, answer.node, from)))
	}
	twoMastersLed := func(f check.Finding) bool {
		overlaps := j.time(f.From) <= to && from <= j.time(f.To)
		return f.Kind == check.DualLeader && check.OfGroup(f.Group) == "" && f.Cluster == cluster && overlaps
	}
	if i := slices.IndexFunc(j.checked, twoMastersLed); i >= 0 {
		rivals = OfChecker(j.checked[i], j.origin, j.Refs).Claim.Nodes
	}
	says = says.With("table", claim.Quote(name)).
		With("creation", creation).
		With("leaders", rivals).
		With("two", claim.Flag(len(rivals) == 2))
	f := j.add(check.NotFoundAfterCreate, says)
	f.Cluster, f.Exact, f.Beside = cluster, false, len(rivals) > 0
}
