package timeline

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/lanes"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// The sizes of a timeline, in pixels before it is magnified.
const (
	usualHeight   = 140 // A taller timeline is magnified, so that it can be read on a projector.
	actionsHeight = 22
	clockHeight   = 22
	clockWidth    = 88
	mostPitch     = 24
	leastPitch    = 12

	// leastStageWidth limits the magnification of a timeline that replaces the cluster's picture. Such a timeline is
	// magnified only as far as leaves it this wide in unmagnified pixels.
	leastStageWidth = 560
)

// frame is one picture of a timeline. It is drawn at the origin, and then magnified and moved into its area.
type frame struct {
	*Timeline
	pen           paint.Pen
	magnification float32
	size          draw.Point
	top           float32   // the vertical offset of the timeline within its area
	plot          draw.Rect // the rows without their names
	textSize      float32
	axis          lanes.Axis
	stretches     []stretch
	at            trace.Time // the time that the cluster's picture shows
	mark          func(vocab.TabletName) widget.Tablet
}

func (t *Timeline) frameIn(area draw.Rect) *frame {
	f := &frame{Timeline: t, magnification: max(1, area.Dy()/usualHeight), textSize: 15}
	if t.fillsStage {
		needed := actionsHeight + clockHeight + 2 + mostPitch*float32(max(1, len(t.rows)))
		f.magnification = max(1, min(area.Dy()/needed, area.Dx()/leastStageWidth))
	}
	f.size = draw.Point{X: area.Dx() / f.magnification, Y: area.Dy() / f.magnification}
	var names, margin float32 = 136, clockWidth / 2
	if f.size.X <= paint.PhoneWidth {
		names, margin, f.textSize = 88, 16, paint.SizeSmall
	}
	if t.compares() && f.size.X > paint.PhoneWidth {
		names = max(names, paint.Measure(f.text(draw.Text), t.rows[1].name)+2*paint.Edge+16)
	}
	f.plot = draw.Box(names, actionsHeight, f.size.X-names-margin, f.size.Y-actionsHeight-clockHeight-2)
	spare := f.plot.Dy() - (mostPitch*float32(len(t.rows)) + 2*mostPitch)
	// Remove the spare height, so that the action labels above the rows and the clock below stay close to them.
	if t.fillsStage && spare > 0 {
		f.size.Y, f.plot.Max.Y, f.top = f.size.Y-spare, f.plot.Max.Y-spare, spare/2*f.magnification
	}
	f.axis, f.stretches = t.scale(f.plot.Min.X, f.plot.Max.X)
	return f
}

// TimeAt returns the time at an x coordinate of the canvas, for a timeline that is drawn into area.
func (t *Timeline) TimeAt(area draw.Rect, x float32) trace.Time {
	f := t.frameIn(area)
	return min(t.present.At, f.axis.Time(float64((x-area.Min.X)/f.magnification)))
}

// Draw draws the timeline into an area, with its clock at the time at. The function mark returns the colour that a
// tablet has in the cluster's picture.
func (t *Timeline) Draw(list *draw.List, area draw.Rect, at trace.Time, mark func(vocab.TabletName) widget.Tablet) {
	f, first := t.frameIn(area), len(list.Ops)
	f.mark, f.at = mark, at
	f.pen.Reset(list, draw.Rect{Max: f.size})
	f.pen.Take(f.clockBox())
	f.drawShortened()
	f.drawActions()
	rows := f.arrangeRows()
	f.drawRows(rows)
	f.drawClock()
	for _, r := range rows {
		// Draw wrong answers last. The run stops at a wrong answer, so the clock's line would otherwise hide it.
		f.drawWrongAnswers(r.row, r.band)
	}
	list.Scale(first, f.magnification)
	list.Shift(first, area.Min.Add(0, f.top))
}

func (f *frame) x(at trace.Time) float32 { return float32(f.axis.X(at)) }

func (f *frame) text(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.SansSemi, Size: f.textSize, Align: draw.Center, Color: draw.Solid(color)}
}

func (f *frame) isShortened(at trace.Time) bool {
	return slices.ContainsFunc(f.stretches, func(s stretch) bool { return s.displayed < s.length() && s.from <= at && at < s.to })
}

// drawShortened shades each stretch of time that is compressed on the axis, and writes its real duration below it.
func (f *frame) drawShortened() {
	style, shade := paint.Centred(paint.Small(draw.Muted)), draw.Style{Fill: draw.Solid(draw.Panel)}
	shortened := slices.DeleteFunc(slices.Clone(f.stretches), func(s stretch) bool { return s.displayed == s.length() })
	for _, s := range shortened {
		f.pen.List.Rect(draw.Box(f.x(s.from), f.plot.Min.Y, f.x(s.to)-f.x(s.from), f.plot.Dy()+clockHeight), 4, shade)
	}
	for _, s := range slices.Backward(shortened) {
		from, to := f.x(s.from), f.x(s.to)
		length := trace.Duration(s.length() / second * second)
		words := paint.Fit(style, to-from, "← "+length+" →", length+" condensed")
		middle := draw.Point{X: (from + to) / 2, Y: f.plot.Max.Y + clockHeight/2}
		box := paint.Around(middle, paint.Measure(style, words)+6, clockHeight)
		if f.pen.Free(box) {
			// Shade the label's background too, because the label may be wider than the shaded period.
			f.pen.List.Rect(box, 4, shade)
			f.pen.WriteAndTake(box, style, words)
		}
	}
}

// drawActions draws a vertical line through the rows for each action, and labels the newest action first. Older labels
// shift to the left, and are dropped if that would take them too far from their lines. If a label covers the lines of
// older actions, it names those actions too.
func (f *frame) drawActions() {
	const gap, mostShift, labelHeight = 12, 16, 16
	style, line := f.text(draw.Text), draw.Style{Stroke: draw.Solid(draw.Muted), Width: 1.5}
	freeUntil := f.size.X - paint.Edge
	labelled := len(f.run.Actions) // the index of the oldest action that has been considered for a label
	for i, action := range slices.Backward(f.run.Actions) {
		x := f.x(action.At)
		top := draw.Point{X: x, Y: f.plot.Min.Y}
		f.pen.List.Polyline(line, top, draw.Point{X: x, Y: f.plot.Max.Y})
		if i >= labelled {
			continue
		}
		labelled = i
		label := func() string {
			return paint.Fit(style, freeUntil-2*paint.Edge, wordsOfActions(f.run.Actions[labelled:i+1])...)
		}
		for labelled > 0 && x-f.x(f.run.Actions[labelled-1].At) < paint.Measure(style, label())/2 {
			labelled--
		}
		// A label that covers only a part of a series of crashes would leave no room to name the others.
		for labelled > 0 && f.areOneSeries(f.run.Actions[labelled-1], f.run.Actions[labelled]) {
			labelled--
		}
		words := label()
		width := paint.Measure(style, words) + 1
		right := min(max(x+width/2, width+paint.Edge+1), freeUntil)
		if x-right > mostShift || right-width < paint.Edge {
			continue
		}
		f.pen.Write(draw.Box(right-width, 0, width, labelHeight), style, words)
		f.pen.List.Polyline(line, top, draw.Point{X: min(x, right-gap/2), Y: labelHeight + 1})
		freeUntil = right - width - gap
	}
}

func (f *frame) areOneSeries(earlier, later Action) bool {
	const mostApart = 80
	return earlier.continuesWith(later) && f.x(later.At)-f.x(earlier.At) < mostApart
}

func (f *frame) clockBox() draw.Rect {
	return draw.Box(min(f.x(f.at)-clockWidth/2, f.size.X-clockWidth-2), f.plot.Max.Y, clockWidth, clockHeight)
}

// drawClock draws the draggable clock at the time that the picture shows, and fades the part of the timeline after that
// time.
func (f *frame) drawClock() {
	list, x, solid := f.pen.List, f.x(f.at), draw.Style{Fill: draw.Solid(draw.Text)}
	if f.x(f.present.At)-x >= 1 {
		list.Rect(draw.Box(x, f.plot.Min.Y, f.size.X-x, f.plot.Dy()), 0, draw.Style{Fill: draw.Fade(draw.Background, 0.65)})
	}
	list.Rect(draw.Box(x-1, f.plot.Min.Y-2, 3, f.plot.Dy()+4), 1, solid)
	box := f.clockBox()
	list.Rect(box, clockHeight/2, solid)
	digits := draw.TextStyle{Font: draw.MonoBold, Size: 14, Align: draw.Center, Color: draw.Solid(draw.Background)}
	f.pen.Write(box, digits, clock(f.at))
	if f.inLesson {
		return
	}
	for _, side := range []float32{-1, 1} {
		tip := paint.Centre(box).Add(side*(clockWidth/2-5), 0)
		list.Polygon(draw.Style{Fill: draw.Solid(draw.Background)}, tip, tip.Add(-side*6, -4), tip.Add(-side*6, 4))
	}
}
