//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

const litLine = `#logs-rows [aria-current]`

// stopsInBar returns the number of stops that the progress bar counts.
func (p person) stopsInBar() (stops int) {
	p.until(`/Stop \d+ of/.test(document.querySelector(".bar").textContent)`)
	p.run(evaluate(`+document.querySelector(".bar").textContent.match(/Stop \d+ of (\d+)/)[1]`, &stops))
	return stops
}

func TestAnIncidentsCursorIsDraggedAndItsLineOpens(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	p.drop(kuduRecording(t, "../judged/cut-then-kill-again")...)
	p.press(`#incident [data-key="Watch it"]`)
	p.sees(".bar", "Stop 1 of")
	p.inSight("#logs-track")
	p.press("#step")
	p.sees("#caption", "m1 is cut off")
	p.inSight(litLine)
	p.accessible()
	p.shot("story")

	var track struct{ Left, Top, Width float64 }
	p.run(evaluate(`document.querySelector("#logs-track").getBoundingClientRect().toJSON()`, &track))
	at := func(share float64) [2]float64 { return [2]float64{track.Left + share*track.Width, track.Top + 10} }
	p.stroke(at(0.1), at(0.3), at(0.5))
	p.until(`document.querySelector("#logs-track").ariaValueNow === "50"`)
	assert.Contains(t, p.text("#caption"), "no leader")

	p.press("#logs-rows button")
	p.until(`document.querySelectorAll("#raw-lines[open] li").length > 6`)
	p.holds(`document.querySelector("#logs-rows button bdi").textContent.endsWith(
		" " + document.querySelector("#raw-lines [aria-current] span").textContent)`)
	p.quiet()
}

// BenchmarkStory drops 102,000 lines of three masters on the page, and presses "Watch it" at once. It measures the least
// time until the story's picture is drawn, and the median and longest times from a move of the hand to the frame that
// shows the cursor there. At most 3 s and 50 ms are wanted.
//
//	go test -tags e2e ./cmd/tabletop/internal/e2e -run '^$' -bench Story -benchtime 3x
func BenchmarkStory(b *testing.B) {
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	base, paths := sharedServer(b), mastersLogs(b, 35<<20)
	picture, median, longest := math.Inf(1), math.Inf(1), math.Inf(1)
	for b.Loop() {
		p := openTab(b, browser, base, "#scene=kudu-3266", 1280, 720)
		p.ready()
		p.hold(paths...)
		var took struct{ Picture, Median, Longest float64 }
		p.run(evaluate(fmt.Sprintf(`(async () => {
			await new Promise((done) => setTimeout(done, 1000)); // the page's own first frames are over
			const frame = () => new Promise(requestAnimationFrame), find = (selector) => document.querySelector(selector);
			const began = performance.now();
			%s
			while (!find('[data-key="Watch it"]')) await frame();
			find('[data-key="Watch it"]').click();
			while (find("#logs").hidden) await frame();
			await frame();
			const picture = performance.now() - began, track = find("#logs-track"), box = track.getBoundingClientRect();
			await new Promise((done) => setTimeout(done, 1000));
			track.hasPointerCapture = () => true; // A scripted pointer cannot be captured.
			const delays = [];
			for (let percent = 10; percent <= 90; percent += 2) {
				const moved = performance.now();
				track.dispatchEvent(new PointerEvent("pointermove", {clientX: box.left + box.width * percent / 100}));
				do await frame(); while (track.ariaValueNow !== String(percent) && performance.now() < moved + 1000);
				await new Promise((done) => setTimeout(done)); // The frame is drawn by now.
				delays.push(performance.now() - moved);
			}
			delays.sort((a, b) => a - b);
			return {picture, median: delays[delays.length >> 1], longest: delays.at(-1)};
		})()`, letFall), &took, awaited))
		picture, median, longest = min(picture, took.Picture), min(median, took.Median), min(longest, took.Longest)
	}
	b.ReportMetric(picture/1000, "picture:s")
	b.ReportMetric(median, "cursor-median:ms")
	b.ReportMetric(longest, "cursor-longest:ms")
}
