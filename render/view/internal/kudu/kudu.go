// Package kudu paints a Kudu cluster. Package content says what is to be seen, and package layout where it goes.
//
// Every node is a box that holds what the node has. A band joins the masters' disks, as one joins the replicas of a
// tablet. A colour always means a tablet.
package kudu

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/finding"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/layout"
	"tabletop/render/view/internal/kudu/matrix"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/pointer"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/timeline"
	"tabletop/render/view/internal/traffic"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

// Picture is one frame of a Kudu cluster.
type Picture struct {
	Frame  *viewmodel.Frame
	World  *content.World
	Layout *layout.Layout
	Routes *route.Routes
	Board  *canvas.Board
	// Matrix is nil without tablet servers. Instant is what it is to show.
	Matrix  *matrix.Matrix
	Instant matrix.Instant
	Walls   []layout.Wall
	// Timeline has the writes so far, in the views that draw them.
	Timeline *timeline.Timeline
	// CutOff is the nodes that the learner is to cut off from the others. A dotted line shows where.
	CutOff []trace.NodeID

	pen       *paint.Pen
	traffic   *traffic.Painter
	annotated []query.Subject // whose words have been set
}

// Paint draws all but the pointer.
func (k *Picture) Paint() {
	k.pen = k.Board.Pen
	k.traffic = &traffic.Painter{Frame: k.Frame, Board: k.Board, Routes: k.Routes, Payload: k.payload}
	ways := layout.Ways{Layout: k.Layout, Frame: k.Frame, Matrix: k.Matrix}
	flows := finding.Of(k.Frame, ways)
	writers := k.writerArrows()
	k.drawWalls()
	k.drawGates(writers)
	k.moveCutsClearOf(writers)
	if k.Matrix != nil {
		k.drawServers()
	}
	k.drawFigure()
	k.drawBandAroundCuts()
	for _, cut := range k.Routes.Cuts {
		k.pen.List.Polyline(paint.Link(), cut.Way...)
	}
	k.drawUnreadOfServers()
	for _, w := range writers {
		k.drawWriter(w)
		k.traffic.Writers = append(k.traffic.Writers, w.way)
	}
	k.traffic.DrawWays()
	k.drawWaysBack()
	k.drawCopyWays()
	flows.DrawArrows(k.Board)
	k.drawMasters()
	for _, c := range k.World.Clients {
		k.drawClient(c)
	}
	k.drawCountdowns()
	k.drawLineToCut()
	k.traffic.DrawCuts(k.drawCross)
	k.drawElection()
	for _, m := range k.World.Masters {
		k.drawBesideMaster(m)
	}
	k.remarkOnServers()
	k.drawCopies()
	pointer.DrawChips(k.Frame, k.Board)
	k.traffic.DrawMessages()
	if k.messagesChooseFirst() && !k.Frame.Finding() {
		for i := range k.Layout.Masters {
			k.remarkOnShelves(&k.Layout.Masters[i])
		}
	}
	k.drawUnreadOfMasters()
	k.labelWalls()
	k.drewInboxes()
	flows.DrawLabels(k.Board)
}

// drewInboxes notes that an inbox is the last message that was read from it, or else the next, or else its node.
func (k *Picture) drewInboxes() {
	for _, s := range k.Frame.Subjects() {
		_, isListed := k.Board.Where(s)
		if s.Kind != query.InboxSubject || isListed {
			continue
		}
		in, _ := k.Frame.State.Inbox(s.Node)
		shape, _ := k.Board.Where(query.Subject{Kind: query.NodeSubject, Node: s.Node})
		for _, send := range slices.Concat(in.Waiting[:min(1, len(in.Waiting))], in.Read[max(0, len(in.Read)-1):]) {
			sender := k.Frame.Trace().Events[send].Node
			if label, drawn := k.Board.Where(query.Subject{Kind: query.MessageSubject, Node: sender, Event: send}); drawn {
				shape = label
			}
		}
		k.Board.DrewShape(query.Subject{Kind: query.InboxSubject, Node: s.Node}, shape)
	}
}

// HasPlaceFor is part of pointer.Picture.
func (k *Picture) HasPlaceFor(s query.Subject) bool { return content.Shows(s) }

// Annotate is part of pointer.Picture. Words stand in the free space, where nobody takes them for stored data.
func (k *Picture) Annotate(mark pointer.Mark, words string) {
	if slices.Contains(k.annotated, mark.Subject) || mark.Kind == query.MessageSubject && !mark.Told {
		return
	}
	if server := k.Layout.Server(mark.Node); server != nil {
		mark.Box = server.Box
	}
	k.callOut(mark.Box, words)
}

// callOut sets words beside a box, in the free space.
func (k *Picture) callOut(box draw.Rect, words string) {
	subject.Callout(k.pen, box, k.Layout.Space, words)
}

// mark returns a tablet's colour and number.
func (k *Picture) mark(t vocab.TabletName) *widget.Tablet {
	if k.Matrix == nil {
		return &widget.Tablet{Number: t.Number, Hue: t.Number - 1}
	}
	return new(k.Matrix.Mark(t))
}
