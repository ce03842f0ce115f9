package plan

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Way returns the path of a message in the Kudu arrangement. It leads through the free space, and over no other node.
func (p *Plan) Way(from, to trace.NodeID) []draw.Point {
	order := func(n trace.NodeID) int { return slices.IndexFunc(p.Spots, func(s Spot) bool { return s.Node == n }) }
	if order(from) > order(to) {
		way := p.Way(to, from)
		slices.Reverse(way)
		return way
	}
	a, b := p.Spot(from), p.Spot(to) // masters come before servers, and servers before clients
	switch {
	case slices.Contains(p.Members, to):
		return p.betweenMasters(a, b, order(to)-order(from) > 1)
	case slices.Contains(p.Members, from) && p.MastersAbove():
		return p.downFromMaster(a, b)
	case slices.Contains(p.Members, from):
		return p.rightFromMaster(a, b)
	case slices.Contains(p.Servers, to):
		return curve(a.leftEdge(), a.leftEdge().Add(-36, 0), b.leftEdge().Add(-36, 0), b.leftEdge())
	}
	start, end := a.leftEdge(), p.clientPort(b, 8)
	corner := draw.Point{X: end.X, Y: start.Y}
	return curve(start, paint.Between(start, corner, 0.85), paint.Between(end, corner, 0.85), end)
}

func (s *Spot) leftEdge() draw.Point { return draw.Point{X: s.Box.Min.X - 1, Y: paint.Centre(s.Box).Y} }

// clientPort returns where messages leave a client, on the side that faces the middle of the stage.
func (p *Plan) clientPort(client *Spot, aside float32) draw.Point {
	switch {
	case p.MastersAbove():
		return client.Box.Min.Add(16, -1)
	case client.At.Y > p.Size.Y/2:
		return draw.Point{X: client.At.X + aside, Y: client.Box.Min.Y - 1}
	}
	return draw.Point{X: client.At.X + aside, Y: client.Box.Max.Y + 1}
}

// betweenMasters is an arc on the side that has no shelves. Without shelves it has room for words.
func (p *Plan) betweenMasters(a, b *Spot, passesOther bool) []draw.Point {
	out, reach := draw.Point{X: -1}, (a.At.X-a.Radius-7)*0.6
	if p.MastersAbove() {
		out, reach = draw.Point{Y: -1}, 4
	}
	if p.NoShelves {
		out, reach = draw.Point{X: -out.X, Y: -out.Y}, 80
	}
	if passesOther {
		reach *= 2.1
	}
	start, end := a.At.Add(out.X*a.Radius, out.Y*a.Radius), b.At.Add(out.X*b.Radius, out.Y*b.Radius)
	return curve(start, start.Add(out.X*reach, out.Y*reach), end.Add(out.X*reach, out.Y*reach), end)
}

// spread returns how far from the middle of a memory's side the way of a server ends, so that arrows stay apart.
func (p *Plan) spread(server int, side float32) float32 {
	count := float32(len(p.Servers))
	return (float32(server) - (count-1)/2) * min(24, (side-8)/count)
}

func (p *Plan) rightFromMaster(master, other *Spot) []draw.Point {
	start := draw.Point{X: master.Memory.Max.X + 5, Y: master.At.Y}
	if p.NoShelves {
		start.X = master.At.X + master.Radius + 4
	}
	server := slices.Index(p.Servers, other.Node)
	if server >= 0 {
		start.Y += p.spread(server, master.Memory.Dy())
		bend, end := draw.Point{X: p.Space.Min.X + 8, Y: start.Y}, other.leftEdge()
		pull := (end.X - bend.X) * 0.3
		return slices.Insert(curve(bend, bend.Add(pull, 0), end.Add(-2.8*pull, 0), end), 0, start)
	}
	bend, end := draw.Point{X: p.Space.Min.X + 8, Y: start.Y}, p.clientPort(other, -8)
	if paint.Abs(start.Y-other.At.Y) < 2*kuduPillHeight { // too near to turn towards the pill's long side
		end = other.leftEdge()
		pull := (end.X - bend.X) / 2
		return slices.Insert(curve(bend, bend.Add(pull, 0), end.Add(-pull, 0), end), 0, start)
	}
	corner := draw.Point{X: end.X, Y: start.Y}
	return slices.Insert(curve(bend, paint.Between(bend, corner, 0.7), paint.Between(end, corner, 0.7), end), 0, start)
}

// downFromMaster leads along below the masters, and down the left edge.
func (p *Plan) downFromMaster(master, other *Spot) []draw.Point {
	start := draw.Point{X: paint.Centre(master.Memory).X, Y: master.Memory.Max.Y + 1}
	if p.NoShelves {
		start = master.At.Add(0, master.Radius+4)
	}
	lane, gutter := p.Matrix.Min.Y-6, float32(10)
	if !slices.Contains(p.Servers, other.Node) {
		end := p.clientPort(other, 0)
		start.X += 12
		return []draw.Point{start, {X: start.X, Y: lane + 4}, {X: end.X, Y: lane + 4}, end}
	}
	end := other.leftEdge()
	return []draw.Point{start, {X: start.X, Y: lane}, {X: gutter, Y: lane}, {X: gutter, Y: end.Y}, end}
}

// curve returns points on a cubic Bézier curve.
func curve(a, b, c, d draw.Point) []draw.Point {
	const pieces = 16
	points := make([]draw.Point, pieces+1, pieces+2)
	for i := range points {
		t := float32(i) / pieces
		ab, bc, cd := paint.Between(a, b, t), paint.Between(b, c, t), paint.Between(c, d, t)
		points[i] = paint.Between(paint.Between(ab, bc, t), paint.Between(bc, cd, t), t)
	}
	return points
}
