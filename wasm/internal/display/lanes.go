package display

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/view"
	"tabletop/wasm/internal/protocol"
)

// Zoom magnifies the lanes by a factor, keeping an instant in place.
func (d *Display) Zoom(factor float64, about trace.Time) {
	d.zoom = d.zoom.About(d.lanes.Whole().X(about), factor)
}

// Pan moves the lanes by a fraction of their width.
func (d *Display) Pan(share float64) { d.zoom = d.zoom.Pan(share) }

// ResetZoom makes the lanes show the whole run.
func (d *Display) ResetZoom() { d.zoom = view.Zoom{} }

// DescribeLanes adds the height of the lanes and their sentences to a lesson.
func (d *Display) DescribeLanes(out *protocol.Lesson) {
	out.LanesHeight = d.lanes.Height()
	if !d.hasTimeline() {
		out.LanesText = strings.Join(d.lanes.Sentences(0), " ")
	}
}

// scale returns the part of the run that the lanes show.
func (d *Display) scale() protocol.Lanes {
	whole := d.lanes.Whole()
	from, width := d.zoom.From, d.zoom.Width()
	return protocol.Lanes{Zoom: 1 / width, FromUs: whole.Time(from), ToUs: whole.Time(from + width)}
}
