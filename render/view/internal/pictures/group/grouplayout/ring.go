package grouplayout

import (
	"cmp"
	"math"

	"tabletop/assets/sorting"
	"tabletop/render/draw"
	"tabletop/render/view/internal/parts/part"
)

// OnRing returns the point at a position along the ring. Member i is at position i, counting clockwise from the upper
// left.
func (p *Plan) OnRing(place float32) draw.Point {
	n := float64(len(p.Members))
	sin, cos := math.Sincos(2 * math.Pi * (float64(place+p.turn) - 0.5) / n)
	return p.Middle.Add(float32(sin)*p.Radii.X, -float32(cos)*p.Radii.Y)
}

// stateHeight is the height of a replica's status and Paxos state together.
const stateHeight = 98

// AcceptorHigh is the height of the card with a replica's Paxos state.
const AcceptorHigh = 3*part.ValueHeight + 6

// Acceptor returns the box of the card with a replica's Paxos state, in the Ring arrangement.
func (s Spot) Acceptor() draw.Rect {
	width := min(s.Panel.Dx(), 210)
	if s.Align == draw.Right {
		return draw.Box(s.Panel.Max.X-width, s.Panel.Min.Y, width, AcceptorHigh)
	}
	return draw.Box(s.Panel.Min.X, s.Panel.Min.Y, width, AcceptorHigh)
}

// ring puts the members on an ellipse, with their state outside it. It reports false if they do not fit.
func (p *Plan) ring() bool {
	n := len(p.Members)
	tallPortrait := p.upright() && p.Size.Y >= 424
	if tallPortrait && n <= 4 {
		p.uprightRing()
		return true
	}
	if tallPortrait && n <= 6 && p.Size.X < NarrowWidth {
		p.crowdedRing()
		return true
	}
	needed := float32((n+1)/2*stateHeight + 8)
	if !p.wide() {
		needed += clientRowHeight
	}
	if n > 6 || p.Size.Y < max(needed, 264) || p.Size.X < NarrowWidth {
		return false
	}
	if !p.wide() {
		p.narrowRing()
		return true
	}
	const radius = 34
	clients := p.forClients(136)
	p.Middle = draw.Point{X: (p.Size.X + clients) / 2, Y: p.Size.Y / 2}
	p.Radii = draw.Point{X: min(156, p.Size.X*0.16), Y: min(170, p.Size.Y/2-radius-14)}
	// With four members, no node is at the very top or bottom of the ring, so the ring can be taller.
	if n == 4 {
		p.Radii.Y = min(170, p.Size.Y/2-24)
	}
	for i, id := range p.Members {
		at := p.OnRing(float32(i))
		s := Spot{Node: id, At: at, Radius: radius}
		left, right := at.X+radius+16, p.Size.X-margin
		if at.X < p.Middle.X-1 {
			left, right, s.Align = clients+margin, at.X-radius-16, draw.Right
		}
		top, bottom := max(4, at.Y-64), p.Size.Y-4
		// End the area for this member's state above the area of the next lower member on the same side of the ring.
		for k := range n {
			if other := p.OnRing(float32(k)); other.Y > at.Y+1 && (other.X < p.Middle.X-1) == (at.X < p.Middle.X-1) {
				bottom = min(bottom, min(other.Y-64, p.Size.Y-104)-4)
			}
		}
		top = min(top, bottom-100)
		// The ring passes on both sides of the lowest member, so move its state outwards and join it with a line.
		if at.Y > p.Middle.Y+p.Radii.Y-1 {
			left, top = left+24*float32(n), bottom-100
			s.Tie = draw.Point{X: left, Y: bottom - line}
		}
		if right-left > 250 && s.Align == draw.Right {
			left = right - 250
		}
		s.Status = between(left, top, min(right, left+250), top+line+2)
		s.Panel = between(left, top+line+4, min(right, left+250), bottom)
		p.Spots = append(p.Spots, s)
	}
	p.Walls.Min.X, p.Walls.Max.X = p.Middle.X-p.Radii.X-radius, p.Middle.X+p.Radii.X+radius
	p.Legend = between(p.Middle.X+60, 2, p.Size.X-margin, 2+line)
	p.clientColumn(between(margin, 4, clients, p.Size.Y-4))
	return true
}

// forClients returns the given room, or none if there are no clients, as in the servers' logs of a ring.
func (p *Plan) forClients(room float32) float32 {
	if len(p.Clients) == 0 {
		return 0
	}
	return room
}

// narrowRing lays out a ring on a narrow stage, with a column of states on each side and the clients along the top.
func (p *Plan) narrowRing() {
	const radius, state = 28, 96
	top := 20 + p.forClients(pillHigh)
	n, wide, bottom := len(p.Members), min(204, p.Size.X*0.3), p.Size.Y-4
	p.Middle = draw.Point{X: p.Size.X / 2, Y: (top + bottom) / 2}
	p.Radii = draw.Point{X: 1, Y: min(150, (bottom-top)/2-radius-8)}
	if n == 4 {
		p.Radii.Y = min(150, (bottom-top)/2-12)
	}
	var sides [2][]int // sides has the indexes of the members on the right, and then of those on the left.
	var reach float32
	for i := range n {
		off := p.OnRing(float32(i)).X - p.Middle.X
		reach = max(reach, off, -off)
		if off < -0.01 {
			sides[1] = append(sides[1], i)
		} else {
			sides[0] = append(sides[0], i)
		}
	}
	p.Radii.X = (p.Size.X/2 - wide - radius - 16) / max(reach, 0.8)
	p.Spots = make([]Spot, n)
	for side, members := range sides {
		sorting.SortFunc(members, func(a, b int) int { return cmp.Compare(p.OnRing(float32(a)).Y, p.OnRing(float32(b)).Y) })
		left, align, pitch := p.Size.X-6-wide, draw.Left, (bottom-top-state)/float32(max(1, len(members)-1))
		if side == 1 {
			left, align = 6, draw.Right
		}
		for k, i := range members {
			y := top + float32(k)*pitch
			p.Spots[i] = Spot{Node: p.Members[i], At: p.OnRing(float32(i)), Radius: radius, Align: align,
				Status: draw.Box(left, y, wide, line+2), Panel: between(left, y+line+2, left+wide, min(bottom, y+pitch-2))}
			// The lowest member is far from both columns, so a line joins it to its state.
			if atBottom := 2*i == n+1; atBottom {
				p.Spots[i].Tie = draw.Point{X: left, Y: y + state - line}
			}
		}
	}
	p.clientRow()
}

// uprightRing lays out a ring on a portrait stage. The upper members have their state above the ring, and the others
// below it.
func (p *Plan) uprightRing() {
	const radius, state = 26, 96
	top, bottom := 22+p.forClients(pillHigh), p.Size.Y-2
	p.Middle = draw.Point{X: p.Size.X / 2, Y: (top + bottom) / 2}
	p.Radii = draw.Point{X: p.Size.X * 0.36, Y: min(130, (bottom-top)/2-state-radius)}
	// Four members are at the corners and not at the top and bottom, so the ring can be taller.
	if len(p.Members) == 4 {
		p.Radii.Y *= 1.41
	}
	for i, id := range p.Members {
		s := Spot{Node: id, At: p.OnRing(float32(i)), Radius: radius}
		width := min(184, p.Size.X/2-6)
		left, y := max(4, min(s.At.X-width/2, p.Size.X-4-width)), s.At.Y+radius+2
		if s.At.Y < p.Middle.Y+1 {
			y = s.At.Y - radius - 4 - state
		}
		s.Status, s.Panel = draw.Box(left, y, width, line+2), draw.Box(left, y+line+2, width, state-line-2)
		p.Spots = append(p.Spots, s)
	}
	p.clientRow()
}

// crowdedRing lays out five or six members on a portrait stage, with up to three states in a row above and below the
// ring. The states cannot all be next to their nodes, so lines join them.
func (p *Plan) crowdedRing() {
	const radius, state, edge = 26, 96, 3
	n, top, bottom := len(p.Members), float32(pillHigh+22), p.Size.Y-4
	// above and below are how far the nodes extend from the centre, as fractions of the vertical semi-axis.
	above := float32(math.Cos(math.Pi / float64(n)))
	below := max(above, float32(n%2))
	p.Radii = draw.Point{X: p.Size.X/2 - radius - 20, Y: min(130, (bottom-top-2*(state+radius+8))/(above+below))}
	p.Middle = draw.Point{X: p.Size.X / 2, Y: (top+bottom)/2 + (above-below)*p.Radii.Y/2}
	p.Spots = make([]Spot, n)
	// Each row lists its members from left to right.
	for row, members := range [2][]int{[]int{5, 0, 1}[6-n:], {4, 3, 2}} {
		pitch := p.Size.X / float32(len(members))
		for k, i := range members {
			box := draw.Box(float32(k)*pitch+edge, p.Middle.Y-above*p.Radii.Y-radius-8-state, pitch-2*edge, state)
			s := Spot{Node: p.Members[i], At: p.OnRing(float32(i)), Radius: radius, Align: draw.Center}
			s.Tie.Y = box.Max.Y
			if row == 1 {
				box = draw.Box(box.Min.X, p.Middle.Y+below*p.Radii.Y+radius+8, box.Dx(), state)
				s.Tie.Y = box.Min.Y
			}
			s.Tie.X = max(box.Min.X+12, min(s.At.X, box.Max.X-12))
			s.Status = draw.Box(box.Min.X, box.Min.Y, box.Dx(), line+2)
			s.Panel = between(box.Min.X, box.Min.Y+line+2, box.Max.X, box.Max.Y)
			// In the lower row, put the state above the status so that the line from the node ends at the state.
			if row == 1 {
				s.Status = between(box.Min.X, box.Max.Y-line-2, box.Max.X, box.Max.Y)
				s.Panel = between(box.Min.X, box.Min.Y, box.Max.X, box.Max.Y-line-2)
			}
			p.Spots[i] = s
		}
	}
	p.clientRow()
}
