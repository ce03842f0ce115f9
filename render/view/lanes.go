package view

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/lanes"
)

// The lanes' public face. The types are defined, not aliased: to apidiff an alias is another type than the one that was released.
type (
	// Lanes is what the space-time lanes show of a whole trace. It is made once per trace; a frame looks up only what is in sight.
	Lanes lanes.Lanes
	// Interval is a time in which nothing of what a lane shows of its node changed.
	Interval lanes.Interval
	// Axis maps trace time to a horizontal place and back, giving every interval between two stops a width of its own.
	Axis lanes.Axis
	// Zoom is the part of the whole run that the lanes show, from 0 to 1. The zero value is all of it.
	Zoom lanes.Zoom
	// HistoryMark is what somebody beside the logs says happened. Nothing is inferred from it.
	HistoryMark lanes.HistoryMark
	// GaveUp is when and how the client of an open operation stopped waiting.
	GaveUp = lanes.GaveUp
)

// Even is the part of an axis that its intervals share equally.
const Even = lanes.Even

// NewAxis returns the axis from time 0 to an end, drawn from left to right between two places.
func NewAxis(end trace.Time, stops []trace.Time, left, right float32) Axis {
	return Axis(lanes.NewAxis(end, stops, left, right))
}

// X returns the place of a time; times outside the axis lie at its ends.
func (a Axis) X(t trace.Time) float64 { return lanes.Axis(a).X(t) }

// Time returns the time at a place; places outside the axis have the time of its ends.
func (a Axis) Time(x float64) trace.Time { return lanes.Axis(a).Time(x) }

// About magnifies by a factor; a place on the whole scale stays where it is.
func (z Zoom) About(at, factor float64) Zoom { return Zoom(lanes.Zoom(z).About(at, factor)) }

// Follow moves so far that a place on the whole scale is in sight.
func (z Zoom) Follow(at float64) Zoom { return Zoom(lanes.Zoom(z).Follow(at)) }

// Pan moves by a part of what is shown.
func (z Zoom) Pan(by float64) Zoom { return Zoom(lanes.Zoom(z).Pan(by)) }

// Width returns how much of the run is shown.
func (z Zoom) Width() float64 { return lanes.Zoom(z).Width() }

// NewLanes reads a trace in one pass. Stops are those of the tape, whose scale the lanes share.
func NewLanes(t *trace.Trace, group trace.GroupID, stops []trace.Time) *Lanes {
	return (*Lanes)(lanes.NewLanes(t, group, stops))
}

func (l *Lanes) inner() *lanes.Lanes { return (*lanes.Lanes)(l) }

// At returns what a lane shows of a node at an instant, false where nothing is known yet.
func (l *Lanes) At(node trace.NodeID, when trace.Time) (Interval, bool) {
	v, known := l.inner().At(node, when)
	return Interval(v), known
}

// Axis returns the scale of the lanes in an area, where a zoom shows a part of the run.
func (l *Lanes) Axis(area draw.Rect, z Zoom) Axis { return Axis(l.inner().Axis(area, lanes.Zoom(z))) }

// Whole returns the scale of the whole run, from 0 to 1.
func (l *Lanes) Whole() Axis { return Axis(l.inner().Whole()) }

// Rescale has the lanes take over a scale from 0 to 1, as that of two runs beside each other.
func (l *Lanes) Rescale(whole Axis) { l.inner().Rescale(lanes.Axis(whole)) }

// Grow lets the bars run on to the end of a longer trace with the same beginning. Its new events show only in new lanes.
func (l *Lanes) Grow(t *trace.Trace) { l.inner().Grow(t) }

// Height returns how high the lanes want to be.
func (l *Lanes) Height() float32 { return l.inner().Height() }

// Rows returns how many lanes there are.
func (l *Lanes) Rows() int { return l.inner().Rows() }

// Sentences says in words what the lanes show, one sentence per node, up to where the viewer is not to know more; 0 for all.
func (l *Lanes) Sentences(ahead trace.Time) []string { return l.inner().Sentences(ahead) }

// Down reports whether an area is so narrow that time runs down in it.
func Down(area draw.Rect) bool { return lanes.Down(area) }

func (m *Model) instant() *lanes.Instant {
	marks := make([]lanes.HistoryMark, len(m.Marks))
	for i, mark := range m.Marks {
		marks[i] = lanes.HistoryMark(mark)
	}
	return &lanes.Instant{Cursor: m.Cursor, At: m.At, Selected: m.Selected, Lens: m.lens(), Illegal: m.Illegal, Marks: marks, Warnings: m.Warnings, GaveUp: m.GaveUp,
		Asked: m.Asked, Ahead: m.Ahead, Wall: m.Wall, Begins: m.Begins}
}

// Lanes draws the space-time lanes of the model's trace into an area of the canvas.
func (m *Model) Lanes(list *draw.List, l *Lanes, area draw.Rect, z Zoom) {
	m.instant().Draw(list, l.inner(), area, lanes.Zoom(z))
}

// Under returns what lies under a point of the lanes in an area: the node whose name does, else an instant.
func (m *Model) Under(l *Lanes, area draw.Rect, z Zoom, at draw.Point) (trace.NodeID, trace.Time) {
	return m.instant().Under(l.inner(), area, lanes.Zoom(z), at)
}

// MessageAt returns the message whose line in the lanes lies under a point, NoEvent for none.
func (m *Model) MessageAt(l *Lanes, area draw.Rect, z Zoom, at draw.Point) trace.EventID {
	return m.instant().MessageAt(l.inner(), area, lanes.Zoom(z), at)
}

// Warnings is some warnings and errors that a node logged close together.
type Warnings = lanes.Warnings
