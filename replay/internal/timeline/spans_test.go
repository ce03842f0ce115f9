package timeline

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"tabletop/replay/text"
)

func TestSpans(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var all []text.Gap
		for range rapid.IntRange(0, 20).Draw(t, "n") {
			from := rapid.Int64Range(0, 50).Draw(t, "from")
			all = append(all, text.Gap{From: from, To: from + rapid.Int64Range(0, 20).Draw(t, "length")})
		}
		s := NewSpans(all)
		at, end := rapid.Int64Range(-1, 60).Draw(t, "at"), rapid.Int64Range(-1, 60).Draw(t, "end")
		want := slices.IndexFunc(all, func(g text.Gap) bool { return g.From <= at && g.To > end }) // they are sorted now
		got, ok := s.Open(at, end)
		require.Equal(t, want >= 0, ok)
		if ok {
			require.Equal(t, want, got)
		}
	})
}
