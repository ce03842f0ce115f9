//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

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

const slider = `document.querySelector("#race [role=slider]")`

// readingTime is how long the benchmarks leave a screen alone, as a learner who reads its two sentences would.
const readingTime = 3 * time.Second

func pressOnHandle(p *tab, key string) reaction {
	return p.reactionTo(fmt.Sprintf(`%s.dispatchEvent(new KeyboardEvent("keydown", {key: %q}))`, slider, key))
}

// dragToNeighbours moves the handle by one position after each pause for reading. None of them has been seen before.
func dragToNeighbours(p *tab) (all []reaction) {
	for range 5 {
		p.run(chromedp.Sleep(readingTime))
		all = append(all, pressOnHandle(p, "ArrowRight"))
	}
	return all
}

// dragAlong moves the handle by keys through all its positions, from the first or from the last.
func dragAlong(p *tab, start, onward string) (all []reaction) {
	var moves int
	p.run(evaluate(`Number(`+slider+`.ariaValueMax)`, &moves))
	pressOnHandle(p, start)
	for range moves {
		all = append(all, pressOnHandle(p, onward))
	}
	return all
}

var peakResident = regexp.MustCompile(`VmHWM:\s*(\d+) kB`)

// peakMegabytes returns the most memory that a page's process has had, workers included. It is 0 except on Linux.
func peakMegabytes(b *testing.B, browser context.Context) (peak float64) {
	processes, err := chromedp.CallBrowser(browser, systeminfo.GetProcessInfo, cdp.Empty{})
	require.NoError(b, err)
	for _, process := range processes.ProcessInfo {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", process.ID))
		if m := peakResident.FindSubmatch(status); m != nil && process.Type == "renderer" {
			kibibytes, _ := strconv.ParseFloat(string(m[1]), 64)
			peak = max(peak, kibibytes*1024/1e6)
		}
	}
	return peak
}

// BenchmarkKnob counts each knob's whole curve in a new browser, and then drags the handle: to its neighbours, and to
// the far end and back. The targets are 10 s for the curve, 50 ms for a move, and 500 MB on two cores.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Knob -benchtime 1x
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
				p.run(evaluate(knobTimes, &times, awaited))
				reportReactions(b, "neighbour", dragToNeighbours(p))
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

// BenchmarkCure measures the time from a press to the first frame of each cure of a lesson, after a pause for reading. It
// reports the median and the longest of those times, and the memory once the last cure is counted. The target is 100 ms.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench 'Cure$' -benchtime 1x
func BenchmarkCure(b *testing.B) {
	for _, sc := range simulations() {
		sc = sc.AsTaught()
		if sc.Unlisted || sc.Sandbox || sc.IsDrill() || len(sc.Changes()) == 0 {
			continue
		}
		b.Run(sc.ID, func(b *testing.B) {
			for b.Loop() {
				browser := context.WithValue(startBrowser(b), newcomer{}, true)
				p := openTab(b, browser, sharedServer(b), "#scene="+sc.ID+"&variant="+sc.DefaultVariant, 1280, 720)
				p.ready()
				var times []float64
				for _, change := range sc.Changes() {
					times = append(times, openCure(person{p, "mouse"}, change.ID, len(sc.Changes()) == 1).First)
				}
				p.until(allRunsCounted)
				b.ReportMetric(middle(times), "first-frame:ms")
				b.ReportMetric(slices.Max(times), "slowest:ms")
				b.ReportMetric(peakMegabytes(b, browser), "MB-peak")
			}
		})
	}
}

// openCure opens a cure as a learner does: on the overview if the lesson has several, and otherwise with Step. A
// change that Step leaves out is offered on the closing card.
func openCure(p person, change string, isOnlyOne bool) reaction {
	button := fmt.Sprintf(`#closing [data-variant=%q]`, change)
	if isOnlyOne {
		for !p.is(`["cure", "remember"].includes(tabletop.state().screen)`) {
			require.Empty(p.t, p.do(`{type: "next"}`))
		}
		if p.is(`tabletop.state().screen === "cure"`) {
			button = "#step"
			require.Empty(p.t, p.do(`{type: "previous"}`))
		}
	} else {
		require.Empty(p.t, p.do(`{type: "screen", screen: "changes"}`))
	}
	p.until(allRunsCounted + ` && !document.querySelector("#closing").innerText.includes("Counting")`)
	p.run(chromedp.Sleep(readingTime))
	return p.reactionTo(fmt.Sprintf(`document.querySelector(%q).click()`, button))
}
