package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/roster"
	"tabletop/replay/report"
)

// lastLine returns when a process wrote its last line that ended with an event: it may have hung until then.
func (m *inference) lastLine(t *trace.Trace) func(*trace.Event) trace.Time {
	return func(crash *trace.Event) trace.Time {
		last := crash.At - 1
		if n, ok := m.roster.Index[t.Node(crash.Node).ID]; ok && crash.Kind == trace.Crash {
			for _, l := range m.roster.Nodes[n].Incarnations {
				if at := trace.Time(m.Corrected(n, l.To).Sub(m.origin)); at < crash.At {
					last = at
				}
			}
		}
		return last
	}
}

// toLastLines ends the leaderships whose end no line states with the last line of their process. An idle leader writes nothing: until when
// others heard of it is told beside that.
func (m *inference) toLastLines(all []report.Leader) []report.Leader {
	for i := range all {
		l := &all[i]
		n, ok := m.roster.Index[l.Node] // not in a trace that is told again
		if !ok || l.To == nil || l.ToKnown {
			continue
		}
		incarnations := m.roster.Nodes[n].Incarnations
		next, _ := slices.BinarySearchFunc(incarnations, *l.To, func(process roster.Incarnation, at string) int {
			return cmp.Or(cmp.Compare(stamp(m.Corrected(n, process.From)), at), -1) // the one that begins then too
		})
		if next == 0 || incarnations[next-1].ReportedOnly {
			continue
		}
		if last := stamp(m.Corrected(n, incarnations[next-1].To)); l.From <= last && last < *l.To {
			l.To, l.HeardUntil = &last, l.To
		}
	}
	return all
}
