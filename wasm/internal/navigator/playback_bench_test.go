package navigator

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/render/draw"
)

// BenchmarkAction measures Go's share of an action after 10 simulated minutes: the intent, the page's queries that
// follow, and the frame's display list.
func BenchmarkAction(b *testing.B) {
	v := openSandbox(b, map[string]any{"tablet-servers": 3, "workload": "light"})
	v.Arrange(draw.Point{X: 860, Y: 396}, draw.Box(0, 444, 1280, 172), 0)
	v.wait(600e6)
	var l draw.List
	for i := 0; b.Loop(); i++ {
		b.StopTimer()
		v.wait(100_000)
		b.StartTimer()
		v.script([]string{"pause A", "resume A"}[i%2])
		_, err := json.Marshal([]any{v.ShortState(), v.Lesson(), v.State()})
		require.NoError(b, err)
		l.Reset()
		v.Draw(&l)
	}
	b.ReportMetric(float64(len(v.Session().Trace().Events)), "events")
}
