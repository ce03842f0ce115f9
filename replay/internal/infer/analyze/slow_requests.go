package analyze

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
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

// episodeGap is the longest time, in microseconds, between two events that are reported as one finding. Splitting at
// longer gaps keeps each finding's time range meaningful.
const episodeGap = 300_000_000

// slowLine is a log line about one slow request, or a periodic report of how many requests were slow, timed out or were
// dropped.
type slowLine struct {
	at     corrected.Time
	length int64
	ref    logfile.Ref
	// says is what the line states. The parser does not store a statement for every repeated line, so this may be the
	// statement of a similar line.
	says *text.Statement
}

func (l slowLine) outcome() text.Reason { return evidence.Outcome(l.says.Reason, l.length) }

func (l slowLine) requests() int { return max(1, int(l.says.Count)) }

// slowRequests reports the periods in which a node repeatedly served requests slowly:
//
//	apply request took too long
//	<count> operations were slow in the last <time> msecs …
//
// One or two slow requests make no finding. Neither do requests that waited while a node of the cluster was paused or
// down.
func (j *pass) slowRequests() {
	outages := j.outages()
	for n, p := range roster.ByNode(j.Roster.Nodes) {
		// A dense log has hundreds of thousands of these lines, so they are filtered in place.
		all := j.slowLines(n)
		lines, waited := all[:0], []slowLine(nil)
		for _, l := range all {
			_, inOutage := outages[p.Cluster].Open(l.at, l.at.Add(-max(0, l.length)-threshold.TooLate))
			if inOutage && l.says.Reason != text.ReasonDropped { // A dropped message always counts, whatever caused it.
				waited = append(waited, l)
			} else {
				lines = append(lines, l)
			}
		}
		for rest := lines; len(rest) > 0; {
			end := 1
			for end < len(rest) && sameEpisode(rest[end-1], rest[end]) {
				end++
			}
			if isWorthReporting(rest[:end], lines) {
				j.slowEpisode(n, rest[:end], adjoining(waited, rest[0], rest[end-1]))
			}
			rest = rest[end:]
		}
	}
}

// isWorthReporting reports whether an episode has enough requests for a finding. If its requests failed, the seriously
// slow ones of the same time count too. The parameter all has all of the node's lines about slow requests.
func isWorthReporting(episode, all []slowLine) bool {
	const minRequests = 3
	first, last, requests := episode[0], episode[len(episode)-1], 0
	for _, l := range episode {
		requests += l.requests()
	}
	if requests < minRequests && first.outcome() == text.ReasonRequestFailed {
		merelySlow := &text.Statement{}
		for _, l := range adjoining(all, slowLine{at: first.at, says: merelySlow}, slowLine{at: last.at, says: merelySlow}) {
			if l.length >= threshold.TooLate {
				requests++
			}
		}
	}
	return requests >= minRequests || first.says.Reason == text.ReasonDropped
}

func sameEpisode(before, next slowLine) bool {
	return next.outcome() == before.outcome() && next.at.Sub(before.at) <= episodeGap
}

func byReasonAndTime(a, b slowLine) int {
	return cmp.Or(cmp.Compare(a.outcome(), b.outcome()), cmp.Compare(a.at, b.at))
}

// adjoining selects the lines that belong to an episode of slow requests, given the episode's first and last line. It
// includes lines that extend the episode at either end without a long gap. The lines must be sorted with
// byReasonAndTime.
func adjoining(lines []slowLine, first, last slowLine) []slowLine {
	const soon = threshold.LateReport
	from, _ := slices.BinarySearchFunc(lines, first, byReasonAndTime)
	follows := func(before, next slowLine) bool {
		return before.outcome() == next.outcome() && next.at.Sub(before.at) < soon
	}
	to := from
	belongs := func(l slowLine) bool { return byReasonAndTime(l, last) <= 0 || follows(last, l) }
	for to < len(lines) && belongs(lines[to]) {
		last.at = max(last.at, lines[to].at)
		to++
	}
	for from > 0 && follows(lines[from-1], first) {
		first = lines[from-1]
		from--
	}
	return lines[from:to]
}

// outages returns, for each cluster, the intervals in which one of its nodes was paused or was down before a restart.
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

// slowLines returns a node's lines about slow requests. They are sorted by outcome (slow, timed out or dropped), and
// then by time.
func (j *pass) slowLines(n roster.NodeIndex) []slowLine {
	var stated []slowLine
	for _, f := range j.Stated(n, slow) {
		stated = append(stated, slowLine{f.At, f.Statement.Length, f.Ref, f.Statement})
	}
	all, counted := j.withCounted(n, stated)
	sorting.SortFunc(all, func(a, b slowLine) int {
		if order := byReasonAndTime(a, b); order != 0 {
			return order
		}
		return cmp.Or(cmp.Compare(a.length, b.length), cmp.Compare(a.ref.Log, b.ref.Log), cmp.Compare(a.ref.Line, b.ref.Line))
	})
	// If a log was given twice, its lines appear twice. An earlier stage removed such duplicates from the facts, but
	// not from the lines that withCounted adds.
	if counted {
		all = slices.CompactFunc(all, func(a, b slowLine) bool { return a.at == b.at && a.length == b.length })
	}
	return all
}

// withCounted completes a node's list of slow requests. For repeated lines the parser stores only a time and a
// duration, so they are not among the facts. This function merges them into the given list by time, which keeps the
// later sort cheap, and reports whether there were any.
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

// slowEpisode reports a series of requests that were all slow, all timed out or were all dropped. It cites the slowest
// request and a line for each distinct warning message, so that none of those warnings is listed as unexplained. The
// last argument holds the requests of the same period that waited for a paused or stopped node. They are counted
// separately.
func (j *pass) slowEpisode(n roster.NodeIndex, lines, waited []slowLine) {
	const manyLines = 10
	worst := slices.MaxFunc(lines, func(a, b slowLine) int { return cmp.Compare(a.length, b.length) })
	refs, requests, seen, took := []logfile.Ref{worst.ref}, 0, map[uint16]bool{}, make([]int64, 0, len(lines))
	for i, l := range lines {
		requests += l.requests()
		if i < manyLines || !seen[l.says.Warning] {
			seen[l.says.Warning], refs = true, append(refs, l.ref)
		}
		if l.length > 0 {
			took = append(took, l.length)
		}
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
		With("longest", claim.Exactly(max(0, worst.length)))
	if st := lines[0].says; st.Count > 0 {
		// Each of these lines sums up the preceding interval, so the episode began one interval before the first line.
		// st.Index holds the length of that interval.
		says = says.As(reportedAs(st.Reason)).
			With("within", claim.Exactly(to.Sub(from)+int64(st.Index))).
			With("reports", claim.Counted(len(lines))).
			With("writes", writes(lines)).
			With("types", byType(lines))
	} else {
		says = says.With("within", claim.If(to.Sub(from) >= threshold.WakeWindow, claim.Exactly(to.Sub(from))))
		if len(took) > 0 && slices.Min(took) < slices.Max(took) { // Lines about retries all have the length of the timeout.
			says = says.With("shortest", claim.Exactly(slices.Min(took))).
				With("median", claim.Exactly(numeric.Median(took)))
		}
	}
	failed := worst.says.Reason == text.ReasonTimedOut || worst.says.Reason == text.ReasonDropped
	endedInError := worst.outcome() == text.ReasonRequestFailed
	if failed = failed || endedInError; failed && says.Kind == claim.SlowRequests {
		says = says.As(claim.RequestsTimedOut).With("otherError", claim.Flag(endedInError))
	}
	f := j.add(check.SlowRequests, says)
	f.Began = min(from, worst.at.Add(-max(0, worst.length)))
	for _, l := range lines {
		if l.length >= threshold.TooLate {
			f.Serious = corrected.Span{From: cmp.Or(f.Serious.From, l.at.Add(-l.length)), To: l.at}
		}
	}
	mild := !failed && 0 < worst.length && worst.length < threshold.TooLate
	frequent := len(lines) >= manyLines && !mild
	timedOut := lines[0].says.Reason == text.ReasonTimedOut
	f.Grave = frequent || timedOut || worst.length >= 2*threshold.TooLate
}

// reportedAs returns the kind of claim for periodic reports about timed-out, dropped or slow requests.
func reportedAs(reason text.Reason) claim.Kind {
	switch reason {
	case text.ReasonTimedOut:
		return claim.ReportedTimeouts
	case text.ReasonDropped:
		return claim.ReportedDrops
	}
	return claim.ReportedSlow
}

// writes counts how many of Cassandra's dropped messages were writes.
func writes(lines []slowLine) (count claim.Count) {
	for _, l := range lines {
		if cassandra.DroppedType(l.says).IsWrite() {
			count.N += l.requests()
		}
	}
	return count
}

// byType counts requests by message type, such as MUTATION, which is the first word of each line. It lists the most
// frequent types, and sums up the rest as "other".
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
	sorting.SortStableFunc(types, func(a, b string) int { return sums[b] - sums[a] })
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
