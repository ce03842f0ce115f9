//go:build e2e

package e2e

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// dropText drags text from another program to the middle of an element.
func (p person) dropText(selector, text string) {
	p.t.Helper()
	var at [2]float64
	p.run(evaluate(`(r => [r.x + r.width / 2, r.y + r.height / 2])(document.querySelector("`+selector+
		`").getBoundingClientRect())`, &at))
	data := &input.DragData{Items: []*input.DragDataItem{{MimeType: "text/plain", Data: text}}, DragOperationsMask: 1}
	for _, kind := range []input.DispatchDragEventType{"dragEnter", "dragOver", "drop"} {
		p.run(send(input.DispatchDragEvent, input.DispatchDragEventParams{Type: kind, X: at[0], Y: at[1], Data: data}))
	}
}

func TestDroppedTextIsTakenAsPasted(t *testing.T) {
	const line = `{"level":"info","ts":"2026-11-21T01:50:59.376891Z","logger":"raft","caller":"v3/raft.go:1",` +
		`"msg":"4000000000000001 became leader at term 2"}`
	p := sharedPage(t, "#scene=keeping-copies")
	p.run(chromedp.KeyEvent("o"))
	p.until(`document.querySelector("#opener").open`)
	p.dropText("#opener textarea", line)
	p.until(`document.querySelector("#opener textarea").value.includes("became leader")`)
	assert.True(t, p.is(`!document.querySelector("#opener .foot button").disabled`))

	p.dropText("#opener h2", line)
	p.until(`tabletop.state().source === "log"`)
	p.quiet()
}

// Chromium ignores changes of the address once there have been too many, and throws nothing. Its limit takes ten seconds
// to end, so this test ignores the changes in its place.
func TestAChangeOfTheAddressThatWasIgnoredIsRepeated(t *testing.T) {
	t.Parallel()
	p := learner(t, "#scene=keeping-copies", 1280, 720)
	p.run(execute(`void (history.replaceState = history.pushState = () => {})`))
	require.Empty(t, p.do(`{type: "seek", step: 2}`))
	require.False(t, p.is(`location.hash.includes("at=2")`))
	p.run(execute(`delete history.replaceState && delete history.pushState`))
	p.until(`location.hash.includes("at=2")`)
}

func TestBoldTextIsBolderThanSemibold(t *testing.T) {
	p := sharedPage(t, "#scene=keeping-copies")
	var widths [2]float64
	p.run(evaluate(`[600, 700].map((weight) => {
		const canvas = document.createElement("canvas").getContext("2d");
		canvas.font = weight + " 100px Inter";
		return canvas.measureText("The leader is paused, and the others elect a new one.").width;
	})`, &widths))
	assert.Greater(t, widths[1], widths[0])
}
