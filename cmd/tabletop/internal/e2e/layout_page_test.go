//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// displayed lists what of the page is to be seen, of its large parts.
const displayed = `["header", "stage", "caption", "transport", "lanes", "side"].filter((part) => {
	const {width, height, bottom} = document.querySelector(part === "header" ? part : "." + part).getBoundingClientRect();
	return width * height > 0 && bottom <= innerHeight + 1;
}).join(" ")`

// room is Details on a projector: stage, caption and tape as large as they can be, with all that can be clicked where it is seen.
func room(t *testing.T, browser context.Context, base string) {
	p := openTab(t, browser, base, "?present&details#scene=kudu-3266&at=8", 1920, 1080)
	p.ready()
	p.shot("room-8")
	p.holds(displayed + ` === "header stage caption transport"`)
	p.holds(`document.querySelector("#caption").getBoundingClientRect().height >= 48`) // one line
	assert.Equal(t, 8, p.state().Step)
	var node, stop struct{ X, Y float64 }
	p.run(evaluate(`(() => {
		const n = tabletop.state().nodes.find((n) => n.id === "C"), box = document.querySelector("#stage").getBoundingClientRect();
		return {X: box.x + n.x, Y: box.y + n.y};
	})()`, &node))
	p.run(chromedp.MouseClickXY(node.X, node.Y))
	p.until(`tabletop.state().selected === "C" && !document.querySelector("#menu").hidden`)
	p.run(chromedp.KeyEvent("\x1b"))
	p.run(evaluate(`(({x, y, width, height}) => ({X: x + width / 2, Y: y + height / 2}))(document.querySelector("#tape [data-stop='3']").getBoundingClientRect())`, &stop))
	p.run(chromedp.MouseClickXY(stop.X, stop.Y))
	p.until(`tabletop.state().step === 3`)
	at := p.state().AtUs
	p.run(chromedp.MouseClickXY(stop.X, stop.Y+14)) // the tape itself, below the number
	p.until(fmt.Sprintf(`Math.abs(tabletop.state().at_us - %d) < 200000`, at))
	require.Empty(t, p.do(`{type: "seek", step: 7}`))
	p.holds(displayed + ` === "header stage caption transport side"`) // for the question
	p.shot("room-7")
	p.run(chromedp.KeyEvent("."))
	p.until(`getComputedStyle(document.querySelector("#stage")).visibility === "hidden"`)
	p.run(chromedp.KeyEvent(kb.PageDown)) // nothing moves while nobody sees it
	p.until(`getComputedStyle(document.querySelector("#stage")).visibility === "visible"`)
	p.click(".quiz label:nth-of-type(2)")
	p.run(chromedp.Focus(chromedp.CSS("#scene")), chromedp.KeyEvent(kb.PageDown)) // of a clicker
	p.until(`document.querySelector("#toast").textContent.endsWith(" Not what you expected.")`)
	p.shot("room-answer")
	p.until(`tabletop.state().step === 8 && !tabletop.state().moving`)
	assert.Equal(t, "kudu-3266", p.state().Scene)
	require.Empty(t, p.do(`{type: "seek", step: 7}`))
	p.run(chromedp.Focus(chromedp.CSS("#stage")), chromedp.KeyEvent("\r", chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	p.until(`location.search === "" && ` + displayed + ` === "header stage caption transport lanes side"`)
	assert.Equal(t, 7, p.state().Step, "the layout changes, and nothing else")
	p.click("#present")
	p.until(`location.search === "?present" && ` + displayed + ` === "header stage caption transport"`) // as Learn
	p.holds(`document.activeElement.id === "stage"`)                                                    // or a clicker's next key would leave
	p.quiet()
}

// twoRuns shows the same run with another switch beside it, until it is shown alone again.
func twoRuns(t *testing.T, browser context.Context, base string) {
	p := openTab(t, browser, base, "#scene=kudu-3266&beside=read-index&at=8", 1280, 720)
	p.ready()
	p.until(`document.querySelector("#caption .other")?.textContent === tabletop.state().beside.caption`)
	p.holds(displayed + ` === "header stage caption transport lanes"`)
	p.holds(`document.querySelector("#beside").value === "read-index" && location.hash.includes("&beside=read-index&")`)
	p.shot("two-runs")
	takeAlong(t, p, 2)
	require.Empty(t, p.do(`{type: "open", scene: "kudu-1353-stuck-alter", beside: "shipped"}`))
	require.Empty(t, p.do(`{type: "seek", step: 8}`))
	p.shot("two-runs-servers")
	p.run(execute(`(() => {
		const choice = document.querySelector("#beside");
		choice.value = "";
		choice.dispatchEvent(new Event("change"));
	})()`))
	p.until(`tabletop.state().beside === null && !location.hash.includes("beside")`)
	p.holds(displayed + ` === "header stage caption transport lanes side"`)
	assert.Equal(t, 8, p.state().Step)
	p.quiet()
}

// embedded is the page in a frame of another one.
func embedded(t *testing.T, browser context.Context, base string) {
	for _, size := range [][2]int64{{860, 510}, {640, 400}} {
		p := openTab(t, browser, base, "?embed#scene=kudu-3266&at=8", size[0], size[1])
		p.ready()
		p.shot(fmt.Sprintf("embedded-%d", size[0]))
		p.holds(displayed + ` === "stage caption transport"`)
		p.click(`button[aria-label="Step"]`)
		p.until(`tabletop.state().step === 9`)
		p.run(chromedp.Focus(chromedp.CSS("#whole")))
		p.holds(`new URL(document.querySelector("#whole").href).search === "" && document.querySelector("#whole").href.endsWith("&at=9")`)
		p.quiet()
	}
}
