// Package group paints a raft group or a Paxos ring. Each member is drawn as a shape, with its annotations and its
// state beside it.
package group

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/finding"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/highlight"
	"tabletop/render/view/internal/nodestate"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/traffic"
	"tabletop/render/view/internal/viewmodel"
)

// Picture paints one frame of a raft group or a ring.
type Picture struct {
	Frame  *viewmodel.Frame
	Plan   *grouplayout.Plan
	Routes *route.Routes
	Board  *canvas.Board
	// Compared lists what is highlighted in any of the runs that are compared side by side. The simplified picture
	// (Plan.Brief) shows only these items.
	Compared []query.Subject
	// CutOff has the nodes that the learner is asked to cut off from the others. A dotted line shows where to cut.
	CutOff []trace.NodeID

	pen     *paint.Pen
	states  *nodestate.Painter
	traffic *traffic.Painter
	// loopEnds has, for each loop drawn around a majority, the point to which its callout is attached.
	loopEnds map[query.SubjectKind]draw.Point
}

// Paint draws the whole frame except the highlights and the legend.
func (g *Picture) Paint() {
	g.pen, g.states = g.Board.Pen, &nodestate.Painter{Board: g.Board, Plan: g.Plan, Request: g.Frame.Coordinated}
	g.traffic = &traffic.Painter{Frame: g.Frame, Board: g.Board, Routes: g.Routes, Payload: g.payload}
	if g.Frame.Lens {
		g.states.Believer = g.Frame.Selected
	}
	if g.Frame.Finding() {
		g.paintFinding()
		return
	}
	if g.Plan.Brief {
		g.Board.Omit |= query.OmitRing
	}
	g.drawBackground()
	g.drawMajorities()
	g.drawWalls()
	g.drawCutLinks()
	g.traffic.DrawWays()
	g.pointAtCoordinator()
	for i := range g.Frame.Nodes {
		g.drawNode(&g.Frame.Nodes[i])
	}
	for i := range g.Frame.Clients {
		g.drawClient(&g.Frame.Clients[i])
	}
	g.traffic.DrawCuts(g.traffic.DrawBreak)
	switch {
	case g.Plan.Brief:
		g.writeBriefly()
	case g.showsSizes():
		g.states.DrawSizes()
		g.writeRequests()
	case !g.Plan.Gliding:
		g.states.Draw()
		g.writeStatuses()
	}
	highlight.DrawChips(g.Frame, g.Board)
	g.traffic.KeepClear = g.acceptors()
	g.traffic.DrawMessages()
}

// showsSizes reports whether a table of majority sizes, for groups of several sizes, is drawn in place of the members'
// state.
func (g *Picture) showsSizes() bool {
	isSizes := func(s query.Subject) bool { return s.Kind == query.SizesSubject }
	return g.Plan.Kind == grouplayout.Rows && slices.ContainsFunc(g.Frame.Subjects(), isSizes)
}

// acceptors returns the boxes in which the Paxos state of a ring's replicas was drawn.
func (g *Picture) acceptors() (boxes []draw.Rect) {
	for _, n := range g.Frame.Nodes {
		if g.states.DrewAcceptor(n.ID) {
			disk, _ := g.Board.Where(query.Subject{Kind: query.ShelfSubject, Node: n.ID, Shelf: trace.Disk})
			boxes = append(boxes, disk.Box)
		}
	}
	return boxes
}

// PaintLegend draws a legend of the symbols in this frame. Call it last, because it uses only the space that is still
// free.
func (g *Picture) PaintLegend() { g.states.DrawLegend() }

func (g *Picture) payload(m *viewmodel.Message) payload.Payload {
	content := payload.Of(g.Board, m.Send, g.Plan.Values == grouplayout.ValuesAlone)
	// The simplified picture has no space for callouts, so the author's words go into the message's label.
	if g.Plan.Brief {
		content.Words = eventtext.AuthorsWords(g.Frame, m.Send, content.Words)
	}
	return content.Payload(g.pen.Area.Dx())
}

// drawBackground draws the layer under the nodes: the bands of the rows, and the links or the ring.
func (g *Picture) drawBackground() {
	for _, spot := range g.Plan.Spots {
		if !spot.Band.Empty() && !g.Plan.Gliding && !g.showsSizes() {
			g.pen.List.Rect(spot.Band, 12, draw.Style{Fill: draw.Solid(draw.Panel)})
		}
	}
	if g.Plan.Kind == grouplayout.Ring {
		g.states.DrawRing()
	} else {
		g.drawLinks()
	}
	for _, cut := range g.Routes.Cuts {
		// Draw the line of a faulty link. Between two members of a raft group, drawLinks has drawn that line already.
		if g.Plan.Kind == grouplayout.Ring || g.Frame.Node(cut.B) == nil {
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

// believesLinked reports whether the selected node knows of the link between a and b. It must be one of the two, and
// know of the other. When the picture shows only that node's beliefs, no other links are drawn.
func believesLinked(a, b *viewmodel.Node) bool {
	if a.Stranger() {
		a, b = b, a
	}
	opinion, _ := b.Opinion()
	return !a.Stranger() && opinion != query.Unaware
}

// paintFinding draws the result of a check in a drill: the nodes without their state, and the messages found between
// them.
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

// HasPlaceFor implements highlight.Picture. It is always true, because anything that this picture has drawn can be
// highlighted.
func (g *Picture) HasPlaceFor(query.Subject) bool { return true }

// Annotate implements highlight.Picture. It draws the lesson author's words in a callout beside the highlighted item.
func (g *Picture) Annotate(mark highlight.Mark, words string) {
	// The simplified picture already shows the author's words in the labels of its nodes and messages.
	if g.Plan.Brief {
		return
	}
	if end, isLoop := g.loopEnds[mark.Kind]; isLoop {
		subject.CalloutAt(g.pen, end, draw.Rect{}, words)
		return
	}
	// Keep the callout within the subject's own row, disk or memory. Elsewhere it would seem to describe something
	// else.
	var within draw.Rect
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
