package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// dragHandle drags the strip's handle to a part of the axis.
func (p person) dragHandle(to float64) {
	var at [3]float64
	p.run(chromedp.Evaluate(fmt.Sprintf(`(([grip, axis]) => [grip.x + grip.width / 2, axis.x + axis.width * %f, grip.y + grip.height / 2])(
		[".grip", "#race-handle"].map((s) => document.querySelector(s).getBoundingClientRect()))`, to), &at))
	p.stroke([2]float64{at[0], at[2]}, [2]float64{(at[0] + at[1]) / 2, at[2]}, [2]float64{at[1], at[2]})
}

// putFirst moves the handle before its rival with 0, and behind it with 1.
func (p person) putFirst(lane int) {
	if p.device == "keyboard" {
		p.typeInto("#race-handle", []string{kb.ArrowLeft, kb.ArrowRight}[lane])
	} else {
		p.dragHandle([]float64{0.01, 0.98}[lane])
	}
	p.until(fmt.Sprintf(`document.querySelector("#race-handle").ariaValueNow === "%d"`, lane))
}

// pauseAndWrite leaves A paused, and without a table that the client has created. It takes three clicks.
func (p person) pauseAndWrite() {
	p.verb("A", "pause")
	p.hurryUntil(`tabletop.state().nodes[0].stale`)
	p.press(`#hands [data-key="Write"]`)
	p.hurryUntil(`tabletop.state().operations[0]?.result === "OK"`)
}

// Seven clicks in the challenge.
func TestTheStaleAnswerIsCausedByAPause(t *testing.T) {
	t.Parallel()
	for device, width := range map[string]int64{"mouse": 1280, "keyboard": 1280, "touch": 390} {
		t.Run(device, func(t *testing.T) {
			p := learner(t, "#scene=kudu-3266&at=10", width, 844)
			p.stepToScreen("remember")
			p.press("#onward a:last-child")
			p.shows("challenge-stale-answer")
			p.pauseAndWrite()
			p.chooseOn("A", "Read here")
			p.sees("#race", "Client: does table-1 exist?")
			p.holds(`!tabletop.state().playing && document.querySelector("#step").disabled`)
			p.accessible()
			p.device = device
			p.putFirst(0)
			p.shot("race-" + device)
			p.press("#step")
			p.sees("#caption", "✓ Solved")
			p.until(`!tabletop.state().moving`)
			p.accessible()

			hash := p.state().TraceHash
			p.reload()
			p.sees("#caption", "✓ Solved")
			require.Equal(t, hash, p.state().TraceHash)
			p.putFirst(1)
			p.until(`/^First: .: I lead term 2.*refused/.test(document.querySelector("#race-sentence").textContent)`)
			p.quiet()
		})
	}
}

func TestNoHintUndoesAnything(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=challenge-stale-answer", 1280, 720)
	p.pauseAndWrite()
	p.verb("A", "resume")
	p.hurry()
	for range 3 {
		p.press(`#hands [data-key="hint"]`)
	}
	p.sees("#failure", "no longer lead to the goal")
	p.holds(`tabletop.state().branch === "3"`)
	p.press("#retry")
	p.followHints()
	p.sees("#caption", "✓ Solved")
	p.quiet()
}

func TestBothSidesOfEachRaceAreTakenAndReopened(t *testing.T) {
	t.Parallel()
	for device, width := range map[string]int64{"mouse": 1280, "keyboard": 1280, "touch": 390} {
		t.Run(device, func(t *testing.T) {
			p := learner(t, "#scene=kudu-3266", width, 844)
			p.device = device
			const stage = `document.querySelector("#stage").clientHeight`
			var height int
			p.run(chromedp.Evaluate(stage, &height))
			for _, race := range []struct {
				scene    string
				stop     int
				steps    [2]int // to the outcome
				outcomes [2]string
			}{
				{"kudu-3266", 7, [2]int{1, 2}, [2]string{"no table-1", "table-1 exists"}},
				{"cassandra-17461", 6, [2]int{2, 3}, [2]string{"bob times out", "already red"}},
				{"soft-state", 3, [2]int{1, 2}, [2]string{"Refused at first", "is created"}},
			} {
				require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, race.scene)))
				for _, lane := range []int{1, 0} {
					require.Empty(t, p.do(fmt.Sprintf(`{type: "seek", step: %d}`, race.stop)))
					p.putFirst(lane)
					p.holds(fmt.Sprintf(`%s === %d && !document.querySelector("#race .outcomes").textContent`, stage, height))
					for range race.steps[lane] {
						require.Empty(t, p.do(`{type: "next"}`))
					}
					told := fmt.Sprintf(`document.querySelector("#race-sentence[role=status]").textContent.includes(%q)`, race.outcomes[lane])
					p.until(told)
					if device == "mouse" {
						p.reload()
						p.until(told)
						p.accessible()
					}
				}
			}
			p.quiet()
		})
	}
}

// BenchmarkReorder measures from a move of the handle to the first picture of that order.
func BenchmarkReorder(b *testing.B) {
	const link = "#scene=challenge-stale-answer&do=2s pause A&do=10s create-table t&do=12s open-table t masters=A" +
		"&do=12.2s resume A&until=12.3s&at=12.3s"
	const median = `(async () => {
		const times = [];
		for (let i = 0; i < 11; i++) {
			const began = performance.now();
			await tabletop.do({type: "reorder", animate: true});
			times.push(performance.now() - began);
		}
		return times.sort((a, b) => a - b)[5];
	})()`
	browser := context.WithValue(startBrowser(b), newcomer{}, true)
	p := openTab(b, browser, sharedServer(b), link, 1280, 720)
	p.ready()
	var ms float64
	for b.Loop() {
		p.run(chromedp.Evaluate(median, &ms, awaited))
	}
	b.ReportMetric(ms, "ms-reorder")
}
