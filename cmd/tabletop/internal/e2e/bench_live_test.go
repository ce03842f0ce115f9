//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// BenchmarkLiveCluster measures kudu-live with its workload on. The targets are 3 s for a skip of five minutes, 100 ms for an
// action and 4 ms for a frame after 10 simulated minutes, and 600 MB after 30 minutes.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench LiveCluster -benchtime 1x
func BenchmarkLiveCluster(b *testing.B) { benchmarkSandbox(b, "kudu-live&at=9s", "ts-2") }

// BenchmarkLiveRing holds Cassandra's sandbox to the same budgets.
func BenchmarkLiveRing(b *testing.B) { benchmarkSandbox(b, "cassandra-live&at=8.5s", "node2") }

func benchmarkSandbox(b *testing.B, link, node string) {
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	for b.Loop() {
		p := openTab(b, browser, sharedServer(b), "#scene="+link, 1280, 720)
		p.ready()
		measure := func(script string) (value float64) {
			p.run(chromedp.Evaluate(script, &value, awaited))
			return value
		}
		timed := func(intent string) float64 { return measure(fmt.Sprintf(untilPainted, intent)) }
		skipTo := func(minute int) float64 { return timed(fmt.Sprintf(`{type: "seek", at_us: %d * 60e6}`, minute)) }
		skips := []float64{skipTo(5), skipTo(10)}

		var actions []float64
		for i := range 10 {
			require.Empty(b, p.do(fmt.Sprintf(`{type: "seek", at_us: 601e6 + %d * 1e5}`, i)))
			verb := []string{"pause", "resume"}[i%2]
			actions = append(actions, timed(fmt.Sprintf(`{type: "act", text: "%s %s", animate: true}`, verb, node)))
		}
		slices.Sort(actions)
		b.ReportMetric(actions[len(actions)/2], "action-p50:ms")
		b.ReportMetric(slices.Max(actions), "action-max:ms")

		require.Empty(b, p.do(`{type: "play"}`))
		time.Sleep(10 * time.Second)
		require.Empty(b, p.do(`{type: "stop"}`))
		b.ReportMetric(measure(`tabletop.state().frame.draw_ms_p50`), "frame-p50:ms")
		b.ReportMetric(measure(`tabletop.state().frame.draw_ms_p95`), "frame-p95:ms")

		timed(`{type: "act", text: "crash ` + node + `"}`)
		b.ReportMetric(timed(`{type: "undo"}`), "undo:ms")

		for minute := 15; minute <= 30; minute += 5 {
			skips = append(skips, skipTo(minute))
		}
		require.EqualValues(b, 30*60e6, p.state().AtUs, "the run has ended early")
		b.ReportMetric(slices.Max(skips), "skip-max:ms")
		b.ReportMetric(measure(`tabletopHost.memory.buffer.byteLength`)/1e6, "wasm-memory:MB")
		b.ReportMetric(float64(p.state().Events), "events")
	}
}

// BenchmarkWhatIf measures how long "Try a change" takes to show both timelines of a two-minute run. The target is 1 s.
func BenchmarkWhatIf(b *testing.B) {
	benchmarkWhatIf(b, "kudu-live&do=30s crash ts-1&do=60s pause M1", `{type: "what-if", key: "prevote", value: "false"}`)
}

func BenchmarkWhatIfInARing(b *testing.B) {
	benchmarkWhatIf(b, "cassandra-live&do=30s crash node2&do=60s pause node3", `{type: "what-if", key: "paxos", value: "v1"}`)
}

func benchmarkWhatIf(b *testing.B, link, intent string) {
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	for b.Loop() {
		p := openTab(b, browser, sharedServer(b), "#scene="+link+"&until=120s", 1280, 720)
		p.ready()
		var took float64
		p.run(chromedp.Evaluate(fmt.Sprintf(untilPainted, intent), &took, awaited))
		b.ReportMetric(took, "both-timelines:ms")
	}
}

// untilPainted measures the milliseconds from an intent to the end of the next paint. That excludes building the full
// state, which tabletop.do returns to a script but a click never needs.
const untilPainted = `(async () => {
	await new Promise((rested) => setTimeout(rested, 300));
	const began = performance.now(), done = tabletop.do(%s);
	await new Promise((painted) => requestAnimationFrame(() => {
		const channel = new MessageChannel();
		channel.port1.onmessage = painted;
		channel.port2.postMessage(null);
	}));
	const took = performance.now() - began;
	await done;
	return took;
})()`
