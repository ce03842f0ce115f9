package kudu

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/layout"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

const clientRadius = 14

func (k *Picture) drawClient(c content.Client) {
	place, process := k.Layout.Client(c.ID), c.Process
	if k.Frame.Finding() {
		process = trace.Running
	}
	style, ink := nodeicon.BoxStyle(k.pen, process)
	radius := float32(clientRadius)
	if k.Layout.Writing {
		radius = place.Box.Dy() / 2
	}
	if !k.Layout.Writing && k.remembersNothing(c) {
		place = new(place.WithoutMemory())
	}
	k.pen.List.Rect(place.Box, radius, style)
	k.pen.Take(place.Box)
	k.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: c.ID}, k.Board.Outlined(place.Box, radius, style))
	k.writeClientName(c, place.Name, ink)
	if k.Layout.Writing {
		k.writeWorkload(c, place.Status)
		if k.Layout.View != query.TimelineView { // In the timeline view, the timeline shows the answers.
			k.drawAnswersAbove(c, place)
		}
		return
	}

	remembered := k.Board.Rounded(place.Box, radius)
	if !place.Memory.Empty() {
		chip := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Muted), Width: 1.25}
		widget.Memory(k.pen, place.Memory, chip, process == trace.Crashed)
		memory := &shelf{Picture: k, node: c.ID, kind: trace.Memory}
		memory.fill(paint.Inset(place.Memory, 4), func() { memory.addClient(c) })
		remembered = k.Board.Rounded(place.Memory, widget.MemoryRadius)
		k.Board.DrewShape(memory.subject(), remembered)
	}
	if o, found := k.outcomeOf(c, place.Outcome); found {
		k.drawOutcome(c, o, k.placeOutcome(c, place, o.pill))
	} else if !c.HasOutcome {
		k.Board.DrewShape(c.Answer(), remembered)
	}
}

// remembersNothing reports whether a client's memory would be an empty box, at which the stop does not point.
func (k *Picture) remembersNothing(c content.Client) bool {
	memory := &shelf{Picture: k, node: c.ID, kind: trace.Memory, width: k.Layout.Client(c.ID).Memory.Dx()}
	memory.addClient(c)
	isOfMemory := func(s query.Subject) bool {
		return s.Node == c.ID && (s.Kind == query.ShelfSubject || s.Kind == query.CellSubject)
	}
	return len(memory.top) == 0 && memory.placeholder == "" && !slices.ContainsFunc(k.Frame.Focus.Subjects, isOfMemory)
}

func (k *Picture) writeClientName(c content.Client, area draw.Rect, ink draw.Token) {
	style := draw.TextStyle{Font: draw.SansSemi, Size: paint.SizeBubble, Align: draw.Center, Color: draw.Solid(ink)}
	name, all := eventtext.Name(k.Frame.Trace(), c.ID), k.Layout.Crowd
	switch crowd := "1 of " + strconv.Itoa(all); {
	case all == 0:
		k.pen.Write(area, style, name)
	case area.Dy() < 2*paint.LineHeight:
		k.pen.Write(area, style, name+", "+crowd, name)
	default:
		middle := paint.Centre(area).Y
		k.pen.Write(draw.Box(area.Min.X, middle-paint.LineHeight, area.Dx(), paint.LineHeight), style, name)
		k.pen.Write(draw.Box(area.Min.X, middle, area.Dx(), paint.LineHeight), paint.Centred(paint.Small(draw.Muted)), crowd, "")
	}
}

// addClient adds the contents of a client's memory, normally the tablet locations that the client knows. If it knows
// none or has just got a wrong answer, addClient shows the last table change that a master confirmed to it, if any.
func (s *shelf) addClient(c content.Client) {
	s.placeholderInk = draw.Muted
	switch {
	case s.Frame.Finding() || c.Stranger():
		s.placeholder = "?"
	case c.Invoke == trace.NoEvent && c.HasWorkload():
		s.placeholder = eventtext.KeepsWorking
	case c.ShowsTold():
		s.addTold(c)
	case c.Locations != nil:
		s.addLocations(c.Locations)
	case s.Frame.Logged:
		s.placeholder = "?"
	}
}

const wasTold = "was told:"

// toldBy returns the heading of a remembered answer, such as "was told by M1:".
func toldBy(confirmed *viewmodel.Client) string {
	t := confirmed.Frame.Trace()
	if by := t.Events[confirmed.Return].Peer; by != 0 {
		return "was told by " + eventtext.Name(t, by) + ":"
	}
	return wasTold
}

func (s *shelf) addTold(c content.Client) {
	confirmed, heading, ink := c.Told, wasTold, draw.Text
	if c.Faded {
		ink = draw.Muted
	}
	if s.detail == inFull {
		heading = toldBy(confirmed)
	}
	says := paint.Quoted(eventtext.Says(confirmed))
	if c.Guesses() {
		heading, says = "only guesses:", paint.Quoted("It is mine.")
	}
	lines := paint.Wrap(paint.Strong(0), says, s.width)
	if len(lines) > 2 {
		lines = []string{paint.Quoted("OK")}
	}
	if len(lines) == 1 {
		s.add(widget.Item{Words: heading, Ink: draw.Muted, NewLine: true, Stretch: true})
	}
	for _, line := range lines {
		s.add(widget.Item{Words: line, Ink: ink, NewLine: true, Stretch: true})
	}
}

func (s *shelf) addLocations(all []content.Locations) {
	for _, l := range all {
		cell := s.cell(vocab.Locations.Key(l.Table))
		if l.Tablets == nil || s.detail >= namesOnly {
			s.add(widget.Item{Words: "where " + l.Table + " is", NewLine: true, Stretch: true}, cell)
			continue
		}
		for _, t := range l.Tablets {
			item := widget.Item{About: s.mark(t.TabletName), Words: t.Leader}
			if t.Leader == "" {
				item.Words, item.NewLine = "?", s.detail == inFull
			} else if s.detail == inFull {
				item.Words, item.NewLine = "ask "+t.Leader, true
			} else if s.detail == sharedLines {
				item.Words = "→ " + t.Leader
			}
			s.add(item, cell)
		}
	}
}

// drawReturnArrowheads adds a second arrowhead, at the client's end, to the arrow of each successful request to a
// tablet server. The result is written on that arrow, and would otherwise seem to travel to the server.
func (k *Picture) drawReturnArrowheads() {
	const length = 24
	for _, c := range k.World.Clients {
		if !c.HasOutcome || c.Return == trace.NoEvent {
			continue
		}
		if _, failed := eventtext.Outcome(k.Frame.Trace(), c.Invoke, c.Return); failed {
			continue
		}
		for _, trip := range k.Routes.Trips {
			toServer := trip.Event.Node == c.ID && k.Layout.Server(trip.Event.Peer) != nil
			if toServer && trip.Arrived && k.Frame.Features(trip.Send) {
				k.traffic.DrawArrow(trip.Way.UpTo(length).Reversed(), draw.Muted)
			}
		}
	}
}

// outcome is the label that says what a client waits for, or how its request ended.
type outcome struct {
	pill      widget.Pill
	line, ink draw.Token
}

// outcomeOf returns a client's outcome, in the first wording that fits into room. It reports false if none is shown.
func (k *Picture) outcomeOf(c content.Client, room draw.Rect) (outcome, bool) {
	if !c.HasOutcome {
		return outcome{}, false
	}
	waits := c.Return == trace.NoEvent
	speaks := func(m viewmodel.Message) bool {
		return (m.Event.Node == c.ID || m.Event.Peer == c.ID) && !m.Wordless && !m.Faint
	}
	// Hide "waiting" while a labelled message to or from the client is drawn, or it would seem to be that message's
	// label.
	isScripted := k.Frame.AtStop() || k.Frame.Playback != nil
	if waits && isScripted && slices.ContainsFunc(k.Frame.Messages, speaks) {
		return outcome{}, false
	}
	wordings, failed := eventtext.Outcome(k.Frame.Trace(), c.Invoke, c.Return)
	line, ink, sign := draw.Muted, draw.Text, ""
	switch {
	case waits:
		line, ink = draw.Hair, draw.Muted
	case c.Wrong():
		wordings = []string{"Wrong answer: " + paint.Quoted(wordings[0]), "Wrong answer"}
		fallthrough
	case failed:
		line, ink, sign = draw.Alarm, draw.AlarmGlyph, "✗ "
	}
	if c.Faded {
		line, ink = draw.Hair, draw.Muted
	}
	var pill widget.Pill
	for _, words := range wordings {
		pill = widget.NewPill(sign+words, room.Dx())
		if pill.Size.Y <= room.Dy()+2 {
			break
		}
	}
	return outcome{pill: pill, line: line, ink: ink}, true
}

// placeOutcome returns the box for the label that shows the state or result of a client's request. It is for layouts in
// which the client is drawn with its memory.
func (k *Picture) placeOutcome(c content.Client, place *layout.Client, pill widget.Pill) draw.Rect {
	room := place.Outcome
	box := draw.Box(room.Max.X-pill.Size.X, room.Min.Y, pill.Size.X, pill.Size.Y)
	if room.Min.Y > place.Box.Max.Y {
		box = draw.Box(paint.Round(paint.Centre(room).X-pill.Size.X/2), room.Min.Y, pill.Size.X, pill.Size.Y)
	} else if c.AskedServer() { // Put the outcome on the path to the servers, away from the path to the masters.
		top := max(room.Min.Y, room.Max.Y+3-pill.Size.Y)
		if !k.Layout.Upright && len(k.Layout.Clients) == 1 {
			top = room.Max.Y + 6
		}
		box = draw.Box(box.Min.X, top, pill.Size.X, pill.Size.Y)
	}
	return paint.Around(paint.Centre(box).Add(0, min(0, k.pen.Area.Max.Y-box.Max.Y)), box.Dx(), box.Dy())
}

func (k *Picture) drawOutcome(c content.Client, o outcome, box draw.Rect) {
	o.pill.Draw(k.pen, box, o.line, o.ink)
	k.pen.Take(box)
	if c.Return != trace.NoEvent {
		k.Board.DrewShape(c.Answer(), pillShape(k.Board, box, o.line))
	}
}

// pillShape returns the shape that is outlined when a stop points at the label of a client's result. The outline of a
// failed result keeps the alarm colour.
func pillShape(b *canvas.Board, box draw.Rect, line draw.Token) canvas.Shape {
	return canvas.Shape{Box: box, Outline: func(bold draw.Style) {
		if line == draw.Alarm {
			bold.Stroke = draw.Solid(line)
		}
		b.Pen.List.Rect(box, widget.PillRadius, bold)
	}}
}
