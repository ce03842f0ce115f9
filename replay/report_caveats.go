package replay

import (
	"tabletop/engine/check"
	"tabletop/replay/report"
)

// caveatReports gives the checker's caveats their lines, and adds those about lines that the checker never saw.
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
	unread := report.Caveat{Kind: check.UnreadLine, Text: "assuming that lines which could not be read as operations make no difference"}
	missing := report.Caveat{Kind: check.MissingField, Text: `assuming that operations without "ok" or without "time" got no answer`}
	for _, l := range done.logs {
		if l.history == nil {
			continue
		}
		for _, e := range l.history.Errors {
			unread.Refs = append(unread.Refs, report.Ref{File: l.path, Line: e.Line})
		}
		for _, m := range l.history.Marks {
			if m.Incomplete {
				unread.Refs = append(unread.Refs, report.Ref{File: l.path, Line: m.Line})
			}
		}
		for _, o := range l.history.Operations {
			if o.MissingField {
				missing.Refs = append(missing.Refs, report.Ref{File: l.path, Line: o.Line})
			}
		}
	}
	for _, c := range []report.Caveat{unread, missing} {
		if len(c.Refs) > 0 {
			all = append(all, c)
		}
	}
	return all
}
