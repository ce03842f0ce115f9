package replayprint

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/engine/trace"
	"tabletop/replay/report"
)

// writeTimelines prints the steps of the main incident of each of the first few clusters. Each step is followed by the
// log line that proves it.
func writeTimelines(w io.Writer, r report.Report, said *printed) {
	const mostClusters = 3
	cite, clusters := r.Citer(), 0
	for _, n := range r.Incidents {
		if !n.Main || clusters == mostClusters {
			continue
		}
		clusters++
		heading := "Timeline of the main incident"
		if r.Clusters > 1 {
			heading += fmt.Sprintf(" of cluster %d", n.Cluster)
		}
		escape.Fprintf(w, "\n%s\n", heading)
		steps := slices.DeleteFunc(slices.Clone(n.Steps), func(s report.Step) bool { return said.has(s.Text) })
		for _, s := range steps {
			escape.Fprintf(w, "  %s  %s\n", clockTime(s.At), s.Text)
			if s.Quote != nil && !said.has(s.Quote.Text) {
				writeQuote(w, cite, s.Quote)
				said.add(s.Quote.Text)
			}
		}
		if above := len(n.Steps) - len(steps); above > 0 {
			escape.Fprintf(w, "  The brief above has %s of this incident.\n", trace.Counted(above, "other step"))
		}
	}
}

func writeSummary(w io.Writer, r report.Report, said *printed) {
	heading := "\nSummary\n"
	for _, line := range r.Summary {
		if r.Clusters == 1 { // The same sentence about another cluster is news.
			line = said.news(line)
		}
		if line != "" {
			escape.Fprintf(w, heading+"%s\n", line)
			heading = ""
		}
	}
}

// writeUnconfirmed lists the faults that the logs suggest, but that the brief leaves out for lack of evidence.
func writeUnconfirmed(w io.Writer, r report.Report) {
	heading, shown := "\nUnconfirmed: the logs suggest these faults, but do not prove them\n", newQuota[lineKind](mostAlike)
	for _, n := range r.Incidents {
		for _, text := range n.Unconfirmed {
			if shown.allows(lineKind{noun: "unconfirmed fault"}) {
				escape.Fprintf(w, heading+"  %s  %s\n", clockTime(n.From), text)
				heading = ""
			}
		}
	}
	writeOmitted(w, shown)
}

// writeObservations lists the observations for which the brief had no room. Those without words of ours are among the
// warnings.
func writeObservations(w io.Writer, r report.Report, said *printed) {
	heading, cite, shown := "\nWhat else the nodes logged\n", r.Citer(), newQuota[lineKind](3*mostAlike)
	for _, o := range r.Observations {
		isNews := o.Text != "" && !o.Routine && !(said.has(o.Label) && said.has(o.Quote))
		if isNews && shown.allows(lineKind{noun: "observation"}) {
			escape.Fprintf(w, heading+"  %s  %s (%s)\n", clockTime(o.From), o.Label, cite.Lines(o.Refs[:min(1, len(o.Refs))]))
			heading = ""
		}
	}
	writeOmitted(w, shown)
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
func writeEndStates(w io.Writer, r report.Report, said *printed) {
	for _, end := range r.AtEnd {
		inSummary := slices.ContainsFunc(r.Summary, func(line string) bool { return strings.Contains(line, end.Text) })
		hasServers := slices.ContainsFunc(r.Nodes, func(n report.Node) bool { return n.Cluster == end.Cluster })
		switch {
		case inSummary || !hasServers || r.Clusters == 1 && said.news(end.Text) == "":
		case r.Clusters > 1:
			escape.Fprintf(w, "\nCluster %d: %s\n", end.Cluster, end.Text)
		default:
			escape.Fprintf(w, "\n%s\n", end.Text)
		}
	}
}

// writeFatalLines quotes every fatal log line, and the errors that came last before a process or its log ended. The
// short report above may have quoted only some of them.
func writeFatalLines(w io.Writer, r report.Report, said *printed) {
	cite := r.Citer()
	isLeftOut := func(l report.GraveLine) bool { return !l.Level.AtEnd() || said.has(l.Text) }
	for i, l := range slices.DeleteFunc(slices.Clone(r.GraveLines), isLeftOut) {
		if i == 0 {
			escape.Fprintf(w, "\nFatal lines and last errors\n")
		}
		writeQuote(w, cite, &l.Quote)
	}
}
