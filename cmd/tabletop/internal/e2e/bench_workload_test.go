//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// BenchmarkWorkload lets the page run 3 masters, 4 tablet servers and the workload for five simulated minutes. The target is
// 100 simulated seconds per second.
func BenchmarkWorkload(b *testing.B) {
	const start, step, length = 10, 60, 300 // All are in simulated seconds.
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	for b.Loop() {
		p := openTab(b, browser, sharedServer(b), "#scene=kudu-live", 1280, 720)
		p.ready()
		seek := func(second int) { require.Empty(b, p.do(fmt.Sprintf(`{type: "seek", at_us: %de6}`, second))) }
		seek(start)
		require.Empty(b, p.do(`{type: "command", text: "stop-workload"}`)) // The sandbox's own has another pace.
		require.Empty(b, p.do(`{type: "command", text: "workload orders"}`))
		began := time.Now()
		for second := start + step; second <= start+length; second += step {
			seek(second)
		}
		b.ReportMetric(length/time.Since(began).Seconds(), "simulated-s/s")
		b.ReportMetric(float64(p.state().Events), "events")
	}
}
