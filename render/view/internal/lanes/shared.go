package lanes

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// AxisThrough returns the axis that puts each time at its place, and runs evenly between them. Both lists must be
// strictly ascending.
func AxisThrough(times []trace.Time, places []float64) Axis {
	axis := Axis{times: make([]float64, len(times)), x: places}
	for i, at := range times {
		axis.times[i] = float64(at)
	}
	return axis
}

// RequestBar returns the bar from a request's call to its result, centred on y. It ends a pixel early to stand apart
// from the next request, and has a least width because most requests take less than a pixel.
func RequestBar(from, to, y, height, leastWidth float32) draw.Rect {
	return draw.Box(from, y-height/2, max(leastWidth, to-from-1), height)
}
