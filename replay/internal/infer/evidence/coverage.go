package evidence

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/coverage"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
)

// Coverage returns what a node's logs cover. One that only a nemesis names has none.
func (r *Record) Coverage(n roster.NodeIndex) *coverage.Coverage {
	if int(n) >= len(r.coverage) {
		return &coverage.Coverage{}
	}
	return &r.coverage[n]
}

// FullLog reports whether a node has logs, and they were not filtered.
func (r *Record) FullLog(n roster.NodeIndex) bool { return r.Coverage(n).Level >= coverage.Excerpt }

// Filtered reports whether a node's logs have only some of its lines, so that what they lack proves nothing.
func (r *Record) Filtered(n roster.NodeIndex) bool { return r.Node(n).HasLines && !r.FullLog(n) }

// Covers reports whether a node's log would have a line about something that it did at a moment.
func (r *Record) Covers(n roster.NodeIndex, at corrected.Time) bool {
	c := r.Coverage(n)
	return at >= c.Lines.From && c.Has(coverage.Excerpt, corrected.Span{From: at, To: at})
}

// Uncovered returns those of some nodes that have no full log of a time, and from when on the first of them lacks one.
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

// AnyOmits reports whether lines of a time are missing from the logs of a node or of one of its peers. What one node
// did is often known only from the lines of another.
func (r *Record) AnyOmits(n roster.NodeIndex, during corrected.Span) bool {
	return slices.ContainsFunc(r.clusters[r.Node(n).Cluster].holed, func(m roster.NodeIndex) bool {
		return r.Node(m).Kind == r.Node(n).Kind && r.Coverage(m).Omits(during)
	})
}

// CutTabletServers returns those from whose logs lines are missing in the middle.
func (r *Record) CutTabletServers() (all claim.Nodes) {
	for n, p := range roster.ByNode(r.Roster.Nodes) {
		if p.Kind == trace.TabletServer && r.Coverage(n).Omits(corrected.Span{From: Dawn, To: timeline.Forever}) {
			all = append(all, n)
		}
	}
	return all
}

// settleReach corrects how far a node's logs reach by what is known of its processes. If one that was running already
// failed to reach it before its first start, it was a member before, and its earlier log is missing.
func (r *Record) settleReach(n roster.NodeIndex) {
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
	}
}

// Peers returns the servers of a node's cluster that are of its kind: masters do not vote with tablet servers.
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
