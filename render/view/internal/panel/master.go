package panel

import (
	"slices"
	"strconv"
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

// master draws the disk and the memory of a master as one table with a column for each tablet, so that it can be seen
// which of the two has what. Masters side by side have the same rows at the same heights.
type master struct {
	*Panels
	query.ReplicaMap
	process trace.Process
	alone   bool      // no other master is open, so this one has the width of the stage
	inner   draw.Rect // the room for the rows, from left to right
	columns draw.Rect // the part of it for the tablets
	high    float32   // of a row's chips
	shown   []query.Tablet
	more    int // tablets without a column
}

// row draws one line of a shelf.
type row func(top float32)

const (
	shelfGap, shelfPadding = 5, 2
	mostRowPitch           = piece.ChipHigh + 8
)

func (p *Panels) drawMaster(id trace.NodeID) {
	card := paint.Inset(p.Plan.Spot(id).Box, 5)
	m := master{Panels: p, ReplicaMap: p.ReplicaMap(id, p.Main), alone: len(p.Plan.Open) == 1}
	m.process, _ = p.Process(id)
	m.placeColumns(card)

	diskRows, memoryRows := m.diskRows(), m.memoryRows()
	pitch := min(mostRowPitch, (card.Dy()-shelfGap-4*shelfPadding)/float32(len(diskRows)+len(memoryRows)))
	m.high = min(piece.ChipHigh, float32(int(pitch))-1)
	disk := draw.Box(card.Min.X, card.Min.Y, card.Dx(), paint.Round(pitch*float32(len(diskRows)))+2*shelfPadding)
	memory := draw.Rect{Min: draw.Point{X: card.Min.X, Y: disk.Max.Y + shelfGap}, Max: card.Max}

	m.Pen.Marks.Add(legend.Disk)
	m.Pen.List.Rect(disk, 8, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeShelf})
	m.drawRows(trace.Disk, disk, pitch, diskRows)

	style := draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip, Dash: paint.Dashed}
	if m.process == trace.Paused {
		style.Hatch = draw.Fade(draw.Muted, 0.12)
	}
	m.Pen.Marks.Add(legend.Memory)
	m.Pen.List.Rect(memory, 8, style)
	m.drawRows(trace.Memory, memory, pitch, memoryRows)
}

func (m *master) drawRows(on trace.Shelf, box draw.Rect, pitch float32, rows []row) {
	m.Drew(shelf(m.Master, on), box)
	for i, drawRow := range rows {
		drawRow(paint.Round(box.Min.Y + shelfPadding + float32(i)*pitch + (pitch-m.high)/2))
	}
}

// placeColumns gives a column to as many of the last tablets as have room. Those of a master alone stand above the servers.
func (m *master) placeColumns(card draw.Rect) {
	m.inner = draw.Rect{Min: card.Min.Add(min(10, card.Dx()/30), 0), Max: card.Max.Add(-4, 0)}
	m.shown = slices.DeleteFunc(slices.Clone(m.Tablets), func(t query.Tablet) bool {
		return t.State.Gone() || t.State == "" || m.ReplicaMap.Logged
	})
	m.columns = m.inner
	m.columns.Min.X += max(56, card.Dx()*0.3)
	leastColumn := float32(70) // has room for a table's name
	if m.alone {
		first, last := m.Plan.Spot(m.Plan.Servers[0]).Box, m.Plan.Spot(m.Plan.Servers[len(m.Plan.Servers)-1]).Box
		m.columns.Min.X = max(card.Min.X+76, min(first.Min.X, m.Plan.Size.X*0.2+16))
		m.columns.Max.X = min(m.inner.Max.X, max(last.Max.X, m.Plan.Size.X*0.8-16))
		leastColumn = 84
	} else if len(m.tableNames()) == 1 {
		leastColumn = 34
	}
	m.more = max(0, len(m.shown)-int(m.columns.Dx()/leastColumn))
	m.shown = m.shown[m.more:]
}

func (m *master) tableNames() (all []string) {
	for _, t := range m.shown {
		all = append(all, t.StoredTable)
	}
	return slices.Compact(all)
}

// column returns the part of a row that is the i-th of n.
func (m *master) column(i, n int, top float32) draw.Rect {
	pitch := m.columns.Dx() / float32(n)
	switch {
	case n == 1 && !m.alone: // at the end, so that the label and words about it have room
		wide := min(136, pitch-4)
		return draw.Box(paint.Round(m.columns.Max.X-wide-2), top, wide, m.high)
	case n == 1 && pitch < 420: // words about it need room at one side
		pitch = max(134, pitch*0.4)
	}
	wide := min(150, pitch-min(6, pitch/16))
	return draw.Box(paint.Round(m.columns.Min.X+(float32(i)+0.5)*pitch-wide/2), top, wide, m.high)
}

// label names a row, left of its first chip.
func (m *master) label(first draw.Rect, wordings ...string) {
	box := draw.Box(m.inner.Min.X, first.Min.Y, first.Min.X-m.inner.Min.X-2, first.Dy())
	m.write(box, paint.Small(draw.Muted), wordings...)
}

// title names a shelf by its owner, within the room up to a place. It returns what is left of that room.
func (m *master) title(top, right float32, on trace.Shelf) draw.Rect {
	box := draw.Box(m.inner.Min.X, top, right-m.inner.Min.X, m.high)
	box.Min.X += m.write(box, paint.Strong(draw.Text), paint.Clip(m.name(m.Master), 12)+"'s "+on.String(), on.String()) + 8
	return box
}

func (m *master) diskRows() []row {
	rows := []row{m.drawTabletNames, m.drawStoredLeaders}
	if m.StoresServers {
		rows = append(rows, m.drawStoredServers)
	}
	return rows
}

func (m *master) drawTabletNames(top float32) {
	right := m.inner.Max.X
	if len(m.shown) > 0 {
		first := m.column(0, len(m.shown), top)
		right = first.Min.X + max(0, min(10, first.Dx()/2-10))
	}
	rest := m.title(top, right, trace.Disk)
	if m.alone {
		m.write(rest, paint.Small(draw.Muted), "survives a crash", "")
	}
	for i, t := range m.shown {
		name, number := paint.Clip(t.StoredTable, 14), "#"+strconv.Itoa(t.Number)
		versioned := number
		if m.versioned() && t.Disk != query.NoVersion {
			versioned += ", " + t.Disk.String()
		}
		head := m.column(i, len(m.shown), top)
		head.Min.X = max(head.Min.X, rest.Min.X-3)
		wordings := []string{name + ", tablet " + versioned, name + " " + versioned, name + " " + number,
			paint.Clip(name, 5) + " " + number}
		if len(m.tableNames()) == 1 {
			wordings = append(wordings[:2], "tablet "+versioned, versioned, number)
		}
		m.write(head, paint.Centred(paint.Strong(draw.Text)), wordings...)
		m.drewTablet(t, head)
	}
}

func (m *master) drewTablet(t query.Tablet, box draw.Rect) {
	m.Drew(cell(m.Master, trace.Disk, vocab.Table.Key(t.StoredTable)), box)
	m.Drew(cell(m.Master, trace.Memory, vocab.Table.Key(t.StoredTable)), box) // a leader has a copy of each row
	m.Drew(cell(m.Master, trace.Disk, vocab.Tablet.Key(t.Tablet)), box)
}

// drawStoredLeaders draws the catalog's row of each tablet, which names its leader.
func (m *master) drawStoredLeaders(top float32) {
	if len(m.shown) == 0 {
		words := "no tables"
		if m.ReplicaMap.Logged {
			words = "not logged"
		}
		m.write(draw.Box(m.inner.Min.X, top, m.inner.Dx(), m.high), paint.Centred(paint.Small(draw.Muted)), words)
		return
	}
	if first := m.column(0, len(m.shown), top); m.more > 0 {
		part := strconv.Itoa(len(m.shown)) + " of " + strconv.Itoa(len(m.shown)+m.more)
		m.label(first, "who leads "+part+" tablets", part+" tablets", part)
	} else {
		m.label(first, m.whoLeads(), "who leads", "leader")
	}
	for i, t := range m.shown {
		chip := piece.Dashed("being created", draw.Muted, draw.Muted)
		if chip.Short = "creating"; t.State == vocab.Running {
			chip = m.leaderChip(t, t.Leader)
		}
		box := m.column(i, len(m.shown), top)
		chip.Draw(m.Pen, box)
		m.drewTablet(t, box)
		m.slots[Slot{Node: m.Master, Kind: TabletSlot, Tablet: t.String()}] = paint.Centre(box)
	}
}

func (m *master) whoLeads() string {
	if len(m.shown) == 1 {
		return "who leads the tablet"
	}
	return "who leads each tablet"
}

func (m *master) drawStoredServers(top float32) {
	box := m.column(0, 1, top)
	m.label(box, "list of tablet servers", "servers")
	m.listChip(m.serverNames(m.Servers, func(s query.Server) bool { return s.Stored })).Draw(m.Pen, box)
	for _, server := range m.Servers {
		m.Drew(cell(m.Master, trace.Disk, vocab.Server.Key(m.Trace().Node(server.Node).Name)), box)
	}
}

func (m *master) serverNames(servers []query.Server, listed func(query.Server) bool) (all []string) {
	for _, server := range servers {
		if listed(server) {
			all = append(all, m.name(server.Node))
		}
	}
	return all
}

// listChip names some servers, or counts them where the names have no room.
func (m *master) listChip(names []string) piece.Chip {
	if len(names) == 0 && m.ReplicaMap.Logged {
		return piece.Dashed("none logged", draw.Hair, draw.Muted)
	} else if len(names) == 0 {
		return piece.Dashed("none", draw.Hair, draw.Muted)
	}
	chip := piece.Filled(strings.Join(names, ", "))
	chip.Short = strconv.Itoa(len(names)) + " of " + strconv.Itoa(len(m.Servers))
	return chip
}

// leaderChip names whom the master takes for a tablet's leader, with a cross if that server does not lead it.
func (m *master) leaderChip(t query.Tablet, leader string) piece.Chip {
	leads := func(q query.Square) bool {
		server := m.Trace().Node(m.Servers[q.Server].Node).Name
		return m.Tablets[q.Tablet].Tablet == t.Tablet && q.Actual == query.Leading && server == leader
	}
	chip := piece.Filled(leader + " leads")
	chip.Short = leader
	switch {
	case leader == "":
		chip = piece.Dashed("no leader", draw.Hair, draw.Muted)
		chip.Short = "none"
	case !slices.ContainsFunc(m.Squares, leads):
		chip = piece.Outlined("✗ "+leader+" leads", draw.Alarm, draw.AlarmGlyph)
		chip.Short = "✗ " + leader
	}
	return chip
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

// Card draws the ground of a master whose disk and memory are shown: a tab around the node, joined to the room below.
// The tab may be empty, or as wide as that room.
func Card(p *paint.Pen, tab, card draw.Rect, line draw.Token) {
	const radius = 12
	style := draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(line), Width: 2}
	if tab.Empty() || tab.Dx() >= card.Dx() {
		p.List.Rect(paint.Union(tab, card), radius, style)
		return
	}
	p.List.Rect(draw.Rect{Min: tab.Min, Max: tab.Max.Add(0, 2*radius)}, radius, style)
	p.List.Rect(card, radius, style)
	p.List.Rect(draw.Rect{Min: draw.Point{X: tab.Min.X + 1, Y: tab.Max.Y - 2}, Max: tab.Max.Add(-1, radius)}, 0, draw.Style{Fill: style.Fill})
}
