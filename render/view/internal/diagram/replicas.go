package diagram

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// masters returns whose maps are shown: one master, or two to compare.
func (d *Diagram) masters() []trace.NodeID {
	isOther := func(n trace.NodeID) bool { return n == 0 || d.Trace().Node(n).Kind != trace.Master }
	all := slices.Compact(slices.DeleteFunc(slices.Clone(d.Nodes), isOther))
	if len(all) == 0 {
		return slices.DeleteFunc([]trace.NodeID{d.DefaultSubject(d.Main)}, isOther)
	}
	return all[:min(len(all), 2)]
}

func (d *Diagram) drawMaps(area draw.Rect) (bottom float32) {
	masters := d.masters()
	if len(masters) == 0 || len(d.NodesOf(trace.TabletServer)) == 0 {
		return d.pen.Paragraph(d.title(area, "Replica map"), paint.Strong(draw.Muted), "A map needs masters and tablet servers.")
	}
	if area.Dy() < 280 { // two would not be readable; the text form has both
		masters = masters[:1]
	}
	each := (area.Dy() + gap) / float32(len(masters))
	bottom = area.Min.Y - gap
	for _, master := range masters {
		m := d.ReplicaMap(master, d.Main)
		remark := d.mapRemark(m)
		body := d.title(draw.Box(area.Min.X, bottom+gap, area.Dx(), each-gap), "What "+d.name(master)+" knows", remark, d.standing(master, d.Main), d.condition(master))
		g := mapGrid{Diagram: d, m: m}
		g.lay(body)
		g.draw()
		bottom = g.blocks[disk].Max.Y
	}
	return bottom + 2
}

// The three blocks of a map, from left to right.
const (
	disk = iota
	memory
	servers
)

const blockPadding, leastBlock = 7, 62

// span is the tablets of a column, or the servers of a row: one, unless they are too many to be drawn each.
type span struct{ from, to int }

// mapGrid is a replica map laid out: the same rows and columns in each block.
type mapGrid struct {
	*Diagram
	m             query.ReplicaMap
	columns, rows []span
	blocks        [3]draw.Rect
	pitch         float32 // of columns
	top           float32 // of the first row
	rowHeight     float32
	size          float32 // of a square
	twoLines      bool    // a row has words below its squares
	versions      bool    // there is a line of schema versions
	nameWidth     float32 // beside the servers' squares, in rows of one line
}

func spans(n, most int) (all []span) {
	each := max(1, (n+most-1)/max(1, most))
	for from := 0; from < n; from += each {
		all = append(all, span{from, min(n, from+each)})
	}
	return all
}

func (g *mapGrid) tables() (all []span) {
	for i, t := range g.m.Tablets {
		if i == 0 || t.Table != g.m.Tablets[i-1].Table {
			all = append(all, span{i, i})
		}
		all[len(all)-1].to++
	}
	return all
}

func (g *mapGrid) lay(area draw.Rect) {
	const head, twoLines, leastRow, leastPitch, countPitch, wordsRoom = 22 + 2*smallLine - 2, 38, 15, 18, 42, 150
	room := area.Dy() - head - 4
	g.versions = len(g.m.Tablets) > 0 && !g.m.Logged && room-smallLine >= 24*float32(len(g.m.Servers))
	if g.versions {
		room -= smallLine
	}
	g.rows = spans(len(g.m.Servers), int(room/leastRow))
	g.rowHeight = float32(int(min(58, room/float32(len(g.rows)))))
	if g.twoLines = g.rowHeight >= twoLines; !g.twoLines {
		for _, row := range g.rows {
			g.nameWidth = min(76, max(g.nameWidth, paint.Measure(paint.Strong(draw.Text), g.rowName(row))+4))
		}
	}
	across := area.Dx() - 2*gap - 6*blockPadding - g.nameWidth
	each := min((across-48)/3, (across+2*blockPadding-wordsRoom)/2)
	if g.m.Logged { // only the servers have squares
		each = across - leastBlock - wordsRoom
	}
	g.columns = spans(len(g.m.Tablets), len(g.m.Tablets))
	if n := float32(len(g.columns)); each < n*leastPitch || len(g.rows) < len(g.m.Servers) && each < n*countPitch {
		if g.columns = g.tables(); each < float32(len(g.columns))*countPitch {
			g.columns = spans(len(g.m.Tablets), int(each/countPitch))
		}
	}
	n := float32(max(1, len(g.columns)))
	wanted := max(n*38, 64)
	for _, table := range g.tables() {
		wanted = max(wanted, n*(min(80, paint.Measure(paint.Small(draw.Text), g.m.Tablets[table.from].Table))+6)/float32(table.to-table.from))
	}
	g.pitch = float32(int(min(each, wanted) / n))
	if g.aggregated() {
		g.pitch = float32(int(min(each/n, 72)))
	}
	g.size = min(30, g.pitch-3, g.rowHeight-3)
	if g.twoLines {
		g.size = min(g.size, g.rowHeight-smallLine-5)
	}
	g.top = area.Min.Y + head
	high := head + g.rowHeight*float32(len(g.rows)) + 4
	if g.versions {
		high += smallLine
	}
	side := max(n*g.pitch, leastBlock) + 2*blockPadding
	g.blocks[disk] = draw.Box(area.Min.X, area.Min.Y, side, high)
	if g.m.Logged {
		g.blocks[disk].Max.X = area.Min.X + leastBlock + 3*blockPadding
	}
	g.blocks[servers] = draw.Box(area.Max.X-side-g.nameWidth, area.Min.Y, side+g.nameWidth, high)
	g.blocks[memory] = draw.Rect{Min: draw.Point{X: g.blocks[disk].Max.X + gap, Y: area.Min.Y}, Max: draw.Point{X: g.blocks[servers].Min.X - gap, Y: area.Min.Y + high}}
}

func (g *mapGrid) aggregated() bool {
	return len(g.columns) < len(g.m.Tablets) || len(g.rows) < len(g.m.Servers)
}

func (g *mapGrid) rowName(row span) string {
	name := g.name(g.m.Servers[row.from].Node)
	if row.to-row.from > 1 {
		name += " +" + number(row.to-row.from-1)
	}
	return name
}

// columnBox returns a band of some columns of a block.
func (g *mapGrid) columnBox(block, from, to int, top, high float32) draw.Rect {
	return draw.Box(g.blocks[block].Min.X+blockPadding+float32(from)*g.pitch, top, float32(to-from)*g.pitch, high)
}

func (g *mapGrid) rowTop(row int) float32 { return g.top + float32(row)*g.rowHeight + 2 }

func (g *mapGrid) squareBox(block, column, row int) draw.Rect {
	box := g.columnBox(block, column, column+1, g.rowTop(row), g.size)
	if g.aggregated() {
		box.Max.X -= 3
		return box
	}
	return draw.Box(paint.Round(paint.Centre(box).X-g.size/2), box.Min.Y, g.size, g.size)
}

func (g *mapGrid) draw() {
	for block := range g.blocks {
		g.frame(block)
	}
	if g.aggregated() {
		g.counts()
	} else {
		for _, q := range g.m.Squares {
			g.square(q)
		}
	}
	for i, row := range g.rows {
		covered := len(g.rows) == len(g.m.Servers) && g.report(i) && !g.twoLines
		g.rowWords(i, row, covered)
	}
}

func (g *mapGrid) frame(block int) {
	p, box := g.pen, g.blocks[block]
	style := draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeShelf}
	heading := draw.Box(box.Min.X+blockPadding, box.Min.Y+4, box.Dx()-2*blockPadding, paint.LineHeight)
	words, glyph, ink := []string{"Disk"}, paint.LockGlyph, draw.Text
	process, started := g.Process(g.m.Master)
	switch crashed := started && process == trace.Crashed; {
	case block == servers:
		style = draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Rule), Width: 1}
		words, glyph = []string{"On the servers", "Servers"}, paint.NoGlyph
	case block == disk:
		p.Marks.Add(legend.Disk)
		if crashed && len(g.m.Tablets) > 0 && slices.ContainsFunc(g.m.Tablets, func(t query.Tablet) bool { return t.State != "" }) {
			words = []string{"Disk: kept", "Kept"}
		}
	default:
		p.Marks.Add(legend.Memory)
		style.Width, style.Dash = paint.StrokeChip, paint.Dashed
		words, glyph = []string{"Memory, from reports", "Memory"}, paint.TrayGlyph
		if crashed {
			words, ink, style.Stroke = []string{"Memory: lost in the crash", "Memory: lost"}, draw.AlarmGlyph, draw.Solid(draw.Alarm)
		} else if process == trace.Paused {
			words, style.Hatch = []string{"Memory: frozen by the pause", "Memory: frozen"}, draw.Fade(draw.Muted, 0.14)
		}
	}
	p.List.Rect(paint.Inset(box, style.Width/2), 6, style)
	if glyph != paint.NoGlyph {
		p.Glyph(heading.Min.Add(0, paint.LineHeight/2), glyph)
		heading.Min.X += 17
	}
	g.pen.Write(heading, paint.Strong(ink), words...)
	switch empty := draw.Box(box.Min.X+blockPadding, box.Min.Y+22, box.Dx()-2*blockPadding, smallLine); {
	case g.m.Logged && block != servers:
		g.pen.Write(empty, paint.Small(draw.Muted), "tablets are not logged", "not logged")
	case len(g.m.Tablets) == 0 && block != memory:
		g.pen.Write(empty, paint.Small(draw.Muted), "no tablets")
	default:
		g.columnHeads(block)
	}
}

// columnHeads writes each table's name over its tablets' numbers, and their schema versions below the rows.
func (g *mapGrid) columnHeads(block int) {
	top, first := g.blocks[block].Min.Y+21, 0
	for i, column := range g.columns {
		t, last := g.m.Tablets[column.from], g.m.Tablets[column.to-1]
		label := "#" + number(t.Number)
		switch {
		case column.to-column.from > 1:
			label = "×" + number(column.to-column.from)
		case t.Table == "":
			label = t.Tablet
		}
		if box := g.columnBox(block, i, i+1, top+smallLine-1, smallLine); paint.Measure(paint.Code(draw.Muted), label)+2 <= g.pitch {
			g.pen.Write(box, paint.Centred(paint.Code(draw.Muted)), label)
		}
		if i+1 == len(g.columns) || g.m.Tablets[g.columns[i+1].from].Table != last.Table || t.Table != last.Table {
			name := t.Table
			if t.Table != last.Table {
				name = "tablets"
			}
			g.pen.Write(g.columnBox(block, first, i+1, top, smallLine), paint.Centred(paint.Small(draw.Text)), name)
			first = i + 1
		}
		if g.versions && !g.aggregated() {
			box, ink := g.columnBox(block, i, i+1, g.rowTop(len(g.rows))-3, smallLine), draw.Text
			if block == disk && t.VersionDiffers(t.Disk) || block == memory && t.VersionDiffers(t.Reported) {
				ink = draw.AlarmGlyph
				g.pen.Mark(legend.Differs, draw.Box(paint.Centre(box).X-min(13, g.pitch/2), box.Min.Y, min(26, g.pitch), smallLine+1), 0)
			}
			g.pen.Write(box, paint.Centred(paint.Code(ink)), versionIn(block, t))
		}
	}
	if g.versions && !g.aggregated() && block == memory {
		box := g.freeBox(g.rowTop(len(g.rows))-3, smallLine)
		g.pen.Write(box, paint.Small(draw.Muted), "schema version", "schema")
	}
}

// freeBox returns a band of the memory block behind its squares.
func (g *mapGrid) freeBox(top, high float32) draw.Rect {
	box := g.columnBox(memory, len(g.columns), len(g.columns), top, high)
	if g.m.Logged {
		box = g.columnBox(memory, 0, 0, top, high)
	}
	box.Min.X, box.Max.X = box.Min.X+4, g.blocks[memory].Max.X-4
	return box
}

func versionIn(block int, t query.Tablet) string {
	switch v := [...]vocab.Version{disk: t.Disk, memory: t.Reported, servers: t.Highest}[block]; {
	case v == query.NoVersion:
		return "–"
	case block == servers && t.Lowest < v:
		return "≤" + v.String()
	default:
		return v.String()
	}
}

func (g *mapGrid) replica(role query.ReplicaRole, box draw.Rect) {
	if role != query.NoReplica {
		g.pen.Mark([...]legend.Mark{query.Stored: legend.ReplicaStored, query.NonVoting: legend.ReplicaNonVoter,
			query.Following: legend.ReplicaFollows, query.Leading: legend.ReplicaLeads}[role], box, 0)
	}
}

// reads reports whether the master takes reports in. Of any other, nothing is missing.
func (g *mapGrid) reads() bool {
	role, _, ok := g.Role(g.m.Master, g.Main)
	return ok && role == trace.Leader
}

func (g *mapGrid) square(q query.Square) {
	for block, role := range [...]query.ReplicaRole{disk: q.Disk, memory: q.Memory, servers: q.Actual} {
		box := g.squareBox(block, q.Tablet, q.Server)
		if g.m.Logged && block != servers {
			continue
		}
		switch process, _ := g.Process(g.m.Master); {
		case block != memory || q.Report != trace.NoEvent:
			g.replica(role, box)
		case role != query.NoReplica: // another server's report has named it
			g.pen.List.Polygon(draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeChip}, paint.Hexagon(paint.Centre(box), g.size*0.55)...)
			g.pen.Crown(paint.Centre(box), g.size/34, draw.Text)
			g.pen.Marks.Add(legend.ReplicaLeads)
		case q.Lost:
			g.pen.Mark(legend.Lost, box, 0)
		case q.Actual == query.NoReplica || process == trace.Crashed || g.m.LeftOver(q):
		case g.reads():
			g.pen.Mark(legend.NotReported, box, draw.AlarmGlyph)
		default:
			g.pen.Mark(legend.NotReported, box, draw.Muted)
		}
		if block == disk && g.m.DiskDiffers(q) || block == memory && g.m.MemoryDiffers(q) {
			g.pen.Mark(legend.Differs, paint.Inset(box, -1), 0)
		}
		if block == servers && g.m.LeftOver(q) {
			g.pen.Mark(legend.LeftOver, box, 0)
		}
		if role != query.NoReplica && g.changed([...]trace.EventID{q.DiskSource, q.Report, q.ActualSource}[block]) {
			g.markChanged(box)
		}
		if g.probed(paint.Inset(box, -3)) {
			g.found = g.squareText(g.m, q)
		}
	}
}

// count is the replicas of several tablets on one or more servers.
type count struct {
	have     [3]int
	differ   [3]int
	lost     int
	reported trace.EventID // the last report
}

// counts draws bars in place of squares: how many replicas each block has, of those on the servers.
func (g *mapGrid) counts() {
	placeIn := func(all []span, i int) int {
		at, _ := slices.BinarySearchFunc(all, i, func(s span, i int) int { return s.to - 1 - i })
		return at
	}
	counts := slices.Repeat([]count{{reported: trace.NoEvent}}, len(g.columns)*len(g.rows))
	for _, q := range g.m.Squares {
		c := &counts[placeIn(g.rows, q.Server)*len(g.columns)+placeIn(g.columns, q.Tablet)]
		add := func(n *int, yes bool) {
			if yes {
				*n++
			}
		}
		add(&c.have[disk], q.Disk != query.NoReplica)
		add(&c.have[memory], q.Report != trace.NoEvent)
		add(&c.have[servers], q.Actual != query.NoReplica && !g.m.LeftOver(q))
		add(&c.differ[disk], g.m.DiskDiffers(q))
		add(&c.differ[memory], g.m.MemoryDiffers(q))
		add(&c.lost, q.Lost)
		c.reported = max(c.reported, q.Report)
	}
	for i, c := range counts {
		column, row := i%len(g.columns), i/len(g.columns)
		for block, have := range c.have {
			box, of := g.squareBox(block, column, row), max(have, c.have[servers])
			if of == 0 || g.m.Logged && block != servers {
				continue
			}
			g.pen.List.Rect(box, 3, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1})
			g.pen.List.Rect(draw.Box(box.Min.X, box.Min.Y, box.Dx()*float32(have)/float32(of), box.Dy()), 3, draw.Style{Fill: draw.Fade(draw.Muted, 0.35)})
			words, ink := []string{number(have)}, draw.Text
			if have < of {
				words = []string{number(have) + "/" + number(of), number(have)}
			}
			if block == memory && have < of && (g.reads() || c.lost > 0) {
				ink = draw.AlarmGlyph
			}
			g.pen.Write(box, paint.Centred(paint.Code(ink)), words...)
			if c.differ[block] > 0 {
				g.pen.Mark(legend.Differs, box, 0)
			}
			if block == memory && g.changed(c.reported) {
				g.markChanged(box)
			}
			if g.probed(box) {
				g.found = g.countText(c, g.columns[column], g.rows[row])
			}
		}
	}
}

// rowWords names a row's server, and says where the master has its knowledge of that server from, unless a report covers that place.
func (g *mapGrid) rowWords(i int, row span, covered bool) {
	server, top := g.m.Servers[row.from].Node, g.rowTop(i)
	name, source := g.columnBox(servers, len(g.columns), len(g.columns), top, g.size), g.freeBox(top, g.size)
	name.Min.X, name.Max.X = min(name.Min.X+2, g.blocks[servers].Max.X-g.nameWidth-blockPadding), g.blocks[servers].Max.X-2
	if g.twoLines {
		if len(g.columns) > 0 {
			top += g.size + 1
		}
		name = draw.Box(g.blocks[servers].Min.X+blockPadding, top, g.blocks[servers].Dx()-blockPadding-2, smallLine)
		source = draw.Box(g.blocks[memory].Min.X+blockPadding, top, g.blocks[memory].Dx()-blockPadding-2, smallLine)
	}
	style, words := paint.Strong(draw.Text), g.rowName(row)
	if row.to-row.from > 1 {
		g.pen.Write(name, style, words)
		return
	}
	if condition := g.condition(server); condition != "" && condition != paint.Unstarted {
		g.pen.Write(name, paint.Strong(draw.AlarmGlyph), words+" "+condition, words)
	} else if span := g.pen.Write(name, style, words); g.focused(server) {
		g.pen.List.Rect(draw.Box(name.Min.X, paint.Centre(name).Y+7, span, 2), 0, draw.Style{Fill: style.Color})
	}
	what, event := g.lastWord(g.m, row.from)
	if len(g.columns) == 0 && what != "" { // without squares, a pip tells whom the master knows
		glyph := paint.KnownGlyph
		if event == trace.NoEvent {
			glyph = paint.HollowGlyph
		}
		g.pen.Glyph(draw.Point{X: source.Min.X, Y: paint.Centre(source).Y}, glyph)
		source.Min.X += paint.SquareSize + gap
	}
	switch {
	case covered:
	case event == trace.NoEvent:
		g.pen.Write(source, paint.Small(draw.Muted), what)
	case event < g.m.Servers[row.from].Heard && g.reads() && !g.m.Logged: // later reports have carried nothing
		g.pen.Write(source, paint.Small(draw.Text), "filled by "+what+", "+g.ago(event), "filled "+g.ago(event), g.ago(event))
	case g.twoLines:
		g.pen.Write(source, paint.Small(draw.Text), what+" of "+words+", "+g.ago(event), what+", "+g.ago(event), what)
	case g.rowHeight >= smallLine:
		g.pen.Write(source, paint.Small(draw.Text), what+", "+g.ago(event), what)
	}
}

// reportStays is how long the last report of a server stays on its way: until the next one is due.
const reportStays = 1_500_000

// report draws a server's report in its row, on its way to the squares that it fills, and tells whether there is one.
func (g *mapGrid) report(row int) bool {
	server, t := g.m.Servers[row], g.Trace()
	send, progress := trace.NoEvent, float32(0.5)
	if e := server.Heard; e != trace.NoEvent && g.twoLines && g.readAsLeader(g.m.Master, e) && g.Now-t.TimeOf(e) < reportStays && t.Events[e].Kind == trace.Receive {
		send = t.Events[e].Cause
	}
	for _, r := range g.Reports {
		if e := t.Events[r.Send]; e.Node == server.Node && e.Peer == g.m.Master {
			send, progress = r.Send, r.Progress
		}
	}
	way := g.freeBox(g.rowTop(row), g.size)
	if send == trace.NoEvent || len(g.columns) == 0 || way.Dx() < kudu.ReportWidth || g.rowHeight < 20 {
		return false
	}
	from, to := draw.Point{X: g.blocks[servers].Min.X, Y: paint.Centre(way).Y}, draw.Point{X: way.Min.X, Y: paint.Centre(way).Y}
	g.pen.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Muted), Width: paint.StrokeChip}, from, to.Add(6, 0))
	g.pen.List.Polygon(draw.Style{Fill: draw.Solid(draw.Muted)}, to, to.Add(8, -4.5), to.Add(8, 4.5))
	const half = kudu.ReportWidth / 2
	at := from.Add(-half+(to.X-from.X+2*half+8)*progress, 0)
	count := kudu.TabletServer{Cursor: g.Cursor, Node: server.Node, Main: g.Main}.Carried(&t.Events[send])
	kudu.DrawReport(g.pen, at, count, 1)
	kudu.DrawReportCount(g.pen, at, count, 1)
	return true
}
