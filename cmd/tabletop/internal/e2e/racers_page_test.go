//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// clickRacer clicks the label of a racer in the lesson's picture. It finds the label by its tooltip.
func (p person) clickRacer(title string) {
	var at [2]float64
	p.until(`!document.querySelector("#decision").hidden`)
	p.run(evaluate(fmt.Sprintf(`(() => {
		const stage = document.querySelector("#stage"), box = stage.getBoundingClientRect();
		for (let y = 20; y < box.height; y += 40) {
			for (let x = 30; x < box.width; x += 80) {
				stage.dispatchEvent(new PointerEvent("pointermove", {clientX: box.x + x, clientY: box.y + y}));
				if (stage.title === %q) return [box.x + x, box.y + y];
			}
		}
	})()`, title), &at))
	p.run(chromedp.MouseClickXY(at[0], at[1]))
}

func TestAClickOnARacerDecidesTheLesson(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int64{{1280, 720}, {390, 664}} {
		p := learner(t, "#scene=kudu-3266&at=7", size[0], size[1])
		p.shot(fmt.Sprint("racers-", size[0]))
		p.clickRacer("First: C's news")
		p.until(`tabletop.state().variant === "news-first" && tabletop.state().step === 8 && !tabletop.state().moving`)
		p.press("#step")
		p.sees("#caption", "Now try the other order.")
		p.shot(fmt.Sprint("racers-invited-", size[0]))
		p.press("#other-way")
		p.sees("#caption", "no table-1")
		p.holds(`tabletop.state().variant === "default"`)
		p.quiet()
	}
}

// BenchmarkChoice measures the time from letting a racer go first to the first frame of that order. It should be at most
// 100 ms. Each figure is the median of five freshly opened lessons.
func BenchmarkChoice(b *testing.B) {
	const choose = `(async () => {
		const began = performance.now();
		await tabletop.do({type: "decide", variant: %q, on: true, animate: true});
		return performance.now() - began;
	})()`
	lessons := []struct {
		id, harmless string
		stop         int
	}{{"kudu-3266", "news-first", 7}, {"soft-state", "ask-later", 3}, {"cassandra-echo-race", "reply-first", 8}}
	p := openTab(b, context.WithValue(startBrowser(b), newcomer{}, true), sharedServer(b), "#scene=failover", 1280, 720)
	p.ready()
	for b.Loop() {
		for _, lesson := range lessons {
			for _, way := range []string{"default", lesson.harmless} {
				times := make([]float64, 5)
				for i := range times {
					require.Empty(b, p.do(fmt.Sprintf(`{type: "open", scene: %q}`, lesson.id)))
					require.Empty(b, p.do(fmt.Sprintf(`{type: "seek", step: %d}`, lesson.stop)))
					p.run(evaluate(fmt.Sprintf(choose, way), &times[i], awaited))
				}
				slices.Sort(times)
				b.ReportMetric(times[2], lesson.id+"/"+way+":ms")
			}
		}
	}
}
