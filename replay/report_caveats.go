package replay

import (
	"tabletop/engine/check"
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
