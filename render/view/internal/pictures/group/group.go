// Package group paints a raft group or a Paxos ring. Each member is drawn as a disc, with its annotations and its
// state beside it.
package group

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/frame/route"
	"tabletop/render/view/internal/frame/viewmodel"
	"tabletop/render/view/internal/parts/paint"
	"tabletop/render/view/internal/parts/part"
	"tabletop/render/view/internal/pictures"
	"tabletop/render/view/internal/pictures/group/grouplayout"
	"tabletop/render/view/internal/pictures/group/nodestate"
	"tabletop/render/view/internal/pictures/shared/depict"
	"tabletop/render/view/internal/pictures/shared/finding"
	"tabletop/render/view/internal/pictures/shared/highlight"
	"tabletop/render/view/internal/pictures/shared/payload"
	"tabletop/render/view/internal/pictures/shared/subject"
	"tabletop/render/view/internal/pictures/shared/traffic"
	"tabletop/render/view/internal/text/eventtext"
)

// painter paints one frame of a raft group or a ring.
type painter struct {
	*pictures.Drawing
	Plan *grouplayout.Plan

	pen     *part.Pen
	states  *nodestate.Painter
	traffic *traffic.Painter
	// loopEnds has, for each loop drawn around a majority, the point to which its callout is attached.
	loopEnds map[query.SubjectKind]draw.Point
}

// paint draws the whole frame except the highlights and the legend.
func (g *painter) paint() {
	g.pen, g.states = g.Board.Pen, &nodestate.Painter{Board: g.Board, Plan: g.Plan, Frame: g.Frame}
	g.traffic = &traffic.Painter{Frame: g.Frame, Board: g.Board, Routes: g.Routes, Payload: g.payload}
	if g.Frame.Finding() {
		g.paintFinding()
		return
	}
	if g.Frame.ShowsGroup() {
		g.states.Roll = g.Frame.ReadRoll()
	}
	g.drawBackground()
	g.drawMajorities()
	walls := g.drawWalls()
	g.traffic.DrawFaultyWays()
	for i := range g.Frame.Nodes {
		g.drawNode(&g.Frame.Nodes[i])
	}
	for i := range g.Frame.Clients {
		g.drawClient(&g.Frame.Clients[i])
	}
	g.traffic.PlanArrows()
	g.traffic.PlanRacers(g.Plan.Paths(), nil)
	g.pointAtCoordinator()
	g.traffic.DrawCuts()
	switch {
	case g.showsSizes():
		g.states.DrawSizes()
	case !g.Plan.Gliding:
		g.states.Draw()
		g.writeStatuses()
	}
	g.labelInferred(walls)
	highlight.DrawTags(g.Board, g.Plan.Area, depict.Harm(g.Frame))
	g.countVoters()
	highlight.DrawChips(g.Frame, g.Board)
	g.traffic.KeepClear = g.acceptors()
	g.traffic.DrawMessages()
}

// showsSizes reports whether a table of majority sizes, for groups of several sizes, is drawn in place of the members'
// state.
func (g *painter) showsSizes() bool {
	isSizes := func(s query.Subject) bool { return s.Kind == query.SizesSubject }
	return g.Plan.Kind == grouplayout.Rows && slices.ContainsFunc(g.Frame.Subjects(), isSizes)
}

// acceptors returns the boxes in which the Paxos state of a ring's replicas was drawn.
func (g *painter) acceptors() (boxes []draw.Rect) {
	for _, n := range g.Frame.Nodes {
		if g.states.DrewAcceptor(n.ID) {
			disk, _ := g.Board.Where(query.Subject{Kind: query.ShelfSubject, Node: n.ID, Shelf: trace.Disk})
			boxes = append(boxes, disk.Box)
		}
	}
	return boxes
}

func (g *painter) payload(m *viewmodel.Message) payload.Payload {
	content := payload.Of(g.Board, m.Send, g.Plan.Values == grouplayout.ValuesAlone)
	room := g.pen.Area.Dx()
	if len(g.Plan.Members) > 3 && g.Plan.Kind == grouplayout.Rows { // The label has to fit between the nodes.
		room = max(76, 0.66*g.Plan.Walls.Dx())
	}
	carried := content.Payload(room)
	// The author's words go with the label, because a callout could seem to belong to another arrow.
	if words, quoted := eventtext.StopsWords(g.Frame, m.Send); quoted {
		carried.Lines = part.Words(words, room)
	} else {
		carried.Note = words
	}
	return carried
}

// drawBackground draws the layer under the nodes: the cards for their state, and the links or the ring.
func (g *painter) drawBackground() {
	for i := range g.Frame.Nodes {
		n := &g.Frame.Nodes[i]
		if spot := g.Plan.Spot(n.ID); !spot.Band.Empty() && !g.Plan.Gliding && !g.showsSizes() {
			g.pen.Sheet(spot.Band, depict.Node(n).Life)
			g.drawTie(spot)
		}
	}
	if g.Plan.Kind == grouplayout.Ring {
		g.states.DrawRing()
	} else {
		g.drawLinks()
	}
}

// drawTie joins a node to the card with its state, unless that is next to it or the node's tags stand in between.
func (g *painter) drawTie(spot *grouplayout.Spot) {
	const gap, near = 6, 30
	from, to := spot.At.Add(spot.Radius+gap, 0), draw.Point{X: spot.Band.Min.X - gap, Y: spot.At.Y}
	if to.X-from.X > near && spot.Status.Min.X >= spot.Band.Min.X {
		g.pen.Line(part.Tie, part.Quiet, from, to)
	}
}

func (g *painter) drawLinks() {
	if !g.Plan.HasLinks() {
		return
	}
	nodes := g.Frame.Nodes
	for i := range nodes {
		for j := range i {
			isFaulty := func(cut route.Cut) bool { return cut.Links(nodes[i].ID, nodes[j].ID) }
			isAbsent := nodes[i].JoinsLater() || nodes[j].JoinsLater() || g.isOutside(&nodes[i]) || g.isOutside(&nodes[j])
			if isAbsent || g.Frame.Lens && !believesLinked(&nodes[i], &nodes[j]) || slices.ContainsFunc(g.Routes.Cuts, isFaulty) {
				continue
			}
			from, to := g.Plan.Spot(nodes[j].ID), g.Plan.Spot(nodes[i].ID)
			d := paint.Direction(from.At, to.At)
			link := []draw.Point{from.At.Add(d.X*from.Radius, d.Y*from.Radius), to.At.Add(-d.X*to.Radius, -d.Y*to.Radius)}
			g.pen.Line(part.Link, part.Quiet, link...)
			g.pen.Avoid(link...)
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
func (g *painter) paintFinding() {
	flows := finding.Of(g.Frame, g.Plan.Paths())
	if len(flows) == 0 {
		g.drawLinks()
	}
	flows.DrawArrows(g.Board)
	for i := range g.Frame.Nodes {
		g.drawNode(&g.Frame.Nodes[i])
	}
	for i := range g.Frame.Clients {
		g.drawClient(&g.Frame.Clients[i])
	}
	flows.DrawLabels(g.Board)
}

// HasPlaceFor implements highlight.Picture. It is always true, because anything that this picture has drawn can be
// highlighted.
func (g *painter) HasPlaceFor(query.Subject) bool { return true }

// Annotate implements highlight.Picture. It draws the lesson author's words in a callout beside the highlighted item.
func (g *painter) Annotate(mark highlight.Mark, words string) {
	// A message's label has the author's words already.
	if mark.Kind == query.MessageSubject && !mark.Told {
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
