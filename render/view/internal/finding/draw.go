package finding

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/subject"
)

// Draw draws the nodes, and what was found at and between them.
func (p *Picture) Draw(pen *paint.Pen, t *trace.Trace, found []query.Subject) {
	first := len(pen.List.Ops)
	pen.Reset(pen.List, p.size)
	flows := slices.DeleteFunc(slices.Clone(found), func(s query.Subject) bool { return s.Kind != query.FlowSubject })
	if len(flows) == 0 && p.plan == nil {
		p.links(pen)
	}
	for _, flow := range flows {
		p.arrow(pen, flow)
	}
	for _, s := range p.Spots {
		s.draw(pen, t.Node(s.Node).Name)
	}
	for _, flow := range flows {
		p.label(pen, flow)
	}
	for _, s := range found {
		if s.Kind == query.NodeSubject && s.Words != "" {
			subject.Callout(pen, p.spot(s.Node).Box, p.roomForWords(s.Node), s.Words)
		}
	}
	pen.List.Scale(first, p.Scale)
}

// roomForWords keeps a node's words out of the narrow triangle, where they would seem to be about a link.
func (p *Picture) roomForWords(n trace.NodeID) draw.Rect {
	room := draw.Rect{Max: p.size}
	if s := p.spot(n); p.upright && s.Round() && s.At.Y == p.Spots[0].At.Y {
		room.Min.Y = s.At.Y + Radius
	}
	return room
}

func (p *Picture) links(pen *paint.Pen) {
	for i, a := range p.Spots {
		for _, b := range p.Spots[:i] {
			if a.Round() && b.Round() {
				pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: paint.StrokeLink}, a.At, b.At)
				pen.Lines = append(pen.Lines, paint.Segment{From: a.At, To: b.At})
			}
		}
	}
}

func (s Spot) draw(pen *paint.Pen, name string) {
	style := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	text := paint.Centred(paint.Strong(draw.Text))
	switch {
	case s.Round():
		style.Fill = draw.Solid(draw.Raise)
		text.Size = 20
		pen.List.Circle(s.At, s.Box.Dx()/2, style)
	case s.Kind == trace.Client:
		name = paint.ClientName(name)
		pen.List.Rect(s.Box, s.Box.Dy()/2, style)
	default:
		style.Fill = draw.Solid(draw.Rule) // closed: a light row would be a server without replicas
		pen.List.Rect(s.Box, 6, style)
	}
	pen.Write(s.Box, text, name)
	pen.Take(s.Box)
}

// way returns the line of a flow, from the edge of one node to that of the other.
func (p *Picture) way(flow query.Subject) []draw.Point {
	if p.plan != nil && p.plan.Spot(flow.Node) != nil && p.plan.Spot(flow.Peer) != nil {
		return p.plan.Way(flow.Node, flow.Peer)
	}
	sender, receiver := p.spot(flow.Node), p.spot(flow.Peer)
	return []draw.Point{sender.edge(receiver.At), receiver.edge(sender.At)}
}

func (s Spot) edge(towards draw.Point) draw.Point {
	const gap = 4
	d, reach := paint.Direction(s.At, towards), float32(Radius)
	if !s.Round() {
		reach = 1 / max(paint.Abs(d.X)/(BoxWidth/2), paint.Abs(d.Y)/(BoxHeight/2))
	}
	return s.At.Add(d.X*(reach+gap), d.Y*(reach+gap))
}

// arrow tells the fates apart by shape as well as by colour: a head, a cross, or a dotted line without an end.
func (p *Picture) arrow(pen *paint.Pen, flow query.Subject) {
	const head = 10
	way := p.way(flow)
	from, to := way[len(way)-2], way[len(way)-1]
	d := paint.Direction(from, to)
	neck := to.Add(-d.X*head, -d.Y*head)
	line := draw.Style{Stroke: draw.Solid(ink(flow.Fate)), Width: paint.StrokeLink}
	switch flow.Fate {
	case query.Delivered:
		shape := []draw.Point{{X: head}, {Y: head / 2}, {Y: -head / 2}}
		pen.List.Polygon(draw.Style{Fill: line.Stroke}, paint.Turned(neck, d, shape)...)
	case query.Failed:
		line.Dash = paint.Dashed
		pen.Cross(paint.Midpoint(neck, to), head/2, paint.StrokeLink, ink(flow.Fate))
	case query.NotSent:
		line.Dash = draw.Dash{On: 2, Off: 5}
	}
	pen.List.Polyline(line, append(way[:len(way)-1], neck)...)
	pen.Lines = append(pen.Lines, paint.Segment{From: from, To: to})
}

// label writes a flow's words on its arrow, away from the end at which several arrows meet.
func (p *Picture) label(pen *paint.Pen, flow query.Subject) {
	style := paint.Centred(paint.Strong(ink(flow.Fate)))
	way, width := p.way(flow), paint.Measure(style, flow.Words)+10
	at := paint.Between(way[(len(way)-1)/2], way[len(way)/2], 0.45)
	if p.spot(flow.Node).Kind == trace.TabletServer {
		at = way[0].Add(-width/2-8, 0)
	}
	box := draw.Box(pen.Within(at.X-width/2, width), at.Y-paint.RowHeight/2, width, paint.RowHeight)
	pen.List.Rect(box, 5, draw.Style{Fill: draw.Solid(draw.Background), Stroke: style.Color, Width: 1})
	pen.Write(box, style, flow.Words)
	pen.Take(box)
}

func ink(fate query.Fate) draw.Token {
	switch fate {
	case query.Failed:
		return draw.AlarmGlyph
	case query.NotSent:
		return draw.Muted
	}
	return draw.Text
}
