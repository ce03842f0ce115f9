package cause

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/claim"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/report"
)

// Absence is a time in which the other tablet servers could not reach one. To is Forever if the logs show no end.
type Absence struct {
	Node roster.NodeIndex
	corrected.Span
}

// Unreached returns the times in which tablet servers took no part, though no fact says that their processes had
// stopped: they were cut off, or they have no log.
func (r *Result) Unreached(known *evidence.Record) (all []Absence) {
	for i := range r.Faults {
		f := &r.Faults[i]
		if f.Role != Explains || f.Injected || f.Cause == report.CauseLink || f.Cause == report.CauseError {
			continue
		}
		for _, n := range f.Had() {
			server := known.Node(n)
			if !slices.ContainsFunc(known.Logged(n), func(m roster.NodeIndex) bool { return !known.Filtered(m) }) {
				continue
			}
			unlogged := !server.HasLines || known.Filtered(n) || f.Kind == claim.LostContact
			if server.Kind != trace.TabletServer || !unlogged && f.Cause != report.CausePartition {
				continue
			}
			for _, s := range f.Spans {
				absence := Absence{n, corrected.Span{From: s.From.At, To: s.To.At}}
				if s.Open && f.Kind == claim.LostContact {
					absence.To = timeline.Forever
				}
				all = append(all, absence)
			}
		}
	}
	return all
}
