package unittest

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
)

func TestSortIsAStableSortByTimeAndNode(t *testing.T) {
	nodes := &roster.Roster{Nodes: []roster.Node{{Rank: 1}, {Rank: 0}}}
	testsize.Check(t, func(t *rapid.T) {
		times := rapid.SliceOfN(rapid.Uint8(), 0, 50).Draw(t, "times")
		var facts []timeline.Fact
		for i, at := range times {
			facts = append(facts, timeline.Fact{At: corrected.Time(at % 8), Node: roster.NodeIndex(at / 128), Raw: int64(i)})
		}
		want := slices.Clone(facts)
		slices.SortStableFunc(want, func(a, b timeline.Fact) int {
			return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(b.Node, a.Node))
		})
		timeline.Sort(facts, nodes)
		require.Equal(t, want, facts)
	})
}
