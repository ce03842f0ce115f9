package matrix

import (
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// Draw draws the matrix.
func (m *Matrix) Draw(p *paint.Pen, in Instant) {
	for _, r := range m.Rows {
		m.drawRow(p, in, r)
	}
	if len(m.tables) == 0 {
		p.Write(draw.Box(m.Grid.Min.X, m.Grid.Min.Y-statusHigh-4, m.Grid.Dx(), statusHigh), paint.Small(draw.Muted), "no tablet yet")
		return
	}
	for i, t := range m.tables {
		right := m.area.Max.X
		if i+1 < len(m.tables) {
			right = m.tables[i+1].left - 4
		}
		m.drawHeading(p, t, right)
		m.drawHealth(p, t)
		for _, c := range t.columns {
			for row, cell := range c.cells {
				m.drawCell(p, c, cell, row)
			}
		}
	}
	label := []string{"replicas that run", "running", "run"}
	if m.merged {
		label = []string{"tablets"}
	}
	p.Write(m.margin(m.below, belowHigh), paint.Small(draw.Muted), label...)
	m.drawCopies(p, in)
	m.drawStrip(p, in)
}

// margin returns the room to the left of the columns.
func (m *Matrix) margin(top, high float32) draw.Rect {
	left := m.area.Min.X + m.indent()
	return draw.Box(left, top, m.Grid.Min.X-left-2, high)
}

func (m *Matrix) indent() float32 {
	if m.narrow {
		return 5
	}
	return 12
}

// absence returns wordings for why a server takes no part, the longest first, and nil if it does.
func absence(in Instant, server trace.NodeID) []string {
	t, state := in.Trace(), in.Node(server)
	process, known := in.Process(server)
	word, since := "", state.Process.Source
	switch cell, unreached := query.Find(t, state, trace.Memory, vocab.KeyUnreached); {
	case known && process == trace.Crashed && t.ShutDown(since):
		word = "stopped"
	case known && process == trace.Crashed:
		word = "down"
	case known && process == trace.Paused && t.Doubtful(since):
		word = "silent"
	case known && process == trace.Paused:
		word = "paused"
	case unreached:
		word, since = "missed", cell.Source
	default:
		return nil
	}
	const second = 1_000_000
	lasted := in.Now - t.TimeOf(since)
	if lasted < second {
		return []string{word}
	}
	return []string{word + " " + trace.Duration((lasted+second/2)/second*second), word}
}

func (m *Matrix) drawRow(p *paint.Pen, in Instant, r Row) {
	name := draw.TextStyle{Font: draw.SansSemi, Size: paint.SizePill, Color: draw.Solid(draw.Text)}
	head := m.margin(r.Box.Min.Y, r.Box.Dy())
	if r.Server == 0 {
		p.List.Rect(r.Box, 8, draw.Style{Fill: draw.Solid(draw.Panel)})
		count := strconv.Itoa(r.Folded)
		if len(m.Rows) == 1 {
			p.Write(head, paint.Strong(draw.Muted), "all "+count+" servers", "all "+count)
		} else {
			p.Write(head, paint.Strong(draw.Muted), count+" other servers", count+" others", count)
		}
		return
	}
	away := absence(in, r.Server)
	if away == nil {
		p.List.Rect(r.Box, 8, draw.Style{Fill: draw.Solid(draw.Panel)})
		p.Write(head, name, in.Trace().Node(r.Server).Name)
		return
	}
	p.List.Rect(paint.Inset(r.Box, 1), 8, draw.Style{Stroke: draw.Solid(draw.Muted), Width: paint.StrokeChip, Dash: paint.Dashed})
	status := head
	nameWide := paint.Measure(name, in.Trace().Node(r.Server).Name)
	sideBySide := nameWide+paint.WordGap+paint.Measure(paint.Strong(draw.Alarm), away[0]) <= head.Dx()
	if !sideBySide && head.Dy() >= 2*paint.LineHeight-2 {
		head.Max.Y = paint.Centre(head).Y + 2
		status.Min.Y = head.Max.Y - 4
		p.Write(head, name, in.Trace().Node(r.Server).Name)
	} else {
		status.Min.X += p.Write(head, name, in.Trace().Node(r.Server).Name) + paint.WordGap
	}
	p.Write(status, paint.Strong(draw.Alarm), away...)
}

func (t table) title() string {
	switch {
	case t.alone:
		return "all " + trace.Counted(t.others, "table")
	case t.others > 0:
		return trace.Counted(t.others, "other table")
	case t.name == "":
		return "table not known"
	}
	return t.name
}

// status returns wordings for how a table is, the longest first.
func (t table) status() []string {
	health, count := t.counts.Health(), t.counts.Unavailable
	if health == query.Healthy {
		return []string{"healthy", "ok"}
	}
	if health == query.UnderReplicated {
		count = t.counts.UnderReplicated
	}
	n := strconv.Itoa(count)
	whole := n + " of " + strconv.Itoa(t.size) + " " + health.String()
	if t.atLeast {
		whole = "at least " + n + " " + health.String()
	}
	return []string{whole, n + " " + health.String(), health.String(), n + " of " + strconv.Itoa(t.size), n}
}

func (m *Matrix) drawHeading(p *paint.Pen, t tableSpan, right float32) {
	title := draw.TextStyle{Font: draw.SansSemi, Size: paint.SizePill + 1, Color: draw.Solid(draw.Text)}
	if m.narrow {
		title.Size = paint.SizeBubble
	}
	top := m.Grid.Min.Y - statusHigh - 2
	p.Write(draw.Box(t.left, top-titleHigh+2, right-t.left, titleHigh), title, t.title())
	style := paint.Strong(draw.Alarm)
	if t.counts.Health() == query.Healthy {
		style = paint.Small(draw.Muted)
	}
	p.Write(draw.Box(t.left, top, right-t.left, statusHigh), style, t.status()...)
}

// drawHealth marks each run of columns that fare alike, and writes below it how many replicas run.
func (m *Matrix) drawHealth(p *paint.Pen, t tableSpan) {
	for first := 0; first < len(t.columns); {
		c, end := t.columns[first], first+1
		for !m.merged && end < len(t.columns) && t.columns[end].running == c.running && t.columns[end].of == c.of {
			end++
		}
		box := draw.Box(paint.Round(c.left)+1, m.Grid.Min.Y, paint.Round(float32(end-first)*m.pitch)-2, m.Grid.Dy())
		style := paint.Small(draw.Muted)
		switch c.health {
		case query.Unavailable:
			style = paint.Strong(draw.Alarm)
			p.List.Rect(box, 6, draw.Style{Fill: draw.Fade(draw.Alarm, 0.16), Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeChip})
		case query.UnderReplicated:
			style = paint.Strong(draw.Text)
			p.List.Rect(draw.Box(box.Min.X, box.Max.Y-3, box.Dx(), 3), 1, draw.Style{Fill: draw.Fade(draw.Alarm, 0.45)})
		}
		running, of := strconv.Itoa(c.running), strconv.Itoa(c.of)
		words := []string{running + " of " + of, running + "/" + of, running}
		if m.merged {
			words = []string{strconv.Itoa(c.count)}
		}
		p.Write(draw.Box(box.Min.X, m.below-2, box.Dx(), belowHigh), paint.Centred(style), words...)
		first = end
	}
}

// box returns the place of a column's mark in a row.
func (m *Matrix) box(c *column, row int) draw.Rect {
	size := paint.Round(min(26, m.pitch*0.8, m.Rows[row].Box.Dy()*0.72))
	at := draw.Point{X: c.left + m.pitch/2, Y: paint.Centre(m.Rows[row].Box).Y}
	return draw.Box(paint.Round(at.X-size/2), paint.Round(at.Y-size/2), size, size)
}

// drawCell draws the mark of the worst replica in a cell. Where that is not one for each tablet, it has their number.
func (m *Matrix) drawCell(p *paint.Pen, c *column, cell cell, row int) {
	mark, count := legend.ReplicaFollows, cell.runs()
	switch folded := m.Rows[row].Server == 0; {
	case folded && count > 0:
	case cell.failed > 0:
		mark, count = legend.ReplicaFailed, cell.failed
	case cell.stopped > 0:
		mark, count = legend.ReplicaStopped, cell.stopped
	case count == 0 && cell.copying > 0:
		mark, count = legend.ReplicaCopying, cell.copying
	case count == 0:
		mark, count = legend.ReplicaNonVoter, cell.learning
	case cell.following == 0 && c.health != query.Unavailable: // without a majority it leads in name only
		mark = legend.ReplicaLeads
	}
	if count == 0 {
		return
	}
	box := m.box(c, row)
	if count != c.count && m.Rows[row].Server != 0 && m.pitch >= mergedPitch {
		label := strconv.Itoa(count)
		wide := paint.Measure(paint.Small(draw.Muted), label)
		size := max(8, min(box.Dx(), m.pitch-wide-10))
		box = draw.Box(paint.Round(paint.Centre(box).X-(size+3+wide)/2), paint.Round(paint.Centre(box).Y-size/2), size, size)
		p.Write(draw.Box(box.Max.X+3, m.Rows[row].Box.Min.Y, wide+1, m.Rows[row].Box.Dy()), paint.Small(draw.Muted), label)
	}
	p.Mark(mark, box, draw.Muted)
}

// copyShown is for how long a copy is drawn at least. That of a small tablet takes milliseconds.
const copyShown trace.Time = 1_000_000

// drawCopies draws an arrow from the source of each copy to its target, and the replica on its way.
func (m *Matrix) drawCopies(p *paint.Pen, in Instant) {
	type way struct {
		column   *column
		from, to int
	}
	t, drawn := in.Trace(), map[way]bool{}
	for _, c := range in.AllTablets().Copies {
		if c.Began > in.Event() {
			break
		}
		began, lasts := t.TimeOf(c.Began), copyShown
		if c.Completed != trace.NoEvent {
			lasts = max(lasts, t.TimeOf(c.Completed)-began)
		}
		sinceStop := in.Since != trace.NoEvent && c.Began > in.Since
		if in.Now-began > lasts && !sinceStop || c.Source == 0 {
			continue
		}
		w := way{m.columns[c.Tablet], m.row(c.Source), m.row(c.Target)}
		if w.column == nil || w.from == w.to || drawn[w] {
			continue
		}
		drawn[w] = true
		progress := float32(in.Now-began) / float32(lasts)
		if cell := w.column.cells[w.to]; cell.copying+cell.learning == 0 { // it has its vote, so it has long arrived
			progress = 1
		}
		m.drawCopy(p, m.box(w.column, w.from), m.box(w.column, w.to), progress)
	}
}

// drawCopy draws beside the marks, so that it covers none of the rows between.
func (m *Matrix) drawCopy(p *paint.Pen, from, to draw.Rect, progress float32) {
	aside := min(from.Dx()/2+9, m.pitch/2)
	a, b := paint.Centre(from), paint.Centre(to)
	start, end := a.Add(aside, 0), b.Add(aside, 0)
	tip := b.Add(from.Dx()/2, 0)
	line := draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeChip, Round: true}
	p.Marks.Add(legend.ReplicaCopying)
	p.List.Polyline(line, a.Add(from.Dx()/2, 0), start, end, tip)
	p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, tip.Add(-2, 0), tip.Add(5, -4), tip.Add(5, 4))
	if progress < 1 {
		at, half := paint.Between(start, end, 0.15+0.7*progress), max(3, from.Dx()/4)
		p.List.Rect(draw.Box(at.X-half, at.Y-half, 2*half, 2*half), 2, draw.Style{Fill: draw.Solid(draw.Text)})
	}
}
