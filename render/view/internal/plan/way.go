package plan

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

const (
	laneOffset = 8 // requests and answers run beside each other
	mostLinked = 7
)

// HasLinks reports whether the idle links between the members are drawn. Those of many would be all there is to see.
func (p *Plan) HasLinks() bool { return len(p.Members) <= mostLinked }

// LinkAt returns the ends of the link that lies nearest to a point, zeros if none is near.
func (p *Plan) LinkAt(at draw.Point) (a, b trace.NodeID) {
	nearest := float32(14)
	for i := 0; i < len(p.Members) && p.HasLinks(); i++ {
		to := p.Spots[i]
		for _, from := range p.Spots[:i] {
			link := route.Way{from.At, to.At}
			if p.Kind == Replicas {
				link = p.Ways().Way(from.Node, to.Node, false)
			}
			if d := link.Distance(at); d < nearest {
				a, b, nearest = from.Node, to.Node, d
			}
		}
	}
	return a, b
}

type ways struct {
	*Plan
}

// Ways returns the ways that messages take.
func (p *Plan) Ways() route.Map {
	switch p.Kind {
	case Coordinator:
		return coordinatorWays{Plan: p}
	case Replicas:
		return replicaWays{Plan: p}
	}
	return ways{Plan: p}
}

func (ways) Shortcut(*viewmodel.Message) (route.Way, bool) { return nil, false }

// Walled is part of route.Map.
func (w ways) Walled(fault viewmodel.Fault) bool { return fault.Wall }

// CutAt leaves a partition to its wall, and keeps out of the middle of a ring, where links cross and words stand.
func (w ways) CutAt(fault viewmodel.Fault) (part float32, marked bool) {
	switch {
	case fault.Wall:
		return 0.5, false
	case w.Kind == Ring:
		return 0.78, !w.WithoutCuts
	}
	return 0.5, true
}

// Way bends a client's way around any member that it would lead through.
func (w ways) Way(sender, receiver trace.NodeID, reply bool) route.Way {
	from, to := w.Spot(sender), w.Spot(receiver)
	way, ofClient := route.Way{from.At, to.At}, from.Radius == 0 || to.Radius == 0
	if ofClient {
		way = w.bend(from, to)
	}
	last := len(way) - 1
	way[0], way[last] = from.edge(paint.Direction(way[0], way[1])), to.edge(paint.Direction(way[last], way[last-1]))
	if !ofClient && !reply {
		return way
	}
	d, side := paint.Direction(way[0], way[last]), float32(laneOffset)
	if !ofClient {
		side = -side
	}
	for i := range way {
		way[i] = way[i].Add(d.Y*side, -d.X*side)
	}
	return way
}

// bend leads a path around the first member in its way: above it, or beside it if the path is steep.
func (w ways) bend(from, to *Spot) route.Way {
	a, b := from.At, to.At
	d := paint.Direction(a, b)
	for _, s := range w.Spots {
		if s.Node == from.Node || s.Node == to.Node || s.Radius == 0 {
			continue
		}
		along := (s.At.X-a.X)*d.X + (s.At.Y-a.Y)*d.Y
		off := (s.At.X-a.X)*d.Y - (s.At.Y-a.Y)*d.X
		berth := s.Radius + 4 + laneOffset
		switch {
		case along <= 0 || along >= paint.Distance(a, b) || paint.Abs(off) > berth:
		case paint.Abs(d.Y) <= paint.Abs(d.X):
			return route.Way{a, s.At.Add(0, -berth-6), b}
		case off*d.Y > 0: // the member stands at the right of the path
			return route.Way{a, s.At.Add(-berth, 0), b}
		default:
			return route.Way{a, s.At.Add(berth, 0), b}
		}
	}
	return route.Way{a, b}
}

// edge returns where a path in a direction leaves a node.
func (s *Spot) edge(d draw.Point) draw.Point {
	if s.Radius != 0 {
		return s.At.Add(d.X*(s.Radius+1), d.Y*(s.Radius+1))
	}
	if (d.Y > 0 || d.X > 0.3) && s.Align == draw.Center { // a client's words stand above and below it
		return draw.Point{X: s.Box.Max.X + laneOffset, Y: s.At.Y}
	}
	reach := 1 / max(paint.Abs(d.X)/(s.Box.Dx()/2), paint.Abs(d.Y)/(s.Box.Dy()/2))
	return s.At.Add(d.X*reach, d.Y*reach)
}
