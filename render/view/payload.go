package view

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/plan"
	"tabletop/render/view/internal/subject"
)

const (
	mostPayloads = 12   // more would hide the nodes
	mostTracked  = 24   // of more, each is only a dot
	intoSlot     = 0.72 // of a message's time, after which it moves from its receiver into its place
)

// line returns the colour of a message.
func (v *moving) line() draw.Token {
	if v.form == refusal || v.failed {
		return draw.Alarm
	}
	return draw.Muted
}

func (v *moving) subject() query.Subject {
	return query.Subject{Kind: query.MessageSubject, Node: v.event.Node, Event: v.send}
}

// tracks draws the ways of the messages, each with an arrow at its end.
func (s *scene) tracks(p *paint.Pen) {
	drawn := make([]bool, len(s.ways))
	for i := range s.moving {
		v, first := &s.moving[i], len(p.List.Ops)
		if v.form == broken && s.layout.plan.Kind != plan.Bare && s.layout.plan.Kind != plan.Rows { // these have their links drawn anyway
			p.List.Polyline(paint.Link(), v.way...)
		}
		onlyDot := v.faint || v.inColumn || v.wordless && s.allMessages() && !s.features(v.send)
		if onlyDot || v.form == broken || drawn[v.route] && !s.model.isSubject(v.send) {
			continue
		}
		drawn[v.route] = true
		p.List.Polyline(draw.Style{Stroke: draw.Solid(v.line()), Width: paint.StrokeLink}, v.way...)
		switch tip, d := v.way.at(v.way.length()); {
		case s.still(v) && s.lost(v) && !v.blocked:
			at, _ := v.way.at(max(0, v.way.length()-20))
			p.List.Circle(at, 11, draw.Style{Fill: draw.Solid(draw.Background)})
			p.Cross(at, 7, 3, draw.AlarmGlyph)
			p.Take(draw.Box(at.X-9, at.Y-9, 18, 18))
		default:
			p.List.Polygon(draw.Style{Fill: draw.Solid(v.line())}, paint.Turned(tip, d, []draw.Point{{}, {X: -10, Y: -5}, {X: -10, Y: 5}})...)
		}
		for op := first; op < len(p.List.Ops) && s.model.isSubject(v.send); op++ {
			s.subjectWays = append(s.subjectWays, op)
		}
	}
}

// payloads draws the messages. One that stands still keeps clear of all words; one that travels passes over them. The subjects come
// first, and at their stop the other messages recede.
func (s *scene) payloads(p *paint.Pen, panels *panel.Panels) {
	for i := range s.moving {
		v := &s.moving[i]
		if v.wordless && !v.faint {
			s.drawWordless(p, v)
			continue
		}
		v.rank = v.rankFor(s.model.Selected)
		s.order = append(s.order, v)
	}
	layer := func(v *moving) int {
		switch {
		case !s.still(v):
			return 3
		case v.form == broken:
			return 2
		case s.model.isSubject(v.send), s.singlesOut(v.send):
			return 0
		}
		return 1
	}
	slices.SortStableFunc(s.order, func(a, b *moving) int { return cmp.Or(layer(a)-layer(b), a.rank-b.rank) })
	room, recede := mostPayloads, s.onlySubjects()
	for _, v := range s.order {
		first := len(p.List.Ops)
		switch {
		case v.form == broken:
			v.labelLink(p)
			continue
		case v.faint:
			if v.form != answer && !recede {
				p.List.Circle(v.at, 4, draw.Style{Fill: draw.Fade(v.line(), 0.5)})
			}
		case room > 0 && s.carry(p, v, panels):
			room--
		case !v.held && !recede && (!s.still(v) || p.Free(paint.Around(v.at, 2, 2))):
			p.List.Circle(v.at, heartbeatSmall, draw.Style{Fill: draw.Solid(v.line()), Stroke: draw.Solid(draw.Background), Width: 2})
		}
		for i := first; i < len(p.List.Ops) && recede && !s.features(v.send) && !s.singlesOut(v.send); i++ {
			paint.Fade(&p.List.Ops[i], 0.6)
		}
	}
}

// lost reports whether a message will not arrive.
func (s *scene) lost(v *moving) bool {
	end := s.trace.Arrival(v.send)
	return end != trace.NoEvent && s.trace.Events[end].Kind == trace.Drop
}

// still reports whether a message does not move. A player comes to rest at an event, or where the lanes were clicked.
func (s *scene) still(v *moving) bool {
	m := s.model
	atRest := len(m.Flights) == 0 && (s.allMessages() || m.At == s.trace.TimeOf(m.Cursor.Event()))
	return v.form == broken || v.held || v.done == 0 || atRest
}

// carry draws a message with its payload, and reports whether there was room.
func (s *scene) carry(p *paint.Pen, v *moving, panels *panel.Panels) bool {
	c := payload.Of(panels, v.send)
	if s.isBrief() {
		c = c.Reworded(func(own string) string { return s.briefWords(v.send, own) })
	}
	size, total := c.Size(), v.way.length()
	boxAt := func(at draw.Point) draw.Rect {
		return draw.Box(p.Within(at.X-size.X/2, size.X), paint.Round(at.Y-size.Y/2), size.X, size.Y)
	}
	along := func(part float32) draw.Point {
		_, d := v.way.at(total * part)
		clear := min(total/2, 12+min(size.X/2/max(paint.Abs(d.X), 0.01), size.Y/2/max(paint.Abs(d.Y), 0.01)))
		at, _ := v.way.at(clear + (total-2*clear)*part)
		return at
	}
	slot, fills := panels.Place(c.Slot)
	fills = fills && (v.form == sheet || !s.model.isSubject(v.send)) // a subject stays in sight, but a report must be seen to land
	// A report is larger than its place, so one that the viewer looks at would hide what the memory has there.
	hidesMemory := v.form == sheet && s.singlesOut(v.send)
	switch at := along(v.done); {
	case fills && v.held && !s.atStop() && !hidesMemory: // it waits in its place to be read
		v.at = slot
	case s.still(v):
		box, room := s.settle(p, panels, v, func(shift float32) draw.Rect {
			return boxAt(along(max(0, min(v.done+shift, 1))))
		})
		if room {
			v.at = paint.Centre(box)
			c.Draw(p, box, v.line())
			p.Take(box)
			panels.Drew(v.subject(), box)
		}
		return room
	case s.lost(v) || v.blocked:
		if v.at = along(min(v.done, 0.5) * map[bool]float32{true: 2, false: 1}[v.blocked]); v.done > 0.5 && !s.model.isSubject(v.send) {
			p.List.Circle(v.at, 13, draw.Style{Fill: draw.Solid(draw.Background)})
			p.Cross(v.at, 4+8*v.done, 3, draw.AlarmGlyph)
			p.Line(v.at.X+16, v.at.Y-paint.LineHeight/2, []paint.Word{paint.Say(draw.SansSemi, draw.AlarmGlyph, "lost")})
			return true
		}
	case fills && v.done > intoSlot:
		v.at = paint.Between(along(1), slot, (v.done-intoSlot)/(1-intoSlot))
	case fills:
		v.at = along(v.done / intoSlot)
	default:
		v.at = at
	}
	c.Draw(p, boxAt(v.at), v.line())
	panels.Drew(v.subject(), boxAt(v.at)) // the last one may still be landing when its stop is reached
	return true
}

// settle returns the free place that is nearest to where a message is. A subject always gets one.
func (s *scene) settle(p *paint.Pen, panels *panel.Panels, v *moving, boxAt func(shift float32) draw.Rect) (draw.Rect, bool) {
	for _, aside := range []draw.Point{{}, {Y: -16}, {Y: 16}, {X: -40}, {X: 40}, {Y: -30}, {Y: 30}} {
		for _, shift := range []float32{0, 0.15, -0.15, 0.3, -0.3, 0.5, -0.5, 0.75, -0.75, 1, -1} {
			box := boxAt(shift)
			if box = (draw.Rect{Min: box.Min.Add(aside.X, aside.Y), Max: box.Max.Add(aside.X, aside.Y)}); p.Free(paint.Inset(box, -1)) {
				return box, true
			}
		}
	}
	if box := boxAt(0); panels.About(v.subject()) {
		at := paint.Centre(box)
		return subject.Beside(p, draw.Rect{Min: at, Max: at}, draw.Point{X: box.Dx(), Y: box.Dy()}), true
	}
	return draw.Rect{}, false
}

// rankFor returns how early a message is named, 0 being first, when a node is selected.
func (v *moving) rankFor(selected trace.NodeID) int {
	switch {
	case v.stale:
		return 0
	case selected != 0 && v.form != dot && (v.event.Node == selected || v.event.Peer == selected):
		return 1
	case v.form == refusal || v.lane:
		return 2
	case v.form == dot:
		return 4
	}
	return 3
}
