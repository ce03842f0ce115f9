package analyze

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/cassandra"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

// episodeGap ends an episode of slowness, in microseconds: what comes later is told apart, so that a finding says when it was.
const episodeGap = 300_000_000

// slowLine tells of one slow request, or reports how many were slow, timed out or dropped since the report before.
type slowLine struct {
	at     corrected.Time
	length int64
	ref    logfile.Ref
	says   *text.Statement // of this line, or of one like it
}

func (l slowLine) requests() int { return max(1, int(l.says.Count)) }

// slowRequests finds times in which a node was slow to serve again and again. One or two such requests are left to the warnings, and so
// are those that waited while a node of the cluster was paused or down.
func (j *pass) slowRequests() {
	outages := j.outages()
	for n, p := range roster.ByNode(j.Roster.Nodes) {
		var lines, waited []slowLine
		for _, l := range j.slowLines(n) {
			_, inOutage := outages[p.Cluster].Open(l.at, l.at.Add(-max(0, l.length)-threshold.TooLate))
			if inOutage && l.says.Reason != text.ReasonDropped { // a dropped message is harm, whatever its reason
				waited = append(waited, l)
			} else {
				lines = append(lines, l)
			}
		}
		for len(lines) > 0 {
			end := 1
			for end < len(lines) && lines[end].says.Reason == lines[0].says.Reason && lines[end].at.Sub(lines[end-1].at) <= episodeGap {
				end++
			}
			j.slowEpisode(n, lines[:end], adjoining(waited, lines[0], lines[end-1]))
			lines = lines[end:]
		}
	}
}

func byVerbAndTime(a, b slowLine) int {
	return cmp.Or(cmp.Compare(a.says.Reason, b.says.Reason), cmp.Compare(a.at, b.at))
}

// adjoining returns those of some lines, which are in that order, that belong to the episode from one line to another.
func adjoining(lines []slowLine, first, last slowLine) []slowLine {
	const soon = threshold.LateReport
	from, _ := slices.BinarySearchFunc(lines, first, byVerbAndTime)
	follows := func(before, next slowLine) bool {
		return before.says.Reason == next.says.Reason && next.at.Sub(before.at) < soon
	}
	to := from
	for to < len(lines) && (byVerbAndTime(lines[to], last) <= 0 || follows(last, lines[to])) {
		last.at = max(last.at, lines[to].at)
		to++
	}
	for from > 0 && follows(lines[from-1], first) {
		first = lines[from-1]
		from--
	}
	return lines[from:to]
}

// outages returns for each cluster when one of its nodes was paused, or down until it restarted.
func (j *pass) outages() map[int]timeline.Spans {
	spans, all := map[int][]corrected.Span{}, map[int]timeline.Spans{}
	for _, p := range j.Pauses.All {
		spans[j.Node(p.Node).Cluster] = append(spans[j.Node(p.Node).Cluster], corrected.Span{From: p.From, To: p.To})
	}
	for _, s := range j.Causes.Stops {
		if gone, known := s.Gone(); known && !s.Span.Open {
			spans[j.Node(s.Node).Cluster] = append(spans[j.Node(s.Node).Cluster], corrected.Span{From: gone, To: s.Next})
		}
	}
	for cluster := range spans {
		all[cluster] = timeline.NewSpans(spans[cluster])
	}
	return all
}

var slow = evidence.Where(func(f *timeline.Fact) bool { return f.Says(text.Slow) })

// slowLines returns those of a node, by their verb and then by time.
func (j *pass) slowLines(n roster.NodeIndex) []slowLine {
	var stated []slowLine
	for _, f := range j.Stated(n, slow) {
		stated = append(stated, slowLine{f.At, f.Statement.Length, f.Ref, f.Statement})
	}
	all, counted := j.withCounted(n, stated)
	slices.SortFunc(all, func(a, b slowLine) int {
		if order := byVerbAndTime(a, b); order != 0 {
			return order
		}
		return cmp.Or(cmp.Compare(a.length, b.length), cmp.Compare(a.ref.Log, b.ref.Log), cmp.Compare(a.ref.Line, b.ref.Line))
	})
	if counted { // only facts are rid of copies
		all = slices.CompactFunc(all, func(a, b slowLine) bool { return a.at == b.at && a.length == b.length })
	}
	return all
}

// withCounted adds to the lines of a node those that made no statement, and reports whether there are any. It merges them by time,
// which leaves little to sort.
func (j *pass) withCounted(n roster.NodeIndex, stated []slowLine) (all []slowLine, counted bool) {
	for i := range j.Node(n).FirstInLog {
		l, like, own := j.Roster.Logs[i], int32(-1), false
		for k, r := range l.Sink.Counted {
			st := &l.Statements[r.Like]
			if r.Like != like {
				writer, known := j.Roster.Index[j.Roster.Owner(i, st)]
				like, own = r.Like, known && writer == n
			}
			if !own {
				continue
			}
			all = slices.Grow(all, len(l.Sink.Counted)-k+len(stated))
			at := j.Corrected(n, st.At+r.After)
			for ; len(stated) > 0 && stated[0].at <= at; stated = stated[1:] {
				all = append(all, stated[0])
			}
			all, counted = append(all, slowLine{at, r.Length, logfile.Ref{Log: int32(i), Line: r.Line}, st}), true
		}
	}
	return append(all, stated...), counted
}

// slowEpisode tells some lines with one verb. It rests on the slowest and on the first line of each template, so that it accounts for all.
// The other requests of that time waited while a node was paused or down.
func (j *pass) slowEpisode(n roster.NodeIndex, lines, waited []slowLine) {
	const often, first = 3, 10
	worst := slices.MaxFunc(lines, func(a, b slowLine) int { return cmp.Compare(a.length, b.length) })
	refs, requests, seen, took := []logfile.Ref{worst.ref}, 0, map[uint16]bool{}, make([]int64, 0, len(lines))
	for i, l := range lines {
		if requests += l.requests(); i < first || !seen[l.says.Warning] {
			seen[l.says.Warning], refs = true, append(refs, l.ref)
		}
		if l.length > 0 {
			took = append(took, l.length)
		}
	}
	if requests < often && worst.says.Reason != text.ReasonDropped {
		return
	}
	beside, longestBeside := 0, int64(0)
	for _, l := range waited {
		beside, longestBeside = beside+l.requests(), max(longestBeside, l.length)
	}
	from, to := lines[0].at, lines[len(lines)-1].at
	says := claim.New(claim.SlowRequests).Of(n).During(from, to).By(refs...).
		With("count", claim.Counted(requests)).
		With("beside", claim.Counted(beside)).
		With("longestBeside", claim.Exactly(longestBeside)).
		With("inAll", claim.Counted(requests+beside)).
		With("longest", claim.Exactly(worst.length))
	if st := lines[0].says; st.Count > 0 {
		says = says.As(reportedAs(st.Reason)).
			With("within", claim.Exactly(to.Sub(from)+int64(st.Index))). // the first report covers some time before it
			With("reports", claim.Counted(len(lines))).
			With("writes", writes(lines)).
			With("types", byType(lines))
	} else {
		says = says.With("within", claim.If(to.Sub(from) >= threshold.WakeWindow, claim.Exactly(to.Sub(from))))
		if len(took) > 0 {
			says = says.With("shortest", claim.Exactly(slices.Min(took))).
				With("median", claim.Exactly(numeric.Median(took)))
		}
	}
	failed := worst.says.Reason == text.ReasonTimedOut || worst.says.Reason == text.ReasonDropped
	if failed && says.Kind == claim.SlowRequests {
		says.Kind = claim.RequestsTimedOut
	}
	f := j.add(check.SlowRequests, says)
	f.Began = min(from, worst.at.Add(-max(0, worst.length)))
	mild := !failed && 0 < worst.length && worst.length < threshold.TooLate
	f.Grave = len(lines) >= first && !mild || worst.length >= 2*threshold.TooLate
}

// reportedAs returns the kind of claim for periodic reports of requests that ended in one way.
func reportedAs(reason text.Reason) claim.Kind {
	switch reason {
	case text.ReasonTimedOut:
		return claim.ReportedTimeouts
	case text.ReasonDropped:
		return claim.ReportedDrops
	}
	return claim.ReportedSlow
}

// writes counts the dropped messages of Cassandra that were writes.
func writes(lines []slowLine) (count claim.Count) {
	for _, l := range lines {
		if cassandra.DroppedType(l.says).IsWrite() {
			count.N += l.requests()
		}
	}
	return count
}

// byType counts requests by the first word of their lines, the most frequent types first.
func byType(lines []slowLine) (all claim.List) {
	const most = 3
	var types []string
	sums, others := map[string]int{}, 0
	for _, l := range lines {
		name := string(cassandra.DroppedType(l.says))
		if sums[name] == 0 {
			types = append(types, name)
		}
		sums[name] += l.requests()
	}
	slices.SortStableFunc(types, func(a, b string) int { return sums[b] - sums[a] })
	for i, name := range types {
		if i < most {
			all = append(all, claim.New(claim.OfType).
				With("count", claim.Counted(sums[name])).
				With("type", claim.Quote(name)))
		} else {
			others += sums[name]
		}
	}
	return append(all, claim.If(others > 0, claim.New(claim.OfType).
		With("count", claim.Counted(others)).
		With("type", claim.Quote("other"))))
}
