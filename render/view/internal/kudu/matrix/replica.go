package matrix

import (
	"iter"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu/content"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// Replicas yields each tablet that has its own column and a replica on the server, with the box of that replica.
func (m *Matrix) Replicas(server trace.NodeID) iter.Seq2[*query.TabletHistory, draw.Rect] {
	return func(yield func(*query.TabletHistory, draw.Rect) bool) {
		row := m.row(server)
		for _, t := range m.tables {
			for _, c := range t.columns {
				if c.count == 1 && c.cells[row] != (cell{}) && !yield(c.first.TabletHistory, m.box(c, row)) {
					return
				}
			}
		}
	}
}

// box returns the rectangle of a column's replica in a row. It leaves space above for a leader's crown.
func (m *Matrix) box(c *column, row int) draw.Rect {
	within := m.Rows[row].Box
	width, height := min(22, m.pitch*0.76), min(22, within.Dy()*0.6)
	if m.numbered {
		width, height = min(46, m.pitch*0.76), min(42, max(within.Dy()*0.7, min(within.Dy()-2, 15)))
	}
	if m.numbered && m.key.large {
		width = min(104, m.pitch*0.76)
	}
	if m.numbered && m.key.listsRows { // Four keys fit into a replica on a phone.
		width = max(width, min(54, m.pitch-6))
	}
	if m.countsAbove && !m.key.large {
		height = min(height, max(15, within.Dy()*0.62))
		width = min(width, max(24, height))
	}
	at := draw.Point{X: c.left + m.pitch/2, Y: paint.Centre(within).Y + min(2, (within.Dy()-height)/2-1)}
	return paint.Around(at, paint.Round(width), paint.Round(height))
}

func (m *Matrix) markOf(c *column) widget.Tablet {
	if m.merged {
		return widget.Tablet{}
	}
	return m.Mark(c.first.TabletName)
}

// drawColumnHead draws a tablet's number, and the line that joins its replicas into a raft group.
func (m *Matrix) drawColumnHead(p *paint.Pen, c *column) {
	mark := m.markOf(c)
	color, _ := mark.Colors()
	head := draw.Point{X: c.left + m.pitch/2, Y: m.Grid.Min.Y - statusHeight/2}
	top, bottom := m.Grid.Max.Y, head.Y
	for row := range c.cells {
		if c.cells[row] != (cell{}) {
			bottom = m.box(c, row).Min.Y
			top = min(top, bottom)
		}
	}
	if m.countsAbove {
		p.List.Rect(draw.Box(head.X-2, top, 4, bottom-top), 0, draw.Style{Fill: draw.Solid(color)})
		return
	}
	p.List.Rect(draw.Box(head.X-1.5, head.Y, 3, bottom-head.Y), 0, draw.Style{Fill: draw.Fade(color, 0.55)})
	mark.Draw(p, head, statusHeight-2)
}

// drawReplica draws one replica. A running voter is filled with its tablet's colour. Any other replica is hollow, with
// a dashed outline if it has no vote yet.
func drawReplica(p *paint.Pen, state legend.Mark, box draw.Rect, color draw.Token) {
	filled := draw.Style{Fill: draw.Solid(color)}
	hollow := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Fade(draw.Hair, 0.7), Width: 1}
	radius := paint.Round(min(box.Dx(), box.Dy()) / 7)
	p.Marks.Add(state)
	switch state {
	case legend.ReplicaLeads:
		filled.Stroke, filled.Width = draw.Solid(draw.Text), min(2, box.Dx()/10)
		p.List.Rect(box, radius, filled)
		drawCrown(p, box, draw.Text)
	case legend.ReplicaFollows:
		p.List.Rect(box, radius, filled)
	case legend.ReplicaCopying:
		hollow.Stroke, hollow.Dash = draw.Solid(draw.Text), paint.Dashed
		p.List.Rect(box, radius, hollow)
	default:
		p.List.Rect(box, radius, hollow)
	}
	if state == legend.ReplicaFailed {
		p.Cross(paint.Centre(box), min(box.Dx(), box.Dy())/4, 2, draw.AlarmGlyph)
	}
}

func drawCrown(p *paint.Pen, replica draw.Rect, color draw.Token) {
	scale := min(0.85, replica.Dx()/17, replica.Dy()/26)
	p.Crown(draw.Point{X: max(paint.Centre(replica).X, replica.Max.X-7), Y: replica.Min.Y - 5*scale - 1}, scale, color)
}

// replicaData returns what a simulated server has of a tablet on its disk, and whether it has anything.
func replicaData(in Instant, server trace.NodeID, tablet string) (vocab.ReplicaData, bool) {
	cell, _ := query.Find(in.Trace(), in.Node(server), trace.Disk, vocab.Replica.Key(tablet))
	data, ok := vocab.ParseReplicaData(cell.Text)
	return data, ok && !data.Tombstone
}

// drawStored draws a replica with its contents, such as its rows or its schema version.
func (m *Matrix) drawStored(p *paint.Pen, in Instant, c *column, server trace.NodeID, box draw.Rect, state legend.Mark) {
	color, ink := m.markOf(c).Colors()
	data, stored := replicaData(in, server, c.first.Tablet)
	// Skip a tombstone or an evicted replica, because drawBeliefs draws those.
	if _, isRemnant := remnantMark(in, c.first, server); isRemnant {
		return
	}
	if !stored && state == legend.ReplicaFollows { // This server has not created its replica yet.
		state = legend.ReplicaCopying
	} else if !stored && state == legend.ReplicaStopped {
		state = legend.ReplicaFailed
	} else if state == legend.ReplicaStopped && c.first.outOfTouch(in, server) {
		state = legend.ReplicaFollows
	}
	drawReplica(p, state, box, color)
	if !stored || m.labelOf(in, c.first, server, box).covers {
		return
	}
	rowColor := draw.Solid(ink)
	if state != legend.ReplicaLeads && state != legend.ReplicaFollows {
		rowColor, ink = draw.Solid(color), draw.Muted
	}
	text := paint.Centred(paint.Strong(ink))
	isAltered := in.Altered != "" && in.Altered == c.first.Table
	if in.Versions && (!in.Writing || isAltered) {
		if isAltered { // On a phone, a version is a little wider than its replica.
			box = paint.Around(paint.Centre(box), m.pitch, box.Dy())
		}
		p.Write(box, text, data.Version.String(), "")
		return
	}
	if in.Writing {
		p.Write(box, text, strconv.Itoa(c.first.Number))
		return
	}
	keys := in.StoredRows(server, c.first.Group)
	if in.View.ListsRows() && len(keys) == data.Rows && drawKeys(p, box, keys, unappliedKeys(in.State, server, c.first.Group)) {
		return
	}
	log, committed, waiting := in.Log(server, c.first.Group), data.Rows, 0
	for _, e := range log.Entries(log.Applied + 1) {
		if rows := vocab.RowsOfEntry(e.Name); rows > 0 && content.Committed(in.State, c.first.Group, e) {
			committed += rows
		} else {
			waiting += rows
		}
	}
	if !drawRows(p, box, committed, waiting, rowColor) {
		count := strconv.Itoa(committed)
		if waiting > 0 {
			count += "+" + strconv.Itoa(waiting)
		}
		p.Write(box, text, count, "…")
	}
}

// drawRows draws a line for each table row in a replica, dashed until the row is committed. It reports false if the
// lines do not fit.
func drawRows(p *paint.Pen, box draw.Rect, committed, waiting int, color draw.Color) bool {
	const leastPitch = 2.5 // Four lines fit into a replica on a small phone.
	pitch := min(7, (box.Dy()-4)/float32(max(1, committed+waiting)))
	if pitch < leastPitch {
		return false
	}
	for i := range committed + waiting {
		line := draw.Style{Stroke: color, Width: pitch * 0.45}
		if i >= committed {
			line.Dash = draw.Dash{On: (box.Dx() - 10) / 4.4, Off: (box.Dx() - 10) / 6.3}
		}
		y := box.Max.Y - 2 - (float32(i)+0.5)*pitch
		from, to := draw.Point{X: box.Min.X + 5, Y: y}, draw.Point{X: box.Max.X - 5, Y: y}
		// A dark edge keeps the line visible on a light background.
		edge := draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: pitch * 0.65, Dash: line.Dash}
		p.List.Polyline(edge, from, to)
		p.List.Polyline(line, from, to)
	}
	return true
}
