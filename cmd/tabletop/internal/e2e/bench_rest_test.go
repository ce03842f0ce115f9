//go:build e2e

package e2e

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// BenchmarkAtRest counts the frames in three seconds of a page that has come to rest. There should be none, neither
// drawn by the simulator nor put on the screen by Chromium. The frames of the motion before show that both are counted.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench AtRest -benchtime 1x
func BenchmarkAtRest(b *testing.B) {
	for _, c := range []struct{ name, address, button string }{
		{"front", "", "#hero-act"},
		{"lesson", "#scene=raft-leader-election&at=1", "#step"},
	} {
		b.Run(c.name, func(b *testing.B) {
			p := openTab(b, context.WithValue(startBrowser(b), newcomer{}, true), sharedServer(b), c.address, 1280, 720)
			p.ready()
			var shown atomic.Int64
			require.NoError(b, chromedp.Listen(p.ctx, func(event any) {
				if frame, ok := event.(*page.EventScreencastFrame); ok {
					shown.Add(1)
					go chromedp.Do(p.ctx, send(page.ScreencastFrameAck, page.ScreencastFrameAckParams{SessionID: frame.SessionID}))
				}
			}))
			p.run(send(page.StartScreencast, page.StartScreencastParams{MaxWidth: 160}))
			drawn := func() (count int64) {
				p.run(evaluate(`tabletopHost.frames.drawnCount`, &count))
				return count
			}
			var moving, resting int64
			for b.Loop() {
				shown.Store(0)
				p.click(c.button)
				p.until(`!tabletop.state().moving && !document.querySelector("#hero-motion")`)
				time.Sleep(3 * time.Second) // The list's pictures and the last transitions may still follow.
				moving += shown.Swap(0)
				before := drawn()
				time.Sleep(3 * time.Second)
				resting += shown.Load() + drawn() - before
			}
			b.ReportMetric(float64(moving)/float64(b.N), "moving:frames")
			b.ReportMetric(float64(resting)/float64(b.N), "at-rest:frames")
		})
	}
}
