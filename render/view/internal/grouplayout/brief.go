package grouplayout

import "tabletop/render/draw"

// BriefWidth and BriefHeight are the minimum size of the simplified picture for comparing runs. That picture has little
// text, so it is magnified more than the others.
const BriefWidth, BriefHeight = 448, 272

// BriefLeastWidth is the width to which the simplified picture can shrink when an audience needs larger labels.
const BriefLeastWidth = 400

// briefClients is the width of the clients' column in the simplified picture.
const briefClients = 134

// brief lays out the simplified picture for comparing runs, in which each node has space for a few labels but not for
// its state. It reports whether the members fit.
func (p *Plan) brief() bool {
	const widest = 560
	side := max(0, p.Size.X-widest) / 2
	area := between(side+6, 4, p.Size.X-side-6, p.Size.Y-4)
	clients := between(area.Min.X, area.Min.Y, area.Min.X+briefClients-8, area.Max.Y)
	clientsOnTop := p.Kind == Ring || p.Size.X < BriefWidth && p.Size.Y > 340
	switch {
	case len(p.Clients) == 0:
	case clientsOnTop:
		area.Min.Y += pillHigh + 16
	default:
		area.Min.X = clients.Max.X
	}
	var fits bool
	if p.Kind == Ring {
		fits = p.briefRing(area)
	} else {
		fits = p.briefRows(area)
	}
	if clientsOnTop {
		p.clientRow()
	} else {
		p.clientColumn(clients)
	}
	return fits
}

// briefRows lays out a raft group for the simplified picture. The members alternate between two columns, as they do in
// the full picture.
func (p *Plan) briefRows(area draw.Rect) bool {
	n := len(p.Members)
	pitch := min(area.Dy()/float32(n), 130)
	radius := min(28, pitch/2-1)
	left := area.Min.X + radius + max(6, min(area.Dx()-290, 76))
	right := left + min(area.Dx()*0.28, 116)
	top := area.Min.Y + (area.Dy()-pitch*float32(n))/2
	for i, id := range p.Members {
		s := Spot{Node: id, Radius: radius}
		s.At = draw.Point{X: left + (right-left)*side(i, n), Y: top + (float32(i)+0.5)*pitch}
		s.Status = between(s.At.X+radius+12, s.At.Y-pitch/2, area.Max.X, s.At.Y+pitch/2)
		// Keep the labels clear of the links.
		switch {
		case n > 3:
			s.Status.Min.X = right + radius + 10
			s.Band = between(s.Status.Min.X-5, s.Status.Min.Y+2, area.Max.X, s.Status.Max.Y-2)
		case n > 1 && i == 0:
			s.Status.Max.Y = max(s.At.Y+18, s.Status.Min.Y+62)
		case i == 2:
			s.Status.Min.Y = min(s.At.Y-18, s.Status.Max.Y-62)
		}
		p.Spots = append(p.Spots, s)
	}
	p.Walls.Min.X, p.Walls.Max.X = left-radius-8, right+radius
	if n == 3 {
		p.Walls.Min.Y, p.Walls.Max.Y = p.Spots[0].Status.Max.Y+6, p.Spots[2].Status.Min.Y-6
	}
	return radius >= 20
}

// briefRing lays out a ring for the simplified picture, with each member's labels on its outer side.
func (p *Plan) briefRing(area draw.Rect) bool {
	const radius, quorums = 26, 14
	p.Middle = draw.Point{X: (area.Min.X + area.Max.X) / 2, Y: (area.Min.Y + area.Max.Y) / 2}
	p.Radii = draw.Point{X: min(area.Dx()*0.21, 110), Y: min(area.Dy()/2-radius-quorums, 110)}
	// Four members are at the corners and not at the top and bottom, so the ring can be taller.
	if len(p.Members) == 4 {
		p.Radii.Y *= 1.35
	}
	for i, id := range p.Members {
		s := Spot{Node: id, At: p.OnRing(float32(i)), Radius: radius}
		top, bottom := max(area.Min.Y, s.At.Y-3*line), min(area.Max.Y, s.At.Y+3*line)
		s.Status = between(s.At.X+radius+quorums, top, area.Max.X, bottom)
		if s.At.X < p.Middle.X-1 {
			s.Status, s.Align = between(area.Min.X, top, s.At.X-radius-quorums, bottom), draw.Right
		}
		p.Spots = append(p.Spots, s)
	}
	return len(p.Members) <= 4 && p.Radii.Y > 2*radius
}
