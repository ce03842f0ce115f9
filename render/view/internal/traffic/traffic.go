// Package traffic paints the messages and the faulty links between nodes, in any arrangement.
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
	// mostLabels limits the labelled messages in a frame, because more would hide the nodes.
	mostLabels = 12
	// intoSlot is the fraction of a message's travel time after which its label leaves the path. The label then moves
	// to its slot: the place in the receiver's log or memory that the message will fill.
	intoSlot  = 0.72
	dotRadius = 6
	arrowHead = 10
)

// Painter paints the messages and faulty links of one frame.
type Painter struct {
	// Writers are the paths of the arrows from a client that keeps writing to the servers that get its writes. If there
	// are any, the label of a faulty link names the link's nodes and avoids these paths.
	Writers []route.Way

	Frame  *viewmodel.Frame
	Board  *canvas.Board
	Routes *route.Routes
	// Payload returns the label of a message.
	Payload func(*viewmodel.Message) payload.Payload

	// KeepClear has the boxes that labels must not cover, because they show state that a message is about to change.
	KeepClear []draw.Rect

	ways []route.Way // ways has the paths drawn so far in this frame.
}

func ink(m *viewmodel.Message) draw.Token {
	if m.Form == viewmodel.Refusal || m.Failed {
		return draw.Alarm
	}
	return draw.Muted
}

// DrawWays draws the path of each message as an arrow. Call it before drawing the nodes, so that the nodes are on top.
func (t *Painter) DrawWays() {
	f, p := t.Frame, t.Board.Pen
	drawn := make([]bool, t.Routes.Count())
	for i := range t.Routes.Trips {
		trip := &t.Routes.Trips[i]
		minor := trip.Wordless && f.AllMessages && !f.Features(trip.Send)
		onlyDot := trip.Faint || trip.Shortcut || minor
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

// DrawArrow draws a path with an arrowhead at its end, and reserves the arrowhead's space.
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

// DrawMessages draws each message as a label or a dot. A stationary label avoids other text, while a moving label
// passes over it.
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

// layer returns a message's position in the drawing order. Messages at rest that the stop points at, or that the viewer
// has picked, come first, so that they get the best positions. Moving messages come last, on top of the others.
func (t *Painter) layer(m *viewmodel.Message) int {
	switch {
	case !t.Frame.Still(m):
		return 2
	case t.Frame.IsSubject(m.Send), t.Frame.SinglesOut(m.Send):
		return 0
	}
	return 1
}

// rank returns a message's priority for getting a label. Rank 0 is the highest priority.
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

// drawPayload draws the label of a message, and reports whether there was space for it.
func (t *Painter) drawPayload(trip *route.Trip) bool {
	f, p := t.Frame, t.Board.Pen
	carried := t.Payload(trip.Message)
	label := Label{Way: trip.Way, Size: carried.Size}
	slot, fills := t.Board.Place(carried.Slot)
	// In a step, the value travels on by itself once the message is read.
	fills = fills && f.Playback == nil && !t.coversState(paint.Around(slot, 1, 1))
	isReport := trip.Form == viewmodel.Report
	// A label normally moves into its slot, the place in the receiver's state that the message fills. If the stop
	// points at the message, the label stays on its path to remain visible. A tablet report moves in even then, because
	// the viewer must see it enter the master's memory.
	fills = fills && (isReport || !f.IsSubject(trip.Send))
	// A tablet report's label is larger than its place in the master's memory, so it would hide other contents if it
	// rested there.
	hidesMemory := isReport && (f.SinglesOut(trip.Send) || f.Unscripted())
	var box draw.Rect
	switch {
	case fills && trip.Arrived && !f.AtStop() && !hidesMemory:
		// The message has arrived, and waits in its slot to be read.
		box = label.around(p, slot)
	case f.Still(trip.Message):
		var found bool
		box, found = t.Settle(label, trip.Done, t.Board.About(trip.Subject()))
		if !found {
			return false
		}
		p.Take(box)
	case f.Playback != nil && t.endsAtCrashedNode(trip):
		// Lost halfway, it would suggest a fault of the network.
		box = label.around(p, label.along(trip.Done))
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
	// Record where the label is even while it moves, so that it can be highlighted. A message may still be moving when
	// playback reaches the stop that points at it.
	t.Board.DrewShape(trip.Subject(), shape)
	if trip.Count > 0 {
		t.drawCount(box, trip.Count)
	}
	return true
}

// drawCount writes below a message's label how often the message has been sent.
func (t *Painter) drawCount(label draw.Rect, count int) {
	p, style, words := t.Board.Pen, paint.Centred(paint.Strong(draw.Background)), "sent "+trace.Counted(count, "time")
	at := draw.Point{X: paint.Centre(label).X, Y: label.Max.Y + paint.LineHeight/2}
	box := Label{Size: draw.Point{X: paint.Measure(style, words) + 12, Y: paint.LineHeight}}.around(p, at)
	p.List.Rect(box, 5, draw.Style{Fill: draw.Solid(draw.Text)})
	p.Write(box, style, words)
}

func (t *Painter) endsAtCrashedNode(trip *route.Trip) bool {
	receiver := t.Frame.Node(trip.Event.Peer)
	return receiver != nil && receiver.Process == trace.Crashed && !trip.Blocked
}

func (t *Painter) coversState(box draw.Rect) bool {
	return slices.ContainsFunc(t.KeepClear, func(state draw.Rect) bool { return paint.Overlap(state, box) })
}

// lostAt returns the fraction of its path that an undelivered message has travelled. A lost message stops halfway. A
// blocked message travels its whole path, which ends at the cut.
func lostAt(trip *route.Trip) float32 {
	if trip.Blocked {
		return 2 * min(trip.Done, 0.5)
	}
	return min(trip.Done, 0.5)
}
