package replay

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

// mostGraveLines is how many a report lists.
const mostGraveLines = 1000

// addGraveLines lists the lines that are worth reading as they stand, and tells the summary of the fatal ones.
func (m *inference) addGraveLines(done *Import, sum *summary.Input) {
	lines := grave.Find(grave.Input{Evidence: m.Record, Causes: m.Causes, Window: sum.Window, Warnings: summary.Notable(sum)})
	quoter := done.newQuoter()
	for _, l := range lines[:min(len(lines), mostGraveLines)] {
		told := report.GraveLine{Level: l.Level, Count: l.Count}
		told.Quote = report.Quote{Ref: m.refReport(l.Ref), Stamp: l.Stamp, Text: l.Text}
		log := m.Roster.Logs[l.Ref.Log]
		told.Program = logfile.OtherProgram(log, m.Roster.Logs)
		if log.Profile().TabletServers && l.Level.AtEnd() || kudu.IsFailedCheck(l.Text) {
			told.NextStep = m.stepAfterError(l.Text, quoter.writer(l.Ref))
		}
		done.Report.GraveLines = append(done.Report.GraveLines, told)
		if l.Level != report.LevelFatal || l.Text == "" || log.Dialect == nil {
			continue
		}
		fatal := summary.Line{Says: claim.New(claim.FatalLine).With("text", claim.Quote(l.Text))}
		fatal.Lines = append(fatal.Lines, l.Ref)
		if writer := quoter.writer(l.Ref); writer != roster.None { // of the log: the line may be another program's
			fatal.Cluster = m.Node(writer).Cluster
		}
		sum.Fatal = append(sum.Fatal, fatal)
		if told.Program == "" && !m.explains(l.Ref) {
			m.states[fatal.Cluster].End.Doubt()
			done.Report.AtEnd[fatal.Cluster] = m.endReport(fatal.Cluster)
		}
	}
}

// stepAfterError returns the advice for the last error of a Kudu server.
// The server is roster.None if the logs do not tell which one wrote the error.
func (m *inference) stepAfterError(message string, server roster.NodeIndex) *report.NextStep {
	situation := cause.KuduStart(kudu.ParseFatalError(message))
	if server != roster.None {
		situation.Nodes = claim.Nodes{server}
		situation = m.states[m.Node(server).Cluster].End.Assess(situation)
	}
	return m.words.NextStep(situation)
}

// explains reports whether a fatal line is accounted for: a finding rests on it, or the ends of processes are known.
func (m *inference) explains(line logfile.Ref) bool {
	cites := func(f analyze.Finding) bool { return slices.Contains(f.Claim.Lines, line) }
	return len(m.states) == 0 || len(m.Causes.Stops) > 0 || slices.ContainsFunc(m.Findings, cites)
}
