package replay

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// maxWarnings is how many templates a report lists, the most frequent ones.
const maxWarnings = 1000

// warningReports lists the warnings that nothing explains, the most frequent first, and says what was left out.
func (m *inference) warningReports() (all []report.Warning, limits []string) {
	all = []report.Warning{}
	for _, g := range m.Unexplained {
		span := g.Span()
		w := report.Warning{
			Template: g.Template,
			Error:    g.Error,
			Count:    g.Count,
			First:    stamp(span.From),
			Last:     stamp(span.To),
			Sample:   m.Warnings.Quote(g.Refs[0]),
			Refs:     m.refReports(g.Refs),
		}
		if g.Node != roster.None {
			w.Node = m.Roster.Nodes[g.Node].ID
		}
		all = append(all, w)
	}
	slices.SortStableFunc(all, func(a, b report.Warning) int { return cmp.Compare(b.Count, a.Count) })
	if n := len(all) - maxWarnings; n > 0 {
		return all[:maxWarnings], []string{fmt.Sprintf("more than %d kinds of warnings: the %d rarest are left out", maxWarnings, n)}
	}
	return all, nil
}

// warningsByHour counts the warnings of each node, if the logs of a node span more than a day. Where one kind of warning came in more
// than a thousand hours its lines are known only by longer times, and count for the hour in the middle.
func (m *inference) warningsByHour() (all []report.HourCount) {
	const hour = 3_600_000_000
	if !slices.ContainsFunc(m.Roster.Nodes, func(p roster.Node) bool { return p.HasLines && p.Last-p.First > 24*hour }) {
		return nil
	}
	counts := map[report.HourCount]int{}
	for _, g := range m.Warnings.Groups {
		for _, b := range g.Bursts {
			if middle := b.From + (b.To-b.From)/2; g.Node != roster.None {
				counts[report.HourCount{Node: m.Roster.Nodes[g.Node].ID, Hour: stamp(middle - (middle%hour+hour)%hour)}] += b.Count
			}
		}
	}
	for h, n := range counts {
		h.Count = n
		all = append(all, h)
	}
	slices.SortFunc(all, func(a, b report.HourCount) int {
		return cmp.Or(cmp.Compare(a.Hour, b.Hour), cmp.Compare(a.Node, b.Node))
	})
	return all
}

// Burst is some warnings and errors that a node wrote close together, whether a finding explains them or not.
type Burst struct {
	Node     string // its id
	From, To int64  // microseconds since 1970, corrected
	Count    int
}

// Bursts returns when nodes wrote warnings and errors, by time.
func (m *Import) Bursts() (all []Burst) {
	if m.made == nil {
		return nil
	}
	for _, g := range m.made.Warnings.Groups {
		if g.Node == roster.None {
			continue
		}
		for _, b := range g.Bursts {
			all = append(all, Burst{m.made.Roster.Nodes[g.Node].ID, logfile.Shown(int64(b.From)), logfile.Shown(int64(b.To)), b.Count})
		}
	}
	slices.SortStableFunc(all, func(a, b Burst) int { return cmp.Compare(a.From, b.From) })
	return thinned(all)
}

// thinned joins each node's bursts in ever longer times, until they are few enough to draw in every frame.
func thinned(all []Burst) []Burst {
	const most = 2 * roster.MaxNodes
	for grain := int64(100_000); len(all) > most; grain *= 2 {
		last, kept := map[string]int{}, all[:0]
		for _, b := range all {
			if i, ok := last[b.Node]; ok && b.From-kept[i].From < grain {
				kept[i].To, kept[i].Count = max(kept[i].To, b.To), kept[i].Count+b.Count
			} else {
				last[b.Node], kept = len(kept), append(kept, b)
			}
		}
		all = kept
	}
	return all
}
