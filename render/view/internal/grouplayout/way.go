package grouplayout

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/viewmodel"
)

const (
	laneOffset = 8 // laneOffset separates the paths of requests and answers between the same two nodes.
	mostLinked = 7
)

// HasLinks reports whether the idle links between the members are drawn. With many members, these links would hide
// everything else.
func (p *Plan) HasLinks() bool { return len(p.Members) <= mostLinked }

// LinkAt returns the two ends of the link nearest to a point, or zeros if no link is near.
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

// Ways returns the router that gives the paths of messages in this arrangement.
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

// Walled implements route.Map. It reports whether a fault is drawn as the wall of a partition.
func (w ways) Walled(fault viewmodel.Fault) bool { return fault.Wall }

// CutAt returns where along its link a fault's symbol goes, and whether the symbol is drawn. A partition needs no
// symbol, because it has a wall. On a ring the symbol avoids the centre, which has crossing links and text.
func (w ways) CutAt(fault viewmodel.Fault) (part float32, marked bool) {
	switch {
	case fault.Wall:
		return 0.5, false
	case w.Kind == Ring:
		return 0.78, !w.WithoutCuts
	}
	return w.clearOfOtherLinks(fault), true
}

// clearOfOtherLinks returns the part of a link's way, as near its middle as possible, at which no other link passes. A
// mark at a crossing could belong to either link.
func (w ways) clearOfOtherLinks(fault viewmodel.Fault) (best float32) {
	const enough = 20
	way, most := w.Way(fault.A, fault.B, false), float32(-1)
	for _, part := range []float32{0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2} {
		at, _ := way.At(part * way.Length())
		room := float32(enough)
		for i, a := range w.Members {
			for _, b := range w.Members[:i] {
				if isOwn := min(a, b) == min(fault.A, fault.B) && max(a, b) == max(fault.A, fault.B); !isOwn {
					room = min(room, route.Way{w.Spot(a).At, w.Spot(b).At}.Distance(at))
				}
			}
		}
		if room > most {
			best, most = part, room
		}
	}
	return best
}

// Way returns the path of a message between two nodes. A path to or from a client bends around a member that blocks it.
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

// bend returns a path that avoids the first member on the straight line. The path passes above that member, or beside
// it if the line is steep.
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
		case off*d.Y > 0:
			// The member is to the right of the path, so pass on its left.
			return route.Way{a, s.At.Add(-berth, 0), b}
		default:
			return route.Way{a, s.At.Add(berth, 0), b}
		}
	}
	return route.Way{a, b}
}

// edge returns the point at which a path in direction d leaves the node's outline.
func (s *Spot) edge(d draw.Point) draw.Point {
	if s.Radius != 0 {
		return s.At.Add(d.X*(s.Radius+1), d.Y*(s.Radius+1))
	}
	// Leave from the client's right side, because its labels are above and below it.
	if (d.Y > 0 || d.X > 0.3) && s.Align == draw.Center {
		return draw.Point{X: s.Box.Max.X + laneOffset, Y: s.At.Y}
	}
	reach := 1 / max(paint.Abs(d.X)/(s.Box.Dx()/2), paint.Abs(d.Y)/(s.Box.Dy()/2))
	return s.At.Add(d.X*reach, d.Y*reach)
}
