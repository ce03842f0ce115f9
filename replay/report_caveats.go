package replay

import (
	"fmt"
	"path"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/report"
)

// caveatReports gives the checker's caveats their lines, and adds the one about fields, which the checker never sees.
func caveatReports(done *Import, caveats []check.Caveat) (all []report.Caveat) {
	for _, c := range caveats {
		r := report.Caveat{Kind: c.Kind, Text: c.Text, Refs: []report.Ref{}}
		for _, e := range c.Events {
			if ref, ok := done.Ref(e); ok {
				r.Refs = append(r.Refs, ref)
			}
		}
		all = append(all, r)
	}
	missing := report.Caveat{Kind: check.MissingField, Text: `assuming that operations without "ok" or without "time" got no answer`}
	for _, l := range done.logs {
		if l.History == nil {
			continue
		}
		for _, o := range l.History.Operations {
			if o.MissingField {
				missing.Refs = append(missing.Refs, report.Ref{File: l.Path, Line: o.Line})
			}
		}
	}
	if len(missing.Refs) > 0 {
		all = append(all, missing)
	}
	return all
}

// skipCompanions takes back the complaints about files that every Jepsen store has, and counts those files in one line.
func (m *inference) skipCompanions(r *report.Report) {
	stores, skipped := logfile.FindStores(m.Roster.Logs), 0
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

// differingResults says where Jepsen's own result contradicts a report's verdict. Of several stores, a "no" is known to be about
// those with a wrong answer only.
func (m *inference) differingResults(r *report.Report) []report.Caveat {
	linearizable, wrong := r.Linearizable, map[string]bool{}
	for _, f := range r.Findings {
		for _, ref := range f.Refs {
			wrong[path.Dir(ref.File)] = wrong[path.Dir(ref.File)] || check.Contradicts(f.Kind)
		}
	}
	var stores []string
	for _, l := range m.Roster.Logs {
		if l.History != nil && len(l.History.Operations) > 0 && !slices.Contains(stores, path.Dir(l.Path)) {
			stores = append(stores, path.Dir(l.Path))
		}
	}
	var differ []report.Ref
	for _, l := range m.Roster.Logs {
		if linearizable != nil && l.JepsenValid != nil && *l.JepsenValid != *linearizable && slices.Contains(stores, path.Dir(l.Path)) {
			differ = append(differ, report.Ref{File: l.Path, Line: 1})
		}
	}
	if len(differ) > 0 && !*linearizable && len(differ) < len(stores) {
		differ = slices.DeleteFunc(differ, func(result report.Ref) bool { return !wrong[path.Dir(result.File)] })
	}
	if len(differ) == 0 {
		return nil
	}
	return []report.Caveat{{Kind: check.ResultDiffers, Refs: differ,
		Text: fmt.Sprintf("Jepsen's own result disagrees: it says :valid? %t. It may rest on another model, or on other checks", !*linearizable)}}
}
