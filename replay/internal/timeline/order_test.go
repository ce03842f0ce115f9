package timeline

import (
	"cmp"
	"slices"
	"testing"
	"testing/quick"

	"github.com/stretchr/testify/require"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/roster"
)

func TestSortIsAStableSortByTimeAndNode(t *testing.T) {
	nodes := &roster.Roster{Nodes: []roster.Node{{Rank: 1}, {Rank: 0}}}
	require.NoError(t, quick.Check(func(times []uint8) bool {
		var facts []Fact
		for i, at := range times {
			facts = append(facts, Fact{At: corrected.Time(at % 8), Node: roster.NodeIndex(at / 128), Raw: int64(i)})
		}
		want := slices.Clone(facts)
		slices.SortStableFunc(want, func(a, b Fact) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(b.Node, a.Node)) })
		Sort(facts, nodes)
		return slices.Equal(want, facts)
	}, nil))
}
