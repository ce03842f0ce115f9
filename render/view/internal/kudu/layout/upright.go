package layout

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

const (
	// ballotStrip is the height of the strip below the masters in the upright layout. The masters' votes are drawn
	// there, and the paths of their messages turn there.
	ballotStrip = 30
	// ShelfHeading is the height of the headings "disk" and "memory" inside a master, in the upright layout.
	ShelfHeading = 15
)

// upright puts the masters side by side at the top. Below them are the tablet servers, and the clients at the bottom.
func (l *Layout) upright(r Request) {
	const lowest, roomy, ample, highest, highestAlone = 104, 150, 215, 260, 220 // heights of a master's box
	// the row height at which a message's label fits beside each server
	const labelledRow = 30
	area := r.Area
	clients := float32(len(r.Clients)) * (clientHeight + padding)
	height := min(highestAlone, max(area.Dy()-190, min(roomy, area.Dy()-160)))
	switch {
	case len(r.Masters) == 0:
		height = 0
	case r.Servers > 0:
		beside := func(rows int) float32 {
			return area.Dy() - clients - ballotStrip - matrixHeadings - leastRow*float32(rows)
		}
		height = max(lowest, min(roomy, beside(3)), min(highest, beside(min(r.Servers, 5))))
		height = max(min(height, ample), height-float32(r.Servers)*(labelledRow-leastRow))
	case len(r.Clients) == 0:
		area.Min.Y += (area.Dy() - height - 2*ballotStrip) / 2
	}
	l.masterColumns(r, draw.Box(area.Min.X, area.Min.Y, area.Dx(), height))
	below := between(area.Min.X, area.Min.Y+height, area.Max.X, area.Max.Y)
	if r.Servers == 0 {
		l.Space = below
		l.clientsAtBottom(r.Clients, below)
		return
	}
	left := area.Min.X + max(124, area.Dx()*0.34)
	if len(r.Masters) == 0 {
		left = area.Min.X + 40
	} else if r.Tablets > 8 {
		left = area.Min.X + 104
	}
	l.Space = between(area.Min.X, below.Min.Y, left, area.Max.Y-clients)
	l.serversBesideSpace(r, area)
	l.clientsBelowServers(r, area)
}

// serversBesideSpace puts the tablet servers to the right of the free space. They take some of the strip below the
// masters if each then gets a row of its own.
func (l *Layout) serversBesideSpace(r Request, area draw.Rect) {
	strip := l.Space.Dy() - matrixHeadings - leastRow*float32(r.Servers)
	if strip < 0 || strip > ballotStrip {
		strip = ballotStrip
	}
	l.Matrix = between(l.Space.Max.X, l.Space.Min.Y+strip, area.Max.X, l.Space.Max.Y)
}

func (l *Layout) clientsBelowServers(r Request, area draw.Rect) {
	for i, n := range r.Clients {
		top := l.Matrix.Max.Y + padding + float32(i)*(clientHeight+padding)
		c := clientRow(n, between(area.Min.X+area.Dx()*0.42, top, area.Max.X, top+clientHeight), r.ClientName)
		c.Outcome = between(area.Min.X, top, c.Box.Min.X-14, top+clientHeight)
		l.Clients = append(l.Clients, c)
	}
}

func (l *Layout) clientsAtBottom(clients []trace.NodeID, area draw.Rect) {
	const height, widest = 118, 170
	width := area.Dx() / float32(max(1, len(clients)))
	for i, n := range clients {
		own := draw.Box(area.Min.X+float32(i)*width, area.Max.Y-height, width, height)
		l.Clients = append(l.Clients, clientAlone(n, own, min(widest, width-gap)))
		l.Space.Max.Y = own.Min.Y
	}
}

func (l *Layout) masterColumns(r Request, area draw.Rect) {
	const widest = 200
	count := float32(len(r.Masters))
	pitch := float32(int(min(widest, (area.Dx()+gap)/max(1, count))))
	left := paint.Centre(area).X - (pitch*count-gap)/2
	if r.Servers > 0 { // Align the masters left, above the free space that their messages pass through.
		left = area.Min.X
	}
	closeUp := closeUpColumns(r, area)
	for i, n := range r.Masters {
		x := left + float32(i)*pitch
		m := masterColumn(between(x, area.Min.Y, x+pitch-gap, area.Max.Y))
		if closeUp != nil {
			m = closeUp[i]
		}
		m.Node = n
		m.Ballot = draw.Point{X: m.Box.Min.X + 14, Y: m.Box.Max.Y + ballotStrip/2 + 1}
		m.BallotLabel = between(m.Ballot.X+15, m.Ballot.Y-StatusLine, min(m.Box.Max.X+gap, area.Max.X), m.Ballot.Y+StatusLine)
		l.Masters = append(l.Masters, m)
	}
}

// masterColumn lays out one master with its disk above its memory. The status goes beside the master's symbol, or below
// it in a narrow box.
func masterColumn(box draw.Rect) Master {
	const narrow, low = 100, 170
	heading := float32(ShelfHeading)
	if box.Dy() < low { // Drop the headings, so that the contents of the disk and the memory fit.
		heading = 3
	}
	m := Master{Box: box}
	top := m.figureAbove() + heading - 1
	if box.Dx() < narrow {
		m.At.X, m.Align = paint.Centre(box).X, draw.Center
		m.Status = between(box.Min.X+2, m.At.Y+m.Radius+1, box.Max.X-2, m.At.Y+m.Radius+1+StatusLine)
		top += StatusLine
	}
	height := (box.Max.Y - padding - top - heading) / 2
	m.Disk = between(box.Min.X+padding, top, box.Max.X-padding, top+height+3)
	m.Memory = between(box.Min.X+1+pins, m.Disk.Max.Y+heading, box.Max.X-1-pins, box.Max.Y-padding)
	return m
}
