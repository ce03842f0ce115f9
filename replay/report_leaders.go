package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// lastLine returns when a process wrote its last line that ended with an event: it may have hung until then.
func (m *inference) lastLine(t *trace.Trace) func(*trace.Event) trace.Time {
	return func(crash *trace.Event) trace.Time {
		last := crash.At - 1
		if n, ok := m.cast.index[t.Node(crash.Node).ID]; ok && crash.Kind == trace.Crash {
			for _, l := range m.cast.players[n].lives {
				if at := trace.Time(m.corrected(n, l.to) - m.origin); at < crash.At {
					last = at
				}
			}
		}
		return last
	}
}

// toLastLines ends the reigns whose end no line states with the last line of their process. An idle leader writes nothing: until when
// others heard of it is told beside that.
func (m *inference) toLastLines(all []report.Leader) []report.Leader {
	for i := range all {
		l := &all[i]
		n, ok := m.cast.index[l.Node] // not in a trace that is told again
		if !ok || l.To == nil || l.ToKnown {
			continue
		}
		lives := m.cast.players[n].lives
		next, _ := slices.BinarySearchFunc(lives, *l.To, func(process life, at string) int {
			return cmp.Or(cmp.Compare(report.Stamp(m.corrected(n, process.from)), at), -1) // the one that begins then too
		})
		if next == 0 || lives[next-1].unheard {
			continue
		}
		if last := report.Stamp(m.corrected(n, lives[next-1].to)); l.From <= last && last < *l.To {
			l.To, l.HeardUntil = &last, l.To
		}
	}
	return all
}
