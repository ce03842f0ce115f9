package timeline

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/lanes"
)

// The sizes of a timeline, in pixels before it is magnified.
const (
	usualHeight   = 140 // A taller timeline is magnified, so that it can be read on a projector.
	sheetMargin   = 2
	actionsHeight = 25
	clockHeight   = 20
	clockWidth    = 88
	mostPitch     = 24
	leastPitch    = 12
	figuresHeight = 22 // The line below a close-up's row, for what its troubles have cost.

	// leastStageWidth limits the magnification of a timeline that replaces the cluster's picture. Such a timeline is
	// magnified only as far as leaves it this wide in unmagnified pixels.
	leastStageWidth = 560
	// leastCloseUpWidth is the same for a close-up, which has a whole session of faults to show.
	leastCloseUpWidth = 800
)

// frame is one picture of a timeline. It is drawn at the origin, and then magnified and moved into its area.
type frame struct {
	*Timeline
	pen           *part.Pen
	magnification float32
	size          draw.Point
	top           float32   // the vertical offset of the timeline within its area
	plot          draw.Rect // the rows without their names
	textSize      float32
	axis          lanes.Axis
	stretches     []stretch
	at            trace.Time // the time that the cluster's picture shows
	mark          func(vocab.TabletName) part.Replica
}

func (t *Timeline) frameIn(area draw.Rect) *frame {
	f := &frame{Timeline: t, magnification: max(1, area.Dy()/usualHeight), textSize: 14}
	if t.fillsStage {
		needed := actionsHeight + clockHeight + 2 + mostPitch*float32(max(1, len(t.rows)))
		width := float32(leastStageWidth)
		if t.isCloseUp() {
			width, needed = leastCloseUpWidth, needed+(figuresHeight+1)*float32(len(t.rows))+3
		}
		f.magnification = max(1, min(area.Dy()/needed, area.Dx()/width))
	}
	f.size = draw.Point{X: area.Dx() / f.magnification, Y: area.Dy() / f.magnification}
	var names, margin float32 = 136, clockWidth/2 + 6
	if f.size.X <= paint.PhoneWidth {
		names, margin, f.textSize = 94, 16, part.LabelSize
	}
	if t.compares() && f.size.X > paint.PhoneWidth {
		names = max(names, f.text(part.Plain).Width(t.rows[1].name)+2*paint.Edge+16)
	}
	f.plot = draw.Box(names, actionsHeight, f.size.X-names-margin, f.size.Y-actionsHeight-clockHeight-5)
	spare := f.plot.Dy() - (t.widestPitch()*float32(len(t.rows)) + 2*mostPitch)
	// Remove the spare height, so that the action labels above the rows and the clock below stay close to them.
	if t.fillsStage && spare > 0 {
		f.size.Y, f.plot.Max.Y, f.top = f.size.Y-spare, f.plot.Max.Y-spare, spare/2*f.magnification
	}
	f.axis, f.stretches = t.scale(f.plot.Min.X, f.plot.Max.X)
	return f
}

func (t *Timeline) isCloseUp() bool { return t.fillsStage && !t.isEven }

// widestPitch returns how far apart the rows are if there is enough room.
func (t *Timeline) widestPitch() float32 {
	if t.isCloseUp() {
		return mostPitch + figuresHeight
	}
	return mostPitch
}

// TimeAt returns the time at an x coordinate of the canvas, for a timeline that is drawn into area.
func (t *Timeline) TimeAt(area draw.Rect, x float32) trace.Time {
	f := t.frameIn(area)
	return min(t.present.At, f.axis.Time(float64((x-area.Min.X)/f.magnification)))
}

// Draw draws the timeline into an area, with its clock at the time at. The function mark returns the colour that a
// tablet has in the cluster's picture.
func (t *Timeline) Draw(on *part.Pen, area draw.Rect, at trace.Time, mark func(vocab.TabletName) part.Replica) {
	f := t.frameIn(area)
	f.mark, f.at = mark, at
	on.Magnified(area.Min.Add(0, f.top), f.magnification, f.size, f.draw)
}

func (f *frame) draw(pen *part.Pen) {
	f.pen = pen
	f.pen.Sheet(draw.Box(sheetMargin, 0, f.size.X-2*sheetMargin, f.size.Y-1), part.Runs)
	f.pen.Take(f.clockBox())
	f.drawShortened()
	f.drawActions()
	rows := f.arrangeRows()
	f.drawRows(rows)
	f.drawClock()
	for _, r := range rows {
		// The clock's line would otherwise cross these. The run stops at a wrong answer, for example.
		f.drawFigures(r)
		f.drawWrongAnswers(r.row, r.band)
	}
}

func (f *frame) x(at trace.Time) float32 { return float32(f.axis.X(at)) }

func (f *frame) text(color part.Tone) part.Text {
	return part.Strong(color).Sized(f.textSize).Centred()
}

func (f *frame) isShortened(at trace.Time) bool {
	return slices.ContainsFunc(f.stretches, func(s stretch) bool { return s.displayed < s.length() && s.from <= at && at < s.to })
}

// drawShortened shades each stretch of time that is compressed on the axis, and writes its real duration below it.
func (f *frame) drawShortened() {
	style := part.Label(part.Quiet).Centred()
	shortened := slices.DeleteFunc(slices.Clone(f.stretches), func(s stretch) bool { return s.displayed == s.length() })
	for _, s := range shortened {
		f.pen.Well(draw.Box(f.x(s.from), f.plot.Min.Y, f.x(s.to)-f.x(s.from), f.plot.Dy()+clockHeight), part.Quiet, part.Held)
	}
	for _, s := range slices.Backward(shortened) {
		from, to := f.x(s.from), f.x(s.to)
		length := trace.Duration(s.length() / second * second)
		words := style.Fit(to-from, "← "+length+" →", length+" condensed")
		middle := draw.Point{X: (from + to) / 2, Y: f.plot.Max.Y + clockHeight/2}
		box := paint.Around(middle, style.Width(words)+2*part.TextPadding, clockHeight)
		if f.pen.Free(box) {
			// Shade the label's background too, because the label may be wider than the shaded period.
			f.pen.Clear(box)
			f.pen.WriteAndTake(box, style, words)
		}
	}
}

// mostShift is how far the label of an action may end before the action's line.
const mostShift = 16

// drawActions draws a vertical line through the rows for each action, and labels the newest action first. Older labels
// shift to the left, and are dropped if that would take them too far from their lines.
func (f *frame) drawActions() {
	const gap, labelHeight = 6, part.TagHeight
	freeUntil := f.size.X - paint.Edge
	labelled := len(f.run.Actions) // the index of the oldest action that has been considered for a label
	for i, action := range slices.Backward(f.run.Actions) {
		x := f.x(action.At)
		top := draw.Point{X: x, Y: f.plot.Min.Y}
		f.pen.Line(part.Wire, part.Quiet, top, draw.Point{X: x, Y: f.plot.Max.Y})
		if i >= labelled {
			continue
		}
		label := f.labelOfActions(i, freeUntil)
		labelled = label.first
		width := label.tag.Width()
		right := min(max(x+width/2, label.freeFrom+width), freeUntil)
		if x-right > mostShift || right-width < paint.Edge {
			continue
		}
		f.pen.Tag(draw.Box(right-width, 3, width, labelHeight), label.tag)
		f.pen.Line(part.Wire, part.Quiet, top, draw.Point{X: max(right-width+gap, min(x, right-gap)), Y: labelHeight + 3})
		freeUntil = right - width - gap
	}
}

// actionsLabel is the label of one action, or of several in a row.
type actionsLabel struct {
	tag      part.Tag
	first    int     // the index of the oldest of them
	freeFrom float32 // the leftmost place at which the label should begin
}

// labelOfActions returns the label for an action, and for the older ones whose lines it would cover. A fault and a repair
// would read as one action there, so the label keeps clear of an action of the other sort if it has room for that.
func (f *frame) labelOfActions(last int, freeUntil float32) actionsLabel {
	const clearance = 8
	style, actions := part.Strong(part.Plain), f.run.Actions
	for first := last; ; first-- {
		wordings := wordsOfActions(actions[first : last+1])
		words := style.Fit(freeUntil-4*paint.Edge, wordings...)
		label := actionsLabel{tag: part.Fact(words, part.Plain), first: first, freeFrom: paint.Edge + 1}
		if first == 0 {
			return label
		}
		older, olderX := actions[first-1], f.x(actions[first-1].At)
		x, width := f.x(actions[last].At), label.tag.Width()
		isClear := x-olderX >= style.Width(words)/2 && olderX <= freeUntil-width+mostShift-clearance
		// A label that covers only a part of a series of crashes would leave no room to name the others.
		if isClear && !f.areOneSeries(older, actions[first]) {
			return label
		}
		if older.repairs() == actions[first].repairs() {
			continue
		}
		for _, words := range wordings {
			if tag := part.Fact(words, part.Plain); tag.Width() <= freeUntil-olderX+mostShift-clearance {
				return actionsLabel{tag: tag, first: first, freeFrom: olderX + clearance}
			}
		}
	}
}

func (f *frame) areOneSeries(earlier, later Action) bool {
	const mostApart = 80
	return earlier.continuesWith(later) && f.x(later.At)-f.x(earlier.At) < mostApart
}

func (f *frame) clockBox() draw.Rect {
	return draw.Box(min(f.x(f.at)-clockWidth/2, f.size.X-clockWidth-6), f.plot.Max.Y, clockWidth, clockHeight)
}

// drawClock draws the draggable clock at the time that the picture shows, and fades the part of the timeline after that
// time.
func (f *frame) drawClock() {
	x, along := f.x(f.at), draw.Point{X: 1}
	if f.x(f.present.At)-x >= 1 {
		f.pen.Veil(draw.Box(x, f.plot.Min.Y, f.plot.Max.X+tickWidth-x, f.plot.Dy()))
	}
	if f.inLesson {
		along = draw.Point{}
	}
	f.pen.Cursor(x, f.plot.Min.Y-2, f.plot.Max.Y+2)
	f.pen.Handle(f.clockBox(), part.Digits(part.Plain), clock(f.at), along)
}
