package evidence

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
)

// Coverage returns which times a node's logs cover. The result is empty for a node that is known only from Jepsen's
// fault injector.
func (r *Record) Coverage(n roster.NodeIndex) *coverage.Coverage {
	if int(n) >= len(r.coverage) {
		return &coverage.Coverage{}
	}
	return &r.coverage[n]
}

// FullLog reports whether a node has logs that were not filtered by level or by keyword.
func (r *Record) FullLog(n roster.NodeIndex) bool { return r.Coverage(n).Level >= coverage.Excerpt }

// Filtered reports whether a node's logs were filtered by level or by keyword. The absence of a line from such a log
// proves nothing.
func (r *Record) Filtered(n roster.NodeIndex) bool { return r.Node(n).HasLines && !r.FullLog(n) }

// Covers reports whether a node's log is complete at the given time, so that it would show what the node did then.
func (r *Record) Covers(n roster.NodeIndex, at corrected.Time) bool {
	c := r.Coverage(n)
	return at >= c.Lines.From && c.Has(coverage.Excerpt, corrected.Span{From: at, To: at})
}

// Uncovered returns the nodes whose logs do not fully cover an interval, and the earliest time that is not covered.
func (r *Record) Uncovered(nodes []roster.NodeIndex, during corrected.Span) (lacking claim.Nodes, from corrected.Time) {
	from = during.To
	for _, n := range nodes {
		if at, lacks := r.Coverage(n).Lacks(coverage.AllLines, during); lacks {
			lacking = append(lacking, n)
			from = min(from, at)
		}
	}
	return lacking, from
}

// AnyOmits reports whether lines are missing during an interval from the log of a node or of any of its peers. The
// peers matter because what one node did is often known only from the lines of another.
func (r *Record) AnyOmits(n roster.NodeIndex, during corrected.Span) bool {
	return slices.ContainsFunc(r.clusters[r.Node(n).Cluster].withHoles, func(m roster.NodeIndex) bool {
		return r.Node(m).Kind == r.Node(n).Kind && r.Coverage(m).Omits(during)
	})
}

// OutOfOrder reports whether some log of a cluster cannot be put in order during an interval. Nothing that rests on the
// order of the cluster's lines may then be claimed.
func (r *Record) OutOfOrder(cluster int, during corrected.Span) bool {
	overlaps := func(s corrected.Span) bool { return s.From <= during.To && during.From <= s.To }
	return slices.ContainsFunc(r.Disorders(cluster), overlaps)
}

// Disorders returns the times in which some log of a cluster cannot be put in order.
func (r *Record) Disorders(cluster int) (all []corrected.Span) {
	if cluster >= len(r.clusters) {
		return nil
	}
	for _, n := range r.clusters[cluster].withHoles {
		for _, hole := range r.Coverage(n).Holes {
			if hole.Sign == coverage.OutOfOrder {
				all = append(all, hole.Span)
			}
		}
	}
	return all
}

// CutTabletServers returns the tablet servers whose logs have lines missing in the middle, or were searched for a word.
// The missing lines may have deleted or moved any tablet.
func (r *Record) CutTabletServers() (all claim.Nodes) {
	for n, p := range roster.ByNode(r.Roster.Nodes) {
		logs := r.Coverage(n)
		lacksLines := logs.Level == coverage.SomeLines || logs.Omits(corrected.Span{From: Dawn, To: timeline.Forever})
		if p.Kind == trace.TabletServer && lacksLines {
			all = append(all, n)
		}
	}
	return all
}

// adjustCoverage corrects the interval that a node's logs cover, once the starts and ends of its processes are known. A
// log that begins with a start normally means that the node never ran before. But if a long-running peer failed to reach
// the node before that start, or any peer heard from it, the node was already a member, and an earlier log is missing.
func (r *Record) adjustCoverage(n roster.NodeIndex) {
	c := r.Coverage(n)
	if c.Level == coverage.NoLines {
		return
	}
	if end := r.Node(n).End; end != nil {
		c.EndWithProcess(end.At)
	}
	if !r.Unstarted(n, c.Lines.From-1) {
		return
	}
	for _, f := range r.About(n).Before(c.Lines.From) {
		if timeline.MissesPeer(f) && !r.Unstarted(f.Node, r.First(f.Node)-1) {
			c.Reach.From = f.At + 1
		}
		if timeline.ShowsPeerRan(f) && c.Lines.From.Sub(f.At) > threshold.StartupTime {
			c.Reach.From = c.Lines.From
			return
		}
	}
}

// Peers returns the servers in a node's cluster that have the same kind as the node, including the node itself. The
// kind matters because Kudu's masters and tablet servers never share a Raft group.
func (r *Record) Peers(n roster.NodeIndex) (all claim.Nodes) {
	for _, m := range r.Members(n) {
		if r.Node(m).Kind == r.Node(n).Kind {
			all = append(all, m)
		}
	}
	return all
}

// Extent returns the time from the first line of a node's cluster to the last.
func (r *Record) Extent(n roster.NodeIndex) corrected.Span {
	all := corrected.Span{From: r.End(n), To: r.End(n)}
	for _, m := range r.Logged(n) {
		all.From = min(all.From, r.First(m))
	}
	return all
}
