//go:build e2e

package e2e

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
)

// noteFirstPicture records when the first picture is painted and its button works, and how much has been downloaded by then.
const noteFirstPicture = `window.firstPicture = new Promise((resolve) => {
	const observer = new MutationObserver(() => {
		const needed = location.hash ? ["#still svg", "#step:enabled"] : ["#hero svg", "#hero-act:not([hidden])"];
		if (!needed.every((selector) => document.querySelector(selector))) return;
		observer.disconnect();
		const bytes = performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0);
		requestAnimationFrame(() => setTimeout(() => resolve({bytes, ms: performance.now()})));
	});
	observer.observe(document, {childList: true, subtree: true, attributeFilter: ["hidden"]});
})`

// BenchmarkFirstPicture opens the front page and links to lessons with an empty cache, at 1.6 Mbit/s with 150 ms of
// latency. The first picture and a working button should take at most 200 kB and 2 s. kudu-1034 has the largest pictures.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench FirstPicture -benchtime 5x
func BenchmarkFirstPicture(b *testing.B) {
	const latencyMs, bytesPerSecond = 150, 1_600_000 / 8
	for _, id := range []string{"front", "keeping-copies", "kudu-3266", "kudu-1034"} {
		b.Run(id, func(b *testing.B) {
			address := sharedServer(b)
			if id != "front" {
				address += "#scene=" + id
			}
			p := openTab(b, context.WithValue(startBrowser(b), newcomer{}, true), "about:blank", "", 1280, 720)
			p.run(beforeEachPage(noteFirstPicture),
				onNetwork(network.Conditions{Latency: latencyMs, DownloadThroughput: bytesPerSecond, UploadThroughput: bytesPerSecond}))
			var first struct{ Bytes, Ms float64 }
			var totalMs float64
			for b.Loop() {
				p.run(send(network.ClearBrowserCache, cdp.Empty{}), chromedp.Navigate(address))
				p.run(evaluate(`firstPicture`, &first, awaited), chromedp.Navigate("about:blank"))
				totalMs += first.Ms
			}
			b.ReportMetric(first.Bytes/1000, "kB")
			b.ReportMetric(totalMs/float64(b.N), "first-picture:ms")
		})
	}
}
