package analyze

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/text"
)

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
	for n, p := range roster.ByNode(j.roster.Nodes) {
		lines := slices.DeleteFunc(j.slowLines(n), func(l slowLine) bool {
			_, waited := outages[p.Cluster].Open(l.at, l.at.Add(-max(0, l.length)-threshold.TooLate))
			return waited
		})
		for len(lines) > 0 {
			end := 1
			for end < len(lines) && lines[end].says.Reason == lines[0].says.Reason && lines[end].at.Sub(lines[end-1].at) <= episodeGap {
				end++
			}
			j.slowEpisode(n, lines[:end])
			lines = lines[end:]
		}
	}
}

// slowLines returns those of a node, by their verb and then by time.
func (j *pass) slowLines(n roster.NodeIndex) []slowLine {
	var stated []slowLine
	for _, i := range j.byNode[n] {
		if f := &j.facts[i]; f.Says(text.Slow) {
			stated = append(stated, slowLine{f.At, f.Statement.Length, f.Ref, f.Statement})
		}
	}
	all, counted := j.withCounted(n, stated)
	slices.SortFunc(all, func(a, b slowLine) int {
		if a.says.Reason != b.says.Reason || a.at != b.at {
			return cmp.Or(cmp.Compare(a.says.Reason, b.says.Reason), cmp.Compare(a.at, b.at))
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
	for i := range j.roster.Nodes[n].FirstInLog {
		l, like, own := j.roster.Logs[i], int32(-1), false
		for k, r := range l.Sink.Counted {
			st := &l.Statements[r.Like]
			if r.Like != like {
				writer, known := j.roster.Index[j.roster.Owner(i, st)]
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
func (j *pass) slowEpisode(n roster.NodeIndex, lines []slowLine) {
	const often, first = 3, 10
	worst := slices.MaxFunc(lines, func(a, b slowLine) int { return cmp.Compare(a.length, b.length) })
	v := draft{kind: check.SlowRequests, from: lines[0].at, to: lines[len(lines)-1].at, nodes: []roster.NodeIndex{n}, refs: []logfile.Ref{worst.ref}}
	requests, seen, took := 0, map[uint16]bool{}, make([]int64, 0, len(lines))
	for i, l := range lines {
		if requests += l.requests(); i < first || !seen[l.says.Warning] {
			seen[l.says.Warning], v.refs = true, append(v.refs, l.ref)
		}
		if l.length > 0 {
			took = append(took, l.length)
		}
	}
	if requests < often {
		return
	}
	if slices.Sort(took); lines[0].says.Count > 0 {
		v.text = j.name(n) + " reported " + reported(lines, requests, took)
	} else {
		v.text = j.name(n) + " logged " + trace.Counted(requests, "slow request")
		if v.to.Sub(v.from) >= threshold.WakeWindow {
			v.text += " within " + format.Duration(v.to.Sub(v.from))
		}
		if len(took) > 0 {
			v.text += ": " + format.Duration(took[0]) + " to " + format.Duration(took[len(took)-1]) + ", median " + format.Duration(median(took))
		}
	}
	j.add(v)
}

// reported sums up reports in their own verb. The first one covers some time before it was written.
func reported(lines []slowLine, requests int, took []int64) string {
	what, longest := trace.Counted(requests, "slow operation"), "the slowest took "
	switch lines[0].says.Reason {
	case text.ReasonTimedOut:
		what = "that " + trace.Counted(requests, "operation") + " timed out"
	case text.ReasonDropped:
		what, longest = "that "+byType(lines)+" messages were dropped", "on average they had waited up to "
	}
	what += " in " + format.Duration(lines[len(lines)-1].at.Sub(lines[0].at)+int64(lines[0].says.Index)) + ", in " + trace.Counted(len(lines), "report")
	if len(took) > 0 {
		what += ": " + longest + format.Duration(took[len(took)-1])
	}
	return what
}

// byType writes "40000 MUTATION and 12 READ", the most frequent types first.
func byType(lines []slowLine) string {
	const most = 3
	var types, words []string
	sums, others := map[string]uint64{}, uint64(0)
	for _, l := range lines {
		name, _, _ := strings.Cut(l.says.Text, " ")
		if sums[name] == 0 {
			types = append(types, name)
		}
		sums[name] += uint64(l.requests())
	}
	slices.SortStableFunc(types, func(a, b string) int { return cmp.Compare(sums[b], sums[a]) })
	for i, name := range types {
		if i < most {
			words = append(words, format.Number(sums[name])+" "+name)
		} else {
			others += sums[name]
		}
	}
	if others > 0 {
		words = append(words, format.Number(others)+" other")
	}
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return words[0]
}
