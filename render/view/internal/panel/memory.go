package panel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
)

// memoryRows returns the rows of what only reports and heartbeats tell a master. A row stays empty until it has
// something, so that the others keep their places.
func (m *master) memoryRows() []row {
	rows := []row{m.drawMemoryTitle}
	switch {
	case m.ReplicaMap.Logged:
		rows = append(rows, m.drawTables)
	case m.MapsLeaders || m.ShowsVersions(m.ReplicaMap):
		rows = append(rows, m.drawReported)
	}
	if m.NotesFullReports {
		rows = append(rows, m.drawFullReports)
	} else if m.ReplicaMap.Logged && !m.alone {
		rows = append(rows, m.drawLoggedReports)
	}
	return append(rows, m.drawKnownServers)
}

func (m *master) drawMemoryTitle(top float32) {
	rest := m.title(top, m.inner.Max.X-4, trace.Memory)
	words, ink := m.consequence()
	if !m.alone {
		m.writeRight(rest, paint.Strong(ink), words...)
		return
	}
	columns := draw.Box(max(rest.Min.X, m.columns.Min.X), top, m.columns.Max.X-max(rest.Min.X, m.columns.Min.X), m.high)
	rest.Max.X = columns.Min.X
	m.write(rest, paint.Small(draw.Muted), "is lost in a crash", "")
	m.write(columns, paint.Centred(paint.Strong(ink)), words...)
}

// remembered returns the map that the memory is drawn from: of a crashed master, what it has lost.
func (m *master) remembered() query.ReplicaMap {
	if m.BeforeCrash != nil {
		return *m.BeforeCrash
	}
	return m.ReplicaMap
}

// drawFact draws what a master has in its memory, struck through if a crash has taken that.
func (m *master) drawFact(chip piece.Chip, known bool, box draw.Rect) {
	switch {
	case m.process != trace.Crashed:
		chip.Draw(m.Pen, box)
	case known:
		chip.DrawStruck(m.Pen, box)
	default:
		piece.Chip{Text: "–", Ink: draw.Muted}.Draw(m.Pen, box)
	}
}

// drawTables names the tables that logs tell a master to have. They do not tell what a report carried.
func (m *master) drawTables(top float32) {
	l := chipLine{}
	for _, name := range m.Tables(m.Master, trace.Memory) {
		l.chips = append(l.chips, piece.Filled(paint.Clip(name, 14)))
		l.each = append(l.each, cell(m.Master, trace.Memory, vocab.Table.Key(name)))
	}
	if box := draw.Box(m.columns.Min.X+4, top, m.columns.Dx()-4, piece.ChipHigh); l.chips != nil {
		m.label(box, "tables that its log names", "tables")
		m.drawLines(box, l)
	}
}

func (m *master) drawReported(top float32) {
	if len(m.shown) == 0 {
		return
	}
	if first := m.column(0, len(m.shown), top); m.MapsLeaders {
		m.label(first, m.whoLeads(), "who leads", "leader")
	} else {
		m.label(first, "schema version, as reported", "schema version", "version")
	}
	remembered, missing := m.remembered().Tablets, draw.Muted
	if m.leadsIn(m.Master, m.Main) { // a follower has no use for reports
		missing = draw.AlarmGlyph
	}
	for i, t := range m.shown {
		chip, known := piece.Dashed("? not reported", draw.Hair, missing), false
		chip.Short = "?"
		if t.State != vocab.Running { // no report is missed of a tablet that is still being created
			chip = piece.Dashed("none yet", draw.Hair, draw.Muted)
			chip.Short = "–"
		}
		if k := slices.IndexFunc(remembered, func(r query.Tablet) bool { return r.Tablet == t.Tablet }); k >= 0 {
			if reported, ok := m.reportedChip(remembered[k]); ok {
				chip, known = reported, true
			}
		}
		box := m.column(i, len(m.shown), top)
		m.drawFact(chip, known, box)
		for _, key := range []string{vocab.Reported.Key(t.Tablet), vocab.Replicas.Key(t.Tablet), vocab.KeyRebuilt} {
			m.Drew(cell(m.Master, trace.Memory, key), box)
		}
	}
}

// reportedChip says what reports have told of a tablet, and reports false if they have told nothing.
func (m *master) reportedChip(t query.Tablet) (piece.Chip, bool) {
	if !m.MapsLeaders {
		return piece.Filled(t.Reported.String()), t.Reported != query.NoVersion
	}
	chip := m.leaderChip(t, t.MappedLeader)
	if m.ShowsVersions(m.ReplicaMap) && t.Reported != query.NoVersion {
		chip.Text += ", " + t.Reported.String()
	}
	return chip, t.MappedLeader != ""
}

// drawFullReports draws why a master asks for no full report: it remembers having had one.
func (m *master) drawFullReports(top float32) {
	box := m.column(0, 1, top)
	m.label(box, "has had a full report from", "full reports from", "full report", "reports")
	chip, known := piece.FullReports(m.remembered())
	m.drawFact(chip, known, box)
	m.Drew(query.Subject{Kind: query.FullReportsSubject, Node: m.Master}, box)
}

// drawLoggedReports lists the servers whose full report logs tell of. Above the servers, their own chips say so.
func (m *master) drawLoggedReports(top float32) {
	names := m.serverNames(m.Servers, func(s query.Server) bool {
		key := vocab.Server.Key(m.Trace().Node(s.Node).Name)
		cell, _ := query.Find(m.Trace(), m.Node(m.Master), trace.Memory, key)
		return cell.Text == vocab.ReportedAll
	})
	if box := m.column(0, 1, top); len(names) > 0 {
		m.label(box, "has had a full report from", "full reports from", "reports")
		m.listChip(names).Draw(m.Pen, box)
	}
}

// drawKnownServers draws each server above its own card. Beside another master it lists them, since a column there is a tablet.
func (m *master) drawKnownServers(top float32) {
	key := func(s query.Server) query.Subject {
		return cell(m.Master, trace.Memory, vocab.Server.Key(m.Trace().Node(s.Node).Name))
	}
	if m.alone {
		m.label(m.column(0, len(m.Servers), top), "tablet servers that it knows", "servers")
		for i, server := range m.Servers {
			box := m.column(i, len(m.Servers), top)
			m.serverChip(server).Draw(m.Pen, box)
			m.Drew(key(server), box)
		}
		return
	}
	box := m.column(0, 1, top)
	m.label(box, "tablet servers that it knows", "servers that it knows", "servers")
	names := m.serverNames(m.remembered().Servers, func(s query.Server) bool { return s.Heard != trace.NoEvent })
	m.drawFact(m.listChip(names), len(names) > 0, box)
	for _, server := range m.Servers {
		m.Drew(key(server), box)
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
		return []string{"lost in the crash", "lost"}, draw.Text
	case m.process == trace.Paused:
		return []string{"kept through the pause", "kept"}, draw.Text
	case !m.leadsIn(m.Master, m.Main) || m.ReplicaMap.Logged:
	case slices.ContainsFunc(kudu.ReadTasks(m.Trace(), m.Node(m.Master), m.Main).All,
		func(k kudu.Task) bool { return k.Obstacle == vocab.NoLeaderKnown }):
		return []string{"Cannot send the change: it does not know who leads the tablet", "Cannot send the change",
			"Cannot send"}, draw.AlarmGlyph
	case !slices.ContainsFunc(m.Servers, func(s query.Server) bool { return s.Heard != trace.NoEvent }):
		return []string{"Cannot create a table: it knows no server", "Cannot create a table", ""}, draw.AlarmGlyph
	case rebuilt.Of == 0 || m.MapsLeaders || !m.ShowsVersions(m.ReplicaMap):
	case rebuilt.Known < rebuilt.Of:
		return []string{"Cannot tell whether each tablet has the newest schema",
			"Cannot tell if the schema has arrived", "Lacks the versions", ""}, draw.AlarmGlyph
	case behind >= 0:
		return []string{"Can tell that " + m.Tablets[behind].String() + " has not reported the newest schema",
			"A tablet still has an old schema", "Sees an old version", ""}, draw.Text
	default:
		return []string{"Can tell that each tablet has reported the newest schema",
			"Can tell that the schema has arrived", "Has the versions", ""}, draw.Text
	}
	return []string{""}, draw.Text
}
