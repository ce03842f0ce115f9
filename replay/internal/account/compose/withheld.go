package compose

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

// withheld lists what the report leaves out: analyzers that panicked, and claims that contradict the logs.
func (m *Composer) withheld() []report.Withheld {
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
		w := report.Withheld{Kind: f.Rule.Name, Reason: m.Words.Text(about), Refs: m.citeFirst(f.Claim.Lines)}
		for _, line := range f.Claim.Lines[:min(len(f.Claim.Lines), quoted)] {
			if q := m.quote([]logfile.Ref{line}); q != nil {
				w.Quotes = append(w.Quotes, *q)
			}
		}
		all = append(all, w)
	}
	return all
}

// withFailures adds a warning to the summary if the report is incomplete. After a panic in an analyzer, the warning
// becomes the first line. If some claims merely failed their check against the logs, the warning becomes the last line,
// provided that the summary has room.
func withFailures(headlines []report.Headline, withheld []report.Withheld) []report.Headline {
	var failures []string
	for _, w := range withheld {
		if w.Kind == report.WithheldFailure {
			failures = append(failures, w.Reason)
		}
	}
	if len(failures) > 0 {
		line := report.Headline{Text: "This report is incomplete: " + strings.Join(failures, "; ") + ".", Refs: []report.Ref{}}
		headlines = slices.Insert(headlines, 0, line)
	} else if n := len(withheld); n > 0 && len(headlines) < summary.MaxLines {
		text := "This report is incomplete: " + trace.Counted(n, "statement") + " failed a check against the logs."
		headlines = append(headlines, report.Headline{Text: text, Refs: withheld[0].Refs})
	}
	return headlines
}
