package compose

import (
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

func (m *Composer) tableReports() []report.Table {
	all := []report.Table{}
	for _, table := range m.Tables.Tables() {
		all = append(all, report.Table{
			Cluster: table.Cluster,
			Name:    table.Name,
			Tablets: table.Size,
			AtLeast: table.AtLeast,
			Health:  m.healthOf(table),
			Unknown: m.unknownOf(table),
		})
	}
	return all
}

func (m *Composer) healthOf(table *query.TableHistory) []report.TableHealth {
	all := []report.TableHealth{}
	var before tables.Counts
	for _, c := range m.Tables.Health(table) {
		if c.UnderReplicated == before.UnderReplicated && c.Unavailable == before.Unavailable {
			continue
		}
		if before.Unavailable+before.UnderReplicated > 0 {
			all[len(all)-1].To = new(Stamp(c.Since.At))
		}
		if c.Unavailable+c.UnderReplicated > 0 {
			all = append(all, report.TableHealth{From: Stamp(c.Since.At), UnderReplicated: c.UnderReplicated, Unavailable: c.Unavailable})
		}
		before = c
	}
	return all
}

func (m *Composer) unknownOf(table *query.TableHistory) (all []report.Interval) {
	open := false
	for _, c := range m.Tables.Health(table) {
		switch {
		case c.Unknown && !open:
			all = append(all, report.Interval{From: Stamp(c.Since.At)})
		case !c.Unknown && open:
			all[len(all)-1].To = new(Stamp(c.Since.At))
		}
		open = c.Unknown
	}
	return all
}

func (m *Composer) copyReports() []report.Copy {
	all := []report.Copy{}
	for _, copied := range m.Tables.Copies {
		c := m.Tables.CopyOf(copied)
		entry := report.Copy{
			Tablet: m.Shown.Group(c.Tablet.Group),
			Table:  c.Tablet.Table,
			Target: m.Node(c.Target).ID,
			From:   Stamp(c.From),
		}
		if c.Source != roster.None {
			entry.Source = m.Node(c.Source).ID
		}
		if c.Completed {
			entry.To = new(Stamp(c.To))
		}
		all = append(all, entry)
	}
	return all
}
