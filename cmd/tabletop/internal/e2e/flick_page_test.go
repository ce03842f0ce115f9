//go:build e2e

package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
)

// flick drags quickly along the longer side of an element.
func (p person) flick(selector string) {
	p.t.Helper()
	element := fmt.Sprintf("document.querySelector(%q)", selector)
	p.until(element + "?.checkVisibility()")
	var box struct{ X, Y, Width, Height float64 }
	p.run(evaluate(element+".getBoundingClientRect().toJSON()", &box))
	along := func(share float64) [2]float64 {
		if box.Height > box.Width {
			return [2]float64{box.X + box.Width/2, box.Y + box.Height*share}
		}
		return [2]float64{box.X + box.Width*share, box.Y + box.Height/2}
	}
	p.stroke(along(0.9), along(0.6), along(0.3))
}

// Chromium turns a quick drag that the page did not cancel into a fling, and may then swallow the next tap. Whether it
// does depends on timing, so this test checks that the drag is cancelled.
func TestAQuickDragStartsNoFling(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		id, address string
		inDetails   bool
	}{
		{id: "race-handle", address: "#scene=kudu-3266&knob=0s"},
		{id: "scrubber", address: "#scene=kudu-3266&at=5"},
		{id: "timeline-track", address: "#scene=kudu-live&until=20s&at=20s"},
		{id: "stage", address: "#scene=sandbox&at=2s"},
		{id: "tape", address: "#scene=kudu-3266&at=5", inDetails: true},
		{id: "lanes", address: "#scene=kudu-3266&at=5", inDetails: true},
	} {
		t.Run(tc.id, func(t *testing.T) {
			oneWalk(t, tc.id == "race-handle")
			p := learner(t, tc.address, 1366, 1024)
			p.run(send(emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true}))
			p.device = "touch"
			if tc.inDetails {
				p.press("#details")
			}
			p.run(execute(`addEventListener("touchmove", (event) => (window.lastMove = event))`))
			p.flick("#" + tc.id)
			p.until(`!!window.lastMove`)
			p.holds(`lastMove.defaultPrevented`)
			p.quiet()
		})
	}
}
