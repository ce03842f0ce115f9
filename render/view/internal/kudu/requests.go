package kudu

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/subject"
)

// drawHeldRequests draws the requests that wait at each recorded master or tablet server.
func (k *Picture) drawHeldRequests() {
	for _, m := range k.World.Masters {
		box := k.Layout.Master(m.ID).Box
		k.drawRequestsAt(m.ID, draw.Point{X: box.Max.X, Y: box.Min.Y + paint.ChipHeight/2})
	}
	for _, server := range k.Layout.Servers {
		k.drawRequestsAt(server.Node, draw.Point{X: server.Box.Min.X, Y: paint.Centre(server.Box).Y})
	}
}

// drawRequestsAt draws a node's waiting requests as a chip, with a line to the given point on the node's edge.
func (k *Picture) drawRequestsAt(node trace.NodeID, edge draw.Point) {
	oldest, count := k.Frame.Node(node).HeldRequests()
	if count == 0 {
		return
	}
	text := strconv.Itoa(count) + " × " + oldest.Name + " waiting, " + paint.Elapsed(oldest.Waited)
	words := []paint.Word{paint.Say(draw.SansSemi, draw.Text, text)}
	size := draw.Point{X: paint.ChipWidth(words), Y: paint.ChipHeight}
	box := subject.Beside(k.pen, draw.Box(edge.X-8, edge.Y-1, 16, 2), size)
	k.pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeChip}, edge, paint.Centre(box))
	k.pen.Chip(box.Min.X, box.Min.Y, words, true)
}
