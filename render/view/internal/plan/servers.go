package plan

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
)

const (
	serverHigh = 76
	mostOthers = 4 // masters beside one that is opened
)

// serverArea is the same in both arrangements, so that the servers stay where they are when a master opens.
func (p *Plan) serverArea() draw.Rect {
	area := between(p.Size.X*0.2+8, p.Size.Y-6-serverHigh, p.Size.X*0.8-8, p.Size.Y-6)
	if !p.wide() {
		area.Min.X, area.Max.X = margin+4, p.Size.X-margin-4
	}
	return area
}

// sides places the clients and the legend left and right of the servers, or the clients at the top of a narrow stage. It returns
// where the room for the masters begins.
func (p *Plan) sides() (top float32) {
	if !p.wide() {
		return p.clientRow()
	}
	servers := p.serverArea()
	p.clientColumn(between(margin, p.Size.Y*0.58, servers.Min.X-margin, p.Size.Y-4))
	p.Legend = between(servers.Max.X+20, p.Size.Y-6-5*line, p.Size.X-4, p.Size.Y-6)
	return 0
}

// overServers puts the masters on a shallow arch above the servers.
func (p *Plan) overServers() bool {
	n, servers := len(p.Members), p.serverArea()
	if n > 1+mostOthers || !p.wide() && n > 3 {
		return false
	}
	if p.TallServers {
		servers.Min.Y -= 76
	}
	top, radius := float32(0), float32(36)
	if !p.wide() {
		top, radius = pillHigh+20, 28
	}
	pitch := servers.Dx() / float32(n)
	for i, id := range p.Members {
		off := float32(2*i+1-n) / float32(max(1, n-1))
		at := draw.Point{X: servers.Min.X + (float32(i)+0.5)*pitch, Y: top + 34 + radius + off*off*min(48, servers.Min.Y-top-170)}
		p.Spots = append(p.Spots, Spot{Node: id, At: at, Radius: radius, Align: draw.Center,
			Status: between(at.X-pitch/2+2, max(top, at.Y-radius-58), at.X+pitch/2-2, at.Y-radius-4)})
	}
	p.serverRow(servers)
	p.sides()
	return servers.Min.Y-top >= 170
}

// opened draws one master as a card as wide as the row of servers, so that each server's part of its memory lies above that server.
func (p *Plan) opened() bool {
	others := slices.DeleteFunc(slices.Clone(p.Members), func(n trace.NodeID) bool { return n == p.Open })
	if len(others) == len(p.Members) || len(others) > mostOthers || !p.wide() && (len(others) > 2 || len(p.Clients) > 1) {
		return false
	}
	servers := p.serverArea()
	card := between(servers.Min.X-8, 6, servers.Max.X+8, 0)
	high := float32(184)
	switch {
	case p.upright():
		card.Min.Y, high = 132, 218
	case !p.wide():
		card.Min.Y, high = 72, 172
	}
	card.Max.Y = card.Min.Y + high
	for _, id := range p.Members {
		if id == p.Open {
			p.Spots = append(p.Spots, p.card(card))
		} else {
			p.Spots = append(p.Spots, p.aside(id, slices.Index(others, id), len(others), card))
		}
	}
	p.serverRow(servers)
	if p.sides(); !p.wide() && !p.upright() && len(p.Clients) > 0 {
		p.Spots[len(p.Spots)-1].Status.Max.X = p.Size.X * 0.4
	}
	return servers.Min.Y-card.Max.Y >= 48
}

func (p *Plan) card(box draw.Rect) Spot {
	const radius = 32
	at := box.Min.Add(10+radius, 6+radius)
	s := Spot{Node: p.Open, At: at, Radius: radius, Box: box, Panel: box,
		Status: between(at.X+radius+10, box.Min.Y+6, box.Min.X+box.Dx()*0.48, box.Min.Y+6+2*radius)}
	if p.upright() {
		s.Status.Max.X = box.Max.X - 8
	}
	return s
}

// aside places a master that is not opened: beside the card, or above it on a narrow stage.
func (p *Plan) aside(id trace.NodeID, i, of int, card draw.Rect) Spot {
	if !p.wide() {
		const radius = 26
		left, pitch := float32(margin+8), (p.Size.X-margin-8)/2 // the client's messages pass at the left
		if !p.upright() {
			left, pitch = p.Size.X*0.41, p.Size.X*0.29
		}
		at := draw.Point{X: left + radius + float32(i)*pitch, Y: card.Min.Y - radius - 10}
		return Spot{Node: id, At: at, Radius: radius, Status: between(at.X+radius+8, at.Y-radius-2, at.X-radius+pitch-4, at.Y+radius+4)}
	}
	left, right := float32(margin), card.Min.X-margin
	if 2*i >= of {
		left, right = card.Max.X+margin, p.Size.X-margin
	}
	s := Spot{Node: id, At: draw.Point{X: (left + right) / 2, Y: 44}, Radius: 32, Align: draw.Center}
	s.Status = between(left, 80, right, 134)
	s.Panel = between(left, 136, right, 214)
	if of > 2 {
		s.At.Y, s.Radius, s.Panel = 34+float32(i%2)*104, 26, draw.Rect{}
		s.Status = between(left, s.At.Y+s.Radius+2, right, s.At.Y+s.Radius+48)
	}
	return s
}
