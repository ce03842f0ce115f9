//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// knobTimes opens the knob, and measures the time to its first points and to all points. It also measures the page's
// longest stall meanwhile.
const knobTimes = `(async () => {
	const began = performance.now(), bars = () => tabletop.state().knob.bars, times = {stall: 0};
	await tabletop.do({type: "drag"});
	for (let last = began; !bars().every((bar) => bar.runs === 100); last = performance.now()) {
		await new Promise((resolve) => setTimeout(resolve, 200));
		times.stall = Math.max(times.stall, performance.now() - last - 200);
		if (bars().every((bar) => bar.runs)) times.first ??= performance.now() - began;
	}
	times.all = performance.now() - began;
	return times;
})()`

// dragAlong moves the handle by keys through all its positions, from the first or from the last.
func dragAlong(p *tab, start, onward string) (all []reaction) {
	const slider = `document.querySelector("#race [role=slider]")`
	press := func(key string) reaction {
		return p.reactionTo(fmt.Sprintf(`%s.dispatchEvent(new KeyboardEvent("keydown", {key: %q}))`, slider, key))
	}
	var moves int
	p.run(chromedp.Evaluate(`Number(`+slider+`.ariaValueMax)`, &moves))
	press(start)
	for range moves {
		all = append(all, press(onward))
	}
	return all
}

var peakResident = regexp.MustCompile(`VmHWM:\s*(\d+) kB`)

// peakMegabytes returns the most memory that a page's process has had, workers included. It is 0 except on Linux.
func peakMegabytes(b *testing.B, browser context.Context) (peak float64) {
	processes, err := systeminfo.GetProcessInfo().Do(cdp.WithExecutor(browser, chromedp.FromContext(browser).Browser))
	require.NoError(b, err)
	for _, process := range processes {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", process.ID))
		if m := peakResident.FindSubmatch(status); m != nil && process.Type == "renderer" {
			kibibytes, _ := strconv.ParseFloat(string(m[1]), 64)
			peak = max(peak, kibibytes*1024/1e6)
		}
	}
	return peak
}

// BenchmarkKnob counts each knob's whole curve in a new browser, and then drags the handle to the far end and back. The
// targets are 10 s for the curve, 50 ms for a move, and 500 MB on two cores.
//
//	TABLETOP_LONG=1 go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Knob -benchtime 1x
func BenchmarkKnob(b *testing.B) {
	for _, sc := range simulations() {
		if sc.Knob == nil {
			continue
		}
		b.Run(sc.ID, func(b *testing.B) {
			var times struct{ First, All, Stall float64 }
			for b.Loop() {
				browser := context.WithValue(startBrowser(b), newcomer{}, true)
				p := openTab(b, browser, sharedServer(b), "#scene="+sc.ID, 1280, 720)
				p.ready()
				b.ReportMetric(peakMegabytes(b, browser), "MB-before")
				p.run(chromedp.Evaluate(knobTimes, &times, awaited))
				drags := dragAlong(p, "Home", "ArrowRight")
				reportReactions(b, "drag", drags)
				var handle []float64
				for _, r := range drags {
					handle = append(handle, r.First)
				}
				b.ReportMetric(middle(handle), "handle:ms")
				reportReactions(b, "drag-back", dragAlong(p, "End", "ArrowLeft"))
				b.ReportMetric(peakMegabytes(b, browser), "MB-peak")
			}
			b.ReportMetric(times.First, "ms-first-bars")
			b.ReportMetric(times.All, "ms-curve")
			b.ReportMetric(times.Stall, "ms-longest-stall")
		})
	}
}
