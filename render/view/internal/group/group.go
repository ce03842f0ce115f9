// Package group paints a raft group or a Paxos ring: each member is a figure with its words and its state beside it.
package group

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/finding"
	"tabletop/render/view/internal/narrate"
	"tabletop/render/view/internal/nodestate"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/plan"
	"tabletop/render/view/internal/pointer"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/traffic"
	"tabletop/render/view/internal/viewmodel"
)

// Picture is one frame of a group.
type Picture struct {
	Frame  *viewmodel.Frame
	Plan   *plan.Plan
	Routes *route.Routes
	Board  *canvas.Board
	// Compared is what the stops of all compared runs are about. A brief plan shows nothing else.
	Compared []query.Subject
	// CutOff is the nodes that the learner is to cut off from the others. A dotted line shows where.
	CutOff []trace.NodeID

	pen     *paint.Pen
	panels  *nodestate.Panels
	traffic *traffic.Painter
	// loopEnds is where the words about each loop around a majority are attached.
	loopEnds map[query.SubjectKind]draw.Point
}

// Paint draws all but the pointer and the legend.
func (g *Picture) Paint() {
	g.pen, g.panels = g.Board.Pen, &nodestate.Panels{Board: g.Board, Plan: g.Plan}
	g.traffic = &traffic.Painter{Frame: g.Frame, Board: g.Board, Routes: g.Routes, Payload: g.payload}
	if g.Frame.Lens {
		g.panels.Believer = g.Frame.Selected
	}
	if g.Frame.Finding() {
		g.paintFinding()
		return
	}
	if g.Plan.Brief {
		g.Board.Omit |= query.OmitRing
	}
	g.drawGrounds()
	g.drawMajorities()
	g.drawWalls()
	g.traffic.DrawWays()
	for i := range g.Frame.Nodes {
		g.drawNode(&g.Frame.Nodes[i])
	}
	for i := range g.Frame.Clients {
		g.drawClient(&g.Frame.Clients[i])
	}
	g.traffic.DrawCuts(g.drawPieceOfWall)
	switch {
	case g.Plan.Brief:
		g.writeBriefly()
	case g.showsSizes():
		g.panels.DrawSizes()
		g.writeRequests()
	case !g.Plan.Gliding:
		g.panels.Draw()
		g.writeStatuses()
	}
	pointer.DrawChips(g.Frame, g.Board)
	g.traffic.KeepClear = g.acceptors()
	g.traffic.DrawMessages()
}

// showsSizes reports whether the table of group sizes takes the place of the members' state.
func (g *Picture) showsSizes() bool {
	isSizes := func(s query.Subject) bool { return s.Kind == query.SizesSubject }
	return g.Plan.Kind == plan.Rows && slices.ContainsFunc(g.Frame.Subjects(), isSizes)
}

// acceptors returns where the states of a ring's replicas were drawn.
func (g *Picture) acceptors() (boxes []draw.Rect) {
	for _, n := range g.Frame.Nodes {
		if g.panels.DrewAcceptor(n.ID) {
			disk, _ := g.Board.Where(query.Subject{Kind: query.ShelfSubject, Node: n.ID, Shelf: trace.Disk})
			boxes = append(boxes, disk.Box)
		}
	}
	return boxes
}

// PaintLegend explains the marks that were drawn, in the room that is left.
func (g *Picture) PaintLegend() { g.panels.DrawLegend() }

func (g *Picture) payload(m *viewmodel.Message) payload.Payload {
	content := payload.Of(g.Board, m.Send, g.Plan.Values == plan.ValuesAlone)
	if g.Plan.Brief { // it has no room for callouts
		content.Words = narrate.AuthorsWords(g.Frame, m.Send, content.Words)
	}
	return content.Payload(g.pen.Area.Dx())
}

// drawGrounds draws what lies behind the nodes.
func (g *Picture) drawGrounds() {
	for _, spot := range g.Plan.Spots {
		if !spot.Band.Empty() && !g.Plan.Gliding && !g.showsSizes() {
			g.pen.List.Rect(spot.Band, 12, draw.Style{Fill: draw.Solid(draw.Panel)})
		}
	}
	if g.Plan.Kind == plan.Ring {
		g.panels.DrawRing()
	} else {
		g.drawLinks()
	}
	for _, cut := range g.Routes.Cuts {
		if g.Plan.Kind == plan.Ring || g.Frame.Node(cut.B) == nil { // the others have their line already
			g.pen.List.Polyline(paint.Link(), cut.Way...)
		}
	}
}

func (g *Picture) drawLinks() {
	if !g.Plan.HasLinks() {
		return
	}
	nodes := g.Frame.Nodes
	for i := range nodes {
		for j := range i {
			if g.Frame.Lens && !believesLinked(&nodes[i], &nodes[j]) {
				continue
			}
			link := paint.Segment{From: g.Plan.Spot(nodes[j].ID).At, To: g.Plan.Spot(nodes[i].ID).At}
			g.pen.List.Polyline(paint.Link(), link.From, link.To)
			g.pen.Lines = append(g.pen.Lines, link)
		}
	}
}

// believesLinked reports whether a lens shows the link between two nodes: one of its own, to a node that it knows.
func believesLinked(a, b *viewmodel.Node) bool {
	if a.Stranger() {
		a, b = b, a
	}
	opinion, _ := b.Opinion()
	return !a.Stranger() && opinion != query.Unaware
}

// paintFinding draws the nodes without their state, and what a check has found between them.
func (g *Picture) paintFinding() {
	flows := finding.Of(g.Frame, g.Plan.Ways())
	if len(flows) == 0 {
		g.drawLinks()
	}
	flows.DrawArrows(g.Board)
	for _, n := range g.Frame.Nodes {
		spot, text := g.Plan.Spot(n.ID), paint.Centred(paint.Strong(draw.Text))
		text.Size = 20
		style := draw.Style{Fill: draw.Solid(draw.Raise), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
		g.pen.List.Circle(spot.At, spot.Radius, style)
		g.pen.Write(paint.Around(spot.At, 2*spot.Radius, 2*spot.Radius), text, n.Name)
		g.drewNode(spot)
	}
	for _, c := range g.Frame.Clients {
		c.Process = trace.Running
		g.drawClient(&c)
	}
	flows.DrawLabels(g.Board)
}

// HasPlaceFor is part of pointer.Picture.
func (g *Picture) HasPlaceFor(query.Subject) bool { return true }

// Annotate is part of pointer.Picture.
func (g *Picture) Annotate(mark pointer.Mark, words string) {
	if g.Plan.Brief { // it has them among the words of its nodes and messages
		return
	}
	if end, isLoop := g.loopEnds[mark.Kind]; isLoop {
		subject.CalloutAt(g.pen, end, draw.Rect{}, words)
		return
	}
	var within draw.Rect // on another shelf or row the words would seem to be about that
	spot := g.Plan.Spot(mark.Node)
	if spot != nil && spot.Panel.Contains(paint.Centre(mark.Box)) && !spot.Band.Empty() {
		within = paint.Inset(spot.Band, -10)
	} else if mark.Kind == query.CellSubject {
		shelf, _ := g.Board.Where(query.Subject{Kind: query.ShelfSubject, Node: mark.Node, Shelf: mark.Shelf})
		within = shelf.Box
	}
	subject.Callout(g.pen, mark.Box, within, words)
}

func (g *Picture) focuses(n *viewmodel.Node) bool { return slices.Contains(g.Frame.Focus.Nodes, n.ID) }
