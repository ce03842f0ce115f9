//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// dragHandle drags the handle of a race to a position, given as a fraction of its track.
func (p person) dragHandle(to float64) {
	var at [2][2]float64
	p.until(`!!document.querySelector("#race-handle")`)
	p.run(evaluate(fmt.Sprintf(`(([grip, track], share) => {
		const [x, y] = [grip.x + grip.width / 2, grip.y + grip.height / 2];
		return [[x, y], track.height > track.width ? [x, track.y + track.height * share] : [track.x + track.width * share, y]];
	})([".grip", "#race-handle"].map((s) => document.querySelector(s).getBoundingClientRect()), %f)`, to), &at))
	p.stroke(at[0], [2]float64{(at[0][0] + at[1][0]) / 2, (at[0][1] + at[1][1]) / 2}, at[1])
}

// pauseAndWrite pauses A, and then has the client create a table that A does not know of. It takes three clicks.
func (p person) pauseAndWrite() {
	p.verb("A", "pause")
	p.hurryUntil(`tabletop.state().nodes[0].stale`)
	p.press(`#hands [data-key="Write"]`)
	p.hurryUntil(`tabletop.state().operations[0]?.result === "OK"`)
}

// diagramSays returns a script that is true if the diagram's text for screen readers contains words.
func diagramSays(words string) string {
	return fmt.Sprintf(`document.querySelector("#diagram-text").textContent.includes(%q)`, words)
}

// A learner can cause the stale answer in the challenge with six clicks.
func TestTheStaleAnswerIsCausedByAPause(t *testing.T) {
	t.Parallel()
	for device, width := range map[string]int64{"mouse": 1280, "keyboard": 1280, "touch": 390} {
		t.Run(device, func(t *testing.T) {
			oneWalk(t, device == "touch")
			p := learner(t, "#scene=kudu-3266&at=10", width, 844)
			p.stepToScreen("remember")
			p.press("#onward a:last-child")
			p.shows("challenge-stale-answer")
			p.pauseAndWrite()
			p.chooseOn("A", "Read here")
			p.sees("#waking", "Client: does table-1 exist?")
			p.holds(`!tabletop.state().playing && document.querySelector("#step").disabled`)
			p.accessible()
			p.device = device
			p.shot("race-" + device)
			p.press("#first-0")
			p.sees("#caption", "✓ Solved")
			p.until(`!tabletop.state().moving`)
			p.accessible()

			hash := p.state().TraceHash
			p.reload()
			p.sees("#caption", "✓ Solved")
			require.Equal(t, hash, p.state().TraceHash)
			p.press("#show-race")
			p.until(diagramSays("A reads the request. This comes first"))
			p.accessible()
			p.shot("race-diagram-" + device)
			p.press("#other-order")
			p.until(diagramSays("A hears of term 2. This comes first") + " && " + diagramSays("refused"))
			p.press("#show-race")
			p.until(`document.querySelector("#race").hidden`)
			p.quiet()
		})
	}
}

func TestNoHintUndoesAnything(t *testing.T) {
	p := sharedPage(t, "#scene=challenge-stale-answer")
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

func TestEachRaceIsDraggedToBothOutcomesAndReopened(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	for device, width := range map[string]int64{"mouse": 1280, "keyboard": 1280, "touch": 390} {
		t.Run(device, func(t *testing.T) {
			oneWalk(t, device == "keyboard")
			p := learner(t, "#scene=kudu-3266", width, 844)
			p.device = device
			for scene, outcomes := range map[string][2]string{ // The outcomes at the handle's first and last positions.
				"kudu-3266":           {"no table-1", "table-1 exists"},
				"cassandra-echo-race": {"bob is refused", "bob times out"},
				"soft-state":          {"too few live servers", "The table is created"},
			} {
				require.Empty(t, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, scene)))
				require.Empty(t, p.do(`{type: "drag"}`))
				for end, outcome := range outcomes {
					if device == "keyboard" {
						p.typeInto("#race-handle", []string{kb.Home, kb.End}[end])
					} else {
						p.dragHandle(float64(end))
					}
					isAtEnd := fmt.Sprintf(`(h => h.ariaValueNow == %d * h.ariaValueMax)(document.querySelector("#race-handle"))`, end)
					p.until(isAtEnd + " && " + diagramSays(outcome))
					if device == "mouse" {
						p.reload()
						p.until(isAtEnd + " && " + diagramSays(outcome))
						p.accessible()
					}
				}
			}
			p.quiet()
		})
	}
}

// BenchmarkReorder measures the time from choosing the other order at a paused node to the first picture of it.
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
		p.run(evaluate(median, &ms, awaited))
	}
	b.ReportMetric(ms, "ms-reorder")
}

func TestTheHandleGoesAheadOfASlowRun(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	p := learner(t, "#scene=kudu-server-dies&screen=race&handle=0s", 1280, 720)
	// No timer fires within this script, so only the first slice of the run is done. The clock jumps to end that slice.
	p.run(execute(`var slider = document.querySelector("#race-handle"), now = performance.now, skipped = 0;
		var gripAt = () => slider.querySelector(".grip").getBoundingClientRect().left, before = gripAt();
		performance.now = () => now.call(performance) + (skipped += 10);
		slider.dispatchEvent(new KeyboardEvent("keydown", {key: "End"}));
		performance.now = () => now.call(performance) + skipped;
		var meanwhile = {busy: slider.ariaBusy, shown: slider.ariaValueNow, at: gripAt(), link: location.hash}; 0`))
	p.holds(`meanwhile.busy === "true" && meanwhile.shown === "0" && meanwhile.at > before + 500`)
	p.until(`slider.ariaBusy === "false" && slider.ariaValueNow === slider.ariaValueMax`)
	p.holds(`Math.abs(gripAt() - meanwhile.at) < 2`)
	p.holds(`meanwhile.link.includes("handle=20s")`)
	p.typeInto("#race-handle", " ")
	p.holds(`tabletop.state().screen === "knob" && !tabletop.state().playing`)
	p.quiet()
}

func TestAPositionThatWasSeenIsPaintedTogetherWithItsWords(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=kudu-3266&screen=race", 1280, 720)
	p.run(execute(`var slider = document.querySelector("#race-handle"), {frames: stage} = tabletopHost;
		var press = (key) => slider.dispatchEvent(new KeyboardEvent("keydown", {key})); 0`))
	for _, key := range []string{"Home", "ArrowRight", "ArrowRight"} {
		p.run(execute(fmt.Sprintf(`press(%q)`, key)))
		p.until(`slider.ariaBusy !== "true" && !stage.due`)
	}
	var isDue bool
	p.run(evaluate(`press("ArrowLeft"); slider.ariaValueNow === "1" && stage.due`, &isDue))
	require.True(t, isDue, "the stage must be painted before the browser paints the position's words")
	p.quiet()
}
