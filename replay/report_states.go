package replay

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// addStates says how each cluster was over time, and how it stands when its logs end.
func (m *inference) addStates(r *report.Report) {
	in := states.Input{
		Evidence:   m.Record,
		Causes:     m.Causes,
		Leadership: m.Leadership,
		Tables:     m.Tables,
		Findings:   m.Findings,
		Failed:     map[int][]corrected.Span{},
	}
	for _, call := range m.calls {
		if call.GaveUp {
			in.Failed[call.Cluster] = append(in.Failed[call.Cluster], call.Span)
		}
	}
	m.states = states.Of(in, r.Clusters)
	r.AtEnd, r.States = []report.EndState{}, []report.States{}
	for number := range m.states {
		r.AtEnd = append(r.AtEnd, m.endReport(number))
		if len(m.states[number].Nodes) > 0 {
			r.States = append(r.States, m.statesReport(number))
		}
	}
}

func (m *inference) endReport(cluster int) report.EndState {
	end := &m.states[cluster].End
	told := report.EndState{
		Cluster:    cluster,
		Leaderless: end.Leaderless,
		Down:       m.ids(end.Down),
		Text:       m.words.Sentence(end.Says),
		State:      m.words.Sentence(end.Says.With("untimed", claim.Flag(true))),
		NextStep:   m.words.NextStep(end.Situation()),
	}
	if end.Leader != roster.None {
		told.Leader = new(m.Node(end.Leader).ID)
	}
	return told
}

func (m *inference) statesReport(cluster int) report.States {
	const mostLines = 2
	c := &m.states[cluster]
	told := report.States{Cluster: cluster, From: stamp(c.Extent.From), To: stamp(c.Extent.To), Outages: []report.Outage{}}
	for _, n := range c.Members {
		node := report.NodeStates{Node: m.Node(n).ID, Name: m.words.Name(n), TabletServer: m.Node(n).Kind == trace.TabletServer}
		for _, i := range c.Nodes[n] {
			node.Intervals = append(node.Intervals, report.StateInterval{
				Span:     spanReport(i.Span),
				State:    i.State,
				Term:     i.Term,
				Trouble:  i.Trouble,
				Inferred: i.Inferred,
				Refs:     m.refReports(i.Lines[:min(len(i.Lines), mostLines)]),
			})
		}
		told.Nodes = append(told.Nodes, node)
	}
	for _, o := range c.Outages {
		outage := report.Outage{Span: spanReport(o.Span()), Kind: o.What, Table: o.Table, Count: o.Count, Total: o.Total}
		outage.Refs = m.refReports(o.Lines[:min(len(o.Lines), mostLines)])
		if o.What == report.OutageMember || o.What == report.OutageNoLeaderKnown {
			outage.Nodes = m.ids(o.Nodes)
		}
		told.Outages = append(told.Outages, outage)
	}
	return told
}

func spanReport(s claim.Span) report.Span {
	return report.Span{
		From:        stamp(s.From.At),
		To:          stamp(s.To.At),
		Open:        s.Open,
		FromBoundUS: trace.Time(s.From.Off),
		FromBound:   boundReports[s.From.Bound],
		ToBound:     boundReports[s.To.Bound],
	}
}

var boundReports = map[claim.Bound]report.Bound{
	claim.About:   report.About,
	claim.Lower:   report.OrLater,
	claim.Upper:   report.OrEarlier,
	claim.Noticed: report.OrEarlier,
}
