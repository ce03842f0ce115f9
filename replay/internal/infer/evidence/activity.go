package evidence

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Dawn is a moment before all others.
const Dawn = corrected.Time(-1 << 62)

// within returns those of some items, which are in the order of time, that lie from one moment until another.
func within[T any](all []T, from, to corrected.Time, at func(*T) corrected.Time) []T {
	all = all[sort.Search(len(all), func(i int) bool { return at(&all[i]) >= from }):]
	return all[:sort.Search(len(all), func(i int) bool { return at(&all[i]) > to })]
}

// First returns when a node that has a log wrote its first line.
func (r *Record) First(n roster.NodeIndex) corrected.Time { return r.Corrected(n, r.Node(n).First) }

// Last returns when it wrote its last one.
func (r *Record) Last(n roster.NodeIndex) corrected.Time { return r.Corrected(n, r.Node(n).Last) }

// End returns when the last line of a node's cluster was written.
func (r *Record) End(n roster.NodeIndex) corrected.Time { return r.clusters[r.Node(n).Cluster].end }

// Acted reports whether a node demonstrably ran at some moment within a time: it wrote a line or answered a client.
func (r *Record) Acted(n roster.NodeIndex, during corrected.Span) bool {
	return r.Wrote(n, during) || r.LastAnswer(n, during) != 0
}

// Wrote reports whether a node wrote a line within a time.
func (r *Record) Wrote(n roster.NodeIndex, during corrected.Span) bool {
	if !r.Node(n).HasLines || during.From > during.To || r.First(n) > during.To || r.Last(n) < during.From {
		return false
	}
	next, ok := r.Silence(n, during.To+1)
	return !ok || next.From >= during.From
}

// Silence returns the first silence of a node that ends at a moment or later.
func (r *Record) Silence(n roster.NodeIndex, ends corrected.Time) (corrected.Span, bool) {
	all := r.ending(n, r.Node(n).Silences, ends)
	if len(all) == 0 {
		return corrected.Span{}, false
	}
	return r.Span(n, all[0]), true
}

// Unexplained returns the silences, of those that end at a moment or later, in which a node may have been paused or not.
func (r *Record) Unexplained(n roster.NodeIndex, ends corrected.Time) []text.Gap {
	return r.ending(n, r.Node(n).Unexplained, ends)
}

func (r *Record) ending(n roster.NodeIndex, all []text.Gap, since corrected.Time) []text.Gap {
	return all[sort.Search(len(all), func(i int) bool { return r.Corrected(n, all[i].To) >= since }):]
}

// Span corrects two stamps of a node.
func (r *Record) Span(n roster.NodeIndex, g text.Gap) corrected.Span {
	return corrected.Span{From: r.Corrected(n, g.From), To: r.Corrected(n, g.To)}
}

// LongestSilence returns the longest one of a node within a time, 0 if there is none. It looks at the last few thousand.
func (r *Record) LongestSilence(n roster.NodeIndex, from, to corrected.Time) (longest int64) {
	const most = 4096
	all := r.ending(n, r.Node(n).Silences, from)
	all = all[:min(len(all), len(all)-len(r.ending(n, all, to))+1)]
	for _, g := range all[max(0, len(all)-most):] {
		s := r.Span(n, g)
		longest = max(longest, min(s.To, to).Sub(max(s.From, from)))
	}
	return longest
}

// LastAnswer returns when a client last called a node within a time and got its answer within it too, 0 if none did.
func (r *Record) LastAnswer(n roster.NodeIndex, during corrected.Span) corrected.Time {
	for _, call := range slices.Backward(within(r.nodes[n].answers, during.From, during.To-1, begins)) {
		if call.To <= during.To {
			return call.From
		}
	}
	return 0
}

func begins(s *corrected.Span) corrected.Time { return s.From }

// Unanswered returns the time between two answers of a node around a moment, if its clients waited in vain from the one to the other.
func (r *Record) Unanswered(n roster.NodeIndex, at corrected.Time) (corrected.Span, bool) {
	p := &r.nodes[n]
	next := len(within(p.answers, Dawn, at-1, begins))
	if next == 0 || next == len(p.answers) {
		return corrected.Span{}, false
	}
	calls := within(p.ignored, p.answers[next-1].From, p.answers[next].From-1, begins)
	if len(calls) == 0 {
		return corrected.Span{}, false
	}
	return corrected.Span{From: calls[0].From, To: calls[len(calls)-1].To}, true
}

// Grew reports whether a node's lines around a moment show that its log had grown by replication since a candidate lost the leader.
// Then the node ran on, and it was the candidate that heard nothing.
func (r *Record) Grew(n roster.NodeIndex, at corrected.Time) bool {
	return len(r.nodes[n].grew.After(at-threshold.PromptRead).Until(at+threshold.PromptRead)) > 0
}

// Records returns about how many records a node wrote. Of logs that cover the same time the longest counts, as the others are copies.
func (r *Record) Records(n roster.NodeIndex) (lines int) {
	all := r.Roster.Logs
	var counted []*text.Sink
	for _, i := range slices.SortedFunc(maps.Keys(r.Node(n).FirstInLog), func(a, b int) int { return cmp.Or(all[b].Sink.Headers-all[a].Sink.Headers, a-b) }) {
		if l := all[i]; !slices.ContainsFunc(counted, l.Sink.Overlaps) {
			counted, lines = append(counted, l.Sink), lines+l.Sink.Headers/max(1, len(l.IDs))
		}
	}
	return lines
}

// Elapsed returns the time from a moment by one node's clock to one by another's, with how well the clocks tell that.
func (r *Record) Elapsed(early roster.NodeIndex, from corrected.Time, late roster.NodeIndex, to corrected.Time) claim.Length {
	off, known := r.Apart(early, from, late, to)
	if !known {
		return claim.Length{US: to.Sub(from), Bound: claim.About}
	}
	return claim.Length{US: to.Sub(from), Off: off}
}

// Writer returns the node that wrote a line with a statement, None where nothing tells.
func (r *Record) Writer(line logfile.Ref) roster.NodeIndex {
	if line.Log >= 0 {
		if st := r.Roster.Logs[line.Log].OwnStatementAt(int(line.Line)); st != nil {
			if n, ok := r.Roster.Index[r.Roster.Owner(int(line.Log), st)]; ok {
				return n
			}
		}
	}
	return roster.None
}
