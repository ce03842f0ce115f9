package view

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// queued is an unread message in the pile beside its receiver.
type queued struct {
	send trace.EventID
	box  draw.Rect
}

// QueuedAt returns the unread message drawn nearest to a point, NoEvent if none is near.
func (m *Model) QueuedAt(layout Layout, at draw.Point) trace.EventID {
	m.Stage(&draw.List{}, layout) // a pile stands where the words leave room for it
	found, nearest := trace.NoEvent, float32(hitRadius)
	for _, q := range m.memory().pen.queued {
		if d := distance(midpoint(q.box.Min, q.box.Max), at); d < nearest {
			found, nearest = q.send, d
		}
	}
	return found
}

// LinkAt returns the ends of the link under a point, zeros for none. A link can be hit where its line or its fault is drawn.
func (m *Model) LinkAt(layout Layout, at draw.Point) (a, b trace.NodeID) {
	s, nearest := m.scene(layout), float32(14)
	for _, v := range s.moving {
		if v.form == broken && distance(v.at, at) < hitRadius {
			return v.event.Node, v.event.Peer
		}
	}
	if s.masters > ringMost || layout.row() {
		return 0, 0
	}
	for i, to := range layout.Places[:s.masters] {
		for _, from := range layout.Places[:i] {
			if d := (segment{from.At, to.At}).distance(at); d < nearest {
				a, b, nearest = from.Node, to.Node, d
			}
		}
	}
	return a, b
}

// MessageAt returns the message whose line in the lanes lies under a point, NoEvent for none.
func (m *Model) MessageAt(l *Lanes, area draw.Rect, z Zoom, at draw.Point) trace.EventID {
	f := laneFrame{Lanes: l, model: m, area: area, axis: l.Axis(area, z), left: area.Min.X + laneLeft, right: area.Max.X - margin,
		pen: &pen{l: &draw.List{}}}
	f.narrow, f.pitch = l.pitches(area)
	if Down(area) {
		f, at = l.lying(m, area, &draw.List{}), swapped(at)
	}
	found, nearest := trace.NoEvent, float32(5)
	f.pick = func(send trace.EventID, from, to draw.Point) {
		sent := l.trace.TimeOf(send)
		hidden := m.Ahead > 0 && sent >= m.Ahead || m.Asked && sent > m.At
		if d := (segment{from, to}).distance(at); d < nearest && !hidden {
			found, nearest = send, d
		}
	}
	f.messages()
	return found
}

func (s segment) distance(p draw.Point) float32 {
	d := direction(s.a, s.b)
	along := max(0, min((p.X-s.a.X)*d.X+(p.Y-s.a.Y)*d.Y, distance(s.a, s.b)))
	return distance(p, s.a.Add(d.X*along, d.Y*along))
}

func (s *scene) inspected(p *pen) {
	if s.model.Inspected == nil {
		return
	}
	for i := range s.moving {
		if v := &s.moving[i]; v.send == *s.model.Inspected && v.form != broken {
			p.l.Circle(v.at, hitRadius, draw.Style{Stroke: draw.Solid(draw.Text), Width: 2})
		}
	}
}
