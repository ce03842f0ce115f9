// Package traffic paints what is between the nodes of any arrangement: the messages on their ways, and faulty links.
package traffic

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

const (
	mostLabels = 12   // more would hide the nodes
	intoSlot   = 0.72 // of a message's time, after which it moves from its receiver into its place
	dotRadius  = 6
	arrowHead  = 10
)

// Painter paints the traffic of one frame.
type Painter struct {
	// Writers are the arrows of a workload. Among them, the label of a faulty link names its nodes and covers none of them.
	Writers []route.Way

	Frame  *viewmodel.Frame
	Board  *canvas.Board
	Routes *route.Routes
	// Payload returns what a message carries.
	Payload func(*viewmodel.Message) payload.Payload

	// KeepClear is where no label may pass, because it would hide a state that the message is about to change.
	KeepClear []draw.Rect

	ways []route.Way // that were drawn
}

func ink(m *viewmodel.Message) draw.Token {
	if m.Form == viewmodel.Refusal || m.Failed {
		return draw.Alarm
	}
	return draw.Muted
}

// DrawWays draws the ways of the messages, each with an arrow at its end. They come before the nodes.
func (t *Painter) DrawWays() {
	f, p := t.Frame, t.Board.Pen
	drawn := make([]bool, t.Routes.Count())
	for i := range t.Routes.Trips {
		trip := &t.Routes.Trips[i]
		onlyDot := trip.Faint || trip.Shortcut || trip.Wordless && f.AllMessages && !f.Features(trip.Send)
		if onlyDot || drawn[trip.Route] && !f.IsSubject(trip.Send) {
			continue
		}
		drawn[trip.Route] = true
		if !f.Still(trip.Message) || !f.Lost(trip.Message) || trip.Blocked {
			t.DrawArrow(trip.Way, ink(trip.Message))
			continue
		}
		p.List.Polyline(draw.Style{Stroke: draw.Solid(ink(trip.Message)), Width: paint.StrokeLink}, trip.Way...)
		at, _ := trip.Way.At(max(0, trip.Way.Length()-20))
		p.List.Circle(at, 11, draw.Style{Fill: draw.Solid(draw.Background)})
		p.Cross(at, 7, 3, draw.AlarmGlyph)
		p.Take(paint.Around(at, 18, 18))
	}
}

// DrawArrow draws a way with an arrow at its end, which no label will cover.
func (t *Painter) DrawArrow(way route.Way, ink draw.Token) {
	p, length := t.Board.Pen, way.Length()
	neck, _ := way.At(max(0, length-arrowHead))
	tip := way[len(way)-1]
	p.List.Polyline(draw.Style{Stroke: draw.Solid(ink), Width: paint.StrokeLink}, way.UpTo(max(1, length-arrowHead/2))...)
	p.ArrowHead(tip, paint.Direction(neck, tip), arrowHead, ink)
	p.Take(paint.Around(paint.Midpoint(neck, tip), arrowHead-2, arrowHead-2))
	t.ways = append(t.ways, way)
	p.Avoid(way...)
}

// DrawMessages draws what the messages carry. One that stands still keeps clear of all words, and one that travels
// passes over them.
func (t *Painter) DrawMessages() {
	f, p := t.Frame, t.Board.Pen
	var labelled []*route.Trip
	for i := range t.Routes.Trips {
		trip := &t.Routes.Trips[i]
		switch {
		case trip.Faint && trip.Form != viewmodel.Answer:
			p.List.Circle(trip.At, 4, draw.Style{Fill: draw.Fade(ink(trip.Message), 0.5)})
		case trip.Faint, trip.Wordless && trip.Arrived:
		case trip.Wordless && f.Crowded:
			p.List.Circle(trip.At, dotRadius/2, draw.Style{Fill: draw.Solid(ink(trip.Message))})
		case trip.Wordless:
			t.drawDot(trip)
		default:
			labelled = append(labelled, trip)
		}
	}
	slices.SortStableFunc(labelled, func(a, b *route.Trip) int {
		return cmp.Or(t.layer(a.Message)-t.layer(b.Message), rank(a.Message, f.Selected)-rank(b.Message, f.Selected))
	})
	room := mostLabels
	for _, trip := range labelled {
		if room > 0 && t.drawPayload(trip) {
			room--
		} else if !trip.Arrived && (!f.Still(trip.Message) || p.Free(paint.Around(trip.At, 2, 2))) {
			t.drawDot(trip)
		}
	}
	t.labelCuts()
}

func (t *Painter) drawDot(trip *route.Trip) {
	style := draw.Style{Fill: draw.Solid(ink(trip.Message)), Stroke: draw.Solid(draw.Background), Width: paint.StrokeChip}
	t.Board.Pen.List.Circle(trip.At, dotRadius, style)
}

// layer gives the subjects the first choice of places, and has what travels pass over all that stands.
func (t *Painter) layer(m *viewmodel.Message) int {
	switch {
	case !t.Frame.Still(m):
		return 2
	case t.Frame.IsSubject(m.Send), t.Frame.SinglesOut(m.Send):
		return 0
	}
	return 1
}

// rank returns how early a message gets its label, 0 being first.
func rank(m *viewmodel.Message, selected trace.NodeID) int {
	switch {
	case m.Stale:
		return 0
	case selected != 0 && m.Form != viewmodel.Heartbeat && (m.Event.Node == selected || m.Event.Peer == selected):
		return 1
	case m.Form == viewmodel.Refusal || m.OfClient:
		return 2
	case m.Form == viewmodel.Heartbeat:
		return 4
	}
	return 3
}

// drawPayload draws what a message carries, and reports whether there was room.
func (t *Painter) drawPayload(trip *route.Trip) bool {
	f, p := t.Frame, t.Board.Pen
	carried := t.Payload(trip.Message)
	label := Label{Way: trip.Way, Size: carried.Size}
	slot, fills := t.Board.Place(carried.Slot)
	fills = fills && !t.coversState(paint.Around(slot, 1, 1))
	isReport := trip.Form == viewmodel.Report
	fills = fills && (isReport || !f.IsSubject(trip.Send)) // a subject stays in sight, but a report must be seen to land
	// A report is larger than its place, so one that the viewer looks at would hide what the memory has there.
	hidesMemory := isReport && (f.SinglesOut(trip.Send) || f.Unscripted())
	var box draw.Rect
	switch {
	case fills && trip.Arrived && !f.AtStop() && !hidesMemory: // it waits in its place to be read
		box = label.around(p, slot)
	case f.Still(trip.Message):
		var found bool
		box, found = t.Settle(label, trip.Done, t.Board.About(trip.Subject()))
		if !found {
			return false
		}
		p.Take(box)
	case (f.Lost(trip.Message) || trip.Blocked) && trip.Done > 0.5 && !f.IsSubject(trip.Send):
		trip.At = label.along(lostAt(trip))
		p.List.Circle(trip.At, 13, draw.Style{Fill: draw.Solid(draw.Background)})
		p.Cross(trip.At, 4+8*trip.Done, 3, draw.AlarmGlyph)
		p.Line(trip.At.X+16, trip.At.Y-paint.LineHeight/2, []paint.Word{paint.Say(draw.SansSemi, draw.AlarmGlyph, "lost")})
		return true
	case f.Lost(trip.Message) || trip.Blocked:
		box = label.around(p, label.along(lostAt(trip)))
	case fills && trip.Done > intoSlot:
		box = label.around(p, paint.Between(label.along(1), slot, (trip.Done-intoSlot)/(1-intoSlot)))
	case fills:
		box = label.around(p, label.along(trip.Done/intoSlot))
	default:
		box = label.around(p, label.along(trip.Done))
	}
	if t.coversState(box) && !t.Board.About(trip.Subject()) {
		return false
	}
	trip.At = paint.Centre(box)
	shape := carried.Draw(t.Board, box, ink(trip.Message))
	t.Board.DrewShape(trip.Subject(), shape) // the last one may still be landing when its stop is reached
	return true
}

func (t *Painter) coversState(box draw.Rect) bool {
	return slices.ContainsFunc(t.KeepClear, func(state draw.Rect) bool { return paint.Overlap(state, box) })
}

// lostAt returns how far a message has come that ends halfway, or at a cut.
func lostAt(trip *route.Trip) float32 {
	if trip.Blocked {
		return 2 * min(trip.Done, 0.5)
	}
	return min(trip.Done, 0.5)
}
