package compose

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/report"
)

var stepKinds = []report.StepKind{report.StepCause, report.StepCluster, report.StepClients}

var stepSubjects = map[query.Diagram]report.StepSubject{
	query.TabletsDiagram: report.AboutTablets,
	query.MapDiagram:     report.AboutSoftState,
}

// steps describes the key moments of an incident: first the cause, then the effects on the cluster, and then the effects
// on clients. It quotes log lines only on request, because that means reading the files again.
func (m *Composer) steps(n *report.Incident, points []turning.Point, quoted bool) (all []report.Step) {
	key := turning.Key(points)
	for i, p := range points {
		if p.Phase == trace.PhaseBefore { // This point only shows the cluster before the incident.
			continue
		}
		step := report.Step{
			Kind:  kindOfStep(p),
			At:    Stamp(p.At),
			Text:  m.Words.Rounding().Sentence(p.Says),
			Nodes: m.IDs(p.Says.Nodes),
			Refs:  m.citeFirst(p.Says.Lines),
			Stop:  i + 1,
			Key:   slices.Contains(key, i),
			About: stepSubjects[p.Diagram],
		}
		if quoted && p.Quotable {
			step.Quote = m.quote(p.Says.Lines)
		}
		if step.Quote != nil {
			step.Text = m.Words.Rounding().Caption(p.Says, true)
			step.Excerpt = step.Quote.Text
		}
		all = append(all, step)
	}
	if !slices.ContainsFunc(all, func(s report.Step) bool { return s.Kind == report.StepCause }) {
		all = append(all, report.Step{Kind: report.StepCause, At: n.From, Text: n.Because, Nodes: n.Cause.Nodes, Refs: n.Cause.Refs})
	}
	slices.SortStableFunc(all, func(a, b report.Step) int {
		return slices.Index(stepKinds, a.Kind) - slices.Index(stepKinds, b.Kind)
	})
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
