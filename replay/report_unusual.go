package replay

import (
	"maps"
	"slices"

	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/unusual"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// Logs are read again for unusual lines, a page from one mark to the next at a time. So many pages are read of all logs, and the lines
// of so many incidents are looked for.
const unusualPages, unusualIncidents = 160, 100

// findUnusual gives the worst incidents the lines that are unusual around them.
func (m *Import) findUnusual(worst []*incidents.Incident) {
	worst = worst[:min(len(worst), unusualIncidents)]
	byCluster := map[int][]*incidents.Incident{}
	for _, n := range worst {
		byCluster[n.Cluster] = append(byCluster[n.Cluster], n)
	}
	var views []*viewing
	for i, l := range m.logs {
		if v := (&viewing{Import: m, log: l, number: i, query: Around{Cluster: anyCluster}}); l.Dialect != nil && l.Sink.Headers > 0 &&
			slices.ContainsFunc(l.IDs, func(id string) bool { return byCluster[m.made.Node(m.made.Roster.Index[id]).Cluster] != nil }) {
			views = append(views, v)
		}
	}
	views = views[:min(len(views), unusualPages)]
	lines := map[roster.NodeIndex][]unusual.Line{}
	for _, v := range views {
		v.sink = m.options.Sink()
		for _, page := range v.pagesAround(worst, max(2, unusualPages/len(views))) {
			for _, l := range v.page(page) {
				if n, ok := m.made.Roster.Index[l.Node]; ok {
					lines[n] = append(lines[n], v.unusualLine(n, l))
				}
			}
		}
	}
	logs := map[int][]*unusual.Log{}
	for _, n := range slices.Sorted(maps.Keys(lines)) {
		logs[m.made.Node(n).Cluster] = append(logs[m.made.Node(n).Cluster], unusual.NewLog(lines[n]))
	}
	for _, n := range worst {
		n.Unusual = slices.DeleteFunc(unusual.Around(logs[n.Cluster], n.Span), func(l unusual.Line) bool { return l.Known && n.Cause.Cause != report.CauseUnknown })
	}
}

func (v *viewing) unusualLine(n roster.NodeIndex, l Line) unusual.Line {
	inLog := l.Number - cite(v.log, 0).Line
	line := unusual.Line{Node: n, At: v.made.origin.Add(l.At - logfile.Shown(int64(v.made.origin))), Ref: logfile.Ref{Log: int32(v.number), Line: int32(inLog)}}
	const alongWith = 20_000 // one event often takes several lines
	st := v.log.StatementAt(inLog)
	line.Text, line.Error = logfile.WholeMessage(l.Text)
	along := v.made.Own(n).Within(line.At-alongWith, line.At+alongWith).Find(func(f *timeline.Fact) bool { return f.Says(f.Kind) && f.Kind != text.Note && f.Kind != text.Slow })
	line.Known, line.Routine = st != nil && st.Kind != text.Note || along != nil && !line.Error, v.made.Routine(n, corrected.Span{From: line.At, To: line.At}, line.Error)
	return line
}

// pagesAround chooses so many pages of a log, in order: half of them where the worst incidents begin, and the rest from all over it.
func (v *viewing) pagesAround(worst []*incidents.Incident, most int) []int {
	marks, chosen := v.log.Sink.Marks, map[int]bool{}
	for _, n := range worst {
		at := v.mark(logfile.Shown(int64(n.From))) - 1
		for _, page := range []int{at, at - 1, at + 1, at + 2} {
			if page >= 0 && page < len(marks) && len(chosen) < most/2 {
				chosen[page] = true
			}
		}
	}
	spread := min(len(marks), most-len(chosen)*numeric.Bit(len(marks) > most))
	for i := range spread {
		chosen[i*len(marks)/spread] = true
	}
	return slices.Sorted(maps.Keys(chosen))
}
