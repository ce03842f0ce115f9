package traffic

import (
	"cmp"

	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/subject"
)

// DrawCuts draws a symbol on each faulty link. The function blocked draws the symbol for a link that is blocked in both
// directions. Call DrawCuts before placing labels, because its symbols have fixed positions.
func (t *Painter) DrawCuts(blocked func(route.Cut)) {
	p := t.Board.Pen
	for _, cut := range t.Routes.Cuts {
		switch line := (draw.Style{Stroke: draw.Solid(draw.Text), Width: 2, Round: true}); {
		case cut.OneWay():
			drawOneWayCut(p, cut)
		case cut.Blocks():
			blocked(cut)
		case cut.Effect == fault.Delays:
			p.List.Circle(cut.At, 9, draw.Style{Fill: draw.Solid(draw.Background), Stroke: line.Stroke, Width: 2})
			p.List.Polyline(line, cut.At.Add(0, -5), cut.At, cut.At.Add(4, 2))
		default:
			p.Marks.Add(legend.FaultyLink)
			p.List.Circle(cut.At, 11, draw.Style{Fill: draw.Solid(draw.Background)})
			p.Cross(cut.At, 5.5, 2.6, draw.Text)
		}
		box := paint.Around(cut.At, 22, 22)
		link := query.Subject{Kind: query.LinkSubject, Node: cut.A, Peer: cut.B}
		// Reserve extra space for the corner brackets that highlight the link.
		if t.Board.About(link) {
			box = paint.Inset(box, -3)
		}
		p.Take(box)
		t.Board.DrewShape(link, t.Board.Cornered(box))
	}
}

// DrawBreak breaks the line of a single link that lets nothing through, and puts a cross into the gap.
func (t *Painter) DrawBreak(cut route.Cut) {
	p := t.Board.Pen
	p.Marks.Add(legend.FaultyLink)
	p.List.Circle(cut.At, 9, draw.Style{Fill: draw.Solid(draw.Background)})
	p.Cross(cut.At, 5, 2.6, draw.AlarmGlyph)
}

// drawOneWayCut draws an arrow that runs into a bar, in the direction that is cut.
func drawOneWayCut(p *paint.Pen, cut route.Cut) {
	along := func(distance float32) draw.Point { return cut.At.Add(distance*cut.Toward.X, distance*cut.Toward.Y) }
	p.Marks.Add(legend.OneWayCut)
	p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeArc}, along(-16), along(-4))
	p.ArrowHead(along(4), cut.Toward, arrowHead+1, draw.Alarm)
	p.Barrier(along(7), cut.Toward)
}

// labelCuts says what is wrong with each link, where there is room.
func (t *Painter) labelCuts() {
	p, style := t.Board.Pen, paint.Centred(paint.Small(draw.Text))
	if len(t.Routes.Cuts) > 0 {
		t.reserveWriters()
	}
	for _, cut := range t.Routes.Cuts {
		words := t.cutWords(cut)
		if words == "" {
			continue
		}
		if box, found := t.placeBeside(cut, paint.Measure(style, words)+4); found {
			p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(draw.Background)})
			p.WriteAndTake(box, style, words)
		}
	}
}

func (t *Painter) reserveWriters() {
	for _, way := range t.Writers {
		for _, at := range way {
			t.Board.Pen.Take(paint.Around(at, paint.StrokeArc, paint.StrokeArc))
		}
	}
}

func (t *Painter) cutWords(cut route.Cut) string {
	a, b := eventtext.Name(t.Frame.Trace(), cut.A), eventtext.Name(t.Frame.Trace(), cut.B)
	switch {
	case cut.OneWay():
		return a + " → " + b + " cut"
	case len(t.Writers) > 0 && !cut.AroundNode:
		return a + " – " + b + " " + cmp.Or(eventtext.FaultLabel(cut.Fault), "cut")
	}
	return eventtext.FaultLabel(cut.Fault)
}

// placeBeside finds a free box for the label of a faulty link, next to the fault's symbol. If there is none and the
// label names the link's nodes, it also looks further away, since such a label is clear from a distance.
func (t *Painter) placeBeside(cut route.Cut, width float32) (draw.Rect, bool) {
	p := t.Board.Pen
	for _, aside := range []draw.Point{{Y: -24}, {Y: 24}, {X: width/2 + 16}, {X: -width/2 - 16}} {
		box := paint.Around(cut.At.Add(aside.X, aside.Y), width, paint.LineHeight)
		if p.Free(box) {
			return box, true
		}
	}
	if len(t.Writers) == 0 && !cut.OneWay() {
		return draw.Rect{}, false
	}
	box := subject.Beside(p, paint.Around(cut.At, 16, 16), draw.Point{X: width, Y: paint.LineHeight})
	return box, p.Free(box)
}
