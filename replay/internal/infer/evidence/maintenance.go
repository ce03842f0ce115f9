package evidence

import (
	"slices"

	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// Maintenance is a time for which an operator had prepared a tablet server of Kudu to be stopped.
type Maintenance struct {
	corrected.Span      // To is Forever if the logs show no end
	Quiescing      bool // the server gave up what it led. Otherwise the masters had it in maintenance mode
	Lines          []logfile.Ref
}

var (
	maintenanceModes = Where(func(f *timeline.Fact) bool {
		return f.Statement.Reason == text.ReasonMaintenanceOn || f.Statement.Reason == text.ReasonMaintenanceOff
	})
	quiescings = Where(func(f *timeline.Fact) bool {
		return f.Statement.Reason == text.ReasonQuiescing || f.Statement.Reason == text.ReasonQuiescingEnds || f.Says(text.Start)
	})
)

// Maintenance returns the times for which a node was prepared: those in maintenance mode, then those of quiescing.
func (r *Record) Maintenance(n roster.NodeIndex) []Maintenance {
	return slices.Concat(
		maintenanceIn(r.Reported(roster.None, n, maintenanceModes), text.ReasonMaintenanceOn),
		maintenanceIn(r.Stated(n, quiescings), text.ReasonQuiescing),
	)
}

// maintenanceIn finds the times from a line with some reason to the next line with another.
func maintenanceIn(lines Series, begins text.Reason) (all []Maintenance) {
	open := false
	for _, f := range lines {
		switch on := f.Statement.Reason == begins; {
		case on && !open:
			all = append(all, Maintenance{
				Span:      corrected.Span{From: f.At, To: timeline.Forever},
				Quiescing: begins == text.ReasonQuiescing,
				Lines:     []logfile.Ref{f.Ref},
			})
		case !on && open:
			last := &all[len(all)-1]
			last.To, last.Lines = f.At, append(last.Lines, f.Ref)
		}
		open = f.Statement.Reason == begins
	}
	return all
}

// Prepared returns how a node had been prepared to be stopped, if it was within a time.
func (r *Record) Prepared(n roster.NodeIndex, during corrected.Span) (Maintenance, bool) {
	for _, m := range r.Maintenance(n) {
		if m.From <= during.To && during.From <= m.To {
			return m, true
		}
	}
	return Maintenance{}, false
}
