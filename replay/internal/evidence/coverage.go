package evidence

import (
	"slices"

	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/internal/timeline"
)

// That something did not happen can only be said of a time that full logs cover.

// Uncovered returns those of some nodes that have no full log of a time, and from when on the first of them lacks one.
func (r *Record) Uncovered(nodes []roster.NodeIndex, during corrected.Span) (lacking claim.Nodes, from corrected.Time) {
	from = during.To
	for _, n := range nodes {
		if at, lacks := r.lacks(n, during); lacks {
			lacking = append(lacking, n)
			from = min(from, at)
		}
	}
	return lacking, from
}

// lacks reports whether a node has no full log of a time, and from when on.
func (r *Record) lacks(n roster.NodeIndex, during corrected.Span) (corrected.Time, bool) {
	if int(n) >= len(r.nodes) { // only a nemesis names it
		return during.From, true
	}
	if !r.Node(n).HasLines || r.Filtered(n) || r.Excerpt(n) {
		return during.From, true
	}
	if hole, found := r.Hole(n, during); found {
		return max(during.From, hole.From), true
	}
	idle := r.coverage(n).idle
	if r.Unstarted(n, during.From) {
		if r.missedBeforeStart(n, during.From) {
			return during.From, true
		}
	} else if r.First(n).Sub(during.From) > idle {
		return during.From, true
	}
	if end := r.Node(n).End; end != nil && end.At.Sub(r.Last(n)) <= idle { // there is no more to log
		return 0, false
	}
	if r.nodes[n].outlived {
		idle = 0
	}
	return max(during.From, r.Last(n)), during.To.Sub(r.Last(n)) > idle
}

// missedBeforeStart reports whether a node's log begins with a start, and one that was running already had failed to
// reach it. Then it was a member before, and its earlier log is missing.
func (r *Record) missedBeforeStart(n roster.NodeIndex, from corrected.Time) bool {
	return slices.ContainsFunc(r.About(n).From(from).Before(r.First(n)), func(f *timeline.Fact) bool {
		return timeline.MissesPeer(f) && !r.Unstarted(f.Node, r.First(f.Node)-1)
	})
}

// Excerpt reports whether a node's logs seem to have been filtered for a word.
func (r *Record) Excerpt(n roster.NodeIndex) bool { return r.coverage(n).excerpt }

// coverage is what a node's lines tell of how complete its logs are.
type coverage struct {
	excerpt bool
	// idle is how far beyond its first and last line a log is taken to reach. An idle node writes nothing, so that is
	// as long as it was ever silent in between.
	idle int64
}

// coverage is found when it is first asked for, as it reads the files again.
func (r *Record) coverage(n roster.NodeIndex) *coverage {
	if known := r.nodes[n].coverage; known != nil {
		return known
	}
	p := r.Node(n)
	c := &coverage{excerpt: len(p.FirstInLog) > 0, idle: threshold.StartupTime}
	for log := range p.FirstInLog {
		c.excerpt = c.excerpt && r.Roster.Logs[log].CommonWord() != ""
	}
	for _, s := range p.Silences {
		c.idle = max(c.idle, s.To-s.From)
	}
	r.nodes[n].coverage = c
	return c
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
