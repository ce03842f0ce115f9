package kudu

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/kudu/layout"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
)

const serverRadius = 7

// drawServers draws the tablet servers with their replicas, or with their logs of one tablet.
func (k *Picture) drawServers() {
	withReplicas := false
	switch {
	case k.Frame.Finding():
		k.drawClosedServers()
	case k.Frame.Lens:
		k.drawBelievedServers()
	case content.ShowsTabletLog(k.Frame.Focus):
		k.drawTabletLogs()
	default:
		k.Matrix.Draw(k.pen, k.Instant)
		k.registerTablets()
		withReplicas = true
	}
	for _, server := range k.Layout.Servers {
		n, row := server.Node, k.Board.Rounded(server.Box, serverRadius)
		if !k.Frame.Finding() && !k.Frame.Lens {
			row = k.rowShape(server)
		}
		isSubject := slices.ContainsFunc(k.Frame.Focus.Subjects, func(s query.Subject) bool { return s.Node == n })
		if !isSubject && k.Frame.Playback == nil || !withReplicas {
			k.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: n}, row)
			continue
		}
		k.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: n}, row)
		k.Board.DrewShape(query.Subject{Kind: query.ShelfSubject, Node: n, Shelf: trace.Disk}, row)
		k.Board.DrewShape(query.Subject{Kind: query.ShelfSubject, Node: n, Shelf: trace.Memory}, row)
		for tablet, box := range k.Matrix.Replicas(n) {
			key := vocab.Replica.Key(tablet.Tablet)
			k.Board.Drew(query.Subject{Kind: query.CellSubject, Node: n, Shelf: trace.Disk, Name: key}, box)
		}
	}
}

// rowShape returns the shape by which a stop highlights a server's row. A server that is down gets a muted outline,
// because the usual bold one would make it look alive.
func (k *Picture) rowShape(server layout.Server) canvas.Shape {
	style := k.Instant.RowStyle(server.Node)
	shape := k.Board.Outlined(server.Box, serverRadius, style)
	if style.Dash == (draw.Dash{}) {
		return shape
	}
	return canvas.Shape{Box: shape.Box, Outline: func(bold draw.Style) {
		bold.Stroke = draw.Solid(draw.Hair)
		shape.Outline(bold)
	}}
}

// drawClosedServers draws the servers while their state is hidden. It shades the rows, because a blank row would look
// like a server without replicas.
func (k *Picture) drawClosedServers() {
	for _, server := range k.Layout.Servers {
		shaded := draw.Style{Fill: draw.Solid(draw.Rule), Stroke: draw.Solid(draw.Hair), Width: 1}
		k.pen.List.Rect(server.Box, serverRadius, shaded)
		k.pen.Write(server.Box, paint.Centred(paint.Strong(draw.Text)), k.Frame.Trace().Node(server.Node).Name)
		k.pen.Take(server.Box)
	}
}

// drawBelievedServers draws each server's row with what the selected node believes about that server, instead of its
// replicas.
func (k *Picture) drawBelievedServers() {
	for _, row := range k.Matrix.Rows {
		n := k.Frame.Node(row.Server)
		if n == nil {
			k.pen.WriteAndTake(row.Box, paint.Centred(paint.Small(draw.Muted)), trace.Counted(row.Folded, "server")+" not shown")
			continue
		}
		opinion, _ := n.Opinion()
		outline, ink := nodeicon.BelievedStyle(opinion)
		words, short := eventtext.OpinionWordings(n)
		if !n.Stranger() {
			outline.Dash, ink, words = draw.Dash{}, draw.Text, eventtext.Replicas(n)
			short = words
		}
		k.pen.List.Rect(row.Box, serverRadius, outline)
		k.pen.Write(row.Head, paint.Centred(paint.Strong(ink)), n.Name)
		room := draw.Box(row.Box.Min.X+6, row.Box.Min.Y, row.Box.Dx()-row.Head.Dx(), row.Box.Dy())
		k.pen.Write(room, paint.Small(draw.Muted), words, short)
		k.pen.Take(row.Box)
	}
}

// drawTabletLogs draws each server's log of the focused tablet in the server's row, in the style of a master's log.
func (k *Picture) drawTabletLogs() {
	k.Matrix.DrawServers(k.pen, k.Instant)
	group, name := k.Board.Group(), k.Board.TabletName(k.Frame.Focus.Tablet).String()
	if group == 0 {
		k.Matrix.DrawTitle(k.pen, "No tablet is known by the name "+name, "No tablet "+name, "No such tablet")
		return
	}
	k.Matrix.DrawTitle(k.pen, "the logs of "+name)
	for _, row := range k.Matrix.Rows {
		if !slices.Contains(k.Board.Hosts(group), row.Server) {
			continue
		}
		log := &shelf{Picture: k, node: row.Server, kind: trace.Disk}
		area := draw.Rect{Min: row.Box.Min.Add(4, 2), Max: row.Head.Min.Add(0, row.Box.Dy()-3)}
		log.fill(area, func() { log.addEntries(k.Board.Log(row.Server, group)) })
		if role, _, known := k.Board.Role(row.Server, group); known && role == trace.Leader {
			k.pen.Crown(draw.Point{X: row.Box.Max.X - 13, Y: row.Box.Min.Y + 10}, 0.8, draw.Text)
		}
	}
}
