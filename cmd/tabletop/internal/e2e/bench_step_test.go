//go:build e2e

package e2e

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// BenchmarkStep plays the steps of soft-state. A frame should take at most 4 ms, and the page should draw none at a stop.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Step -benchtime 1x
func BenchmarkStep(b *testing.B) {
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	for b.Loop() {
		p := openTab(b, browser, sharedServer(b), "#scene=soft-state", 1280, 720)
		p.ready()
		measure := func(script string) (value float64) {
			p.run(evaluate(script, &value))
			return value
		}
		for range 7 {
			require.Empty(b, p.do(`{type: "next", animate: true}`))
			for p.state().Moving {
				time.Sleep(time.Second)
			}
		}
		b.ReportMetric(measure(`tabletop.state().frame.draw_ms_p50`), "frame-p50:ms")
		b.ReportMetric(measure(`tabletop.state().frame.draw_ms_p95`), "frame-p95:ms")

		time.Sleep(time.Second)
		drawn := measure(`tabletopHost.frames.drawnCount`)
		time.Sleep(2 * time.Second)
		b.ReportMetric(measure(`tabletopHost.frames.drawnCount`)-drawn, "idle-frames")
	}
}
