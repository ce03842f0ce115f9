// Package coordinator paints one Paxos request from the viewpoint of its coordinator. The coordinator is drawn between
// the waiting client and the replicas. Its box shows its beliefs, the nodes that it asks and its count of promises.
// Alternatively the box shows the steps of the coordinator's request thread and gossip thread, which race each other.
package coordinator

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/grouplayout"
	"tabletop/render/view/internal/highlight"
	"tabletop/render/view/internal/nodeicon"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/ringclient"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/traffic"
	"tabletop/render/view/internal/viewmodel"
	"tabletop/render/view/internal/widget"
)

// Picture paints one frame of the coordinator view. The first member in Plan is the coordinator.
type Picture struct {
	Frame  *viewmodel.Frame
	Plan   *grouplayout.Plan
	Routes *route.Routes
	Board  *canvas.Board

	pen             *paint.Pen
	ring            query.Ring
	attempt         query.Attempt
	race            query.EchoRace
	attempts, races bool
}

const boxRadius = 8

// Paint draws the whole frame except the highlights, which package highlight adds.
func (c *Picture) Paint() {
	f, own := c.Frame, c.Plan.Members[0]
	c.pen = c.Board.Pen
	c.ring = f.Focus.Names.InRing(f.State.Ring(own, f.Focus.Tablet, f.Now()))
	c.attempt, c.attempts = f.State.Attempt(c.ring)
	c.race, c.races = f.State.EchoRace(own)

	// When the coordinator's box is enlarged to show its threads, a client's messages have too short a path for labels.
	for i := range c.Routes.Trips {
		trip := &c.Routes.Trips[i]
		trip.Wordless = trip.Wordless || trip.OfClient && c.Plan.Threads
	}

	messages := &traffic.Painter{Frame: f, Board: c.Board, Routes: c.Routes, Payload: c.payload}
	messages.DrawFaultyWays()
	messages.DrawWays()
	c.drawCoordinator(c.Plan.Spot(own))
	for _, n := range c.ring.Nodes {
		if spot := c.Plan.Spot(n.Node); spot != nil && n.Node != own {
			c.drawReplica(n, spot)
		}
	}
	allAreReplicas := !slices.ContainsFunc(c.Plan.Members[1:], func(id trace.NodeID) bool { return !c.isReplica(id) })
	if allAreReplicas && !c.Plan.Legend.Empty() {
		heading := c.Plan.Legend
		heading.Min.X = heading.Max.X - max(paint.Measure(plain(), "replicas of the row")+2, c.Plan.Spots[1].Box.Dx())
		c.pen.WriteAndTake(heading, paint.Centred(plain()), "replicas of the row")
	}
	for i := range f.Clients {
		client := &f.Clients[i]
		ringclient.Draw(c.Board, client, c.Plan.Spot(client.ID), c.ring.Key)
		if ringclient.WaitsFor(client) == own {
			messages.DrawArrow(c.Plan.Ways().Way(client.ID, own, false), draw.Muted)
		}
	}
	messages.DrawCuts(messages.DrawCross)
	messages.DrawMessages()
}

func plain() draw.TextStyle {
	style := paint.Strong(draw.Muted)
	style.Font = draw.SansMedium
	return style
}

func (s statement) style() draw.TextStyle {
	if s.alarm {
		return paint.Centred(paint.Strong(draw.AlarmGlyph))
	}
	return paint.Centred(paint.Strong(draw.Text))
}

// payload returns the label of a message. It omits ballots and accepted values, which do not matter in this view.
func (c *Picture) payload(m *viewmodel.Message) payload.Payload {
	content := payload.Of(c.Board, m.Send, false)
	switch {
	case m.Text == vocab.PrepareLabel:
		content.Words = m.Text
	case m.IsPromise():
		content = payload.Content{Words: "✓ " + vocab.PromiseLabel}
	case m.Text == label.Echo:
		content.Words = "Are you up?"
	case m.Text == label.EchoReply && !c.Plan.Threads && slices.Contains(c.Frame.Node(m.Event.Peer).Unread, m.Send):
		content.Words = "not read yet: I am up"
	case m.Text == label.EchoReply:
		content.Words = "I am up"
	}
	content.Words = eventtext.AuthorsWords(c.Frame, m.Send, content.Words)
	room := c.Plan.Spots[1].Box.Min.X - c.Plan.Spots[0].Box.Max.X
	return content.Payload(max(room-24, 108))
}

func (c *Picture) drawBox(id trace.NodeID, box draw.Rect, radius float32, process trace.Process) (ink draw.Token) {
	style, ink := nodeicon.BoxStyle(c.pen, process)
	c.pen.List.Rect(box, radius, style)
	c.pen.Take(box)
	c.Board.DrewShape(query.Subject{Kind: query.NodeSubject, Node: id}, c.Board.Outlined(box, radius, style))
	return ink
}

func (c *Picture) drawCoordinator(spot *grouplayout.Spot) {
	n := c.Frame.Node(spot.Node)
	ink := c.drawBox(n.ID, spot.Box, boxRadius, n.Process)
	head := draw.Box(spot.Panel.Min.X, spot.Box.Min.Y+6, spot.Panel.Dx(), paint.LineHeight)
	head.Min.X += c.pen.Write(head, paint.Strong(ink), n.Name) + paint.WordGap
	head.Min.X += c.pen.Write(head, plain(), "coordinator", "")
	if c.Plan.Threads && n.Process != trace.Crashed {
		count := c.count()
		head.Min.X = max(head.Min.X, head.Max.X-paint.Measure(count.style(), count.words)-4)
		c.pen.Write(head, count.style(), count.words)
		c.drawThreads(spot)
		return
	}

	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	widget.Memory(c.pen, spot.Panel, style, n.Process == trace.Crashed)
	memory := c.Board.Rounded(spot.Panel, widget.MemoryRadius)
	c.Board.DrewShape(query.Subject{Kind: query.ShelfSubject, Node: n.ID, Shelf: trace.Memory}, memory)
	c.Board.DrewShape(query.Subject{Kind: query.RaceSubject, Node: n.ID}, memory)
	if n.Process == trace.Crashed {
		return
	}
	inside, beliefs := paint.Inset(spot.Panel, 4), c.memory()
	replicas := c.ownReplicas()
	withReplicas := append([]statement{replicas}, beliefs...)
	if replicas.words != "" && heightOf(withReplicas, inside.Dx()) <= inside.Dy() {
		beliefs = withReplicas
	}
	c.writeAll(inside, beliefs)
	count := c.count()
	c.pen.Write(spot.Status, count.style(), count.words)
}

// pitch is the height of one line of text, and gap is the extra space between two separate statements.
const pitch, gap = 17, 8

func heightOf(all []statement, width float32) (height float32) {
	for _, s := range all {
		height += float32(len(paint.Wrap(s.style(), s.words, width)))*pitch + gap
	}
	return height - gap
}

// writeAll draws as many statements as fit, one below another, centred vertically in area.
func (c *Picture) writeAll(area draw.Rect, all []statement) {
	var lines []statement
	var tops []float32
	var height float32
	for _, s := range all {
		wrapped := paint.Wrap(s.style(), s.words, area.Dx())
		if height+float32(len(wrapped))*pitch > area.Dy() {
			break
		}
		for _, words := range wrapped {
			lines, tops = append(lines, statement{words: words, alarm: s.alarm}), append(tops, height)
			height += pitch
		}
		height += gap
	}
	top := area.Min.Y + (area.Dy()-height+gap)/2
	for i, line := range lines {
		c.pen.Write(draw.Box(area.Min.X, top+tops[i], area.Dx(), pitch), line.style(), line.words)
	}
}

func (c *Picture) drawReplica(replica query.RingNode, spot *grouplayout.Spot) {
	n := c.Frame.Node(replica.Node)
	ink := c.drawBox(n.ID, spot.Box, boxRadius, n.Process)
	inner := draw.Box(spot.Box.Min.X+7, spot.At.Y-widget.ChipHigh/2, spot.Box.Dx()-13, widget.ChipHigh)
	row := inner
	row.Min.X += c.pen.Write(inner, paint.Strong(ink), n.Name) + 5
	row.Min.X = max(row.Min.X, row.Max.X-84)
	c.Board.DrewShape(query.Subject{Kind: query.ShelfSubject, Node: n.ID, Shelf: trace.Disk}, c.Board.Rounded(row, 5))
	c.Board.AddSlot(canvas.Slot{Node: n.ID, Kind: canvas.RowSlot}, paint.Centre(row))
	switch {
	case replica.Committed.Source != trace.NoEvent:
		widget.Value(c.pen, row, replica.Committed.Value)
	case c.Frame.Logged:
		// Logs cannot show that the row is empty, so its value is unknown.
		c.pen.Write(row, paint.Centred(plain()), "?")
	default:
		c.pen.List.Rect(row, 5, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1, Dash: paint.Dashed})
		c.pen.Write(row, paint.Centred(plain()), "empty", "–")
	}
	status := c.replicaStatus(replica)
	c.pen.WriteAndTake(spot.Status, status.style(), status.words)
}

// HasPlaceFor implements highlight.Picture. It is always true, because anything that this picture has drawn can be
// highlighted.
func (c *Picture) HasPlaceFor(query.Subject) bool { return true }

// Annotate implements highlight.Picture. It draws the lesson author's words in a callout beside the highlighted item.
func (c *Picture) Annotate(mark highlight.Mark, words string) {
	// A message already shows these words in its label.
	if mark.Kind != query.MessageSubject {
		subject.Callout(c.pen, mark.Box, draw.Rect{}, words)
	}
}
