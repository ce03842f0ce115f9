package replay

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// withheld tells of the analyzers that failed, and of the claims that failed their check.
func (m *inference) withheld() []report.Withheld {
	all := []report.Withheld{}
	for _, f := range m.Failures {
		all = append(all, report.Withheld{
			Kind: report.WithheldFailure,
			Reason: fmt.Sprintf("findings of the kind %s may be missing, because of a bug in Tabletop's analyzer %s (%v)",
				strings.Join(f.Analyzer.Kinds, ", "), f.Analyzer.Name, f.Cause),
			Refs: []report.Ref{},
		})
	}
	if m.Checker == nil {
		return all
	}
	for _, f := range m.Checker.Failures[:min(len(m.Checker.Failures), threshold.MaxRefs)] {
		const quoted = 2
		about := claim.New(claim.WithheldBecause).Of(f.Claim.Nodes...).With("failure", claim.Quote(f.Rule.Failure))
		w := report.Withheld{Kind: f.Rule.Name, Reason: m.words.Text(about), Refs: m.refReports(f.Claim.Lines)}
		for _, line := range f.Claim.Lines[:min(len(f.Claim.Lines), quoted)] {
			if q := m.quote([]logfile.Ref{line}); q != nil {
				w.Quotes = append(w.Quotes, *q)
			}
		}
		all = append(all, w)
	}
	return all
}

// withFailures says in the summary that the report is incomplete: first if an analyzer failed, and else last.
func (m *Import) withFailures() {
	var failures []string
	for _, w := range m.Report.Withheld {
		if w.Kind == report.WithheldFailure {
			failures = append(failures, w.Reason)
		}
	}
	if len(failures) > 0 {
		line := report.Headline{Text: "This report is incomplete: " + strings.Join(failures, "; ") + ".", Refs: []report.Ref{}}
		m.Headlines = slices.Insert(m.Headlines, 0, line)
	} else if n := len(m.Report.Withheld); n > 0 && len(m.Headlines) < summary.MaxLines {
		text := "This report is incomplete: " + trace.Counted(n, "statement") + " failed a check against the logs."
		m.Headlines = append(m.Headlines, report.Headline{Text: text, Refs: m.Report.Withheld[0].Refs})
	}
}
