package analyze

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// table is one as the logs of a cluster name it. A line that does not show whose it is counts in its own log.
type table struct {
	name         string
	cluster, log int
}

// dated is a line with its corrected time, and its writer if that is known.
type dated struct {
	at      corrected.Time
	node    roster.NodeIndex
	line    logfile.Ref
	creates bool // of a request about a table: it does not delete it
}

// undated finds answers that stand in a log without a time, as a test prints them: that a table does not exist. They came
// between the lines around them. If the log shows that the table was deleted before, the answer was right.
func (j *pass) undated() {
	requests, answers := map[table][]dated{}, map[int][]*text.Statement{}
	for i, l := range j.Roster.Logs {
		for k := range l.Statements {
			st := &l.Statements[k]
			if st.Kind != text.Answered && st.Kind != text.Catalog {
				continue
			}
			switch verb, name, _ := timeline.TableOperation(st); {
			case st.Kind == text.Answered && st.Undated && !st.Won && verb == timeline.Open:
				answers[i] = append(answers[i], st)
			case st.Kind == text.Catalog && (verb == timeline.Create || verb == timeline.Delete || verb == timeline.SoftDelete):
				t, r := table{name, roster.NoCluster, i}, dated{corrected.Time(st.At), roster.None, logfile.Ref{Log: int32(i), Line: int32(st.Line)}, verb == timeline.Create}
				if n, ok := j.Roster.Index[j.Roster.Owner(i, st)]; ok {
					t, r.node, r.at = table{name, j.Node(n).Cluster, 0}, n, j.Corrected(n, st.At)
				}
				requests[t] = append(requests[t], r)
			}
		}
	}
	for _, all := range requests { // each by itself
		slices.SortStableFunc(all, func(a, b dated) int { return cmp.Compare(a.at, b.at) })
	}
	lines := map[int][]dated{} // of the logs with such answers
	for i := range j.Facts {
		if f := &j.Facts[i]; f.Statement != nil && answers[int(f.Ref.Log)] != nil {
			lines[int(f.Ref.Log)] = append(lines[int(f.Ref.Log)], dated{at: f.At, node: f.Node, line: f.Ref})
		}
	}
	for i := range j.Roster.Logs {
		all := lines[i]
		slices.SortStableFunc(all, func(a, b dated) int { return cmp.Compare(a.line.Line, b.line.Line) })
		from := func(line int) int {
			return sort.Search(len(all), func(k int) bool { return int(all[k].line.Line) >= line })
		}
		for _, st := range answers[i] {
			if before := from(st.Line) - 1; before >= 0 {
				n := all[from(int(all[before].line.Line))].node
				answer := dated{at: max(j.Facts[0].At, j.Corrected(n, st.At)), node: n, line: logfile.Ref{Log: int32(i), Line: int32(st.Line)}}
				_, name, _ := timeline.TableOperation(st)
				j.undatedAnswer(answer, name, all[from(st.Line+1):], requests)
			}
		}
	}
}

// undatedAnswer judges an answer that came before some lines.
func (j *pass) undatedAnswer(answer dated, name string, after []dated, requests map[table][]dated) {
	cluster, from, to := j.Node(answer.node).Cluster, answer.at, answer.at
	if len(after) > 0 {
		to = max(from, after[0].at)
	}
	var last *dated
	for _, t := range [...]table{{name, cluster, 0}, {name, roster.NoCluster, int(answer.line.Log)}} {
		all := requests[t]
		if i := sort.Search(len(all), func(i int) bool { return all[i].at > to }) - 1; i >= 0 && (last == nil || all[i].at > last.at) {
			last = &all[i]
		}
	}
	if last != nil && !last.creates || from > j.Facts[len(j.Facts)-1].At {
		return
	}
	says, creation, rivals := claim.New(claim.UndatedAnswer).During(from, to).By(answer.line), claim.New(claim.CreatorUnknown), claim.Nodes{}
	if last != nil {
		says = says.By(last.line)
		creation = claim.New(claim.AskedToCreate).
			With("earlier", claim.If(last.at < from, j.Elapsed(last.node, last.at, answer.node, from)))
	}
	if i := slices.IndexFunc(j.checked, func(f check.Finding) bool {
		return f.Kind == check.DualLeader && check.OfGroup(f.Group) == "" && f.Cluster == cluster && j.time(f.From) <= to && from <= j.time(f.To)
	}); i >= 0 {
		rivals = OfChecker(j.checked[i], j.origin, j.Refs).Claim.Nodes
	}
	says = says.With("table", claim.Quote(name)).
		With("creation", creation).
		With("leaders", rivals).
		With("two", claim.Flag(len(rivals) == 2))
	f := j.add(check.NotFoundAfterCreate, says)
	f.Cluster, f.Exact, f.Beside = cluster, false, len(rivals) > 0
}
