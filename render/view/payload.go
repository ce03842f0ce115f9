package view

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/panel"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/plan"
)

const (
	mostPayloads = 12   // more would hide the nodes
	outOfSlot    = 0.36 // of a message's time, in which it moves from its place in its sender onto its way
	intoSlot     = 0.72 // of a message's time, after which it moves from its receiver into its place
)

// line returns the colour of a message in the Learn picture, where a ballot has none.
func (v *moving) line() draw.Token {
	switch {
	case v.form == refusal:
		return draw.Alarm
	case v.event.Term == 0 || v.event.Group == 0 || v.colorless:
		return draw.Muted
	}
	return draw.Term(v.event.Term)
}

// tracks draws the ways of the messages, each with an arrow at its end.
func (s *scene) tracks(p *paint.Pen) {
	drawn := make([]bool, len(s.ways))
	for i := range s.moving {
		v := &s.moving[i]
		if v.faint && v.left == 0 || drawn[v.route] || v.form == broken && s.layout.plan.Kind == plan.Bare && s.masters <= 3 {
			continue
		}
		drawn[v.route] = true
		style := draw.Style{Stroke: draw.Fade(v.line(), 0.55), Width: paint.StrokeChip}
		if v.left > 0 {
			if style.Dash = paint.Dashed; v.form != broken && !s.lost(v) {
				p.Marks.Add(legend.Arrived)
			}
		}
		p.List.Polyline(style, v.way...)
		switch tip, d := v.way.at(v.way.length()); {
		case v.form == broken:
		case s.still(v) && s.model.State().Logged() && s.lost(v): // logs have no faulty link whose mark would tell
			at, _ := v.way.at(max(0, v.way.length()-20))
			p.List.Circle(at, 11, draw.Style{Fill: draw.Solid(draw.Background)})
			p.Cross(at, 7, 3, draw.AlarmGlyph)
			p.Take(draw.Box(at.X-9, at.Y-9, 18, 18))
		default:
			p.List.Polygon(draw.Style{Fill: draw.Solid(v.line())}, paint.Turned(tip, d, []draw.Point{{}, {X: -10, Y: -5}, {X: -10, Y: 5}})...)
		}
	}
}

// lost reports whether a message will not arrive.
func (s *scene) lost(v *moving) bool {
	end := s.trace.Arrival(v.send)
	return end != trace.NoEvent && s.trace.Events[end].Kind == trace.Drop
}

// payloads draws the messages. One that stands still keeps clear of all words; one that travels passes over them.
func (s *scene) payloads(p *paint.Pen, panels *panel.Panels) {
	order := make([]*moving, len(s.moving))
	for i := range s.moving {
		order[i] = &s.moving[i]
		order[i].rank = order[i].rankFor(s.model.Selected)
	}
	layer := func(v *moving) int {
		switch {
		case v.form == broken:
			return 1
		case s.still(v):
			return 0
		}
		return 2
	}
	slices.SortStableFunc(order, func(a, b *moving) int { return cmp.Or(layer(a)-layer(b), a.rank-b.rank) })
	room := mostPayloads
	for _, v := range order {
		switch {
		case v.form == broken:
			v.markLink(p)
		case v.faint && v.left > 0:
		case v.faint:
			if v.form != answer {
				p.List.Circle(v.at, 4, draw.Style{Fill: draw.Fade(v.line(), 0.5)})
			}
		case room > 0 && s.carry(p, v, panels):
			room--
		case v.left == 0:
			p.List.Circle(v.at, heartbeatSmall, draw.Style{Fill: draw.Solid(v.line()), Stroke: draw.Solid(draw.Background), Width: 2})
		}
	}
}

// still reports whether a message does not move. A player comes to rest at an event.
func (s *scene) still(v *moving) bool {
	m := s.model
	return v.left > 0 || v.held || v.done == 0 || len(m.Flights) == 0 && m.At == s.trace.TimeOf(m.Cursor.Event())
}

// markLink marks a faulty link where nothing else stands.
func (v *moving) markLink(p *paint.Pen) {
	const half = 11
	fault, _, _ := strings.Cut(v.text, " ")
	if fault == drops { // the cross alone would say that nothing gets through
		fault += " some"
	}
	for _, part := range []float32{0.5, 0.35, 0.65, 0.2, 0.8, 0.1, 0.9} {
		v.at, _ = v.way.at(part * v.way.length())
		box := draw.Box(v.at.X-half, v.at.Y-half, 2*half, 2*half)
		if !p.Free(box) {
			continue
		}
		if fault == delays { // a cross would say that nothing gets through
			line := draw.Style{Stroke: draw.Solid(draw.Text), Width: 2, Round: true}
			p.List.Circle(v.at, half-2, draw.Style{Fill: draw.Solid(draw.Background), Stroke: line.Stroke, Width: 2})
			p.List.Polyline(line, v.at.Add(0, -5), v.at, v.at.Add(4, 2))
		} else {
			v.gap(p)
		}
		p.Take(box)
		v.placeLabel(p, label{text: fault})
		return
	}
}

// carry draws a message with its payload, and reports whether there was room.
func (s *scene) carry(p *paint.Pen, v *moving, panels *panel.Panels) bool {
	c := payload.Of(panels, v.send).Within(s.layout.card.X) // the reports of all servers are to stand side by side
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
	source, leaves := panels.Place(c.Source)
	switch at := along(v.done); {
	case s.still(v):
		return s.settle(p, v, c, func(shift float32) draw.Rect { return boxAt(along(max(0, min(v.done+shift, 1)))) })
	case s.lost(v):
		if v.at = along(min(v.done, 0.5)); v.done > 0.5 {
			p.List.Circle(v.at, 13, draw.Style{Fill: draw.Solid(draw.Background)})
			p.Cross(v.at, 4+8*v.done, 3, draw.AlarmGlyph)
			p.Line(v.at.X+16, v.at.Y-paint.LineHeight/2, []paint.Word{paint.Say(draw.SansSemi, draw.AlarmGlyph, "lost")})
			return true
		}
	case s.besideCard(v) && size.X > total: // it would cover both ends
		return false
	case fills && leaves && v.done < outOfSlot:
		v.at = paint.Between(source, along(outOfSlot/intoSlot), v.done/outOfSlot)
	case fills && v.done > intoSlot:
		v.at = paint.Between(along(1), slot, (v.done-intoSlot)/(1-intoSlot))
	case fills:
		v.at = along(v.done / intoSlot)
	default:
		v.at = at
	}
	c.Draw(p, boxAt(v.at), v.line())
	return true
}

// besideCard reports whether a message goes between a master that is opened and another.
func (s *scene) besideCard(v *moving) bool {
	layout, e := s.layout.plan, &v.event
	return layout.Kind == plan.Opened && (e.Node == layout.Open || e.Peer == layout.Open) &&
		slices.Contains(layout.Members, e.Node) && slices.Contains(layout.Members, e.Peer)
}

// settle draws a message at the free place that is nearest to where it is.
func (s *scene) settle(p *paint.Pen, v *moving, c payload.Payload, boxAt func(shift float32) draw.Rect) bool {
	for _, aside := range []draw.Point{{}, {Y: -16}, {Y: 16}, {X: -40}, {X: 40}, {Y: -30}, {Y: 30}} {
		for _, shift := range []float32{0, 0.15, -0.15, 0.3, -0.3, 0.5, -0.5, 0.75, -0.75} {
			box := boxAt(shift)
			if box = (draw.Rect{Min: box.Min.Add(aside.X, aside.Y), Max: box.Max.Add(aside.X, aside.Y)}); p.Free(paint.Inset(box, -1)) {
				v.at = paint.Centre(box)
				c.Draw(p, box, v.line())
				p.Take(box)
				return true
			}
		}
	}
	return false
}
