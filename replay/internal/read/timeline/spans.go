package timeline

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
)

// Instant is a node and a point in time, after clock correction.
type Instant struct {
	Node roster.NodeIndex
	At   corrected.Time
}

// Stamp is a node and a timestamp by that node's own, uncorrected clock.
type Stamp struct {
	Node roster.NodeIndex
	Raw  int64
}

// Spans is a set of time intervals, arranged for binary search. From holds their start times in ascending order.
// Reach[i] is the latest end time among the intervals 0 to i.
type Spans struct{ From, Reach []corrected.Time }

// NewSpans builds a Spans from intervals in any order. It sorts its argument in place.
func NewSpans(all []corrected.Span) (s Spans) {
	sorting.SortStableFunc(all, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	for i, g := range all {
		if i > 0 {
			g.To = max(g.To, s.Reach[i-1])
		}
		s.From, s.Reach = append(s.From, g.From), append(s.Reach, g.To)
	}
	return s
}

// Open returns the index of the first interval that covers the whole given time range: the interval has begun by the
// start of the range, and lasts beyond its end. It returns false if there is none.
func (s Spans) Open(at, end corrected.Time) (int, bool) {
	n, _ := slices.BinarySearch(s.From, at+1)
	i, _ := slices.BinarySearch(s.Reach[:n], end+1)
	return i, i < n
}

// Forever is a time that is later than any time in a log.
const Forever = 1<<62 - 1
