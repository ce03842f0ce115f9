package analyze

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/replay/internal/roster"
)

// What the trees find is what a look at each place finds.
func TestPeaks(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		heights := rapid.SliceOfN(rapid.Uint64Range(0, 9), 0, 40).Draw(t, "heights")
		nodes := rapid.SliceOfN(rapid.IntRange(0, 2), len(heights), len(heights)).Draw(t, "nodes")
		p := newPeaks(len(heights), func(i int) (uint64, roster.NodeIndex) { return heights[i], roster.NodeIndex(nodes[i]) })
		from, above, but := rapid.IntRange(0, 40).Draw(t, "from"), rapid.Uint64Range(0, 9).Draw(t, "above"), rapid.IntRange(int(roster.None), 2).Draw(t, "but")
		want := -1
		for i := len(heights) - 1; i >= from; i-- {
			if heights[i] > above && nodes[i] != but {
				want = i
			}
		}
		require.Equal(t, want, p.first(from, above, roster.NodeIndex(but)))
		lo := rapid.IntRange(0, len(heights)).Draw(t, "lo")
		hi := rapid.IntRange(lo, len(heights)).Draw(t, "hi")
		highest := uint64(0)
		for _, h := range heights[lo:hi] {
			highest = max(highest, h)
		}
		require.Equal(t, highest, p.highest(lo, hi))
	})
}
