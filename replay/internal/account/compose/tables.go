package compose

import (
	"tabletop/engine/trace/query"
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
	var before query.TableCounts
	for i, c := range table.Counts {
		at := m.Tables.At(c.Since)
		overtaken := i+1 < len(table.Counts) && m.Tables.At(table.Counts[i+1].Since) == at
		unchanged := c.UnderReplicated == before.UnderReplicated && c.Unavailable == before.Unavailable
		if overtaken || unchanged {
			continue
		}
		if before.Health() != query.Healthy {
			all[len(all)-1].To = new(Stamp(at))
		}
		if c.Health() != query.Healthy {
			all = append(all, report.TableHealth{From: Stamp(at), UnderReplicated: c.UnderReplicated, Unavailable: c.Unavailable})
		}
		before = c
	}
	return all
}

func (m *Composer) unknownOf(table *query.TableHistory) (all []report.Interval) {
	open := false
	for _, c := range table.Counts {
		switch unknown := c.Unknown > 0; {
		case unknown && !open:
			all = append(all, report.Interval{From: Stamp(m.Tables.At(c.Since))})
		case !unknown && open:
			all[len(all)-1].To = new(Stamp(m.Tables.At(c.Since)))
		}
		open = c.Unknown > 0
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
