package loglines

import (
	"maps"
	"slices"

	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/unusual"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// unusualPages limits the search for unusual lines. This many pages are divided among all logs.
const unusualPages = 160

// AddUnusual finds the lines that nodes logged around each incident but rarely at other times, and stores them in the
// incident. The incidents must be sorted with the worst first.
func (r *Reader) AddUnusual(worst []*incidents.Incident) {
	hasIncident := map[int]bool{}
	for _, incident := range worst {
		hasIncident[incident.Cluster] = true
	}
	index := r.Evidence.Roster.Index
	affected := func(id string) bool { return hasIncident[r.Evidence.Node(index[id]).Cluster] }
	var searched []int
	for i, l := range r.logs {
		if l.Dialect != nil && l.Sink.Headers > 0 && slices.ContainsFunc(l.IDs, affected) {
			searched = append(searched, i)
		}
	}
	searched = searched[:min(len(searched), unusualPages)]
	lines := map[roster.NodeIndex][]unusual.Line{}
	for _, i := range searched {
		pages := r.Pages(i)
		for _, page := range pages.sample(worst, max(2, unusualPages/len(searched))) {
			for _, l := range pages.Read(page) {
				if n, ok := index[l.Node]; ok {
					lines[n] = append(lines[n], r.candidate(n, l))
				}
			}
		}
	}
	logs := map[int][]*unusual.Log{}
	for _, n := range slices.Sorted(maps.Keys(lines)) {
		cluster := r.Evidence.Node(n).Cluster
		logs[cluster] = append(logs[cluster], unusual.NewLog(lines[n]))
	}
	for _, incident := range worst {
		// If the incident's cause is known, drop the lines that our parser recognized. They have already been analyzed.
		redundant := func(l unusual.Line) bool { return l.Known && incident.Cause.Cause != report.CauseUnknown }
		incident.Unusual = slices.DeleteFunc(unusual.Around(logs[incident.Cluster], incident.Span), redundant)
	}
}

// candidate converts a node's line for package unusual, and marks it if it is already understood or is routine.
func (r *Reader) candidate(n roster.NodeIndex, l Line) unusual.Line {
	// A node often logs several lines for one event, within this many microseconds.
	const sameEvent = 20_000
	line := unusual.Line{Node: n, At: corrected.Time(l.At + r.YearShift), Ref: l.Ref}
	line.Text, line.Error = logfile.WholeMessage(l.Text)

	st := r.logs[l.Ref.Log].StatementAt(int(l.Ref.Line))
	understood := st != nil && st.Kind != text.Note
	isEvent := func(f *timeline.Fact) bool { return f.Says(f.Kind) && f.Kind != text.Note && f.Kind != text.Slow }
	nearby := r.Evidence.Own(n).Within(line.At-sameEvent, line.At+sameEvent)
	partOfEvent := !line.Error && nearby.Find(isEvent) != nil
	line.Known = understood || partOfEvent
	line.Routine = r.Evidence.Routine(n, corrected.Span{From: line.At, To: line.At}, line.Error)
	return line
}

// sample chooses at most the given number of pages, in order. Up to half of them are where the worst incidents begin.
// The rest are spread over the log, to show what the node usually writes.
func (p *Pages) sample(worst []*incidents.Incident, most int) []int {
	marks, chosen := p.log.Sink.Marks, map[int]bool{}
	for _, n := range worst {
		at := p.After(logfile.Shown(int64(n.From))) - 1
		for _, page := range []int{at, at - 1, at + 1, at + 2} {
			if page >= 0 && page < len(marks) && len(chosen) < most/2 {
				chosen[page] = true
			}
		}
	}
	spread := len(marks)
	if spread > most {
		spread = most - len(chosen)
	}
	for i := range spread {
		chosen[i*len(marks)/spread] = true
	}
	return slices.Sorted(maps.Keys(chosen))
}
