package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/lifecycle"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/summary"
	"tabletop/replay/report"
)

// restarts lists the processes that were not their nodes' first, by time.
func (m *inference) restarts() []report.Restart {
	all, stops := []report.Restart{}, lifecycle.UnattributedStops(m.roster)
	for n := range roster.ByNode(m.roster.Nodes) {
		p := &m.roster.Nodes[n]
		for i, l := range p.Incarnations {
			if i == 0 || !l.Started {
				continue
			}
			at, before := m.Corrected(n, l.From), p.Incarnations[i-1]
			s := report.Restart{Node: p.ID, At: stamp(at), Earlier: l.StartMissing, Unheard: before.ReportedOnly,
				Abrupt: !before.Stopped && !before.ReportedOnly && !m.roster.WarningsOnly(n) && !lifecycle.MayHaveStopped(p, stops, before.To, l.From)}
			if before.Died != nil {
				s.LastWords = before.Died.Words
			}
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, func(a, b report.Restart) int { return cmp.Compare(a.At, b.At) })
	return all
}

// downtimes lists the times before restarts, and notes in which line each node was first missed.
func (m *inference) downtimes(evidence summary.Evidence) []report.Downtime {
	all := []report.Downtime{}
	for n, p := range roster.ByNode(m.roster.Nodes) {
		for i, l := range p.Incarnations {
			if i == 0 || !l.Started {
				continue
			}
			before := p.Incarnations[i-1]
			start := m.Corrected(n, l.From)
			last := min(start, m.Corrected(n, before.End()))
			d := report.Downtime{Node: p.ID, From: stamp(last), To: stamp(start)}
			if !before.ReportedOnly {
				d.AtMostUS = trace.Time(start.Sub(last))
			}
			switch missed, ok := m.known.FirstMissed(n, last, start); {
			case l.StartMissing:
			case before.Stopped || before.Died != nil:
				d.AtLeastUS = d.AtMostUS
			case ok:
				d.From, d.AtLeastUS = stamp(missed.At), trace.Time(start.Sub(missed.At))
				evidence.Lines[summary.Moment{Node: p.ID, At: unyeared(d.From)}] = m.refReports([]logfile.Ref{missed.Ref})
			}
			all = append(all, d)
		}
	}
	slices.SortStableFunc(all, func(a, b report.Downtime) int { return cmp.Compare(a.From, b.From) })
	return all
}
