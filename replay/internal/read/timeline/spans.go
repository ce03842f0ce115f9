package timeline

import (
	"cmp"
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
)

// Instant is a corrected time of a node.
type Instant struct {
	Node roster.NodeIndex
	At   corrected.Time
}

// Stamp is a raw stamp of a node.
type Stamp struct {
	Node roster.NodeIndex
	Raw  int64
}

// Spans are times by their beginning, with the latest end of those up to each.
type Spans struct{ From, Reach []corrected.Time }

// NewSpans takes times in any order.
func NewSpans(all []corrected.Span) (s Spans) {
	slices.SortStableFunc(all, func(a, b corrected.Span) int { return cmp.Compare(a.From, b.From) })
	for i, g := range all {
		if i > 0 {
			g.To = max(g.To, s.Reach[i-1])
		}
		s.From, s.Reach = append(s.From, g.From), append(s.Reach, g.To)
	}
	return s
}

// Open returns the first of those begun at a moment that ended behind another, false if there is none.
func (s Spans) Open(at, end corrected.Time) (int, bool) {
	n, _ := slices.BinarySearch(s.From, at+1)
	i, _ := slices.BinarySearch(s.Reach[:n], end+1)
	return i, i < n
}

// Forever is a moment behind all others.
const Forever = 1<<62 - 1
