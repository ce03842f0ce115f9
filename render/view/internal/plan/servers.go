package plan

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/draw"
)

const (
	serverHigh = 76
	// The widths of a column: the least for a master with its disk and memory, and that of one without them.
	leastOpenColumn, closedColumn = 300, 124
	statusBesideFrom              = 170 // in a narrower column the status stands below the node
)

// openColumns returns the width of each master's column where several open masters have their state in their own.
// It closes the last ones until the others have room, and returns nil if two have none.
func (p *Plan) openColumns() (widths []float32) {
	for open := len(p.Open); open >= 2; open-- {
		width := (p.Size.X - 2*margin - closedColumn*float32(len(p.Members)-open)) / float32(open)
		if width < leastOpenColumn || !p.wide() {
			continue
		}
		p.Open = p.Open[:open]
		for _, id := range p.Members {
			if slices.Contains(p.Open, id) {
				widths = append(widths, width)
			} else {
				widths = append(widths, closedColumn)
			}
		}
		return widths
	}
	p.Open = p.Open[:min(2, len(p.Open))]
	return nil
}

// halfOf returns the half of an area that one of two open masters has. They stand in the order of the members.
func (p *Plan) halfOf(area draw.Rect, id trace.NodeID) draw.Rect {
	other := p.Open[1-slices.Index(p.Open, id)]
	if slices.Index(p.Members, id) < slices.Index(p.Members, other) {
		return between(area.Min.X-margin/2, area.Min.Y, p.Size.X/2-3, area.Max.Y)
	}
	return between(p.Size.X/2+3, area.Min.Y, area.Max.X+margin/2, area.Max.Y)
}

// tiers puts the masters in a row at the top and the tablet servers in one at the bottom. Whatever is shown of the masters lies
// between the two, so that no node moves when that changes, unless some open masters take the room of closed ones.
func (p *Plan) tiers() bool {
	servers := between(p.Size.X*0.2+8, p.Size.Y-6-serverHigh, p.Size.X*0.8-8, p.Size.Y-6)
	pitch, radius, gap := (p.Size.X-2*margin)/float32(len(p.Members)), float32(28), float32(56)
	if p.Lane = 17; !p.wide() {
		servers.Min.X, servers.Max.X = margin+4, p.Size.X-margin-4
		p.Lane, radius, gap = pillHigh+24, 25, 48
	}
	widths := p.openColumns()
	y := p.Lane + 14 + radius
	top := y + radius + 6
	if pitch < statusBesideFrom && widths == nil {
		top += 2 * line
	}
	state := between(margin, top, p.Size.X-margin, min(top+176, servers.Min.Y-gap))
	left := float32(margin)
	for i, id := range p.Members {
		width := pitch
		if widths != nil {
			width = widths[i]
		}
		s := Spot{Node: id, At: draw.Point{X: left + radius + min(44, width/2-radius, max(8, width-220)), Y: y}, Radius: radius}
		s.Status = between(s.At.X+radius+10, y-radius-2, left+width-6, top-2)
		if width < statusBesideFrom {
			s.At.X, s.Align = left+width/2, draw.Center
			s.Status = between(left+3, y+radius+2, left+width-3, y+radius+6+2*line)
		}
		switch column, open := between(left+2, y-radius-4, left+width-2, state.Max.Y), slices.Contains(p.Open, id); {
		case open && len(p.Open) == 1:
			s.Band, s.Box = between(column.Min.X-2, column.Min.Y, column.Max.X+2, top), state
		case open && widths != nil:
			s.Band = between(column.Min.X, column.Min.Y, column.Max.X-2, top)
			s.Box = between(column.Min.X, top-4, column.Max.X-2, state.Max.Y)
		case open:
			s.Box = p.halfOf(state, id)
		case p.Columns:
			s.Band, s.Box, s.Panel = column, column, between(column.Min.X+8, top+2, column.Max.X-8, column.Max.Y-4)
		}
		p.Spots = append(p.Spots, s)
		left += width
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
