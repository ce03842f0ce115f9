// Package finding draws what one check has found: the nodes without their state, words beside them, and arrows with
// counts between them. Anything more would give away what the viewer has not checked.
package finding

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

// Sizes before the picture is magnified.
const (
	Radius               = 26
	BoxWidth, BoxHeight  = 64, 32 // of a client
	fullLong, fullAcross = 600, 300
)

// Spot is where a node stands, before the picture is magnified.
type Spot struct {
	Node trace.NodeID
	At   draw.Point
	Kind trace.NodeKind
	Box  draw.Rect
}

// Round reports whether the node is drawn as a circle.
func (s Spot) Round() bool { return s.Kind == trace.Member }

// Picture is the places of a cluster with three members.
type Picture struct {
	Spots   []Spot // members, tablet servers, clients
	Scale   float32
	size    draw.Point
	upright bool
	plan    *plan.Plan // where there are tablet servers
}

// Of takes the places from the plan of a cluster with tablet servers.
func Of(t *trace.Trace, places *plan.Plan) *Picture {
	p := &Picture{Scale: 1, size: places.Size, plan: places}
	for _, s := range places.Spots {
		spot := Spot{Node: s.Node, At: s.At, Kind: t.Node(s.Node).Kind, Box: s.Box}
		if s.Radius > 0 {
			spot.Kind, spot.Box = trace.Member, paint.Around(s.At, 2*s.Radius, 2*s.Radius)
		}
		p.Spots = append(p.Spots, spot)
	}
	return p
}

// Arrange puts clients and members from left to right, or on a narrow stage from top to bottom. The members' triangle
// opens towards the clients, so that no arrow from these crosses a node.
func Arrange(state query.State, size draw.Point) *Picture {
	const steps = 8 // each size of a glyph is rasterized once
	p := &Picture{upright: size.X < max(paint.PhoneWidth, 1.25*size.Y)}
	fits := min(size.X/fullLong, size.Y/fullAcross)
	p.Scale = max(1, float32(math.Floor(float64(fits*steps)))/steps)
	p.size = draw.Point{X: size.X / p.Scale, Y: size.Y / p.Scale}

	const clientsAt, base, tip = 0.1, 0.48, 0.84
	for i, n := range state.NodesOf(trace.Master, trace.Member) {
		at := p.point([]float32{base, tip}[i%2], 0.14+0.36*float32(i))
		p.Spots = append(p.Spots, Spot{Node: n, At: at, Kind: trace.Member, Box: paint.Around(at, 2*Radius, 2*Radius)})
	}
	clients := state.NodesOf(trace.Client)
	for i, n := range clients {
		at := p.point(clientsAt, (float32(i)+0.5)/float32(len(clients)))
		p.Spots = append(p.Spots, Spot{Node: n, At: at, Kind: trace.Client, Box: paint.Around(at, BoxWidth, BoxHeight)})
	}
	return p
}

func (p *Picture) point(along, across float32) draw.Point {
	if p.upright {
		along, across = across, along
	}
	return draw.Point{X: along * p.size.X, Y: across * p.size.Y}
}

func (p *Picture) spot(n trace.NodeID) Spot {
	for _, s := range p.Spots {
		if s.Node == n {
			return s
		}
	}
	return Spot{}
}

// Box returns where a node stands on the stage.
func (p *Picture) Box(n trace.NodeID) draw.Rect {
	box := p.spot(n).Box
	return draw.Box(box.Min.X*p.Scale, box.Min.Y*p.Scale, box.Dx()*p.Scale, box.Dy()*p.Scale)
}
