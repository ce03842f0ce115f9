package evidence

import (
	"slices"
	"sort"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/text"
)

// findHoles returns the silences of a node in which one of its logs says that lines were left out. A mark behind its
// last line gives a hole without an end.
func (r *Record) findHoles(n roster.NodeIndex) (holes []corrected.Span) {
	p := r.Node(n)
	for log := range p.FirstInLog {
		l := r.Roster.Logs[log]
		for _, after := range l.Sink.Omissions {
			at := l.Stamp(after)
			i := sort.Search(len(p.Silences), func(i int) bool { return p.Silences[i].To > at })
			switch {
			case at >= p.Last:
				holes = append(holes, corrected.Span{From: r.Last(n), To: timeline.Forever})
			case i < len(p.Silences) && p.Silences[i].From-at < text.MinGap:
				holes = append(holes, r.Span(n, p.Silences[i]))
			}
		}
	}
	slices.SortFunc(holes, func(a, b corrected.Span) int { return int(min(1, max(-1, a.From-b.From))) })
	return holes
}

// Hole returns the first time within another one of which a node's logs say that they lack lines.
func (r *Record) Hole(n roster.NodeIndex, during corrected.Span) (corrected.Span, bool) {
	for _, hole := range r.nodes[n].holes {
		if hole.From < during.To && during.From < hole.To {
			return hole, true
		}
	}
	return corrected.Span{}, false
}

// HoleAt reports whether a node's logs say that they lack the lines of a moment.
func (r *Record) HoleAt(n roster.NodeIndex, at corrected.Time) bool {
	_, found := r.Hole(n, corrected.Span{From: at, To: at})
	return found
}
