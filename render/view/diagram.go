package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/diagram"
	"tabletop/render/view/internal/lanes"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// focus is what is to be looked at. The belief lens has its own diagram.
func (m *Model) focus() query.Focus {
	if m.lens() {
		return query.Focus{Diagram: query.BeliefsDiagram, Nodes: []trace.NodeID{m.Selected}}
	}
	return m.Focus
}

// HasDiagram reports whether the stage needs a layout from NewDiagramLayout.
func (m *Model) HasDiagram() bool { return m.focus().Diagram != query.NoDiagram }

func (m *Model) since() trace.EventID {
	if m.Since == nil {
		return trace.NoEvent
	}
	return *m.Since
}

func (s *scene) diagram() *diagram.Diagram {
	m := s.model
	d := &diagram.Diagram{State: m.State(), Focus: m.focus(), Main: s.group, Now: s.now(), Since: m.since()}
	if d.Diagram != query.MapDiagram {
		return d
	}
	add := func(send trace.EventID, progress float32) {
		if vocab.KindOf(s.trace, &s.trace.Events[send]).IsReport() {
			d.Reports = append(d.Reports, diagram.Report{Send: send, Progress: progress})
		}
	}
	for _, f := range m.Cursor.Flights() {
		if s.lingering(f.Send) < 0 {
			add(f.Send, s.progress(f.Send))
		}
	}
	for _, f := range m.Flights {
		if f.Progress < 1 && f.Send <= m.Cursor.Event() {
			add(f.Send, f.Progress)
		}
	}
	return d
}

// DiagramText returns the diagram in sentences, for screen readers; nil without one.
func (m *Model) DiagramText(layout Layout) (lines []string) {
	if m.HasDiagram() && m.focus().Diagram != query.TabletsDiagram {
		lines = m.scene(layout).diagram().Text()
	}
	if m.showsTablets(layout) {
		lines = append(lines, m.matrixOf(layout).Text(m.matrixInstant(layout))...)
	}
	return lines
}

// DiagramAt returns in words what the diagram shows under a point, "" for nothing.
func (m *Model) DiagramAt(layout Layout, at draw.Point) string {
	if m.showsTablets(layout) {
		return m.matrixOf(layout).Describe(m.matrixInstant(layout), at)
	}
	if !m.HasDiagram() || !layout.Diagram.Contains(at) {
		return ""
	}
	return m.scene(layout).diagram().Describe(layout.Diagram, at)
}

// LegendEntry says what a mark looks like and what it means.
type LegendEntry = legend.Entry

// Legend returns the marks that the stage shows, and those of lanes in an area that is not empty.
func (m *Model) Legend(layout Layout, l *Lanes, area draw.Rect, z Zoom) (entries []LegendEntry) {
	var scratch draw.List
	m.Stage(&scratch, layout)
	marks := m.memory().pen.Marks
	if !area.Empty() {
		marks |= m.instant().Draw(&scratch, l.inner(), area, lanes.Zoom(z))
	}
	for mark := range marks.All() {
		entries = append(entries, mark.Entry())
	}
	return entries
}

// subjects puts corners around the nodes that are to be looked at, and a dot on those whose process, role or term has changed.
func (s *scene) subjects(p *paint.Pen) {
	if s.model.lens() {
		return
	}
	for _, id := range s.model.Focus.Nodes {
		if place, ok := s.layout.place(id); ok && id != s.model.Selected {
			corners(p, s.layout.bounds(place))
		}
	}
	since := s.model.since()
	for i := range s.nodes {
		n := &s.nodes[i]
		latest := n.state.Process.Source
		if n.group != nil {
			latest = max(latest, n.group.Role.Source, n.group.Term.Source)
		}
		if since != trace.NoEvent && latest > since {
			box := s.layout.bounds(n.place)
			p.Changed(box.Min.Add(4+n.place.Radius/4, 4+n.place.Radius/4))
		}
	}
}

// bounds returns the rectangle around a node.
func (l *Layout) bounds(p Place) draw.Rect {
	if p.Radius == 0 {
		return paint.Inset(l.area(p), -4)
	}
	return paint.Inset(draw.Rect{Min: p.At, Max: p.At}, -p.Radius-2)
}

func corners(p *paint.Pen, box draw.Rect) {
	arm := min(9, paint.Round(box.Dy()/5))
	p.Marks.Add(legend.Subject)
	style := draw.Style{Stroke: draw.Solid(draw.Text), Width: 2}
	for _, c := range [...]struct{ x, y, right, down float32 }{{box.Min.X, box.Min.Y, 1, 1}, {box.Max.X, box.Min.Y, -1, 1},
		{box.Min.X, box.Max.Y, 1, -1}, {box.Max.X, box.Max.Y, -1, -1}} {
		at := draw.Point{X: c.x, Y: c.y}
		p.List.Polyline(style, at.Add(0, arm*c.down), at, at.Add(arm*c.right, 0))
	}
}
