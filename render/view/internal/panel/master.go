package panel

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/plan"
)

// drawMasters draws disk and memory of the master that is opened, and in small the memory of another that it is compared with.
func (p *Panels) drawMasters() {
	for _, s := range p.Plan.Spots[:len(p.Plan.Members)] {
		switch {
		case s.Node == p.Plan.Open:
			m := p.ReplicaMap(s.Node, p.Main)
			disk := draw.Rect{Min: draw.Point{X: s.Status.Max.X + 6, Y: s.Box.Min.Y + 8}, Max: draw.Point{X: s.Box.Max.X - 8, Y: s.Status.Max.Y - 2}}
			if disk.Dx() < 100 { // the status has the whole width
				disk = draw.Box(s.Box.Min.X+8, s.Status.Max.Y+2, s.Box.Dx()-16, 42)
			}
			p.drawDisk(m, disk)
			p.drawMemory(m, draw.Rect{Min: draw.Point{X: s.Box.Min.X + 8, Y: disk.Max.Y + 6}, Max: s.Box.Max.Add(-8, -8)})
		case p.focused(s.Node) && !s.Panel.Empty():
			p.drawSmallMemory(p.ReplicaMap(s.Node, p.Main), s.Panel)
		}
	}
}

// drawDisk draws each table with the tablets that it is split into.
func (p *Panels) drawDisk(m query.ReplicaMap, box draw.Rect) {
	p.Pen.Marks.Add(legend.Disk)
	p.Pen.List.Rect(box, 8, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeShelf})
	p.Pen.Take(box)
	p.write(draw.Box(box.Min.X+10, box.Min.Y, 40, box.Dy()), paint.Strong(draw.Text), "Disk")
	area := draw.Rect{Min: box.Min.Add(48, 3), Max: box.Max.Add(-6, -2)}
	tables := p.Tables(m.Master, trace.Disk)
	if len(tables) == 0 {
		p.write(area, paint.Small(draw.Muted), map[bool]string{true: "not logged", false: "no tables"}[m.Logged])
		return
	}
	if rows := max(1, int((area.Dy()+4)/(chipHigh+4))); len(tables) > rows {
		more := "+" + trace.Counted(len(tables)-rows, "table")
		p.writeRight(area, paint.Small(draw.Muted), more)
		tables, area.Max.X = tables[:rows], area.Max.X-paint.Measure(paint.Small(0), more)-4
	}
	whole := area
	area = middle(area, float32(len(tables))*(chipHigh+4)-4)
	for _, table := range tables {
		var chips []chip
		for i, t := range m.Tablets {
			if t.Table != table || t.State == "" || t.State.Gone() {
				continue
			}
			c := filled(tabletLabel(t, t.Disk, versioned(m)))
			leader := slices.IndexFunc(m.Squares, func(q query.Square) bool { return q.Tablet == i && q.Disk == query.Leading })
			if t.State != vocab.Running {
				c = outlined(c.text, paint.Dashed, draw.Muted, draw.Text)
			} else if leader >= 0 && len(m.Tablets) == 1 {
				c.text += ": " + p.name(m.Servers[m.Squares[leader].Server].Node) + " leads"
			}
			c.slot = Slot{Node: m.Master, Kind: TabletSlot, Tablet: t.String()}
			chips = append(chips, c)
		}
		if len(tables) == 1 && p.drawSplit(whole, paint.Clip(table, 14), chips) {
			return
		}
		room := area
		if len(tables) > 1 { // each has one line
			room.Max.Y = min(room.Max.Y, room.Min.Y+chipHigh+1)
		}
		heading := paint.Clip(table, 14)
		if split := heading + " is split into"; len(tables) == 1 && len(chips) > 1 &&
			paint.Measure(paint.Small(0), split)+8+float32(len(chips))*(chips[len(chips)-1].width()+8) <= room.Dx() {
			heading = split
		}
		area.Min.Y = p.drawChips(room, heading, chips)
	}
}

// drawSplit draws a table that forks into its tablets, and reports whether it has several and there is room.
func (p *Panels) drawSplit(area draw.Rect, table string, tablets []chip) bool {
	const fork = 8
	pitch := min(110, area.Dx()/float32(max(1, len(tablets))))
	if len(tablets) < 2 || area.Dy() < paint.LineHeight+fork+chipHigh ||
		slices.ContainsFunc(tablets, func(c chip) bool { return c.width()+4 > pitch }) {
		return false
	}
	title := draw.Box(area.Min.X, area.Min.Y, area.Dx(), paint.LineHeight)
	p.write(title, paint.Centred(paint.Strong(draw.Text)), "table "+table, table)
	root := draw.Point{X: paint.Centre(title).X, Y: title.Max.Y}
	for i, c := range tablets {
		top := draw.Point{X: root.X + (float32(i)-float32(len(tablets)-1)/2)*pitch, Y: area.Max.Y - chipHigh - 1}
		if named := "tablet " + c.text; paint.Measure(paint.Strong(0), named)+20 <= pitch {
			c.text = named
		}
		p.Pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Muted), Width: paint.StrokeChip}, root, top)
		p.drawChip(draw.Box(top.X-c.width()/2, top.Y, c.width(), chipHigh), c)
	}
	return true
}

// versioned reports whether any schema has changed: until then its versions are noise.
func versioned(m query.ReplicaMap) bool {
	return slices.ContainsFunc(m.Tablets, func(t query.Tablet) bool { return t.Disk > 0 || t.Highest > 0 })
}

func tabletLabel(t query.Tablet, v vocab.Version, versions bool) string {
	label := t.Tablet
	if t.Table != "" {
		label = "#" + strconv.Itoa(t.Number)
	}
	if versions && v != query.NoVersion {
		label += " " + v.String()
	}
	return label
}

// squaresOf returns a server's squares in the order of the tablets.
func squaresOf(m query.ReplicaMap, server int) []query.Square {
	squares := slices.DeleteFunc(slices.Clone(m.Squares), func(q query.Square) bool { return q.Server != server })
	slices.SortFunc(squares, func(a, b query.Square) int { return cmp.Compare(a.Tablet, b.Tablet) })
	return squares
}

// remembered returns the squares that a server's part of the memory has. Logs do not tell what a report carried, so none of theirs is
// drawn as missing.
func remembered(m query.ReplicaMap, server int) []query.Square {
	return slices.DeleteFunc(squaresOf(m, server), func(q query.Square) bool { return m.Logged && q.Memory == query.NoReplica })
}

func reported(squares []query.Square) bool {
	return slices.ContainsFunc(squares, func(q query.Square) bool { return q.Report != trace.NoEvent })
}

func (p *Panels) memoryFrame(master trace.NodeID, box draw.Rect) (crashed bool) {
	style := draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip, Dash: paint.Dashed}
	process, _ := p.Process(master)
	if process == trace.Paused {
		style.Hatch = draw.Fade(draw.Muted, 0.12)
	}
	p.Pen.Marks.Add(legend.Memory)
	p.Pen.List.Rect(box, 8, style)
	return process == trace.Crashed
}

// drawMemory gives each server the part of the memory that lies above it.
func (p *Panels) drawMemory(m query.ReplicaMap, box draw.Rect) {
	crashed := p.memoryFrame(m.Master, box)
	title := draw.Box(box.Min.X+10, box.Min.Y+3, box.Dx()-20, paint.LineHeight)
	title.Min.X += p.write(title, paint.Strong(draw.Text), "Memory") + 10
	heard, registered, hosts := 0, 0, 0
	for i, server := range m.Servers {
		s, squares := p.Plan.Spot(server.Node), remembered(m, i)
		if s == nil {
			continue
		}
		part := draw.Rect{Min: draw.Point{X: s.Box.Min.X + 4, Y: title.Max.Y + 2}, Max: draw.Point{X: s.Box.Max.X - 4, Y: box.Max.Y - 5}}
		p.drawPart(m, server, squares, part, crashed)
		p.slots[Slot{Node: m.Master, Kind: ReportSlot, Index: uint64(server.Node)}] = paint.Centre(part)
		heard, registered, hosts = heard+count(reported(squares)), registered+count(server.Heard != trace.NoEvent), hosts+count(len(squares) > 0)
	}
	process, _ := p.Process(m.Master)
	rebuilt := m.Rebuilt()
	tablets := strconv.Itoa(rebuilt.Known) + " of " + trace.Counted(rebuilt.Of, "tablet") + " reported"
	summary := []string{tablets + ", by " + strconv.Itoa(heard) + " of " + trace.Counted(hosts, "server"), tablets}
	if heard == 0 || p.readsReport(m.Master) != 0 {
		summary = summary[1:]
	}
	if n := beingCreated(m); n > 0 { // the disk shows these too
		tablets = strconv.Itoa(rebuilt.Known) + " of " + trace.Counted(rebuilt.Of, "running tablet") + " reported"
		summary = []string{tablets + ", " + strconv.Itoa(n) + " being created", tablets}
	}
	if rebuilt.Of == 0 {
		summary = []string{strconv.Itoa(registered) + " of " + trace.Counted(len(m.Servers), "server") + " registered"}
	}
	switch {
	case crashed:
		summary = []string{"emptied by the crash"}
	case process == trace.Paused:
		summary = []string{"frozen by the pause"}
	}
	p.writeRight(title, paint.Strong(draw.Text), summary...)
}

func beingCreated(m query.ReplicaMap) (n int) {
	for _, t := range m.Tablets {
		n += count(t.State != "" && t.State != vocab.Running && !t.State.Gone())
	}
	return n
}

// readsReport returns the server whose full report a leader has in hand, 0 for none. Its replicas are in memory one event later.
func (p *Panels) readsReport(master trace.NodeID) trace.NodeID {
	t := p.Trace()
	if p.Event() == trace.NoEvent || !p.leads(master) {
		return 0
	}
	e := &t.Events[p.Event()]
	if e.Kind != trace.Receive || e.Node != master || e.Cause < 0 || vocab.KindOf(t, &t.Events[e.Cause]) != vocab.FullReport {
		return 0
	}
	return e.Peer
}

func (p *Panels) leads(n trace.NodeID) bool {
	role, _, known := p.Role(n, p.Group())
	return known && role == trace.Leader
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (p *Panels) drawPart(m query.ReplicaMap, server query.Server, squares []query.Square, part draw.Rect, crashed bool) {
	name, newest := p.name(server.Node), trace.NoEvent
	for _, q := range squares {
		newest = max(newest, q.Report)
	}
	words, ink := []string{name + ": not reported", name}, draw.Muted
	switch {
	case crashed:
		words = []string{name + ": forgotten", name}
	case newest != trace.NoEvent:
		words, ink = []string{name + ", " + p.ago(newest), name}, draw.Text
	case len(squares) > 0 && p.readsReport(m.Master) == server.Node:
		words, ink, squares = []string{name + ": being read", name}, draw.Text, nil
	case server.Heard == trace.NoEvent && !m.Logged:
		words = []string{name + ": not registered", name + "?"}
	case server.Heard == trace.NoEvent:
		words = []string{name + ": not heard of", name + "?"}
	case len(squares) == 0:
		words, ink = []string{name + " is registered", name}, draw.Text
	case !p.leads(m.Master):
		words = []string{name + " is registered", name}
	}
	if _, err := strconv.Atoi(strings.TrimPrefix(name, "t")); err == nil { // t1 alone would read as a term
		words = slices.Insert(words, 0, "server "+words[0])
	}
	if ink == draw.Text {
		p.Pen.List.Rect(part, 6, draw.Style{Fill: draw.Solid(draw.Raise)})
	}
	caption := draw.Box(part.Min.X+2, part.Max.Y-paint.LineHeight-1, part.Dx()-4, paint.LineHeight)
	if len(squares) == 0 {
		caption = paint.Inset(part, 2)
	}
	p.write(caption, paint.Centred(paint.Small(ink)), words...)
	versions := versioned(m) && part.Dy() >= 64
	row := draw.Rect{Min: part.Min.Add(2, 4), Max: draw.Point{X: part.Max.X - 2, Y: caption.Min.Y - float32(count(versions))*15}}
	for i, box := range p.markBoxes(row, len(squares), versioned(m)) {
		p.drawRemembered(m, squares[i], box)
		if v := m.Tablets[squares[i].Tablet].Reported; versions && v != query.NoVersion && squares[i].Memory != query.NoReplica {
			p.write(draw.Box(box.Min.X-8, box.Max.Y+1, box.Dx()+16, 14), paint.Centred(paint.Small(draw.Muted)), v.String(), "")
		}
	}
}

func (p *Panels) drawRemembered(m query.ReplicaMap, q query.Square, box draw.Rect) {
	p.Pen.Take(box)
	switch {
	case q.Lost:
		p.Pen.Mark(legend.Lost, box, 0)
	case q.Memory == query.NoReplica:
		p.Pen.Mark(legend.NotReported, box, draw.AlarmGlyph)
	default:
		if p.Pen.Mark(ReplicaMark(q.Memory), box, 0); m.MemoryDiffers(q) {
			p.Pen.Mark(legend.Differs, paint.Inset(box, -3), 0)
		}
	}
}

// drawSmallMemory has a row for each server.
func (p *Panels) drawSmallMemory(m query.ReplicaMap, box draw.Rect) {
	crashed := p.memoryFrame(m.Master, box)
	p.Pen.Take(box)
	title := "Its memory"
	if crashed {
		title += " is gone"
	}
	p.write(draw.Box(box.Min.X+8, box.Min.Y+2, box.Dx()-16, paint.LineHeight), paint.Strong(draw.Text), title)
	wide := (box.Dx() - 8) / float32(max(1, len(m.Servers)))
	for i, server := range m.Servers {
		part, squares := draw.Box(box.Min.X+4+float32(i)*wide, box.Min.Y+24, wide, box.Dy()-44), remembered(m, i)
		for k, mark := range p.markBoxes(paint.Inset(part, 2), len(squares), false) {
			p.drawRemembered(m, squares[k], mark)
		}
		if len(squares) == 0 {
			p.write(part, paint.Centred(paint.Small(draw.Muted)), map[bool]string{true: "–", false: "known"}[server.Heard == trace.NoEvent], "")
		}
		p.write(draw.Box(part.Min.X, part.Max.Y, wide, paint.LineHeight), paint.Centred(paint.Small(draw.Muted)), p.name(server.Node), "")
	}
}

func (p *Panels) ago(e trace.EventID) string {
	if span := p.Now - p.Trace().TimeOf(e); span >= 500_000 {
		return paint.Elapsed(span) + " ago"
	}
	return "just now"
}

// Card draws the frame of a master that is opened.
func Card(p *paint.Pen, s plan.Spot, line draw.Token) {
	p.List.Rect(s.Box, 14, draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(line), Width: 2})
}
