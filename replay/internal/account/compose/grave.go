package compose

import (
	"slices"

	"tabletop/replay/internal/account/summary"
	"tabletop/replay/internal/infer/analyze"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/grave"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/kudu"
	"tabletop/replay/report"
)

// mostGraveLines limits how many fatal lines, errors and warnings a report quotes.
const mostGraveLines = 1000

// addGraveLines quotes the fatal lines, errors and warnings that are worth reading, and passes the fatal lines on to
// the summary. A fatal line that nothing explains puts the final state of its cluster in doubt.
func (m *Composer) addGraveLines(r *report.Report, sum *summary.Input) {
	lines := grave.Find(grave.Input{Evidence: m.Record, Causes: m.Causes, Window: sum.Window, Warnings: summary.Notable(sum)})
	for _, l := range lines[:min(len(lines), mostGraveLines)] {
		entry := report.GraveLine{Level: l.Level, Count: l.Count}
		entry.Quote = report.Quote{Ref: m.Cite(l.Ref), Stamp: l.Stamp, Text: l.Text}
		log := m.Roster.Logs[l.Ref.Log]
		entry.Program = logfile.OtherProgram(log, m.Roster.Logs)
		endsKuduServer := log.Profile().TabletServers && l.Level.AtEnd()
		if endsKuduServer || kudu.IsFailedCheck(l.Text) {
			entry.NextStep = m.stepAfterError(l.Text, m.LogLines.Writer(l.Ref))
		}
		r.GraveLines = append(r.GraveLines, entry)
		if l.Level != report.LevelFatal || l.Text == "" || log.Dialect == nil {
			continue
		}
		fatal := summary.Line{Says: claim.New(claim.FatalLine).With("text", claim.Quote(l.Text))}
		fatal.Lines = append(fatal.Lines, l.Ref)
		if writer := m.LogLines.Writer(l.Ref); writer != roster.None {
			// Record the cluster, but do not blame the node: another program may have written this line into the node's
			// log.
			fatal.Cluster = m.Node(writer).Cluster
		}
		sum.Fatal = append(sum.Fatal, fatal)
		if entry.Program == "" && !m.explains(l.Ref) {
			m.states[fatal.Cluster].End.Doubt()
			r.AtEnd[fatal.Cluster] = m.endReport(fatal.Cluster)
		}
	}
}

// stepAfterError returns the advice for the last error of a Kudu server.
// The server is roster.None if the logs do not tell which one wrote the error.
func (m *Composer) stepAfterError(message string, server roster.NodeIndex) *report.NextStep {
	situation := cause.KuduStart(kudu.ParseFatalError(message))
	if server != roster.None {
		situation.Nodes = claim.Nodes{server}
		situation = m.states[m.Node(server).Cluster].End.Assess(situation)
	}
	return m.Words.NextStep(situation)
}

// explains reports whether the report already accounts for a fatal log line, by citing the line in a finding or by
// showing that some process ended. It also returns true if the logs contain no cluster at all.
func (m *Composer) explains(line logfile.Ref) bool {
	cites := func(f analyze.Finding) bool { return slices.Contains(f.Claim.Lines, line) }
	return len(m.states) == 0 || len(m.Causes.Stops) > 0 || slices.ContainsFunc(m.Findings, cites)
}
