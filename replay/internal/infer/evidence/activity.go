package evidence

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// Dawn is the minimum time, which is earlier than any log line.
const Dawn = corrected.Time(-1 << 62)

// within returns the items whose time is in [from, to]. The items must be sorted by that time.
func within[T any](all []T, from, to corrected.Time, at func(*T) corrected.Time) []T {
	all = all[sort.Search(len(all), func(i int) bool { return at(&all[i]) >= from }):]
	return all[:sort.Search(len(all), func(i int) bool { return at(&all[i]) > to })]
}

// First returns the time of a node's first log line. The node must have a log.
func (r *Record) First(n roster.NodeIndex) corrected.Time { return r.Corrected(n, r.Node(n).First) }

// Last returns the time of a node's last log line.
func (r *Record) Last(n roster.NodeIndex) corrected.Time { return r.Corrected(n, r.Node(n).Last) }

// End returns when the last line of a node's cluster was written.
func (r *Record) End(n roster.NodeIndex) corrected.Time { return r.clusters[r.Node(n).Cluster].end }

// LastLine is like End, but also counts the lines in the cluster's logs whose writer is unknown.
func (r *Record) LastLine(n roster.NodeIndex) corrected.Time {
	last := r.End(n)
	ofOtherCluster := func(id string) bool { return r.Node(r.Roster.Index[id]).Cluster != r.Node(n).Cluster }
	for _, member := range r.Logged(n) {
		for i := range r.Node(member).FirstInLog {
			if l := r.Roster.Logs[i]; len(l.IDs) > 1 && !slices.ContainsFunc(l.IDs, ofOtherCluster) {
				// Only a line that is later than those of all known writers can be of an unknown one.
				latest := l.Stamp(l.Sink.All().Last)
				wroteThen := func(id string) bool { return r.Node(r.Roster.Index[id]).Last >= latest }
				if !slices.ContainsFunc(l.IDs, wroteThen) {
					last = max(last, corrected.Time(latest))
				}
			}
		}
	}
	return last
}

// Acted reports whether there is proof that a node ran during an interval: it wrote a line or answered a client.
func (r *Record) Acted(n roster.NodeIndex, during corrected.Span) bool {
	return r.Wrote(n, during) || r.LastAnswer(n, during) != 0
}

// Wrote reports whether a node wrote a log line during an interval.
func (r *Record) Wrote(n roster.NodeIndex, during corrected.Span) bool {
	if !r.Node(n).HasLines || during.From > during.To || r.First(n) > during.To || r.Last(n) < during.From {
		return false
	}
	next, ok := r.Silence(n, during.To+1)
	return !ok || next.From >= during.From
}

// Silence returns the first interval without lines in a node's log that ends at or after the given time.
func (r *Record) Silence(n roster.NodeIndex, ends corrected.Time) (corrected.Span, bool) {
	all := r.gapsEndingFrom(n, r.Node(n).Silences, ends)
	if len(all) == 0 {
		return corrected.Span{}, false
	}
	return r.Span(n, all[0]), true
}

// Unexplained returns the silences in a node's log that may or may not have been pauses. It skips silences that end
// before the given time.
func (r *Record) Unexplained(n roster.NodeIndex, ends corrected.Time) []text.Gap {
	return r.gapsEndingFrom(n, r.Node(n).Unexplained, ends)
}

func (r *Record) gapsEndingFrom(n roster.NodeIndex, all []text.Gap, since corrected.Time) []text.Gap {
	return all[sort.Search(len(all), func(i int) bool { return r.Corrected(n, all[i].To) >= since }):]
}

// Span converts an interval on a node's own clock to corrected time.
func (r *Record) Span(n roster.NodeIndex, g text.Gap) corrected.Span {
	return corrected.Span{From: r.Corrected(n, g.From), To: r.Corrected(n, g.To)}
}

// LongestSilence returns for how long, at most, a node logged nothing within [from, to]. It returns 0 if the node was
// never silent. To bound the cost, it examines only the last few thousand silences.
func (r *Record) LongestSilence(n roster.NodeIndex, from, to corrected.Time) (longest int64) {
	const maxSilences = 4096
	all := r.gapsEndingFrom(n, r.Node(n).Silences, from)
	all = all[:min(len(all), len(all)-len(r.gapsEndingFrom(n, all, to))+1)]
	for _, g := range all[max(0, len(all)-maxSilences):] {
		s := r.Span(n, g)
		longest = max(longest, min(s.To, to).Sub(max(s.From, from)))
	}
	return longest
}

// LastAnswer returns the start time of the last client request that a node both received and answered during an
// interval. It returns 0 if there is no such request.
func (r *Record) LastAnswer(n roster.NodeIndex, during corrected.Span) corrected.Time {
	for _, call := range slices.Backward(within(r.nodes[n].answers, during.From, during.To-1, spanStart)) {
		if call.To <= during.To {
			return call.From
		}
	}
	return 0
}

func spanStart(s *corrected.Span) corrected.Time { return s.From }

// Unanswered returns the interval around the given time in which a node left its clients' requests unanswered. It
// returns false unless the node answered requests both before and after that interval.
func (r *Record) Unanswered(n roster.NodeIndex, at corrected.Time) (corrected.Span, bool) {
	p := &r.nodes[n]
	next := len(within(p.answers, Dawn, at-1, spanStart))
	if next == 0 || next == len(p.answers) {
		return corrected.Span{}, false
	}
	calls := within(p.unanswered, p.answers[next-1].From, p.answers[next].From-1, spanStart)
	if len(calls) == 0 {
		return corrected.Span{}, false
	}
	return corrected.Span{From: calls[0].From, To: calls[len(calls)-1].To}, true
}

// Grew reports whether a node's Raft log had kept growing until about the given time. The evidence is a line in which
// the node answers a candidate whose Raft log is far behind its own. The node must have been running to append those
// entries, so it was the candidate that had been out of touch.
func (r *Record) Grew(n roster.NodeIndex, at corrected.Time) bool {
	return len(r.nodes[n].aheadVotes.After(at-threshold.PromptRead).Until(at+threshold.PromptRead)) > 0
}

// Records estimates how many log records a node wrote. Files that overlap in time are copies of each other, so only the
// longest of them is counted.
func (r *Record) Records(n roster.NodeIndex) (lines int) {
	all := r.Roster.Logs
	var counted []*text.Sink
	longestFirst := func(a, b int) int { return cmp.Or(all[b].Sink.Headers-all[a].Sink.Headers, a-b) }
	for _, i := range sorting.SortedFunc(maps.Keys(r.Node(n).FirstInLog), longestFirst) {
		if l := all[i]; !slices.ContainsFunc(counted, l.Sink.Overlaps) {
			counted, lines = append(counted, l.Sink), lines+l.Sink.Headers/max(1, len(l.IDs))
		}
	}
	return lines
}

// Elapsed returns the duration between two events, each given as a node and a time. The result includes the uncertainty
// of the offset between the two nodes' clocks.
func (r *Record) Elapsed(early roster.NodeIndex, from corrected.Time, late roster.NodeIndex, to corrected.Time) claim.Length {
	off, known := r.Apart(early, from, late, to)
	if !known {
		return claim.Length{US: to.Sub(from), Bound: claim.About}
	}
	return claim.Length{US: to.Sub(from), Off: off}
}

// Writer returns the node that wrote a line. It returns None if the line has no statement or its writer is unknown.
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
