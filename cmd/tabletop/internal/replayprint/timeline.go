package replayprint

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/replay/report"
)

// writeTimelines prints the steps of the main incident of each of the first few clusters. Each step is followed by the
// log line that proves it.
func writeTimelines(w io.Writer, r report.Report) {
	const mostClusters = 3
	cite, printed := r.Citer(), 0
	for _, n := range r.Incidents {
		if !n.Main || printed == mostClusters {
			continue
		}
		printed++
		heading := "Timeline of the main incident"
		if r.Clusters > 1 {
			heading += fmt.Sprintf(" of cluster %d", n.Cluster)
		}
		escape.Fprintf(w, "\n%s\n", heading)
		for _, s := range n.Timeline() {
			escape.Fprintf(w, "  %s  %s\n", clockTime(s.At), s.Text)
			writeQuote(w, cite, s.Quote)
		}
	}
}

func writeQuote(w io.Writer, cite report.Citer, q *report.Quote) {
	if q != nil {
		escape.Fprintf(w, "      %s: %s\n", cite.Lines([]report.Ref{q.Ref}), strings.TrimSpace(q.Stamp+" "+q.Text))
	}
}

// writeWithheld lists the claims that were withheld because they failed verification, with their log lines.
func writeWithheld(w io.Writer, r report.Report) {
	cite, shown, first := r.Citer(), newQuota[lineKind](mostAlike), true
	for _, x := range r.Withheld {
		// Skip what is missing because a stage of the import failed, since the summary already reports that.
		if x.Kind == report.WithheldFailure || !shown.allows(lineKind{noun: "statement"}) {
			continue
		}
		if first {
			escape.Fprintf(w, "\nWithheld, because of a bug in Tabletop\n")
			first = false
		}
		escape.Fprintf(w, "  %s\n", cmp.Or(x.Reason, x.Kind))
		for i := range x.Quotes {
			writeQuote(w, cite, &x.Quotes[i])
		}
	}
	writeOmitted(w, shown)
}

// writeEndStates prints each cluster's state at the end of its logs, unless the summary already contains that sentence.
func writeEndStates(w io.Writer, r report.Report) {
	for _, end := range r.AtEnd {
		inSummary := slices.ContainsFunc(r.Summary, func(line string) bool { return strings.Contains(line, end.Text) })
		hasServers := slices.ContainsFunc(r.Nodes, func(n report.Node) bool { return n.Cluster == end.Cluster })
		switch {
		case inSummary || !hasServers:
		case r.Clusters > 1:
			escape.Fprintf(w, "\nCluster %d: %s\n", end.Cluster, end.Text)
		default:
			escape.Fprintf(w, "\n%s\n", end.Text)
		}
	}
}

// writeFatalLines quotes every fatal log line, and the errors that came last before a process or its log ended. The
// short report above may have quoted only some of them.
func writeFatalLines(w io.Writer, r report.Report) {
	cite := r.Citer()
	for i, l := range r.GraveLines {
		if !l.Level.AtEnd() || l.Text == "" {
			continue
		}
		if i == 0 {
			escape.Fprintf(w, "\nFatal lines and last errors\n")
		}
		writeQuote(w, cite, &l.Quote)
	}
}
