package replay

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/quote"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/severity"
	"tabletop/replay/internal/read/wording"
	"tabletop/replay/report"
)

var stepKinds = []report.StepKind{report.StepCause, report.StepCluster, report.StepClients}

var stepSubjects = map[query.Diagram]report.StepSubject{
	query.TabletsDiagram: report.AboutTablets,
	query.MapDiagram:     report.AboutSoftState,
}

// steps puts an incident's turning points into the words of a report. To quote their lines reads the files again.
func (m *inference) steps(n *report.Incident, points []turning.Point, quoted bool) (all []report.Step) {
	key := turning.Key(points)
	for i, p := range points {
		if p.Phase == trace.PhaseBefore { // it only sets the stage
			continue
		}
		step := report.Step{
			Kind:  kindOfStep(p),
			At:    stamp(p.At),
			Text:  m.words.Rounding().Sentence(p.Says),
			Nodes: m.ids(p.Says.Nodes),
			Refs:  m.refReports(p.Says.Lines),
			Stop:  i + 1,
			Key:   slices.Contains(key, i),
			About: stepSubjects[p.Diagram],
		}
		if quoted && p.Quotable {
			step.Quote = m.quote(p.Says.Lines)
		}
		if step.Quote != nil {
			step.Text = m.words.Rounding().Caption(p.Says, true)
			step.Excerpt = m.excerpt(p.Says.Lines[0], n.Cluster)
		}
		all = append(all, step)
	}
	if !slices.ContainsFunc(all, func(s report.Step) bool { return s.Kind == report.StepCause }) {
		all = append(all, report.Step{Kind: report.StepCause, At: n.From, Text: n.Because, Nodes: n.Cause.Nodes, Refs: n.Cause.Refs})
	}
	slices.SortStableFunc(all, func(a, b report.Step) int { return slices.Index(stepKinds, a.Kind) - slices.Index(stepKinds, b.Kind) })
	return all
}

func kindOfStep(p turning.Point) report.StepKind {
	switch p.Says.Kind {
	case claim.NowWrongAnswer, claim.NowUndatedAnswer, claim.NowGivesUp:
		return report.StepClients
	}
	if p.Phase == trace.PhaseFault {
		return report.StepCause
	}
	return report.StepCluster
}

// excerpt returns the words of a line that decide a step. It keeps all of a failure that may have a reason.
func (m *inference) excerpt(line logfile.Ref, cluster int) (text string) {
	log := m.Roster.Logs[line.Log]
	record := log.Record(int(line.Line))
	var phrases []trace.Phrase
	if log.Dialect == nil {
		phrases = quote.Operation(record)
	} else {
		if m.names[cluster] == nil {
			m.names[cluster] = quote.NamesOf(m.Roster.Nodes, cluster)
		}
		_, message := logfile.Words(record)
		level := severity.Of([]byte(record))
		if level >= severity.Error || level == severity.Warning && wording.Failure(message) && !wording.Symptom(message) {
			return format.ClipError(m.names[cluster].In(message))
		}
		phrases = quote.Excerpt(m.names[cluster].In(message))
	}
	for _, phrase := range phrases {
		text += phrase.Text
	}
	return text
}
