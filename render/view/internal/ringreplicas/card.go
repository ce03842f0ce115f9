package ringreplicas

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/ringclient"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

const cardRadius = 8

// drawCard draws a node as a card with the contents of its disk. The promised and accepted fields appear once the row
// has had a ballot.
func (r *Picture) drawCard(replica query.RingNode) {
	spot, n := r.Plan.Spot(replica.Node), r.Frame.Node(replica.Node)
	if spot == nil || replica.Own == vocab.StatusNew {
		return
	}
	style, ink := nodeicon.BoxStyle(r.pen, n.Process)
	r.pen.List.Rect(spot.Box, cardRadius, style)
	r.pen.Take(spot.Box)
	r.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: n.ID}, r.Board.Outlined(spot.Box, cardRadius, style))
	r.writeHead(n, draw.Box(spot.Panel.Min.X+4, spot.Box.Min.Y+4, spot.Panel.Dx()-6, paint.LineHeight), ink)

	fields := spot.Panel
	r.Board.DrewShape(query.Subject{Kind: query.ShelfSubject, Node: n.ID, Shelf: trace.Disk}, r.Board.Rounded(fields, 5))
	if r.Plan.Rings || len(r.ring.Quorums) == 0 {
		r.drawRow(n, paint.Around(paint.Centre(fields), fields.Dx(), min(fields.Dy(), 64)))
		return
	}
	field := func(from, to float32) draw.Rect {
		top, bottom := paint.Round(from*fields.Dy()), paint.Round(to*fields.Dy())
		return draw.Box(fields.Min.X, fields.Min.Y+top, fields.Dx(), bottom-top)
	}
	promised, accepted, row := field(0, 0.27), field(0.27, 0.68), field(0.68, 1)
	r.drawPaxosField(n, promised, vocab.Promised, replica.Promised)
	r.drawPaxosField(n, accepted, vocab.Accepted, replica.Accepted)
	r.pen.List.Polyline(paint.Link(), row.Min, accepted.Max)
	r.drawRow(n, row)
}

func (r *Picture) writeHead(n *viewmodel.Node, head draw.Rect, ink draw.Token) {
	head.Min.X += r.pen.Write(head, large(ink), n.Name) + 6
	coordinates := func(client viewmodel.Client) bool { return ringclient.Coordinator(&client) == n.ID }
	switch {
	case n.Process != trace.Running:
		r.pen.Write(head, paint.Strong(draw.AlarmGlyph), n.Process.String(), "✗")
	case slices.ContainsFunc(r.Frame.Clients, coordinates):
		r.pen.Write(head, paint.Small(draw.Muted), "coordinator", "")
	}
}

// labelField writes the name of a card's field, and returns the area for its value. The value goes beside the name, or
// below it in a narrow card. If neither fits, the name is left out.
func (r *Picture) labelField(field draw.Rect, name string) (value draw.Rect) {
	const forValue, stackedLine = 52, 17
	style, inner := paint.Small(draw.Muted), paint.Inset(field, 2)
	inner.Min.X += 4
	width := paint.Measure(style, name) + 8
	if !r.Plan.Rings {
		width = max(width, paint.Measure(style, "promised")+8)
	}
	switch {
	case inner.Dx() >= width+forValue:
		r.pen.Write(inner, style, name)
		inner.Min.X += width
	case inner.Dy() >= 2*stackedLine:
		r.pen.Write(draw.Box(inner.Min.X, inner.Min.Y, inner.Dx(), stackedLine-1), style, name)
		inner.Min.Y += stackedLine - 1
	}
	return inner
}

func (r *Picture) drawPaxosField(n *viewmodel.Node, field draw.Rect, family vocab.Family, cell query.PaxosCell) {
	room := r.labelField(field, string(family[:len(family)-1]))
	line := paint.Around(paint.Centre(room), room.Dx(), min(room.Dy(), widget.ChipHigh+2))
	ballot, style := vocab.Promise{Ballot: cell.Ballot}.String(), paint.Small(draw.Muted)
	fitsOnOneLine := widget.ValueWidth(cell.Value)+4+paint.Measure(style, ballot) <= room.Dx()
	if cell.Value != "" && !fitsOnOneLine && room.Dy() >= 2*paint.LineHeight {
		line = draw.Box(line.Min.X, line.Min.Y-8, line.Dx(), line.Dy())
		r.pen.Write(draw.Box(line.Min.X, line.Max.Y-1, line.Dx(), paint.LineHeight-2), style, ballot)
	}
	widget.PaxosCell(r.pen, line, cell)
	r.drewCell(n, family, field)
	if family == vocab.Accepted {
		r.Board.AddSlot(canvas.Slot{Node: n.ID, Kind: canvas.AcceptedSlot}, paint.Centre(room))
	}
}

func (r *Picture) drawRow(n *viewmodel.Node, field draw.Rect) {
	const highest = 30
	names := r.Frame.Focus.Names
	room := r.labelField(field, names.Column())
	room = paint.Around(paint.Centre(room), room.Dx()-4, min(room.Dy()-4, highest))
	r.Board.AddSlot(canvas.Slot{Node: n.ID, Kind: canvas.RowSlot}, paint.Centre(room))
	r.drewCell(n, vocab.Row, field)
	r.drewCell(n, vocab.Committed, field)
	row, stored := query.Find(r.Frame.Trace(), n.State, trace.Disk, vocab.Row.Key(r.ring.Key))
	if stored {
		widget.Value(r.pen, room, names.Value(row.Text))
		return
	}
	r.pen.List.Rect(room, 5, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1, Dash: paint.Dashed})
	r.pen.Write(room, paint.Centred(paint.Small(draw.Muted)), "empty", "–")
}

func (r *Picture) drewCell(n *viewmodel.Node, family vocab.Family, field draw.Rect) {
	cell := query.Subject{Kind: query.CellSubject, Node: n.ID, Shelf: trace.Disk, Name: family.Key(r.ring.Key)}
	r.Board.DrewShape(cell, r.Board.Rounded(field, 5))
}
