package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/matrix"
	"tabletop/render/view/internal/paint"
)

// The picture of tablet servers by tablets. In Learn it fills the stage, below a line with the masters.

const (
	mastersHigh  = 54
	masterRadius = 18
)

func (m *Model) matrixInstant() matrix.Instant {
	in := matrix.Instant{State: m.State(), Now: max(m.At, m.Cursor.Trace().TimeOf(m.Cursor.Event())), Since: m.since()}
	in.Wall, in.Begins = m.Wall, m.Begins
	return in
}

// matrix returns the arrangement of the tablets in an area.
func (m *Model) matrix(area draw.Rect) *matrix.Matrix {
	kept := m.memory()
	kept.matrix = matrix.Arrange(m.matrixInstant(), area, kept.matrix)
	return kept.matrix
}

func matrixArea(size draw.Point) draw.Rect {
	side := min(20, paint.Round(size.X/50))
	return draw.Box(side, mastersHigh, size.X-2*side, size.Y-mastersHigh-4)
}

// hasTablets reports whether the trace is of one cluster, and has tablets at some time.
func (m *Model) hasTablets() bool {
	return m.Cursor.Trace().Clusters() == 1 && len(m.State().AllTablets().All) > 0
}

// tabletsLayout places the masters in a line, and each tablet server at the head of its row.
func (m *Model) tabletsLayout(size draw.Point) Layout {
	const mostMasters = 5
	t, area := m.Cursor.Trace(), matrixArea(size)
	arranged := m.matrix(area)
	l := Layout{Size: size, quiet: true, short: true, floor: size.Y, high: pillHeight, tablets: true, Diagram: arranged.Grid}
	var masters, servers []Place
	for i, n := range m.State().NodesOf(trace.Master) {
		if i < mostMasters {
			at := draw.Point{X: area.Min.X + masterRadius + 6 + float32(i)*(2*masterRadius+12), Y: mastersHigh/2 + 2}
			masters = append(masters, Place{Node: n, Kind: trace.Master, At: at, Radius: masterRadius})
		}
	}
	for _, r := range arranged.Rows {
		if r.Server != 0 {
			servers = append(servers, Place{Node: r.Server, Kind: trace.TabletServer, At: paint.Centre(r.Head)})
			l.card = draw.Point{X: r.Head.Dx(), Y: r.Head.Dy()}
		}
	}
	l.list(t, masters, servers, nil)
	return l
}

// tabletsPicture draws the Learn picture of a tabletsLayout.
func (s *scene) tabletsPicture(p *paint.Pen) {
	m, area := s.model, matrixArea(s.layout.Size)
	line, leader := draw.Box(area.Min.X, 2, area.Dx(), mastersHigh), ""
	for i := range s.nodes[:s.masters] {
		n := &s.nodes[i]
		n.badge(p)
		line.Min.X = n.place.At.X + masterRadius + 12
		if n.role == trace.Leader && n.process == trace.Running {
			leader = n.id
		}
	}
	in := m.matrixInstant()
	words, style := s.lastAnswer(), paint.Strong(draw.Text)
	if m.Wall {
		words, style = in.Clock(in.Now), paint.Code(draw.Text)
	}
	if wide := paint.Measure(style, words); wide < line.Dx() {
		line.Max.X -= wide + 1
		p.Write(draw.Box(line.Max.X, line.Min.Y, wide+1, line.Dy()), style, words)
		line.Max.X -= paint.WordGap
	}
	switch {
	case leader != "":
		p.Write(line, paint.Small(draw.Muted), "masters: "+leader+" leads", "masters")
	case s.masters > 0:
		p.Write(line, paint.Small(draw.Muted), "masters")
	}
	m.matrix(area).Draw(p, in)
	s.pointers(p)
	s.markServers(p)
	if place, ok := s.layout.place(m.Selected); ok && place.tabletServer() {
		p.List.Rect(s.layout.area(place), 8, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeLink})
	}
}

// lastAnswer says what a client has just been told, since the stop before. The picture has no place for clients.
func (s *scene) lastAnswer() string {
	const lately = 1_000_000
	t := s.trace
	for id := s.model.Cursor.Event(); id > s.model.since() && s.now()-t.Events[id].At < lately; id-- {
		if e := &t.Events[id]; e.Kind == trace.Return && e.Cause != trace.NoEvent {
			return "client: " + t.Text(t.Events[e.Cause].Text) + ": " + t.Text(e.Text)
		}
	}
	return ""
}

// showsTablets reports whether the diagram of a layout is the one of tablets.
func (m *Model) showsTablets(layout Layout) bool {
	return layout.tablets || m.focus().Diagram == query.TabletsDiagram
}

// matrixOf returns the arrangement of the tablets in a layout that shows them.
func (m *Model) matrixOf(layout Layout) *matrix.Matrix {
	if layout.tablets {
		return m.matrix(matrixArea(layout.Size))
	}
	return m.matrix(paint.Inset(layout.Diagram, paint.Edge))
}

// badge draws a master too small for more than its name, whether it leads, and whether it runs.
func (n *node) badge(p *paint.Pen) {
	at, r := n.place.At, n.place.Radius
	style := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Muted), Width: paint.StrokeChip}
	ink := draw.Text
	switch {
	case n.process != trace.Running:
		style.Fill, style.Dash, ink = draw.Color{}, paint.Dashed, draw.Alarm
		p.List.Circle(at, r-2, style)
	case n.role == trace.Leader:
		style.Fill, style.Stroke, ink = draw.Solid(draw.Term(n.term)), draw.Solid(draw.NodeLine), draw.TermInk(n.term)
		p.List.Polygon(style, paint.Hexagon(at, r+3)...)
	default:
		p.List.Circle(at, r-2, style)
	}
	p.Write(draw.Box(at.X-r+2, at.Y-r, 2*r-4, 2*r), paint.Centred(paint.Strong(ink)), n.id)
}

// markServers puts corners around the nodes that a stop is about.
func (s *scene) markServers(p *paint.Pen) {
	if !s.atStop() {
		return
	}
	for _, about := range s.model.Focus.Subjects {
		if place, ok := s.layout.place(about.Node); ok && about.Kind == query.NodeSubject {
			box := paint.Inset(s.layout.bounds(place), 3)
			s.marks = append(s.marks, Mark{Subject: about, Box: box})
			corners(p, box)
		}
	}
}
