package grouplayout

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
)

const mostLinked = 7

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
				link = p.Paths().Way(from.Node, to.Node, false)
			}
			if d := link.Distance(at); d < nearest {
				a, b, nearest = from.Node, to.Node, d
			}
		}
	}
	return a, b
}

// Paths implements route.Map. It describes the arrangement to the router.
func (p *Plan) Paths() *route.Router {
	if p.router != nil {
		return p.router
	}
	r := &route.Router{Area: p.Area, Reach: quorumRoom}
	members, clients := p.Spots[:len(p.Members)], p.Spots[len(p.Members):]
	for _, s := range clients {
		r.Ends = append(r.Ends, route.End{Node: s.Node, Box: s.Box, Inner: s.side, Also: s.also})
		if s.Status != s.Box {
			r.Blocks = append(r.Blocks, s.Status)
		}
	}
	sorting.SortStableFunc(r.Ends, func(a, b route.End) int { return cmp.Compare(b.Box.Min.Y, a.Box.Min.Y) })
	for _, s := range members {
		end := route.End{Node: s.Node, Box: s.Box, Inner: s.side, Also: s.also}
		if s.Radius != 0 {
			end.Box = draw.Ring(s.At, s.Radius)
		}
		if p.Kind == Replicas {
			end.Outer = route.Bottom
		}
		if !s.Band.Empty() && !p.Gliding {
			r.Blocks = append(r.Blocks, s.Band)
		}
		if p.Kind == Ring && !p.Compact && !s.Panel.Empty() {
			r.Blocks = append(r.Blocks, s.Acceptor())
		}
		if p.Small && len(clients) > 0 { // A client's paths come from outside, where the statuses are.
			r.Blocks = append(r.Blocks, paint.Inset(s.Status, 4))
		}
		r.Ends = append(r.Ends, end)
	}
	// A row of cards below the free space is listed from right to left, which is clockwise.
	switch inRow := r.Ends[len(clients):]; {
	case p.Kind == Replicas:
		r.Reach = p.Walls.Dy()
		slices.Reverse(inRow)
	case p.Kind == Coordinator && p.upright():
		slices.Reverse(inRow[1:])
	}
	p.router = r
	return r
}

// Joins reports whether messages between two nodes are drawn. The coordinator view has only those that the coordinator
// sends or receives.
func (p *Plan) Joins(a, b trace.NodeID) bool {
	return p.Kind != Coordinator || a == p.Members[0] || b == p.Members[0]
}

// Shortcut implements route.Map.
func (p *Plan) Shortcut(m *viewmodel.Message) (route.Way, bool) {
	return nil, !p.Joins(m.Event.Node, m.Event.Peer)
}

// Walled implements route.Map. It reports whether a fault is drawn as the wall of a partition.
func (p *Plan) Walled(fault viewmodel.Fault) bool { return fault.Wall && !p.hasBoxes() }

// CutAt returns where along its link a fault's symbol goes, and whether the symbol is drawn. A partition needs no
// symbol, because it has a wall. On a ring the symbol avoids the centre, which has crossing links and text.
func (p *Plan) CutAt(fault viewmodel.Fault) (part float32, marked bool) {
	switch {
	case p.Kind == Coordinator && fault.A == p.Members[0]:
		return 0.8, true
	case p.Kind == Coordinator:
		return 0.2, fault.B == p.Members[0]
	case p.Kind == Replicas:
		return 0.7, true
	case fault.Wall:
		return 0.5, false
	case p.Kind == Ring && !p.Small:
		return 0.78, true
	}
	return p.clearOfOtherLinks(fault), true
}

// clearOfOtherLinks returns the part of a link's way, as near its middle as possible, at which no other link passes. A
// mark at a crossing could belong to either link.
func (p *Plan) clearOfOtherLinks(fault viewmodel.Fault) (best float32) {
	const enough = 20
	way, most := p.Paths().Way(fault.A, fault.B, false), float32(-1)
	for _, part := range []float32{0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2} {
		at, _ := way.At(part * way.Length())
		room := float32(enough)
		for i, a := range p.Members {
			for _, b := range p.Members[:i] {
				if isOwn := min(a, b) == min(fault.A, fault.B) && max(a, b) == max(fault.A, fault.B); !isOwn {
					room = min(room, route.Way{p.Spot(a).At, p.Spot(b).At}.Distance(at))
				}
			}
		}
		if room > most {
			best, most = part, room
		}
	}
	return best
}
