package timeline

import (
	"cmp"
	"sort"

	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/roster"
)

// Sort sorts facts by time, then by node, and then by file and line. The sort is stable. It takes linear time if the
// facts are nearly in order, as they are after a stage has added or moved a few.
func Sort(facts []Fact, c *roster.Roster) { (&sorter{nodes: c.Nodes}).sort(facts) }

// Merge appends more facts and sorts the result. This invalidates all indexes and pointers into facts.
func Merge(c *roster.Roster, facts []Fact, more ...[]Fact) []Fact {
	for _, some := range more {
		facts = append(facts, some...)
	}
	Sort(facts, c)
	return facts
}

// sorter is a merge sort for nearly sorted facts. When it merges two halves, it moves only the facts in the range where
// the halves overlap in time.
type sorter struct {
	nodes []roster.Node
	spare []Fact
}

func (s *sorter) before(a, b *Fact) bool {
	if a.At != b.At {
		return a.At < b.At
	}
	order := cmp.Or(
		cmp.Compare(s.nodes[a.Node].Rank, s.nodes[b.Node].Rank),
		numeric.Bit(b.First)-numeric.Bit(a.First),
		cmp.Compare(a.Ref.Log, b.Ref.Log),
		cmp.Compare(a.Ref.Line, b.Ref.Line),
	)
	return order < 0
}

func (s *sorter) sort(facts []Fact) {
	mid := len(facts) / 2
	if mid == 0 {
		return
	}
	s.sort(facts[:mid])
	s.sort(facts[mid:])
	if !s.before(&facts[mid], &facts[mid-1]) {
		return
	}
	to := sort.Search(mid, func(i int) bool { return s.before(&facts[mid], &facts[i]) })
	s.spare = append(s.spare[:0], facts[to:mid]...)
	for left, right := s.spare, facts[mid:]; len(left) > 0; to++ {
		if len(right) > 0 && s.before(&right[0], &left[0]) {
			facts[to], right = right[0], right[1:]
		} else {
			facts[to], left = left[0], left[1:]
		}
	}
}
