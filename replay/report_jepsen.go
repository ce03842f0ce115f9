package replay

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/report"
)

// skipCompanions takes back the complaints about files that every Jepsen store has, and counts those files in one line.
func (m *inference) skipCompanions(r *report.Report) {
	stores, skipped := logfile.FindStores(m.roster.Logs), 0
	for i := range r.Files {
		f := &r.Files[i]
		if result := f.Dialect == "jepsen" && f.Lines == 0 && f.Error == ""; (result || f.Dialect == logfile.Unknown) && stores.Companion(f.Path) {
			f.Dialect, f.Error = "jepsen", ""
			skipped++
		}
	}
	if skipped > 0 {
		r.Limits = append(r.Limits, "skipped "+trace.Counted(skipped, "file")+" that Jepsen stores beside its history, such as plots and results")
	}
}
