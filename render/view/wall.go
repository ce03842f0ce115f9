package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// walls draws partitions. A wall is the border between the Voronoi cells of the two sides, so it fits any layout and any set of nodes.
func (s *scene) walls(p *paint.Pen) {
	var cut [][2]trace.NodeID
	inside := map[trace.NodeID]bool{}
	for _, f := range s.faults {
		if f.Verb == vocab.Split {
			cut, inside[f.A] = append(cut, [2]trace.NodeID{f.A, f.B}), true
		}
	}
	if len(cut) == 0 || s.model.lens() {
		return
	}
	sites := slices.Clone(s.layout.Places)
	for i, a := range s.layout.Places[:s.masters] {
		for _, b := range s.layout.Places[:i] {
			if !inside[a.Node] && !inside[b.Node] && s.masters <= ringMost && !s.layout.row() {
				sites = append(sites, Place{Node: a.Node, At: paint.Midpoint(a.At, b.At)}) // keeps the wall off a healthy link
			}
		}
	}
	for _, pair := range cut {
		a, placed := s.layout.place(pair[0])
		for _, b := range sites {
			if !placed || b.Node != pair[1] {
				continue
			}
			if from, to, touch := s.layout.border(a, b, sites); touch {
				p.Marks.Add(legend.Wall)
				p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: 8, Round: true}, from, to)
				p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Hair), Width: 8, Dash: draw.Dash{On: 2, Off: 6}}, from, to)
			}
		}
	}
}

// border returns the part of the bisector of two places that is on the stage and nearer to them than to any other.
func (l *Layout) border(a, b Place, sites []Place) (from, to draw.Point, ok bool) {
	const inside = 8
	middle, d := paint.Midpoint(a.At, b.At), paint.Direction(a.At, b.At)
	along := draw.Point{X: -d.Y, Y: d.X}
	low, high := float32(-1e4), float32(1e4)
	clip := func(through, outward draw.Point) {
		room := (through.X-middle.X)*outward.X + (through.Y-middle.Y)*outward.Y
		switch speed := along.X*outward.X + along.Y*outward.Y; {
		case speed > 0:
			high = min(high, room/speed)
		case speed < 0:
			low = max(low, room/speed)
		case room < 0:
			high = low
		}
	}
	for _, other := range sites {
		if other.At != a.At && other.At != b.At {
			clip(paint.Midpoint(a.At, other.At), paint.Direction(a.At, other.At))
		}
	}
	clip(draw.Point{X: inside}, draw.Point{X: -1})
	clip(draw.Point{Y: 6 * inside}, draw.Point{Y: -1}) // below the title
	clip(l.Size.Add(-inside, 0), draw.Point{X: 1})
	clip(l.Size.Add(0, -inside), draw.Point{Y: 1})
	return middle.Add(along.X*low, along.Y*low), middle.Add(along.X*high, along.Y*high), low < high
}
