package grouplayout

import (
	"math"

	"tabletop/render/draw"
)

// rows gives each member of a raft group a row, so that their logs line up. The nodes alternate between the two sides
// of an ellipse, which keeps every link visible. It reports false if the rows do not fit.
func (p *Plan) rows() bool {
	size, n := p.Size, len(p.Members)
	area := between(margin, 4, size.X-margin, size.Y-4)
	// The rows need the full height, so the legend goes in the lower left corner.
	if p.wide() && p.Kind == Rows && n > 3 {
		p.Legend = between(margin, size.Y-3*line-4, size.X*0.24, size.Y-2)
	} else if p.wide() && p.Kind == Rows {
		// Give the legend its own line. Inside a row, it would seem to describe that row's node.
		p.Legend = between(size.X*0.3, size.Y-line-2, size.X-margin, size.Y-2)
		p.Walls.Max.Y = p.Legend.Min.Y - 6
		area.Max.Y -= line
	}
	// The legend goes in the free corner below the rightmost node.
	if p.wide() && p.Kind == Bare {
		p.Legend = between(size.X*0.72, size.Y-2-line, size.X-margin, size.Y-2)
	}
	if p.wide() && p.Kind == Bare && n > 3 && p.circle(area) {
		return true
	}
	if p.upright() && len(p.Clients) > 0 {
		area.Min.Y = clientRowHeight + 8
	}
	pitch := min(area.Dy()/float32(max(n, 2)), 170)
	if pitch < 48 {
		return false
	}
	radius := min(40, pitch/2-4)
	left, right, clients := size.X*0.285, size.X*0.475, size.X*0.175
	var inset float32 // inset is how far the clients are moved in from the left edge.
	switch bare := p.Kind == Bare && n <= 3; {
	case p.upright():
		radius = min(radius, 34)
		left, right = margin+radius+4, margin+radius+size.X*0.2
		if bare {
			right = size.X - margin - radius - 30
		}
	case !p.wide():
		radius, clients = min(radius, 34), 116
		left, right = clients+radius+20+max(0, size.X-600)/2, clients+radius+110+max(0, size.X-600)/2
		if bare {
			left, right, inset = left+40, size.X-130, 36
		}
	case bare:
		left, right, inset = size.X*0.44, size.X*0.73, size.X*0.09
	case p.WideState && n <= 3:
		radius, left, right = min(radius, 32), size.X*0.26, size.X*0.425
	}
	if len(p.Clients) == 0 && !p.upright() {
		freed := clients/2 + min(inset, 54)
		if p.Kind == Bare && n > 3 && !p.wide() { // All statuses are on the right, and reach the stage's edge.
			freed = clients * 3 / 4
		}
		left, right = left-freed, right-freed
	}
	// A single member has its values directly beside it.
	if n == 1 && p.Values == ValuesAlone {
		if p.wide() {
			left = (left + right) / 2
		}
		right = left
	}
	top := area.Min.Y + (area.Dy()-pitch*float32(n))/2
	for i, id := range p.Members {
		at := draw.Point{X: left + (right-left)*side(i, n), Y: top + (float32(i)+0.5)*pitch}
		p.Spots = append(p.Spots, p.row(Spot{Node: id, At: at, Radius: radius}, right+radius+20, pitch, 2*i+1 > n))
	}
	// Keep the line of a partition within the nodes' columns. If it reached from a client to a log, it would look like
	// a cable between them.
	p.Walls.Min.X, p.Walls.Max.X = left-radius*3/4, min(p.Walls.Max.X, right+radius/2)
	// Keep walls clear of the status beside the top and bottom nodes.
	if p.wide() && n == 3 && !p.WideState {
		p.Walls.Min.Y, p.Walls.Max.Y = p.Spots[0].At.Y+12, p.Spots[2].At.Y-12
	}
	if p.upright() {
		p.clientRow()
	} else {
		p.clientColumn(between(margin+inset, area.Min.Y, clients+inset, area.Max.Y))
	}
	return true
}

// circle puts more than three members, without state, on an ellipse with each status on the outer side. Their links are
// then far enough apart to show which one is faulty. If the stage is too low, it places nothing and reports false.
func (p *Plan) circle(area draw.Rect) bool {
	const radius, halfWidth = 34, 170
	n, clients := len(p.Members), p.forClients(p.Size.X*0.17)
	// first is the first member's angle in turns from the top. lowest and highest are how far the members extend from
	// the centre, as fractions of halfHeight.
	first, lowest := 0.0, math.Cos(math.Pi/float64(n))
	highest := 1.0
	// With an even number of members, rotate the circle so that two are at the top and two at the bottom. A single
	// member at the bottom would have links on both sides, and no free side for its status.
	if n%2 == 0 {
		first, highest = -0.5/float64(n), lowest
	}
	halfHeight := min((area.Dy()-2*radius-16)/float32(highest+lowest), 190)
	if halfHeight < radius*float32(n)/2 {
		return false
	}
	middle := draw.Point{X: (clients + p.Size.X) / 2, Y: (area.Min.Y+area.Max.Y)/2 + halfHeight*float32(highest-lowest)/2}
	for i, id := range p.Members {
		sin, cos := math.Sincos(2 * math.Pi * (first + float64(i)/float64(n)))
		s := Spot{Node: id, At: middle.Add(halfWidth*float32(sin), -halfHeight*float32(cos)), Radius: radius}
		top, bottom := s.At.Y-1.5*line, s.At.Y+1.5*line
		// Raise the status of a top member, to keep it clear of the link to the next member.
		if cos > 0.9 {
			top, bottom = s.At.Y-radius-4, s.At.Y+8
		}
		s.Status = between(s.At.X+radius+14, top, area.Max.X, bottom)
		if sin < -0.01 {
			s.Status, s.Align = between(clients+margin, top, s.At.X-radius-14, bottom), draw.Right
		}
		p.Spots = append(p.Spots, s)
	}
	p.Walls.Min.X, p.Walls.Max.X = middle.X-halfWidth-radius, middle.X+halfWidth+radius
	p.clientColumn(between(margin, area.Min.Y, clients, area.Max.Y))
	p.Legend = between(margin, area.Max.Y-line, middle.X-halfWidth-100, area.Max.Y)
	return true
}

// side returns the horizontal position of the node in a given row, from 0 at the left to 1 at the right.
func side(row, rows int) float32 {
	if rows <= 3 {
		return float32(row % 2)
	}
	height := (2*float64(row)/float64(rows-1) - 1) * 0.9
	out := float32(math.Sqrt(1 - height*height))
	return 0.5 + out*(float32(row%2)-0.5)
}

// row sets the areas for a member's status and state, to the right of its node. The states of all members start at the
// x coordinate column. The status goes into the gap between the node and that column, above or below the node's links.
// If the gap is too narrow or the stage is wide, the status goes above the state. Whichever of these two places is left
// over becomes Spot.More.
func (p *Plan) row(s Spot, column, pitch float32, lower bool) Spot {
	const gapLeast = 140
	right, beside := p.Size.X-margin, s.At.X+s.Radius+14
	high := min(pitch-min(6, pitch/25), 136)
	if p.TallState {
		high = min(pitch-4, 140)
		if p.upright() {
			column = min(column, beside+14)
		}
	}
	top, bottom := s.At.Y-high/2, s.At.Y+high/2
	if p.Kind == Bare && len(p.Members) <= 3 {
		switch {
		case right-beside < gapLeast:
			// This node is at the right edge, so its status goes below it.
			below := s.At.Y + s.Radius + 6
			s.Status = between(min(right-170, s.At.X-12), below, right, below+3*line)
			// Align the status to the right, or it would seem to belong to the next node.
			if p.upright() || p.Size.X < 600 {
				s.Align = draw.Right
			}
		case beside == column:
			s.Status = between(beside, s.At.Y-2*line, right, s.At.Y+2*line)
		case lower:
			s.Status = between(beside, s.At.Y+2, min(right, beside+420), bottom+4)
		default:
			s.Status = between(beside, top-4, min(right, beside+420), s.At.Y-2)
		}
		return s
	}
	if p.wide() && !p.TallState {
		high = min(high, 112)
		top, bottom = s.At.Y-high/2, s.At.Y+high/2
	}
	p.Walls.Max.X = column - 14
	s.Band, s.Panel = between(column-8, top, right, bottom), between(column, top+4, right-8, bottom-3)
	gap := between(beside, top-2, column-14, s.At.Y+6)
	if lower {
		gap = between(beside, s.At.Y-6, column-14, bottom+4)
	}
	hasGap := column-beside >= gapLeast && len(p.Members) <= 3
	fitsInCard := p.wide() && (p.WideState || p.Values == ValuesAlone)
	if hasGap && !fitsInCard {
		s.Status = gap
		s = p.withValues(s)
		s.More = between(column, top+2, s.Panel.Max.X, top+28)
		return s
	}
	s.Status = between(column, top+4, right-8, top+2+min(28, high/2-2))
	if p.TallState {
		s.Status.Max.Y -= 2
	}
	if high < 72 {
		s.Status.Min.Y, s.Status.Max.Y, s.Panel.Max.Y = top, top+line, bottom
	}
	if !p.wide() && high >= 120 && !p.TallState {
		s.Status.Max.Y += 26
	}
	s.Panel.Min.Y = s.Status.Max.Y
	if hasGap {
		s.More = gap
	}
	return p.withValues(s)
}

// withValues sets the area for a member's values. With ValuesAlone they get the member's whole panel. With ValuesBeside
// they get a column at the panel's right, or a line at the bottom of a narrow panel if there is space.
func (p *Plan) withValues(s Spot) Spot {
	const column, least, below = 92, 330, 26
	switch {
	case p.Values == ValuesAlone:
		s.Values = s.Panel
	case p.Values == NoValues:
	case s.Panel.Dx() >= least:
		s.Values = between(s.Panel.Max.X-column, s.Band.Min.Y+4, s.Panel.Max.X, s.Band.Max.Y-4)
		s.Panel.Max.X = s.Values.Min.X - 16
		s.Status.Max.X = min(s.Status.Max.X, s.Panel.Max.X)
	case len(p.Members) > 3:
		// The panel is too small for both the log and the values, so use all of it for two lines of the log.
		s.Panel.Min.Y, s.Panel.Max.Y = s.Panel.Min.Y-2, s.Band.Max.Y
	case s.Panel.Dy() >= 2*below+4:
		s.Values = between(s.Panel.Min.X, s.Panel.Max.Y-below, s.Panel.Max.X, s.Panel.Max.Y)
		s.Panel.Max.Y -= below + 2
	case s.Band.Max.Y-s.Panel.Min.Y >= 2*below: // The values then take the card's padding too.
		s.Values = between(s.Panel.Min.X, s.Band.Max.Y-below, s.Panel.Max.X, s.Band.Max.Y-2)
		s.Panel.Min.Y, s.Panel.Max.Y = max(s.Panel.Min.Y-2, s.Values.Min.Y-below-4), s.Values.Min.Y
	}
	return s
}
