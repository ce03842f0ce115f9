// Package finding draws what one check has found: the nodes without their state, words beside them, and arrows with
// counts between them. Anything more would give away what the viewer has not checked.
package finding

import (
	"math"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Sizes before the picture is magnified.
const (
	Radius               = 26
	BoxWidth, BoxHeight  = 64, 32 // of a client or a tablet server
	fullLong, fullAcross = 600, 300
)

// Spot is where a node stands, before the picture is magnified.
type Spot struct {
	Node trace.NodeID
	At   draw.Point
	Kind trace.NodeKind
}

// Round reports whether the node is drawn as a circle.
func (s Spot) Round() bool { return s.Kind == trace.Member }

// Picture is the places of a cluster with three members.
type Picture struct {
	Spots   []Spot // members, tablet servers, clients
	Scale   float32
	size    draw.Point
	upright bool
}

// Arrange puts clients, members and tablet servers from left to right, or on a narrow stage from top to bottom. The
// members' triangle opens towards the tablet servers, or else the clients, so that no arrow from these crosses a node.
func Arrange(state query.State, size draw.Point) *Picture {
	const steps = 8 // each size of a glyph is rasterized once
	p := &Picture{upright: size.X < max(paint.PhoneWidth, 1.25*size.Y)}
	fits := min(size.X/fullLong, size.Y/fullAcross)
	p.Scale = max(1, float32(math.Floor(float64(fits*steps)))/steps)
	p.size = draw.Point{X: size.X / p.Scale, Y: size.Y / p.Scale}

	servers := state.NodesOf(trace.TabletServer)
	var clients, base, tip float32 = 0.1, 0.48, 0.84
	if len(servers) > 0 {
		clients, base, tip = 0.08, 0.58, 0.25
	}
	for i, n := range state.NodesOf(trace.Master, trace.Member) {
		along := []float32{base, tip}[i%2]
		p.Spots = append(p.Spots, Spot{Node: n, At: p.point(along, 0.14+0.36*float32(i)), Kind: trace.Member})
	}
	p.line(servers, trace.TabletServer, 0.92)
	p.line(state.NodesOf(trace.Client), trace.Client, clients)
	return p
}

func (p *Picture) line(nodes []trace.NodeID, kind trace.NodeKind, along float32) {
	for i, n := range nodes {
		p.Spots = append(p.Spots, Spot{Node: n, Kind: kind, At: p.point(along, (float32(i)+0.5)/float32(len(nodes)))})
	}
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
	box := p.spot(n).box()
	return draw.Box(box.Min.X*p.Scale, box.Min.Y*p.Scale, box.Dx()*p.Scale, box.Dy()*p.Scale)
}

func (s Spot) box() draw.Rect {
	if s.Round() {
		return around(s.At, 2*Radius, 2*Radius)
	}
	return around(s.At, BoxWidth, BoxHeight)
}

func around(at draw.Point, width, height float32) draw.Rect {
	return draw.Box(at.X-width/2, at.Y-height/2, width, height)
}
