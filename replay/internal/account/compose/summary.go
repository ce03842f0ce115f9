package compose

import (
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/account/words"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

// headlines checks the claims of the summary against the logs, and puts them into words.
func (m *Composer) headlines(lines []summary.Line) (all []report.Headline) {
	var w *words.Writer
	for i, l := range lines {
		if i == 0 || l.Cluster != lines[i-1].Cluster {
			w = m.Words.Zoned().Rounding()
		}
		says, _ := m.Checker.Checked(l.Says)
		h := report.Headline{Cluster: l.Cluster, Text: w.Sentence(says), Refs: m.citeFirst(l.Lines), Alarm: l.Alarm}
		h.Topic = l.Topic()
		if l.At != nil {
			h.At = Unyeared(Stamp(*l.At))
		}
		all = append(all, h)
	}
	return all
}

// HeadlinesOf makes a summary that consists only of the headlines of the first incidents.
func HeadlinesOf(incidents []report.Incident) (all []report.Headline) {
	for _, n := range incidents[:min(len(incidents), summary.MaxLines)] {
		all = append(all, report.Headline{
			Cluster: n.Cluster,
			At:      n.From,
			Text:    n.Headline,
			Refs:    n.Cause.Refs,
			Alarm:   n.WrongAnswers > 0,
		})
	}
	return all
}

// withJepsenResult adds a line to the first cluster's summary if Jepsen's own verdict differs from ours.
// If that summary is full, the new line replaces its last line.
func withJepsenResult(headlines []report.Headline, caveats []report.Caveat) []report.Headline {
	for _, caveat := range caveats {
		if caveat.Kind != check.ResultDiffers || len(headlines) == 0 {
			continue
		}
		cluster := headlines[0].Cluster
		end := slices.IndexFunc(headlines, func(h report.Headline) bool { return h.Cluster != cluster })
		if end < 0 {
			end = len(headlines)
		}
		line := report.Headline{Cluster: cluster, Text: caveat.Text + ".", Refs: caveat.Refs, Topic: report.TopicFinding}
		headlines = slices.Replace(headlines, min(end, summary.MaxLines-1), end, line)
	}
	return headlines
}

// AddSummary writes as many headlines as fit into the report's summary. Each cites up to two log lines.
func AddSummary(r *report.Report, headlines []report.Headline) {
	shown, hidden := summary.Fit(headlines)
	r.Summary = []string{}
	cite := r.Citer()
	for _, h := range shown {
		line := h.Text
		if r.Clusters > 1 {
			line = fmt.Sprintf("Cluster %d: %s", h.Cluster, line)
		}
		if len(h.Refs) > 0 {
			line += " (" + cite.Lines(h.Refs[:min(len(h.Refs), 2)]) + ")"
		}
		r.Summary = append(r.Summary, line)
	}
	if hidden > 0 {
		r.Summary = append(r.Summary, words.New(nil, false, false).Sentence(claim.New(claim.MoreLines).
			With("count", claim.Counted(hidden))))
	}
}
