package analyze

import (
	"cmp"
	"maps"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/internal/warning"
	"tabletop/replay/text"
)

// unexplained returns the warnings that neither some findings nor a pause account for.
func (j *pass) unexplained(findings []Finding) []*warning.Group {
	for _, f := range findings {
		during := corrected.Span{From: j.origin.Add(int64(f.From)), To: j.origin.Add(int64(f.To))}
		for _, r := range f.Refs {
			j.warnings.Explain(r, during)
		}
	}
	for _, p := range j.pauses {
		for _, r := range p.Refs {
			j.warnings.Explain(r, corrected.Span{From: p.From, To: p.To})
		}
	}
	for i := range j.facts { // a warning that something took long, most of which time its node was paused
		if f := &j.facts[i]; j.warnings.Of(f) != nil && f.Statement.Length > 0 && j.paused(f.Node, f.At.Add(-f.Statement.Length), f.At) {
			j.warnings.Explain(f.Ref, corrected.Span{From: f.At, To: f.At})
		}
	}
	return j.warnings.Unexplained()
}

// repeatedErrors finds logs that are mostly one error, whatever its words. It runs last, and tells only of clusters in which nothing
// else was found: beside a finding, the list of unexplained warnings is enough.
func (j *pass) repeatedErrors() {
	const often = 3
	told := map[int]bool{}
	for kind, some := range j.found {
		for _, f := range some.kept {
			told[f.Cluster] = told[f.Cluster] || !f.Routine && check.Rank(kind, false) <= check.RankBeside
		}
	}
	lines := map[roster.NodeIndex]int{}
	for _, g := range j.warnings.Groups {
		if g.Node == roster.None || g.Count < often || g.Template == text.OtherWarnings || told[j.roster.Nodes[g.Node].Cluster] {
			continue
		}
		if lines[g.Node] == 0 {
			lines[g.Node] = j.linesOf(g.Node)
		}
		if span := g.Span(); 2*g.Count > lines[g.Node] && (g.Error || warning.Failure(g.Sample)) {
			j.add(draft{kind: check.RepeatedError, from: span.From, to: span.To, nodes: []roster.NodeIndex{g.Node}, refs: g.Refs,
				text: "most of the log of " + j.name(g.Node) + " is one error, " + tracegen.Times(g.Count) + " within " +
					format.Duration(span.To.Sub(span.From)) + ": " + format.ClipError(g.Sample)})
		}
	}
}

// linesOf returns about how many records a node wrote. Of logs that cover the same time the longest counts, as the others are copies.
func (j *pass) linesOf(n roster.NodeIndex) (lines int) {
	logs := slices.SortedFunc(maps.Keys(j.roster.Nodes[n].FirstInLog), func(a, b int) int {
		return cmp.Or(cmp.Compare(j.roster.Logs[b].Sink.Headers, j.roster.Logs[a].Sink.Headers), cmp.Compare(a, b))
	})
	var counted []*text.Sink
	for _, i := range logs {
		if l := j.roster.Logs[i]; !slices.ContainsFunc(counted, l.Sink.Overlaps) {
			counted, lines = append(counted, l.Sink), lines+l.Sink.Headers/max(1, len(l.IDs))
		}
	}
	return lines
}
