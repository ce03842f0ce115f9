package replay

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

func (m *inference) tableReports() []report.Table {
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

func (m *inference) healthOf(table *query.TableHistory) []report.TableHealth {
	all := []report.TableHealth{}
	var before query.TableCounts
	for i, c := range table.Counts {
		at := m.Tables.At(c.Since)
		overtaken := i+1 < len(table.Counts) && m.Tables.At(table.Counts[i+1].Since) == at
		if overtaken || c.UnderReplicated == before.UnderReplicated && c.Unavailable == before.Unavailable {
			continue
		}
		if before.Health() != query.Healthy {
			all[len(all)-1].To = new(stamp(at))
		}
		if c.Health() != query.Healthy {
			all = append(all, report.TableHealth{From: stamp(at), UnderReplicated: c.UnderReplicated, Unavailable: c.Unavailable})
		}
		before = c
	}
	return all
}

func (m *inference) unknownOf(table *query.TableHistory) (all []report.Interval) {
	open := false
	for _, c := range table.Counts {
		switch unknown := c.Unknown > 0; {
		case unknown && !open:
			all = append(all, report.Interval{From: stamp(m.Tables.At(c.Since))})
		case !unknown && open:
			all[len(all)-1].To = new(stamp(m.Tables.At(c.Since)))
		}
		open = c.Unknown > 0
	}
	return all
}

func (m *inference) copyReports(t *trace.Trace) []report.Copy {
	all := []report.Copy{}
	for _, copied := range m.Tables.Copies {
		c := m.Tables.CopyOf(copied)
		told := report.Copy{Tablet: t.Group(c.Tablet.Group), Table: c.Tablet.Table, Target: m.Node(c.Target).ID, From: stamp(c.From)}
		if c.Source != roster.None {
			told.Source = m.Node(c.Source).ID
		}
		if c.Completed {
			told.To = new(stamp(c.To))
		}
		all = append(all, told)
	}
	return all
}
