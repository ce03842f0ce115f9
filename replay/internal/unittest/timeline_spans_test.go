package unittest

import (
	"slices"
	"testing"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/timeline"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestSpans(t *testing.T) {
	testsize.Check(t, func(t *rapid.T) {
		var all []corrected.Span
		for range rapid.IntRange(0, 20).Draw(t, "n") {
			from := corrected.Time(rapid.Int64Range(0, 50).Draw(t, "from"))
			all = append(all, corrected.Span{From: from, To: from + corrected.Time(rapid.Int64Range(0, 20).Draw(t, "length"))})
		}
		s := timeline.NewSpans(all)
		at := corrected.Time(rapid.Int64Range(-1, 60).Draw(t, "at"))
		end := corrected.Time(rapid.Int64Range(-1, 60).Draw(t, "end"))
		// NewSpans has sorted the intervals in place, so their indexes match those that Open returns.
		want := slices.IndexFunc(all, func(g corrected.Span) bool { return g.From <= at && g.To > end })
		got, ok := s.Open(at, end)
		require.Equal(t, want >= 0, ok)
		if ok {
			require.Equal(t, want, got)
		}
	})
}
