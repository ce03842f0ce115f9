package compose

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// AddStates works out each cluster's states over time, and adds its state at the end of the logs to a report.
func (m *Composer) AddStates(r *report.Report) {
	in := states.Input{
		Evidence:   m.Record,
		Causes:     m.Causes,
		Leadership: m.Leadership,
		Tables:     m.Tables,
		Findings:   m.Findings,
		Failed:     map[int][]corrected.Span{},
		Lines:      m.LogLines,
	}
	for _, call := range m.calls {
		if call.GaveUp {
			in.Failed[call.Cluster] = append(in.Failed[call.Cluster], call.Span)
		}
	}
	m.states = states.Of(in, r.Clusters)
	r.AtEnd = []report.EndState{}
	for number := range m.states {
		r.AtEnd = append(r.AtEnd, m.endReport(number))
	}
}

// AddChronicles adds each cluster's chronicle to a report. Conclude does that too, once it knows which faults are withheld.
func (m *Composer) AddChronicles(r *report.Report) {
	var all []*chronicle.Chronicle
	naming := states.Naming{Lines: m.citeFirst, Node: func(n roster.NodeIndex) (id, name string) { return m.Node(n).ID, m.Words.Name(n) }}
	for i := range m.states {
		if c := m.states[i].Chronicle(naming); c != nil {
			all = append(all, c)
		}
	}
	r.SetChronicles(all)
}

// nextStep returns the advice for a situation in a cluster, or nil if there is none.
func (m *Composer) nextStep(cluster int, s claim.Situation) *report.NextStep {
	if cluster < len(m.states) { // A lone fatal line belongs to no cluster.
		s = m.states[cluster].End.WithCircumstances(s)
	}
	return m.Words.NextStep(s)
}

func (m *Composer) endReport(cluster int) report.EndState {
	end := &m.states[cluster].End
	entry := report.EndState{
		Cluster:     cluster,
		Unknown:     end.Unknown(),
		Leaderless:  end.Leaderless,
		Down:        m.IDs(end.Down),
		Text:        m.Words.Sentence(end.Says),
		State:       m.Words.Sentence(end.Says.With("untimed", claim.Flag(true))),
		NextStep:    m.nextStep(cluster, end.Situation()),
		WithoutLogs: m.withoutLogs(end),
		Unread:      m.unread(cluster),
	}
	if len(end.Incomplete) > 0 {
		entry.Missing = m.Words.Sentence(m.Record.LogsToAdd(end.Incomplete))
	}
	if end.Leader != roster.None {
		entry.Leader = new(m.Node(end.Leader).ID)
	}
	return entry
}

// withoutLogs names the members that the lines mention and whose logs are missing, or counts them if they are many.
func (m *Composer) withoutLogs(end *states.End) string {
	const mostNamed = 5
	missing, unnamed := m.Record.WithoutLog(end.Members)
	named := slices.DeleteFunc(slices.Clone(missing), func(n roster.NodeIndex) bool { return m.Node(n).Kind == trace.TabletServer })
	says := claim.New(claim.WithoutLogs).With("one", claim.Flag(len(missing)+unnamed == 1))
	switch {
	case len(missing)+unnamed == 0:
		return ""
	case unnamed > 0 || len(named) > mostNamed:
		says = says.With("count", claim.Counted(len(missing)+unnamed))
	case len(missing) > mostNamed:
		says = says.Of(named...).With("both", claim.Flag(len(named) > 0)).With("servers", claim.Counted(len(missing)-len(named)))
	default:
		says = says.Of(missing...)
	}
	return m.Words.Sentence(says)
}

func spanReport(s claim.Span) report.Span {
	return report.Span{
		From:        Stamp(s.From.At),
		To:          Stamp(s.To.At),
		Open:        s.Open,
		FromBoundUS: trace.Time(s.From.Off),
		FromBound:   states.BoundOf(s.From),
		ToBound:     states.BoundOf(s.To),
	}
}
