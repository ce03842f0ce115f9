package layout

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
)

// This file has the layouts for a run with a write workload. The client is in the free space, with an arrow to a tablet
// server for each tablet.

const writerHeight = 38

// LeastForWriting is like [Least], for a run with a write workload. It ignores the cluster's size, so that the picture
// keeps its scale when the viewer adds nodes.
func LeastForWriting(stage draw.Point, withTimeline bool) draw.Point {
	const forTimeline = 50
	proportion := stage.X / stage.Y
	least := draw.Point{X: min(520*proportion, 1000), Y: 290}
	if proportion < 1.1 {
		least = draw.Point{X: 362, Y: 400}
	}
	if withTimeline {
		least.Y += forTimeline
	}
	return least
}

func (l *Layout) sidewaysForWriting(r Request) {
	const widest, fewTablets = 1200, 6
	whole := min(r.Area.Dx(), widest)
	area := paint.Around(paint.Centre(r.Area), whole, r.Area.Dy())
	masters, servers := max(0.32*whole, min(310, 0.38*whole)), 0.28*whole
	if r.Tablets > fewTablets {
		servers = 0.32 * whole
	}
	l.Space = between(area.Min.X+masters, area.Min.Y, area.Max.X-servers, area.Max.Y)
	l.Matrix = between(l.Space.Max.X, area.Min.Y, area.Max.X, area.Max.Y)
	l.masterRows(r, between(area.Min.X, area.Min.Y, l.Space.Min.X, area.Max.Y))

	width, x := min(84, max(60, l.Space.Dx()/5)), l.Space.Min.X+0.52*l.Space.Dx()
	l.writersInSpace(r.Clients, x, width)
	for i := range l.Masters {
		label := &l.Masters[i].BallotLabel
		label.Max.X = max(x-width/2-padding, label.Min.X+70)
	}
}

// writersInSpace spreads the clients over the height of the free space.
func (l *Layout) writersInSpace(clients []trace.NodeID, x, width float32) {
	pitch := (l.Space.Dy() - 2*HeadingHeight) / float32(len(clients)+1)
	for i, n := range clients {
		l.addWriter(n, draw.Point{X: x, Y: l.Space.Min.Y + 2*HeadingHeight + float32(i+1)*pitch}, width)
	}
}

func (l *Layout) uprightForWriting(r Request) {
	const lowest, highest, row = 124, 230, 36
	area := r.Area
	height := max(lowest, min(highest, area.Dy()-ballotStrip-matrixHeadings-row*float32(r.Servers)+StatusLine))
	l.masterColumns(r, draw.Box(area.Min.X, area.Min.Y, area.Dx(), height))
	l.Space = between(area.Min.X, area.Min.Y+height, area.Min.X+0.42*area.Dx(), area.Max.Y)
	l.Matrix = between(l.Space.Max.X, l.Space.Min.Y+ballotStrip, area.Max.X, area.Max.Y)
	l.writersAtBottom(r.Clients, area)
}

func (l *Layout) writersAtBottom(clients []trace.NodeID, area draw.Rect) {
	const width = 66
	for i, n := range clients {
		below := float32(len(clients)-i) * (writerHeight + 2*StatusLine + padding)
		l.addWriter(n, draw.Point{X: area.Min.X + gap + width/2, Y: area.Max.Y - below + writerHeight/2}, width)
	}
}

// addWriter lays out a client around a point, with its answers above it and its status below it.
func (l *Layout) addWriter(n trace.NodeID, at draw.Point, width float32) {
	const answerReach, statusReach = 100, 48
	box := between(at.X-width/2, at.Y-writerHeight/2, at.X+width/2, at.Y+writerHeight/2)
	reaching := func(reach, top, bottom float32) draw.Rect {
		left := max(l.Space.Min.X, at.X-reach)
		return between(left, top, min(l.Space.Max.X-padding, left+2*reach), bottom)
	}
	l.Clients = append(l.Clients, Client{
		Node:    n,
		Box:     box,
		Name:    box,
		Outcome: reaching(answerReach, box.Min.Y-clientHeight, box.Min.Y-gap),
		Status:  reaching(statusReach, box.Max.Y+padding, box.Max.Y+padding+2*StatusLine),
	})
}

// WriterWay returns the path of a client's writes to the left edge of a server's row. The argument part, from 0 to 1,
// says how far down that edge the path aims. The argument short is the gap in pixels between the path's end and the
// edge.
func (l *Layout) WriterWay(c *Client, s *Server, part, short float32) route.Way {
	const straight = 10 // The path ends with a straight segment of this length, so that the arrowhead is horizontal.
	start, end := draw.Point{X: c.Box.Max.X + 1, Y: paint.Centre(c.Box).Y}, s.port(part).Add(-short, 0)
	neck := end.Add(-straight, 0)
	across := (neck.X - start.X) * 0.55
	return append(route.Curve(start, start.Add(across, 0), neck.Add(-across, 0), neck), end)
}

// aroundClients returns a path across the free space that passes above or below the clients. Parallel paths fan out
// over a height of at most mostApart. The argument spread, from 0 to 1, is this path's position among them.
func (l *Layout) aroundClients(start, end draw.Point, spread, mostApart float32) route.Way {
	const clearance = 6
	clients := paint.Union(l.Clients[0].Box, l.Clients[len(l.Clients)-1].Status)
	via := draw.Point{X: paint.Centre(clients).X, Y: (start.Y + end.Y) / 2}
	if via.Y < paint.Centre(clients).Y {
		apart := min(mostApart, clients.Min.Y-l.Space.Min.Y-2*clearance)
		via.Y = min(via.Y, clients.Min.Y-clearance-apart*(1-spread))
	} else {
		apart := min(mostApart, l.Space.Max.Y-clients.Max.Y)
		via.Y = max(via.Y, clients.Max.Y+apart*spread)
	}
	before, after := via.X-start.X, end.X-via.X
	first := route.Curve(start, start.Add(before*0.35, 0), via.Add(-before*0.75, 0), via)
	return append(first, route.Curve(via, via.Add(after*0.75, 0), end.Add(-after*0.35, 0), end)[1:]...)
}

// downToWriter returns the path from a master down to a writing client, in the upright layout.
func (l *Layout) downToWriter(start draw.Point, c *Client, back float32) route.Way {
	end := draw.Point{X: c.Box.Min.X + (0.6-0.25*back)*c.Box.Dx(), Y: c.Box.Min.Y - 1}
	y := start.Y + ballotStrip - 10 - 6*back
	return route.Rounded(start, draw.Point{X: start.X, Y: y}, draw.Point{X: end.X, Y: y}, end)
}
