package plan

import "tabletop/render/draw"

const serverHigh = 76

// tiers puts the masters in a row at the top and the tablet servers in one at the bottom. Whatever is shown of the masters lies
// between the two, so that no node moves when that changes.
func (p *Plan) tiers() bool {
	servers := between(p.Size.X*0.2+8, p.Size.Y-6-serverHigh, p.Size.X*0.8-8, p.Size.Y-6)
	pitch, radius, gap := (p.Size.X-2*margin)/float32(len(p.Members)), float32(28), float32(60)
	if p.Lane = 17; !p.wide() {
		servers.Min.X, servers.Max.X = margin+4, p.Size.X-margin-4
		p.Lane, radius, gap = pillHigh+24, 25, 48
	}
	y, below := p.Lane+14+radius, pitch < 170 // where the status has no room beside its node
	top := y + radius + 6
	if below {
		top += 2 * line
	}
	state := between(margin, top, p.Size.X-margin, min(top+176, servers.Min.Y-gap))
	for i, id := range p.Members {
		left := margin + float32(i)*pitch
		s := Spot{Node: id, At: draw.Point{X: left + radius + min(44, pitch/2-radius, max(8, pitch-220)), Y: y}, Radius: radius}
		s.Status = between(s.At.X+radius+10, y-radius-2, left+pitch-6, top-2)
		if below {
			s.At.X, s.Align = left+pitch/2, draw.Center
			s.Status = between(left+3, y+radius+2, left+pitch-3, top)
		}
		switch column := between(left+2, y-radius-4, left+pitch-2, state.Max.Y); {
		case id == p.Open:
			s.Band, s.Box = between(column.Min.X-2, column.Min.Y, column.Max.X+2, top), state
		case p.Columns:
			s.Band, s.Box, s.Panel = column, column, between(column.Min.X+8, top+2, column.Max.X-8, column.Max.Y-4)
		}
		p.Spots = append(p.Spots, s)
	}
	if p.TallServers {
		servers.Min.Y -= 76
	}
	p.serverRow(servers)
	if p.wide() {
		p.clientColumn(between(margin, state.Max.Y+8, servers.Min.X-margin, p.Size.Y-4))
		p.Legend = between(servers.Max.X+20, p.Size.Y-6-4*line, p.Size.X-4, p.Size.Y-6)
	} else {
		p.clientRow()
	}
	return pitch >= 70 && state.Dy() >= 124
}
