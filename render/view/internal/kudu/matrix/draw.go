package matrix

import (
	"cmp"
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
	m.DrawServers(p, in)
	var headingEnd float32
	suffers, free := false, m.area.Min.X-6
	for i, t := range m.tables {
		right := m.area.Max.X
		if i+1 < len(m.tables) {
			right = m.tables[i+1].left - 2
		}
		headingEnd = m.drawHeading(p, in, t, free, right)
		width := paint.Measure(paint.Strong(0), t.title(in))
		free = max(t.left+width, (t.left+t.right+width)/2) + titleGap
		m.drawHealth(p, t)
		suffers = suffers || t.counts.Health() != query.Healthy
		for _, c := range t.columns {
			if m.numbered {
				m.drawColumnHead(p, c)
			}
			for row := range c.cells {
				m.drawCell(p, in, c, row)
				m.drawBeliefs(p, in, c, row)
			}
		}
	}
	if m.countsAbove && len(m.tables) > 0 {
		m.nameCounts(p, in, headingEnd)
		return
	}
	if below := m.margin(m.below-2, belowHigh); m.merged {
		p.Write(below, paint.Small(draw.Muted), "tablets")
	} else if suffers && len(in.Faults) > 0 { // a replica that is cut off runs, but does not count
		p.Write(below, paint.Small(draw.Muted), "replicas in touch", "in touch", "")
	} else if suffers {
		p.Write(below, paint.Small(draw.Muted), "replicas run", "running", "run")
	}
	if m.numbered && len(m.tables) > 0 {
		p.Write(m.margin(m.Grid.Min.Y-statusHigh, statusHigh), paint.Strong(draw.Muted), "servers", "")
	} else if len(m.tables) == 0 {
		m.DrawTitle(p, "tablet servers")
	}
}

// DrawServers draws the rows without their replicas.
func (m *Matrix) DrawServers(p *paint.Pen, in Instant) {
	for _, r := range m.Rows {
		m.drawRow(p, in, r)
	}
	p.Take(draw.Rect{Min: draw.Point{X: m.area.Min.X, Y: m.Columns().Min.Y}, Max: m.area.Max})
}

// DrawTitle writes words in place of the columns' headings.
func (m *Matrix) DrawTitle(p *paint.Pen, wordings ...string) {
	box := draw.Box(m.area.Min.X, m.Grid.Min.Y-statusHigh, m.area.Dx(), statusHigh)
	p.Write(box, paint.Centred(paint.Strong(draw.Muted)), wordings...)
}

// Columns returns the area of the columns with their headings.
func (m *Matrix) Columns() draw.Rect {
	return draw.Rect{Min: m.Grid.Min.Add(0, -statusHigh-titleHigh), Max: m.Grid.Max}
}

// margin returns the room to the right of the columns.
func (m *Matrix) margin(top, high float32) draw.Rect {
	return draw.Box(m.Grid.Max.X+8, top, m.area.Max.X-m.Grid.Max.X-10, high)
}

func nameStyle(ink draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.SansSemi, Size: paint.SizeBubble, Color: draw.Solid(ink)}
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
	case unreached && cell.Text == vocab.PerhapsBack:
		return []string{"unknown"}
	case unreached:
		word = "missed"
	case !known && !in.Logged():
		return []string{paint.Unstarted, "spare"}
	case in.cutOff(server):
		return []string{"cut off"}
	default:
		return nil
	}
	return []string{word}
}

// RowStyle returns the look of a server's row: hatched while it is paused, and dashed while it is away.
func (in Instant) RowStyle(server trace.NodeID) draw.Style {
	style := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: 1}
	if server == 0 {
		return style
	}
	if process, _ := in.Process(server); process == trace.Paused {
		style.Hatch = draw.Fade(draw.Muted, 0.2)
	} else if absence(in, server) != nil && !in.onlyCutOff(server) {
		style.Fill, style.Dash = draw.Solid(draw.Background), paint.Dashed
	}
	return style
}

func (m *Matrix) drawRow(p *paint.Pen, in Instant, r Row) {
	const line = 14
	style := in.RowStyle(r.Server)
	p.List.Rect(r.Box, 7, style)
	if style.Hatch != (draw.Color{}) {
		p.Marks.Add(legend.Paused)
	}
	head := m.margin(r.Box.Min.Y, r.Box.Dy())
	if r.Server == 0 {
		count := strconv.Itoa(r.Folded)
		if len(m.Rows) == 1 {
			p.Write(head, paint.Strong(draw.Muted), "all "+count+" servers", "all "+count)
		} else if middle := paint.Centre(head).Y; head.Dy() >= 2*line {
			p.Write(m.margin(middle-line, line), paint.Strong(draw.Muted), count)
			p.Write(m.margin(middle, line), paint.Strong(draw.Muted), "more")
		} else {
			p.Write(head, paint.Strong(draw.Muted), count+" other servers", count+" others", count+" more", "+"+count)
		}
		return
	}
	name, away := in.Trace().Node(r.Server).Name, absence(in, r.Server)
	switch middle := paint.Centre(head).Y; {
	case away == nil:
		p.Write(head, nameStyle(draw.Text), name)
	case head.Dy() >= 2*line:
		p.Write(m.margin(middle-line, line), nameStyle(draw.Muted), name)
		p.Write(m.margin(middle, line), paint.Strong(draw.AlarmGlyph), away...)
	default:
		head.Min.X += p.Write(head, nameStyle(draw.Muted), name) + 4
		p.Write(head, paint.Strong(draw.AlarmGlyph), append(away, "✗", "")...)
	}
}

func (t table) title(in Instant) string {
	switch {
	case t.alone:
		return "all " + trace.Counted(t.others, "table")
	case t.others > 0:
		return trace.Counted(t.others, "other table")
	case t.name == "":
		return "table not known"
	}
	if in.Logged() {
		return t.name
	}
	// A new name stands here once a replica has changed since the rename.
	first := t.tablets[0]
	changed := first.Statuses[0].Since
	for _, r := range first.Replicas {
		cell, _ := query.Find(in.Trace(), in.Node(r.Server), trace.Disk, vocab.Replica.Key(first.Tablet))
		changed = max(changed, cell.Source)
	}
	return cmp.Or(in.TabletNameAt(changed, first.Tablet).Table, t.name)
}

// status returns wordings for how a table is, the longest first.
func (t table) status() []string {
	health, count := t.counts.Health(), t.counts.Unavailable
	if t.counts.Tablets == 0 {
		return []string{"deleted"}
	}
	if health == query.Healthy && t.counts.Unknown > 0 {
		return []string{"health unknown", "unknown", "?"}
	}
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
	// A bare count would be read with the word of the next table.
	short := map[query.Health]string{query.Unavailable: "✗", query.UnderReplicated: "!"}[health]
	return []string{whole, n + " " + health.String(), health.String(), short + " " + n, short}
}

const titleGap = 4

// drawHeading names a table. A name that is wider than its columns may begin further left, where the room is free.
// It returns where the upper line ends.
func (m *Matrix) drawHeading(p *paint.Pen, in Instant, t tableSpan, free, right float32) (end float32) {
	top := m.Grid.Min.Y - statusHigh - 1
	title, status := draw.Box(t.left, top-titleHigh, right-t.left, titleHigh), draw.Box(t.left, top, right-t.left, statusHigh)
	name, healthy := t.title(in), t.counts.Health() == query.Healthy && t.counts.Tablets > 0
	title.Min.X = min(t.left, max(free, t.left-16, right-titleGap-paint.Measure(paint.Strong(0), name)))
	switch {
	case m.numbered && len(m.tables) > 1 && t.counts.Tablets > 0: // the columns tell how each is
		if paint.Measure(paint.Strong(0), name) < t.right-t.left {
			title.Min.X += (t.right - t.left - paint.Measure(paint.Strong(0), name)) / 2
		}
		p.Write(title, paint.Strong(draw.Text), name)
	case m.numbered && healthy:
		long := "tablets of " + name
		if len(t.columns) == 1 {
			long = "tablet of " + name
		}
		return title.Min.X + p.Write(title, paint.Strong(draw.Text), long, name)
	case m.numbered: // the numbers have the line of the status
		return t.writeNameAndHarm(p, name, title)
	case healthy && in.Logged() && !in.ServersLog():
		p.Write(title, paint.Strong(draw.Text), name)
		p.Write(status, paint.Small(draw.Muted), "health not logged", "")
	case healthy && t.leaderless && t.counts.Unknown == 0:
		p.Write(title, paint.Strong(draw.Text), name)
		p.Write(status, paint.Small(draw.Muted), "all replicas run", "all run", "")
	case healthy:
		p.Write(title, paint.Strong(draw.Text), name)
		p.Write(status, paint.Small(draw.Muted), t.status()...)
	default:
		p.Write(title, paint.Strong(draw.Text), name)
		p.Write(status, paint.Strong(draw.AlarmGlyph), t.status()...)
	}
	return title.Min.X + paint.Measure(paint.Strong(0), name)
}

// writeNameAndHarm says in one line how many tablets of a table suffer, and returns where that ends. The columns count
// replicas, so this count keeps its noun even if the table's name has to go.
func (t table) writeNameAndHarm(p *paint.Pen, name string, line draw.Rect) (end float32) {
	style, health, count := paint.Strong(draw.AlarmGlyph), t.counts.Health(), t.counts.Unavailable
	if health == query.UnderReplicated {
		count = t.counts.UnderReplicated
	}
	harm := trace.Counted(count, "tablet") + " " + health.String()
	if t.counts.Tablets == 0 {
		harm = "deleted"
	}
	harm = paint.Fit(style, line.Dx(), harm, "")
	if harm == "" || paint.Measure(style, name)+paint.WordGap+paint.Measure(style, harm) <= line.Dx() {
		line.Min.X += p.Write(line, paint.Strong(draw.Text), name) + paint.WordGap
	}
	return line.Min.X + p.Write(line, style, harm)
}

// nameCounts says what the numbers above the columns count. Beside a long heading only the noun has room.
func (m *Matrix) nameCounts(p *paint.Pen, in Instant, headingEnd float32) {
	const line = 15
	state := "running"
	if len(in.Faults) > 0 {
		state = "in touch"
	}
	lower, upper := m.margin(m.Grid.Min.Y-statusHigh, statusHigh), m.margin(m.Grid.Min.Y-statusHigh-line, statusHigh)
	lower.Max.X, upper.Max.X = m.area.Max.X, m.area.Max.X
	if headingEnd+titleGap > upper.Min.X {
		p.Write(lower, paint.Small(draw.Muted), "replicas")
		return
	}
	p.Write(upper, paint.Small(draw.Muted), "replicas")
	p.Write(lower, paint.Small(draw.Muted), state)
}

// drawHealth marks each run of columns that fare alike, and writes below it how many replicas run.
func (m *Matrix) drawHealth(p *paint.Pen, t tableSpan) {
	for first := 0; first < len(t.columns); {
		c, end := t.columns[first], first+1
		for !m.merged && !m.numbered && end < len(t.columns) && t.columns[end].running == c.running && t.columns[end].of == c.of {
			end++
		}
		box := draw.Box(paint.Round(c.left)+1, m.Grid.Min.Y, paint.Round(float32(end-first)*m.pitch)-2, m.Grid.Dy())
		style := paint.Small(draw.Muted)
		switch c.health {
		case query.Unavailable:
			style = paint.Strong(draw.Alarm)
			p.List.Rect(box, 6, draw.Style{Fill: draw.Fade(draw.Alarm, 0.08), Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeChip})
		case query.UnderReplicated:
			if !m.numbered { // says which columns the words are about
				p.List.Rect(draw.Box(box.Min.X, m.below-3, box.Dx(), 2), 0, draw.Style{Fill: draw.Fade(draw.Alarm, 0.6)})
			}
		}
		running, of := strconv.Itoa(c.running), strconv.Itoa(c.of)
		words := []string{running + " of " + of, running + "/" + of, running}
		if paint.Measure(style, words[0])+paint.WordGap > box.Dx() { // it would run into its neighbour's
			words = words[1:]
		}
		if m.merged {
			words = []string{strconv.Itoa(c.count)}
		}
		if m.countsAbove {
			if c.health != query.Healthy {
				style = paint.Strong(draw.AlarmGlyph)
			}
			p.Write(draw.Box(box.Min.X, m.Grid.Min.Y-statusHigh, box.Dx(), statusHigh), paint.Centred(style), words...)
		} else if m.merged || c.health != query.Healthy {
			p.Write(draw.Box(box.Min.X, m.below-1, box.Dx(), belowHigh), paint.Centred(style), words...)
		}
		first = end
	}
}

// drawCell draws the mark of the worst replica in a cell. Where that is not one for each tablet, it has their number.
func (m *Matrix) drawCell(p *paint.Pen, in Instant, c *column, row int) {
	cell := c.cells[row]
	mark, count := legend.ReplicaFollows, cell.runs()
	switch folded := m.Rows[row].Server == 0; {
	case folded && count > 0:
	case cell.failed > 0:
		mark, count = legend.ReplicaFailed, cell.failed
	case cell.stopped > 0:
		mark, count = legend.ReplicaStopped, cell.stopped
	case cell.unknown > 0:
		p.Write(m.box(c, row), paint.Centred(paint.Strong(draw.Muted)), "?")
		return
	case count == 0:
		mark, count = legend.ReplicaCopying, cell.copying+cell.learning
	case cell.following == 0 && c.health != query.Unavailable: // without a majority it leads in name only
		mark = legend.ReplicaLeads
	}
	if count == 0 {
		return
	}
	if server := m.storingServer(c, row); m.numbered && server != 0 {
		m.drawStored(p, in, c, server, m.box(c, row), mark)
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
	color, _ := m.markOf(c).Colors()
	drawReplica(p, mark, box, color)
}

// storingServer returns the server whose data a cell shows. Where all servers are one row, the tablet's leader stands for them.
func (m *Matrix) storingServer(c *column, row int) trace.NodeID {
	if len(m.Rows) == 1 && m.Rows[row].Server == 0 {
		return c.first.Leader()
	}
	return m.Rows[row].Server
}
