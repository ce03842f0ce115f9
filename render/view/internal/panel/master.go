package panel

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

// master draws the disk and the memory of a master as one table with a column for each tablet, so that it can be seen which of the
// two has what.
type master struct {
	*Panels
	query.ReplicaMap
	process trace.Process
	labels  draw.Rect // the room for the names of the rows, from left to right
	columns draw.Rect
	shown   []query.Tablet
	more    int // tablets without a column
}

const diskHigh, rowHigh = 48, piece.ChipHigh + 3

func (p *Panels) drawMaster() {
	card := paint.Inset(p.Plan.Spot(p.Plan.Open).Box, 6)
	m := master{Panels: p, ReplicaMap: p.ReplicaMap(p.Plan.Open, p.Main)}
	m.process, _ = p.Process(m.Master)
	first, last := p.Plan.Spot(p.Plan.Servers[0]).Box, p.Plan.Spot(p.Plan.Servers[len(p.Plan.Servers)-1]).Box
	m.columns = draw.Rect{Min: draw.Point{X: max(card.Min.X+76, min(first.Min.X, p.Plan.Size.X*0.2+16))}, Max: draw.Point{X: min(card.Max.X-4, max(last.Max.X, p.Plan.Size.X*0.8-16))}}
	m.labels = draw.Rect{Min: card.Min.Add(10, 0), Max: draw.Point{X: m.columns.Min.X - 2}}
	m.shown = slices.DeleteFunc(slices.Clone(m.Tablets), func(t query.Tablet) bool { return t.State.Gone() || t.State == "" || m.ReplicaMap.Logged })
	m.more = max(0, len(m.shown)-int(m.columns.Dx()/84))
	m.shown = m.shown[m.more:]

	disk := draw.Box(card.Min.X, card.Min.Y, card.Dx(), diskHigh)
	memory := draw.Rect{Min: draw.Point{X: card.Min.X, Y: disk.Max.Y + 5}, Max: card.Max}
	m.drawDisk(disk)
	m.drawMemory(memory)
	for _, other := range p.Nodes {
		if beside := (draw.Rect{Min: draw.Point{X: m.columns.Max.X + 16, Y: memory.Min.Y + rowHigh}, Max: memory.Max.Add(-6, -2)}); other != m.Master &&
			p.Trace().Node(other).Kind == trace.Master && beside.Dx() > 150 {
			p.drawMemoryOf(other, beside)
			break
		}
	}
}

// column returns the part of a line that is the i-th of n.
func (m *master) column(i, n int, top float32) draw.Rect {
	pitch := m.columns.Dx() / float32(n)
	if n == 1 && pitch < 420 { // words about it need room at one side
		pitch = max(134, pitch*0.4)
	}
	wide := min(150, pitch-6)
	return draw.Box(paint.Round(m.columns.Min.X+(float32(i)+0.5)*pitch-wide/2), top, wide, piece.ChipHigh)
}

func (m *master) label(top float32, wordings ...string) {
	m.write(draw.Box(m.labels.Min.X, top, m.labels.Dx(), piece.ChipHigh), paint.Small(draw.Muted), wordings...)
}

// title names a shelf, and says what a crash does to it where there is room.
func (m *master) title(top float32, name, remark string) {
	box := draw.Box(m.labels.Min.X, top, m.labels.Dx(), piece.ChipHigh)
	box.Min.X += m.write(box, paint.Strong(draw.Text), name) + 8
	m.write(box, paint.Small(draw.Muted), remark, "")
}

// drawDisk draws the catalog's rows. That of a tablet names its leader.
func (m *master) drawDisk(box draw.Rect) {
	m.Pen.Marks.Add(legend.Disk)
	m.Pen.List.Rect(box, 8, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeShelf})
	m.Drew(shelf(m.Master, trace.Disk), box)
	top := box.Min.Y + 1
	m.title(top, "Disk", "survives a crash")
	if len(m.shown) == 0 {
		m.write(draw.Box(m.columns.Min.X, box.Min.Y, m.columns.Dx(), box.Dy()), paint.Centred(paint.Small(draw.Muted)),
			map[bool]string{true: "not logged", false: "no tables"}[m.ReplicaMap.Logged])
		return
	}
	m.label(top+piece.ChipHigh-1, map[bool]string{true: "+" + trace.Counted(m.more, "tablet"), false: "who leads each tablet"}[m.more > 0], "leader")
	for i, t := range m.shown {
		head, row := m.column(i, len(m.shown), top), m.column(i, len(m.shown), top+piece.ChipHigh-1)
		name, version := paint.Clip(t.Table, 14), ""
		if m.versioned() && t.Disk != query.NoVersion {
			version = ", " + t.Disk.String()
		}
		number := "#" + strconv.Itoa(t.Number) + version
		m.write(head, paint.Centred(paint.Strong(draw.Text)), name+", tablet "+number, name+" "+number, paint.Clip(name, 5)+" "+number)
		chip := piece.Dashed("being created", draw.Muted, draw.Muted)
		if chip.Short = "creating"; t.State == vocab.Running {
			chip = m.leaderChip(t, t.Leader)
		}
		chip.Draw(m.Pen, row)
		whole := paint.Union(head, row)
		m.Drew(cell(m.Master, trace.Disk, vocab.Table.Key(t.Table)), whole)
		m.Drew(cell(m.Master, trace.Memory, vocab.Table.Key(t.Table)), whole) // a leader has a copy of each row
		m.Drew(cell(m.Master, trace.Disk, vocab.Tablet.Key(t.Tablet)), whole)
		m.slots[Slot{Node: m.Master, Kind: TabletSlot, Tablet: t.String()}] = paint.Centre(row)
	}
}

// leaderChip names whom the master takes for a tablet's leader, with a cross if that server does not lead it.
func (m *master) leaderChip(t query.Tablet, leader string) piece.Chip {
	if leader == "" {
		return piece.Dashed("no leader", draw.Hair, draw.Muted)
	}
	if !slices.ContainsFunc(m.Squares, func(q query.Square) bool {
		return m.Tablets[q.Tablet].Tablet == t.Tablet && q.Actual == query.Leading && m.Trace().Node(m.Servers[q.Server].Node).Name == leader
	}) {
		return piece.Outlined("✗ "+leader+" leads", draw.Alarm, draw.AlarmGlyph)
	}
	return piece.Filled(leader + " leads")
}

// drawMemory draws what only reports and heartbeats tell: of each tablet the schema version, in Kudu 0.7 also its leader, and which
// servers there are.
func (m *master) drawMemory(box draw.Rect) {
	style := draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip, Dash: paint.Dashed}
	if m.process == trace.Paused {
		style.Hatch = draw.Fade(draw.Muted, 0.12)
	}
	m.Pen.Marks.Add(legend.Memory)
	m.Pen.List.Rect(box, 8, style)
	m.Drew(shelf(m.Master, trace.Memory), box)
	m.title(box.Min.Y+1, "Memory", "is lost in a crash")
	words, ink := m.consequence()
	m.write(draw.Box(m.columns.Min.X, box.Min.Y+1, m.columns.Dx(), piece.ChipHigh), paint.Centred(paint.Strong(ink)), words...)

	tables := m.Tables(m.Master, trace.Memory)
	rows := 1 + count(len(m.shown) > 0 && (m.MapsLeaders || m.ShowsVersions(m.ReplicaMap)) || m.ReplicaMap.Logged && tables != nil)
	pitch := min(rowHigh+8, (box.Dy()-piece.ChipHigh-2)/float32(rows))
	top := paint.Round(box.Min.Y + piece.ChipHigh + (box.Dy()-piece.ChipHigh-2-pitch*float32(rows-1)-piece.ChipHigh)/2)
	if rows == 2 && m.ReplicaMap.Logged {
		m.drawTables(top, tables)
	} else if rows == 2 {
		m.drawReported(top)
	}
	top += paint.Round(pitch) * float32(rows-1)
	m.label(top, "tablet servers that it knows", "servers")
	for i, server := range m.Servers {
		box := m.column(i, len(m.Servers), top)
		m.serverChip(server).Draw(m.Pen, box)
		m.Drew(cell(m.Master, trace.Memory, vocab.Server.Key(m.Trace().Node(server.Node).Name)), box)
	}
}

// drawTables names the tables that logs tell a master to have. They do not tell what a report carried.
func (m *master) drawTables(top float32, tables []string) {
	m.label(top, "tables that its log names", "tables")
	l := chipLine{}
	for _, name := range tables {
		l.chips, l.each = append(l.chips, piece.Filled(paint.Clip(name, 14))), append(l.each, cell(m.Master, trace.Memory, vocab.Table.Key(name)))
	}
	m.drawLines(draw.Box(m.columns.Min.X+4, top, m.columns.Dx()-4, piece.ChipHigh), l)
}

func (m *master) drawReported(top float32) {
	if m.MapsLeaders {
		m.label(top, "who leads each tablet, as reported", "who leads, as reported", "leader")
	} else {
		m.label(top, "schema version, as reported", "version")
	}
	for i, t := range m.shown {
		chip := piece.Dashed("? not reported", draw.Hair, draw.AlarmGlyph)
		switch chip.Short = "?"; {
		case m.process == trace.Crashed:
			chip = piece.Dashed("lost", draw.Hair, draw.Muted)
		case m.MapsLeaders && t.MappedLeader != "":
			if chip = m.leaderChip(t, t.MappedLeader); m.ShowsVersions(m.ReplicaMap) && t.Reported != query.NoVersion {
				chip.Text, chip.Short = chip.Text+", "+t.Reported.String(), chip.Text
			}
		case !m.MapsLeaders && t.Reported != query.NoVersion:
			chip = piece.Filled(t.Reported.String())
		}
		box := m.column(i, len(m.shown), top)
		chip.Draw(m.Pen, box)
		for _, key := range []string{vocab.Reported.Key(t.Tablet), vocab.Replicas.Key(t.Tablet), vocab.KeyRebuilt} {
			m.Drew(cell(m.Master, trace.Memory, key), box)
		}
	}
}

func (m *master) serverChip(server query.Server) (chip piece.Chip) {
	name := m.name(server.Node)
	opinion, _ := m.Opinion(m.Master, server.Node, 0, m.Now)
	switch process, started := m.Process(server.Node); {
	case m.process == trace.Crashed:
		chip = piece.Dashed(name+": lost", draw.Hair, draw.Muted)
		chip.Short = "lost"
	case opinion == query.PresumedDown:
		chip = piece.Outlined(name+" is down", draw.Hair, draw.Muted)
	case opinion != query.PresumedAlive:
		chip = piece.Dashed(name+map[bool]string{true: ": not heard of", false: ": not known"}[m.ReplicaMap.Logged], draw.Hair, draw.Muted)
		chip.Short = name + "?"
	case m.ReplicaMap.Logged:
		chip = piece.Filled(name + " has registered")
		if cell, _ := query.Find(m.Trace(), m.Node(m.Master), trace.Memory, vocab.Server.Key(name)); cell.Text == vocab.ReportedAll {
			chip = piece.Filled(name + " has reported")
		}
		chip.Short = name
	case started && process == trace.Crashed:
		chip = piece.Outlined("✗ "+name+" is alive", draw.Alarm, draw.AlarmGlyph)
		chip.Short = "✗ " + name
	default:
		chip = piece.Filled(name + " is alive")
		chip.Short = name
	}
	return chip
}

// consequence says what a master can do with what it has in memory, or cannot.
func (m *master) consequence() (wordings []string, ink draw.Token) {
	rebuilt := m.Rebuilt()
	behind := slices.IndexFunc(m.Tablets, func(t query.Tablet) bool {
		return t.State == vocab.Running && t.Reported != query.NoVersion && t.Reported < t.Disk
	})
	switch {
	case m.process == trace.Crashed:
		return []string{"emptied by the crash"}, draw.Text
	case m.process == trace.Paused:
		return []string{"kept through the pause"}, draw.Text
	case !m.leadsIn(m.Master, m.Main) || m.ReplicaMap.Logged:
	case slices.ContainsFunc(kudu.ReadTasks(m.Trace(), m.Node(m.Master), m.Main).All, func(k kudu.Task) bool { return k.Obstacle == vocab.NoLeaderKnown }):
		return []string{"Cannot send the change: it does not know who leads the tablet", "Cannot send the change"}, draw.AlarmGlyph
	case !slices.ContainsFunc(m.Servers, func(s query.Server) bool { return s.Heard != trace.NoEvent }):
		return []string{"Cannot create a table: it knows no server", "Cannot create a table"}, draw.AlarmGlyph
	case rebuilt.Of == 0 || m.MapsLeaders || !m.ShowsVersions(m.ReplicaMap):
	case rebuilt.Known < rebuilt.Of:
		return []string{"Cannot tell whether each tablet has the newest schema", "Cannot tell if the schema has arrived"}, draw.AlarmGlyph
	case behind >= 0:
		return []string{"Can tell that " + m.Tablets[behind].String() + " has not reported the newest schema", "A tablet still has an old schema"}, draw.Text
	default:
		return []string{"Can tell that each tablet has reported the newest schema", "Can tell that the schema has arrived"}, draw.Text
	}
	return []string{""}, draw.Text
}

// versioned reports whether any schema has changed.
func (m *master) versioned() bool { return m.Omit&query.OmitVersions == 0 && versioned(m.ReplicaMap) }

func versioned(m query.ReplicaMap) bool {
	return slices.ContainsFunc(m.Tablets, func(t query.Tablet) bool { return t.Disk > 0 || t.Highest > 0 })
}

// ShowsVersions reports whether schema versions are drawn. Where a master maps leaders, those are the point until a schema changes.
func (p *Panels) ShowsVersions(m query.ReplicaMap) bool {
	return p.Omit&query.OmitVersions == 0 && (versioned(m) || !m.MapsLeaders && !m.Logged)
}

// drawMemoryOf sums up the memory of a second master.
func (p *Panels) drawMemoryOf(other trace.NodeID, box draw.Rect) {
	m := p.ReplicaMap(other, p.Main)
	known := 0
	for _, s := range m.Servers {
		known += count(s.Heard != trace.NoEvent)
	}
	lines := []string{"In the memory of " + p.name(other) + ":", strconv.Itoa(known) + " of " + trace.Counted(len(m.Servers), "server")}
	if process, _ := p.Process(other); process == trace.Crashed {
		lines[1] = "nothing: it has crashed"
	} else if r := m.Rebuilt(); r.Of > 0 {
		lines = append(lines, strconv.Itoa(r.Known)+" of "+trace.Counted(r.Of, "tablet")+" reported")
	}
	p.Pen.List.Rect(draw.Box(box.Min.X-8, box.Min.Y, 1, box.Dy()-4), 0, draw.Style{Fill: draw.Solid(draw.Rule)})
	for i, words := range lines[:min(len(lines), int(box.Dy()/paint.LineHeight))] {
		p.write(draw.Box(box.Min.X, box.Min.Y+float32(i)*paint.LineHeight, box.Dx(), paint.LineHeight), paint.Small(draw.Muted), words)
	}
	p.Drew(shelf(other, trace.Memory), box)
}

// Card draws the ground of a master whose disk and memory are shown: a tab around the node, joined to the room below.
func Card(p *paint.Pen, tab, card draw.Rect, line draw.Token) {
	const radius = 12
	style := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(line), Width: 2}
	p.List.Rect(draw.Rect{Min: tab.Min, Max: tab.Max.Add(0, 2*radius)}, radius, style)
	p.List.Rect(card, radius, style)
	p.List.Rect(draw.Rect{Min: draw.Point{X: tab.Min.X + 1, Y: tab.Max.Y - 2}, Max: tab.Max.Add(-1, radius)}, 0, draw.Style{Fill: style.Fill})
}
