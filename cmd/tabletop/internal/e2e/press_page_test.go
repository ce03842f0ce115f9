//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests hold the mouse button down while the cluster runs, as a hand does for a tenth of a second or more.

const etcdWithWrites = "#scene=sandbox-etcd&do=0s workload x steady by=client within=5s&until=3s&at=3s"

// holdAt presses the mouse at a point, and releases it there after meanwhile has returned.
func (p person) holdAt(x, y float64, meanwhile func()) {
	p.t.Helper()
	p.run(chromedp.MouseEvent(chromedp.MousePressed, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1)))
	meanwhile()
	p.run(chromedp.MouseEvent(chromedp.MouseReleased, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1)))
}

// holdOn does the same on a control, which must stay in the page for as long as it is held.
func (p person) holdOn(selector string, meanwhile func()) {
	p.t.Helper()
	p.until(fmt.Sprintf("document.querySelector(%q)?.checkVisibility()", selector))
	var at [2]float64
	p.run(evaluate(fmt.Sprintf(`
		addEventListener("mousedown", ({target}) => (window.held = target.closest("button")), {capture: true, once: true});
		(r => [r.x + r.width / 2, r.y + r.height / 2])(document.querySelector(%q).getBoundingClientRect())`, selector), &at))
	p.holdAt(at[0], at[1], func() {
		require.True(p.t, p.is(fmt.Sprintf("held.matches(%q)", selector)), "the press has missed %s", selector)
		meanwhile()
		assert.True(p.t, p.is("held.isConnected"), "%s was replaced under the pointer", selector)
	})
}

// watchFor waits until the running cluster's clock has advanced by so many milliseconds.
func (p person) watchFor(ms int64) {
	p.t.Helper()
	p.until(fmt.Sprintf("tabletop.state().at_us >= %d", p.state().AtUs+1000*ms))
}

func (p person) seesProcess(node, process string) {
	p.t.Helper()
	p.until(fmt.Sprintf(`tabletop.state().nodes.find((n) => n.id === %q).process === %q`, node, process))
}

func runningEtcd(t *testing.T) person {
	p := learner(t, etcdWithWrites, 1280, 720)
	p.withMotion() // Otherwise every message stands in the middle of its way.
	require.Empty(t, p.do(`{type: "play"}`))
	return p
}

func TestAHeldMouseHitsTheNodeAndTheButtonsOfARunningCluster(t *testing.T) {
	t.Parallel()
	p := runningEtcd(t)
	for i := range 12 {
		node := []string{"C", "B", "C", "A"}[i%4]
		x, y := p.nodeOnStage(node)
		towardsLink := map[string]float64{"A": 25, "C": -25}[node]
		p.holdAt(x, y+towardsLink, func() { p.watchFor(40) })
		require.True(t, p.state().Playing, "the click on %s has stopped the cluster", node)
		require.Equal(t, "Actions: "+node, p.attribute("#menu:not([hidden])", "aria-label"))
		p.run(chromedp.KeyEvent("\x1b"))
	}

	// A trouble that begins during the press changes the node's menu, and puts a repair before the other buttons.
	x, y := p.nodeOnStage("C")
	p.holdAt(x, y, func() {})
	p.holdOn(`#menu [data-verb="crash"]`, func() {
		require.Empty(t, p.do(`{type: "act", text: "pause C"}`))
	})
	p.seesProcess("C", "crashed")
	p.holdOn(`#moves [data-key="Restart C"]`, func() {
		require.Empty(t, p.do(`{type: "act", text: "pause B"}`))
		require.Empty(t, p.do(`{type: "play"}`))
		p.watchFor(200)
	})
	p.seesProcess("C", "running")
	p.holdOn("#try-change", func() {
		require.Empty(t, p.do(`{type: "act", text: "resume B"}`))
		p.until(`!document.querySelector("#moves .repair")`)
	})
	p.sees("#menu", "Repeat your faults")
	p.quiet()
}

func TestAPressThatIsDraggedAwayDoesNothing(t *testing.T) {
	t.Parallel()
	p := runningEtcd(t)
	var at [2]float64
	p.run(evaluate(`(r => [r.x + 10, r.y + 10])(document.querySelector("#try-change").getBoundingClientRect())`, &at))
	p.stroke(at, [2]float64{at[0], at[1] - 50})
	p.watchFor(100)
	assert.True(t, p.is(`document.querySelector("#menu").hidden`))
}

func TestAHeldMouseHitsTheNodeAndTheButtonsInThePresentersWindow(t *testing.T) {
	leftToRelease(t)
	t.Parallel()
	room := runningEtcd(t)
	room.run(chromedp.KeyEvent("s"))
	notes, _ := presenterOf(room, "")
	notes.until(`document.querySelector("#remote canvas").width > 300`)
	var stage struct{ X, Y, Width float64 }
	room.run(evaluate(`document.querySelector("#stage").getBoundingClientRect().toJSON()`, &stage))
	holdOnPicture := func(x, y float64) {
		var picture struct{ X, Y, Width float64 }
		notes.run(evaluate(`document.querySelector("#remote canvas").getBoundingClientRect().toJSON()`, &picture))
		scale := picture.Width / stage.Width
		notes.holdAt(picture.X+(x-stage.X)*scale, picture.Y+(y-stage.Y)*scale, func() { room.watchFor(40) })
	}
	a, c := room.place("A"), room.place("C")
	holdOnPicture((a[0]+c[0])/2, (a[1]+c[1])/2)
	require.True(t, notes.is(`!document.querySelector("[data-node][aria-pressed=true]")`), "a link is not a node")
	for i := range 6 {
		node := []string{"B", "C"}[i%2]
		holdOnPicture(room.nodeOnStage(node))
		require.Equal(t, "true", notes.attribute(fmt.Sprintf("[data-node=%q]", node), "aria-pressed"))
	}

	// The client stores several values in that time, and the window is brought up to date every second.
	notes.holdOn(`[data-verb="crash"]`, func() { room.watchFor(1500) })
	room.seesProcess("C", "crashed")
	notes.holdOn(`[data-key="New cluster"]`, func() {
		require.Empty(t, room.do(`{type: "act", text: "pause B"}`))
	})
	room.seesProcess("B", "running")
	room.quiet()
}

func TestAFaultStartsTheClockAfterARewind(t *testing.T) {
	t.Parallel()
	p := learner(t, etcdWithWrites, 1280, 720)
	require.False(t, p.state().Playing)
	p.verb("C", "pause")
	p.watchFor(100)
	p.quiet()
}
