// Package traffic paints the messages and the faulty links between nodes, in any arrangement.
package traffic

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/canvas"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures/shared/payload"
	"tabletop/render/view/internal/text/eventtext"
)

const (
	// mostLabels limits the labelled messages in a frame, because more would hide the nodes.
	mostLabels = 12
	// intoSlot is the fraction of a message's travel time after which its label leaves the path. The label then moves
	// to its slot: the place in the receiver's log or memory that the message will fill.
	intoSlot = 0.72
)

// Painter paints the messages and faulty links of one frame. Call PlanArrows once the nodes are drawn, and DrawMessages
// last.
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

	ways   []route.Way // ways has the paths of this frame's arrows.
	arrows []arrow
	moving []draw.Rect // moving has the boxes of the labels that travel.
	racers []racer
	layer  part.Layer // layer is where the arrows go: above the nodes, and below all later words.
}

// tone returns the colour of a message. A label that carries data may have that data's colour instead.
func tone(m *viewmodel.Message) part.Tone {
	switch {
	case m.Form == viewmodel.Refusal || m.Failed:
		return part.Alarm
	case m.Faint:
		return part.Quiet
	case m.Form == viewmodel.Report:
		return part.Soft
	}
	return part.Accent
}

// DrawMessages draws each message as a label or a dot on its arrow. A stationary label avoids other text, while a moving
// label passes over it.
func (t *Painter) DrawMessages() {
	f, p := t.Frame, t.Board.Pen
	belowLabels := p.Layer()
	t.drawRacers()
	var labelled []*route.Trip
	for i := range t.Routes.Trips {
		trip := &t.Routes.Trips[i]
		switch {
		case trip.Faint && trip.Form != viewmodel.Answer && trip.Line == nil:
			p.Dot(trip.At, tone(trip.Message), true)
		case trip.Faint, trip.Wordless && trip.Arrived:
		case trip.Wordless:
			p.Dot(trip.At, tone(trip.Message), f.Crowded)
			if f.Playback != nil && f.IsSubject(trip.Send) {
				t.Board.Drew(trip.Subject(), part.Shape{Box: draw.Ring(trip.At, 6), Tone: tone(trip.Message), Loud: true})
			}
		default:
			labelled = append(labelled, trip)
		}
	}
	sorting.SortStableFunc(labelled, func(a, b *route.Trip) int {
		return cmp.Or(
			t.layerOf(a.Message)-t.layerOf(b.Message),
			rank(a.Message, f.Selected)-rank(b.Message, f.Selected),
			cmp.Compare(a.Way.Length(), b.Way.Length()), // A short path has fewer places for a label.
		)
	})
	room, numbers := mostLabels, t.numbers(labelled)
	for _, trip := range labelled {
		if room > 0 && t.drawLabel(trip, numbers[trip]) {
			room--
		} else if !trip.Arrived && (!f.Still(trip.Message) || p.Free(paint.Around(trip.At, 2, 2))) {
			p.Dot(trip.At, tone(trip.Message), false)
		}
	}
	top := p.Layer()
	p.Into(t.layer, t.drawArrows)
	t.Board.BelowLabels = belowLabels + p.Layer() - top
	t.labelCuts()
}

// layerOf returns a message's position in the drawing order. Messages at rest that the stop points at, or that the viewer
// has picked, come first, so that they get the best positions. Moving messages come last, on top of the others.
func (t *Painter) layerOf(m *viewmodel.Message) int {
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

func (t *Painter) payload(trip *route.Trip) payload.Payload {
	const widest, share = 170, 0.26
	if trip.Line == nil {
		return t.Payload(trip.Message)
	}
	room := min(widest, share*t.Board.Pen.Area.Dx())
	return payload.Payload{Message: part.Message{Lines: part.Words(eventtext.Line(t.Frame.Logs.Chronicle, trip.Line), room)}}
}

// drawLabel draws the label of a message, and reports whether there was space for it.
func (t *Painter) drawLabel(trip *route.Trip, number int) bool {
	f, p := t.Frame, t.Board.Pen
	carried := t.payload(trip)
	if tone(trip.Message) == part.Alarm || carried.Tone == part.Plain {
		carried.Tone = tone(trip.Message)
	}
	carried.Number, carried.Travels = number, t.travels(trip)
	if trip.Count > 0 {
		carried.Note = "sent " + trace.Counted(trip.Count, "time")
	}
	// A lost message that comes from a log line keeps its label. drawArrows marks where it was lost.
	isLost := trip.Line == nil && (f.Lost(trip.Message) || trip.Blocked)
	endsAtNode := f.Playback != nil && t.endsAtCrashedNode(trip) // Lost halfway, it would suggest a fault of the network.
	isPastHalfway := !f.Still(trip.Message) && trip.Done > 0.5
	if isLost && !endsAtNode && isPastHalfway && !f.IsSubject(trip.Send) {
		trip.At = Label{Way: trip.Way, Size: carried.Size()}.along(lostAt(trip))
		p.Badge(part.Cross, trip.At, 5+5*trip.Done, part.Alarm)
		fate := "lost"
		if f.IsLate(trip.Message) {
			fate = "late"
		}
		p.Write(draw.Box(trip.At.X+14, trip.At.Y-part.LineHeight/2, 40, part.LineHeight), part.Strong(part.Alarm), fate)
		return true
	}
	box, found := t.place(trip, carried, isLost && !endsAtNode)
	if !found && carried.Narrow != nil {
		carried.Lines = carried.Narrow
		box, found = t.place(trip, carried, isLost && !endsAtNode)
	}
	if !found || t.coversState(box) && !t.Board.About(trip.Subject()) {
		return false
	}
	// A lesson's step is paced so that each label can be read. A live run may send many messages at once.
	if f.Unscripted() && !f.Still(trip.Message) {
		if slices.ContainsFunc(t.moving, func(other draw.Rect) bool { return paint.Overlap(other, box) }) {
			return false
		}
		t.moving = append(t.moving, box)
	}
	shape := p.Message(box, carried.Message)
	trip.At = paint.Centre(shape.Box)
	t.follow(trip, shape.Box, carried.Tone)
	// Record where the label is even while it moves, so that it can be highlighted. A message may still be moving when
	// playback reaches the stop that points at it.
	t.Board.Drew(trip.Subject(), shape)
	if trip.Line != nil {
		t.Board.Refer(shape, eventtext.Line(f.Logs.Chronicle, trip.Line))
	}
	return true
}

// travels reports whether a message has yet to be read.
func (t *Painter) travels(trip *route.Trip) bool {
	isInFlight := func(f trace.Flight) bool { return f.Send == trip.Send }
	return !t.Frame.Still(trip.Message) || slices.ContainsFunc(t.Frame.State.Flights(), isInFlight)
}

// place returns the box of a message's label. It reports false if a label at rest finds no room.
func (t *Painter) place(trip *route.Trip, carried payload.Payload, endsShort bool) (draw.Rect, bool) {
	f, p := t.Frame, t.Board.Pen
	label := Label{Way: trip.Way, Size: carried.Size()}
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
	switch {
	case fills && trip.Arrived && !f.AtStop() && !hidesMemory:
		// The message has arrived, and waits in its slot to be read.
		return label.around(p, slot), true
	case f.Still(trip.Message), f.Followed != nil && f.Playback == nil && !f.AllMessages:
		box, found := t.Settle(label, t.restsAt(trip), t.Board.About(trip.Subject()))
		if !found && trip.Line != nil && trip.Way.Length() > label.Size.X {
			box, found = t.overCards(label, t.restsAt(trip))
		}
		p.Take(box)
		return box, found
	case trip.CutAt > 0:
		return t.Moving(label, trip.Done*trip.CutAt), true
	case endsShort:
		return t.Moving(label, lostAt(trip)), true
	case fills && trip.Done > intoSlot:
		return label.around(p, paint.Between(label.along(1), slot, (trip.Done-intoSlot)/(1-intoSlot))), true
	case fills:
		return t.Moving(label, trip.Done/intoSlot), true
	}
	return t.Moving(label, trip.Done), true
}

// restsAt returns the part of its path at which a label at rest would best stand. At a stop it keeps away from both ends,
// so that the arrow can be seen on either side of it.
func (t *Painter) restsAt(trip *route.Trip) float32 {
	const fromEnds = 0.35
	if trip.CutAt > 0 {
		return trip.CutAt
	}
	if trip.Line != nil {
		return 0.5
	}
	if t.Frame.AtStop() {
		return fromEnds + (1-2*fromEnds)*trip.Done
	}
	return trip.Done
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
