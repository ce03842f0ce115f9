package navigator

import (
	"encoding/json"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/assets"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/mesh"
	"tabletop/wasm/internal/live"
)

// longRun returns kudu-live after 10 simulated minutes, and a function that asks for what the page needs to paint a frame.
func longRun(b *testing.B) (n *Navigator, paint func()) {
	n = New()
	n.Arrange(draw.Point{X: 1280, Y: 390}, draw.Box(0, 390, 1280, 130), 0)
	require.Empty(b, n.Do(script{Type: "open", Scene: "kudu-live"}).Error)
	require.Empty(b, n.Do(script{Type: "seek", AtUs: new(trace.Time(600e6))}).Error)
	require.Empty(b, n.Do(script{Type: "play"}).Error)
	var list draw.List
	revision := 0
	triangles := mesh.New(assets.Dark())
	paint = func() {
		place := n.ShortState()
		asked := []any{place, n.View()}
		if place.Revision != revision {
			revision = place.Revision
			asked = append(asked, n.Lesson(), n.Session().Menus().Requests("", ""))
		}
		_, err := json.Marshal(asked)
		require.NoError(b, err)
		list.Reset()
		n.Draw(&list)
		triangles.Build(&list, 1280, 520, 1)
	}
	paint()
	return n, paint
}

func BenchmarkLiveAction(b *testing.B) {
	n, paint := longRun(b)
	for b.Loop() {
		pauseOrResume := n.Session().Menus().Common("ts-2")[0]
		require.Empty(b, n.Do(script{Type: "act", Text: pauseOrResume.Command, Animate: true}).Error)
		paint()
	}
}

func BenchmarkLiveFrame(b *testing.B) {
	n, paint := longRun(b)
	for now := int64(1); b.Loop(); now += 16_667 {
		n.Tick(now)
		paint()
	}
}

// BenchmarkLiveRun goes from the start to the limit, five minutes at a time.
func BenchmarkLiveRun(b *testing.B) {
	for b.Loop() {
		n, paint := longRun(b)
		for at := trace.Time(900e6); at <= live.MaxTime; at += 300e6 {
			require.Empty(b, n.Do(script{Type: "seek", AtUs: &at}).Error)
			paint()
		}
		var memory runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&memory)
		require.Equal(b, live.MaxTime, n.ShortState().AtUs)
		b.ReportMetric(float64(memory.HeapAlloc)/1e6, "live-MB")
		b.ReportMetric(float64(n.ShortState().Events), "events")
	}
}

// BenchmarkDrag measures Go's share of one move of a race's handle.
func BenchmarkDrag(b *testing.B) {
	for _, id := range []string{"kudu-3266", "cassandra-echo-race", "soft-state", "kudu-server-dies"} {
		b.Run(id, func(b *testing.B) {
			n := New()
			n.Arrange(draw.Point{X: 1280, Y: 540}, draw.Rect{}, 0)
			require.Empty(b, n.Do(script{Type: "open", Scene: id}).Error)
			require.Empty(b, n.Do(script{Type: "drag"}).Error)
			values := n.View().Race.Handle.Values
			var list draw.List
			for i := 0; b.Loop(); i++ {
				require.Empty(b, n.Do(script{Type: "drag", Value: values[i%len(values)]}).Error)
				_, err := json.Marshal([]any{n.ShortState(), n.View(), n.Lesson()})
				require.NoError(b, err)
				list.Reset()
				n.Draw(&list)
			}
		})
	}
}
