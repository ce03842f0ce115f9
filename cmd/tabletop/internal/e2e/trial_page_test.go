package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const knobCounted = `tabletop.state().knob?.bars.every((bar) => bar.runs === 100)`

// dragKnob drags the slider from its thumb to the middle of a bar.
func (p person) dragKnob(bar int) {
	var at [3]float64
	p.run(chromedp.Evaluate(fmt.Sprintf(`(([from, to, slider]) => [from.x + from.width / 2, to.x + to.width / 2, slider.y + slider.height / 2])(
		["#knob .bars .on", "#knob .bars > :nth-child(%d)", "#knob-slider"].map((s) => document.querySelector(s).getBoundingClientRect()))`, bar+1), &at))
	p.stroke([2]float64{at[0], at[2]}, [2]float64{(at[0] + at[1]) / 2, at[2]}, [2]float64{at[1], at[2]})
}

func TestAKnobIsDragged(t *testing.T) {
	t.Parallel()
	for _, device := range []string{"mouse", "touch", "keyboard"} {
		t.Run(device, func(t *testing.T) {
			size := map[bool][2]int64{true: {390, 844}, false: {1280, 720}}[device == "touch"]
			p := learner(t, "#scene=kudu-3266&at=10", size[0], size[1])
			p.device = device
			lesson := p.state().TraceHash
			p.holds(`!("knob" in tabletop.state()) && !document.querySelector("input[type=range]:not(#speed)")`)
			p.press("#step")
			p.until(knobCounted)
			p.sees("#note", "A typical run: A reads the question before the news")

			if device == "keyboard" {
				p.typeInto("#knob-slider", strings.Repeat(kb.ArrowRight, 4))
			} else {
				p.dragKnob(4)
			}
			p.until(`tabletop.state().knob.value === "20ms" && tabletop.state().settings["client-delay"] === "20ms" && location.hash.includes("knob=20ms")`)
			p.sees("#note", "gives no stale answer")
			status, stdout, stderr := call(t, "hunt", "kudu-3266", "--seeds", "100", "--set", "client=connected", "--set", "client-delay=20ms", "--json")
			require.Equal(t, exitOK, status, stderr)
			var hunted struct{ Anomalies int }
			require.NoError(t, json.Unmarshal([]byte(stdout), &hunted))
			assert.Equal(t, fmt.Sprintf("20 ms. Wrong answers: %d of 100 runs", hunted.Anomalies), p.attribute("#knob-slider", "aria-valuetext"))

			p.press("#other-run")
			p.sees("#note", "answers from its old memory")
			p.accessible()
			p.shot("knob-" + device)
			other := p.state().TraceHash
			p.run(chromedp.Reload())
			p.ready()
			p.until(fmt.Sprintf(`tabletop.state().knob?.value === "20ms" && tabletop.state().trace_hash === %q`, other))
			p.press("#back")
			p.until(fmt.Sprintf(`!tabletop.state().knob && tabletop.state().step === 10 && tabletop.state().trace_hash === %q`, lesson))
			p.quiet()
		})
	}
}

func TestTheCuresAreWalked(t *testing.T) {
	t.Parallel()
	for _, device := range []string{"mouse", "keyboard"} {
		t.Run(device, func(t *testing.T) {
			p := learner(t, "#scene=kudu-3266&knob=0s", 1280, 720)
			p.device = device
			p.press("#step")
			p.press(`[data-variant="read-index"]`)
			p.sees("#caption", "With read index, A waits for a majority")
			p.sees(`.under[data-side=original]`, "Wrong answers: 160 of 200 runs")
			p.sees(`.under[data-side=changed]`, "Wrong answers: none in 200 runs")
			p.sees("#note", "The price: a healthy read takes")
			p.accessible()
			p.shot("cure-" + device)

			if device == "keyboard" {
				p.typeInto(`.under[data-side=original] .dots`, kb.Enter)
			} else {
				p.press(`.under[data-side=original] .dots .bad`)
			}
			p.until(`(s => s.cure.chosen && s.cure.original.bad[s.seed - 1] && location.hash.endsWith("cure=read-index&run=" + s.seed))(tabletop.state())`)
			p.press("#back")
			p.press(`[data-variant="check-quorum"]`)
			p.sees("#caption", "Check-quorum does not help")
			p.press("#details")
			p.until(`!tabletop.state().cure && location.hash.includes("variant=check-quorum")`)
			p.press("#details")
			p.sees("#caption", "Check-quorum does not help")
			p.press("#back")
			p.sees(`#closing [data-variant="read-index"]`, "No wrong answers")
			p.sees(`#closing [data-variant="check-quorum"]`, "Still wrong answers")
			p.holds(`tabletop.state().variant === "default" && tabletop.state().seed === 4334`)
			p.press(`[data-variant="retry"]`)
			p.press("#whole-run")
			p.until(`(s => !s.cure && s.variant === "retry" && s.step === 1)(tabletop.state())`)
			p.quiet()
		})
	}
}

func TestAPhoneShowsTheRunsOfACureInTurn(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=why-replicate&at=7", 390, 844)
	p.press("#step")
	p.press(`[data-variant="ask-majority"]`)
	p.sees("#caption", "A answers from its own copy")
	p.sees(`.under[data-side=original]`, "200 of 200 runs")
	p.press("#step")
	p.sees("#caption", "A asks the others first")
	p.sees(`.under[data-side=changed]`, "none in 200 runs")
	p.press(`.title[data-side=original]`)
	p.sees("#caption", "A answers from its own copy")
	p.accessible()
	p.quiet()
}

func TestARoomIsGivenNoInstructions(t *testing.T) {
	t.Parallel()
	const noInstructions = `!/\b(Drag|Click|Choose|Try it|press Step|Next)\b/.test([...document.querySelectorAll("#text, #knob, #cure, #closing")].map((e) => e.checkVisibility() ? e.innerText : "").join(" "))`
	sc := runOf(t, "kudu-3266").Scene
	p := learner(t, "?present#scene=kudu-3266&at=3", 1920, 1080)
	p.sees("#turn", "Pause A")
	p.holds(noInstructions)
	require.Empty(t, p.do(`{type: "seek", step: 10}`))
	slides := []string{`tabletop.state().knob?.value === "0s"`, `tabletop.state().knob?.value === "60ms"`, `document.querySelector("#closing").checkVisibility()`}
	for _, v := range sc.Changes() {
		slides = append(slides, fmt.Sprintf(`tabletop.state().cure?.changed.variant === %q && !tabletop.state().moving`, v.ID))
	}
	for _, slide := range append(slides, `tabletop.state().screen === "remember"`) {
		p.run(chromedp.KeyEvent(kb.PageDown))
		p.until(slide)
		p.holds(noInstructions)
	}
	p.run(chromedp.KeyEvent(kb.PageDown))
	p.sees("#closing", sc.Happened[0])
	p.holds(`!!document.querySelector('#closing a[href="#scene=kudu-3266-recorded"]')`)
	require.Empty(t, p.do(`{type: "knob"}`))
	p.dragKnob(3)
	p.until(`tabletop.state().knob.value === "15ms" && document.activeElement.id !== "knob-slider"`)
	p.run(chromedp.KeyEvent(kb.PageDown))
	p.until(slides[1])
	p.quiet()
}

// trialIsCut lists the parts of a knob's or a cure's screen that cannot be seen whole.
const trialIsCut = `[...document.querySelectorAll("#caption, #step, #knob-slider, #knob label, #knob h2, #cure .title, #cure strong, #cure .dots, #cure dd")].filter((part) => {
	const box = part.getBoundingClientRect(), within = (part.closest("#text, #knob, #cure") ?? document.body).getBoundingClientRect();
	return part.checkVisibility() && (box.top < within.top - 1 || box.bottom > within.bottom + 1 || box.right > innerWidth + 1);
}).map((part) => part.id || part.textContent)`

func TestKnobsAndCuresFit(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	for _, size := range [][2]int64{{1280, 720}, {1920, 1080}, {390, 844}, {844, 390}} {
		p.run(chromedp.EmulateViewport(size[0], size[1]))
		for _, id := range []string{"kudu-3266", "cassandra-17461", "kudu-1353", "raft-election", "etcd-slow-disk", "lease-clock"} {
			require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, id)))
			for _, intent := range []string{`{type: "knob"}`, fmt.Sprintf(`{type: "cure", variant: %q}`, runOf(t, id).Scene.Changes()[0].ID)} {
				require.Empty(t, p.do(intent))
				var cut []string
				p.run(chromedp.Evaluate(trialIsCut, &cut))
				assert.Empty(t, cut, "%s %s at %v", id, intent, size)
			}
		}
	}
	p.quiet()
}

func TestACureWithTwoPricesFitsAndFollowsTheWindow(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266", 1280, 720)
	require.Empty(t, p.do(`{type: "cure", variant: "read-index"}`))
	p.until(`document.querySelectorAll("#cure dd").length === 4 && document.querySelectorAll("#cure .dots[aria-busy=false]").length === 2`)
	for _, size := range [][2]int64{{1280, 720}, {390, 844}, {1920, 1080}, {844, 390}} {
		p.run(chromedp.EmulateViewport(size[0], size[1]))
		p.until(fmt.Sprintf(`innerWidth === %d && document.querySelector("#cure").classList.contains("both") === %t && %s.length === 0`,
			size[0], size[0] >= 1280, trialIsCut))
	}
	p.quiet()
}

// knobTimes opens the knob, and measures when it has its first bar and all of them, the longest wait of the page meanwhile, and the
// median time from a move of the slider to its picture.
const knobTimes = `(async () => {
	const began = performance.now(), bars = () => tabletop.state().knob.bars, times = {stall: 0};
	await tabletop.do({type: "knob"});
	for (let last = began; !bars().every((bar) => bar.runs === 100); last = performance.now()) {
		await new Promise((resolve) => setTimeout(resolve, 50));
		times.stall = Math.max(times.stall, performance.now() - last - 50);
		if (bars().every((bar) => bar.runs)) times.first ??= performance.now() - began;
	}
	times.all = performance.now() - began;
	const slider = document.querySelector("#knob-slider"), drags = [];
	for (let value = 1; value <= Number(slider.max); value++) {
		const moved = performance.now();
		slider.value = value;
		slider.dispatchEvent(new Event("input"));
		await (tabletopHost.aside?.shown() ?? new Promise(requestAnimationFrame));
		drags.push(performance.now() - moved);
	}
	times.drag = drags.sort((a, b) => a - b)[drags.length >> 1];
	return times;
})()`

func BenchmarkKnob(b *testing.B) {
	for _, id := range []string{"kudu-3266", "kudu-1353"} {
		b.Run(id, func(b *testing.B) {
			p := person{openTab(b, context.WithValue(startBrowser(b, chromedp.Flag("js-flags", "")), newcomer{}, true), sharedServer(b), "#scene="+id, 1280, 720), "mouse"}
			var times struct{ First, All, Stall, Drag float64 }
			for b.Loop() {
				p.run(chromedp.Reload())
				p.ready()
				require.Empty(b, p.do(`{type: "seek", step: tabletop.state().steps}`))
				p.run(chromedp.Evaluate(knobTimes, &times, awaited))
			}
			b.ReportMetric(times.First, "ms-first-bars")
			b.ReportMetric(times.All, "ms-curve")
			b.ReportMetric(times.Stall, "ms-longest-stall")
			b.ReportMetric(times.Drag, "ms-drag")
		})
	}
}
