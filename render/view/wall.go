package view

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
)

// splitLinks returns the links that a split cuts: from the named nodes to every other server.
func splitLinks(t *trace.Trace, f fault, names []string) (all []fault) {
	for i, inside := range t.Nodes() {
		for k, outside := range t.Nodes() {
			if slices.Contains(names, inside.ID) && !slices.Contains(names, outside.ID) && outside.Kind != trace.Client {
				f.a, f.b = trace.NodeID(i+1), trace.NodeID(k+1)
				all = append(all, f)
			}
		}
	}
	return all
}

// walls draws partitions. A wall is the border between the Voronoi cells of the two sides, so it fits any layout and any set of nodes.
func (s *scene) walls(p *pen) {
	var cut [][2]trace.NodeID
	inside := map[trace.NodeID]bool{}
	for _, f := range s.faults {
		if f.verb == "split" {
			cut, inside[f.a] = append(cut, [2]trace.NodeID{f.a, f.b}), true
		}
	}
	if len(cut) == 0 || s.model.lens() {
		return
	}
	sites := slices.Clone(s.layout.Places)
	for i, a := range s.layout.Places[:s.masters] {
		for _, b := range s.layout.Places[:i] {
			if !inside[a.Node] && !inside[b.Node] && s.masters <= ringMost && !s.layout.row() {
				sites = append(sites, Place{Node: a.Node, At: midpoint(a.At, b.At)}) // keeps the wall off a healthy link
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
				p.l.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: 8, Round: true}, from, to)
				p.l.Polyline(draw.Style{Stroke: draw.Solid(draw.Hair), Width: 8, Dash: draw.Dash{On: 2, Off: 6}}, from, to)
			}
		}
	}
}

// border returns the part of the bisector of two places that is on the stage and nearer to them than to any other.
func (l *Layout) border(a, b Place, sites []Place) (from, to draw.Point, ok bool) {
	const inside = 8
	middle, d := midpoint(a.At, b.At), direction(a.At, b.At)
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
			clip(midpoint(a.At, other.At), direction(a.At, other.At))
		}
	}
	clip(draw.Point{X: inside}, draw.Point{X: -1})
	clip(draw.Point{Y: 6 * inside}, draw.Point{Y: -1}) // below the title
	clip(l.Size.Add(-inside, 0), draw.Point{X: 1})
	clip(l.Size.Add(0, -inside), draw.Point{Y: 1})
	return middle.Add(along.X*low, along.Y*low), middle.Add(along.X*high, along.Y*high), low < high
}

func midpoint(a, b draw.Point) draw.Point { return draw.Point{X: (a.X + b.X) / 2, Y: (a.Y + b.Y) / 2} }
