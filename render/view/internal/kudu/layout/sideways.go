package layout

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// sideways puts the masters in rows at the left. At the right are the tablet servers, with the clients above them.
func (l *Layout) sideways(r Request) {
	area := r.Area
	masters, space, right := widths(r)
	area.Min.X += (area.Dx() - masters - space - right) / 2
	area.Max.X = area.Min.X + masters + space + right
	l.Space = between(area.Min.X+masters, area.Min.Y, area.Max.X-right, area.Max.Y)
	if right == 0 { // With nothing at the right, the masters are centred and their messages use the remaining width.
		l.Space.Max.X = r.Area.Max.X
	}
	l.masterRows(r, between(area.Min.X, area.Min.Y, l.Space.Min.X, area.Max.Y))

	column := between(area.Max.X-right, area.Min.Y, area.Max.X, area.Max.Y)
	if r.Servers > 0 {
		l.Matrix = l.clientsAboveServers(r, column)
		return
	}
	for i, n := range r.Clients {
		height := column.Dy() / float32(len(r.Clients))
		own := draw.Box(column.Min.X, column.Min.Y+float32(i)*height, right, height)
		l.Clients = append(l.Clients, clientAlone(n, own, right))
	}
}

// clientsAboveServers puts the clients at the top of a column, and returns the rest of the column.
func (l *Layout) clientsAboveServers(r Request, column draw.Rect) draw.Rect {
	const widestClient = 330
	for _, n := range r.Clients {
		c := clientRow(n, draw.Box(column.Min.X, column.Min.Y, min(column.Dx(), widestClient), clientHeight), r.ClientName)
		c.Outcome = between(l.Space.Min.X+gap, c.Box.Min.Y, c.Box.Min.X-16, c.Box.Max.Y)
		l.Clients = append(l.Clients, c)
		column.Min.Y += clientHeight + padding
	}
	return column
}

// widths divides the stage's width between the masters, the free space, and the column of clients and tablet servers.
func widths(r Request) (masters, space, right float32) {
	const fewTablets, leastSpace, widestSpace = 4, 124, 330
	whole := r.Area.Dx()
	masters, space = 440, min(250, max(leastSpace, 0.42*whole-125))
	switch {
	case r.Servers > 0 && r.Tablets <= fewTablets:
		right = min(216, max(144, 0.26*whole))
	case r.Servers > 0:
		const roomyMasters = 350 // Once the masters are this wide, further width goes to the tablet servers first.
		right = max(0.33*whole, min(210, 0.4*whole), min(0.42*whole, whole-space-roomyMasters))
	case len(r.Clients) > 0:
		masters, right = 380, min(160, max(128, 0.26*whole))
	default:
		return min(380, whole-2*leastSpace), 0.1 * whole, 0
	}
	if len(r.Masters) == 0 {
		return 0, leastSpace, whole - leastSpace
	}
	if len(r.CloseUp) > 0 && r.Servers > 0 && !r.DisksOnly {
		masters, space = 490, min(space, 195)
		if r.Tablets <= fewTablets {
			right = min(right, 204)
		}
	}
	masters = min(masters, whole-space-right)
	return masters, min(widestSpace, whole-masters-right), right
}

func (l *Layout) masterRows(r Request, area draw.Rect) {
	const highest = 132
	count := float32(len(r.Masters))
	pitch := float32(int(min(highest, (area.Dy()-HeadingHeight+gap)/max(1, count))))
	top := paint.Centre(area).Y - (pitch*count-gap-HeadingHeight)/2
	closeUp := closeUpRows(r, area)
	for i, n := range r.Masters {
		y := top + float32(i)*pitch
		m := masterRow(between(area.Min.X, y, area.Max.X, y+pitch-gap))
		if closeUp != nil {
			m = closeUp[i]
		}
		m.Node = n
		m.Ballot = draw.Point{X: m.Box.Max.X + 24, Y: paint.Centre(m.Box).Y}
		m.BallotLabel = between(m.Ballot.X+17, m.Ballot.Y-StatusLine, l.Space.Max.X-padding, m.Ballot.Y+StatusLine)
		l.Masters = append(l.Masters, m)
	}
}

// masterRow lays out one master with its symbol to the left of its disk and memory. In a narrow, tall box the symbol
// goes above them.
func masterRow(box draw.Rect) Master {
	const narrow, high = 300, 100
	m := Master{Box: box}
	shelves := between(box.Min.X+padding, box.Min.Y+padding, box.Max.X-padding-pins, box.Max.Y-padding)
	if box.Dx() < narrow && box.Dy() >= high {
		shelves.Min.Y = m.figureAbove()
	} else {
		shelves.Min.X = m.figureAtLeft()
	}
	diskEnd := shelves.Min.X + (shelves.Dx()-gap-pins)/2
	m.Disk = between(shelves.Min.X, shelves.Min.Y, diskEnd, shelves.Max.Y)
	m.Memory = between(diskEnd+gap+pins, shelves.Min.Y, shelves.Max.X, shelves.Max.Y)
	if m.Status.Max.X > m.Disk.Min.X { // Keep the status clear of the line that joins the masters' disks.
		m.Status.Min.X = m.Memory.Min.X
	}
	return m
}

// figureAbove places the master's symbol in the top left corner of its box, with the status beside it. It returns the y
// coordinate of their bottom edge.
func (m *Master) figureAbove() (bottom float32) {
	m.Radius, m.Align = 17, draw.Left
	m.At = m.Box.Min.Add(padding+m.Radius, padding-1+m.Radius)
	m.Status = between(m.At.X+m.Radius+2, m.At.Y-StatusLine, m.Box.Max.X-2, m.At.Y+StatusLine)
	return m.At.Y + m.Radius + 1
}

// figureAtLeft places the master's symbol at the left of its box. The status goes below the symbol, or beside it if the
// box is low. It returns the x coordinate of their right edge.
func (m *Master) figureAtLeft() (right float32) {
	const largest, low, words = 23, 72, 2 * StatusLine
	box := m.Box
	width := min(92, max(58, paint.Round(box.Dx()*0.4-50)))
	if box.Dy() < low {
		m.Radius, m.Align = min(largest-3, box.Dy()/2-3), draw.Left
		m.At = draw.Point{X: box.Min.X + padding + m.Radius, Y: paint.Centre(box).Y}
		m.Status = between(m.At.X+m.Radius+2, m.At.Y-StatusLine, m.At.X+m.Radius+min(width, 68), m.At.Y+StatusLine)
		return m.Status.Max.X
	}
	m.Radius, m.Align = min(largest, paint.Round((box.Dy()-words-11)/2)), draw.Center
	spare := box.Dy() - 2*m.Radius - words - 2
	m.At = draw.Point{X: box.Min.X + width/2, Y: paint.Round(box.Min.Y + spare*0.55 + m.Radius)}
	m.Status = between(box.Min.X+2, m.At.Y+m.Radius+2, box.Min.X+width-2, m.At.Y+m.Radius+2+words)
	return box.Min.X + width
}
