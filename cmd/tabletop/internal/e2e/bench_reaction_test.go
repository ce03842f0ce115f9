//go:build e2e

package e2e

import (
	"fmt"
	"slices"
	"testing"
)

// reaction is the time from an input to the end of the frame that shows it, in milliseconds.
type reaction struct {
	Total float64
	// Painting is the part of Total in which the page waits for the processor to paint the stage, and copies the pixels.
	// A machine with a graphics card does neither.
	Painting float64
	// First is the time to the first frame, without the painting. In a drag, that frame may only move the handle.
	First float64
}

// reactionScript runs some statements on a page at rest, and measures the reaction. It does not wait for tabletop.do,
// which builds the full state for a script, because a click never needs that.
const reactionScript = `(async () => {
	await tabletopHost.frames.shown();
	await new Promise((rested) => setTimeout(rested, 100));
	const {aside} = tabletopHost.frames, show = aside?.show;
	let painting = 0;
	if (aside) aside.show = () => {
		const began = performance.now();
		show.call(aside);
		painting += performance.now() - began;
	};
	const began = performance.now(), done = %s;
	const nextPaint = () => new Promise((painted) => requestAnimationFrame(() => {
		const channel = new MessageChannel();
		channel.port1.onmessage = painted;
		channel.port2.postMessage(null);
	}));
	const isBehind = () => document.querySelector("#race-handle[aria-busy=true]");
	await nextPaint();
	const first = performance.now() - began - painting;
	while (isBehind() || tabletopHost.frames.due) await nextPaint();
	const total = performance.now() - began;
	if (aside) delete aside.show;
	await done;
	return {first, total, painting};
})()`

// reactionTo evaluates an expression that stands for an input.
func (p *tab) reactionTo(input string) (r reaction) {
	p.run(evaluate(fmt.Sprintf(reactionScript, input), &r, awaited))
	return r
}

// reactionToIntent sends an intent, which is given as a format for fmt.Sprintf.
func (p *tab) reactionToIntent(format string, args ...any) reaction {
	return p.reactionTo("tabletop.do(" + fmt.Sprintf(format, args...) + ")")
}

// reportReactions reports the median of some reactions, without the software painting and with it.
func reportReactions(b *testing.B, name string, all []reaction) {
	var own, total []float64
	for _, r := range all {
		own, total = append(own, r.Total-r.Painting), append(total, r.Total)
	}
	b.ReportMetric(middle(own), name+":ms")
	b.ReportMetric(middle(total), name+"-painted:ms")
}

func middle(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
