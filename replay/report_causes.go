package replay

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/internal/cause"
	"tabletop/replay/internal/evidence"
	"tabletop/replay/internal/format"
	"tabletop/replay/internal/roster"
	"tabletop/replay/internal/summary"
	"tabletop/replay/internal/timeline"
	"tabletop/replay/internal/tracegen"
	"tabletop/replay/report"
	"tabletop/replay/text"
)

// causes begins an incident for each fault. Package summary adds its effects, once the report is cut to the bounds that were asked for.
func (m *inference) causes() []report.Incident {
	all := []report.Incident{}
	for _, f := range m.faults.Faults {
		k := report.Cause{Kind: f.Kind, Nodes: f.Nodes, Evidence: report.Inferred, Refs: append([]report.Ref{}, m.refReports(f.Refs)...), Others: f.Others,
			Links: f.Links, SyncUS: trace.Time(f.Sync), Reason: f.Reason, Candidates: f.Candidates, Injected: f.Injected}
		if f.Stated {
			k.Evidence = report.Stated
		}
		for _, s := range f.Spans {
			k.Spans = append(k.Spans, report.Span{From: stamp(s.From), To: stamp(s.To), Open: s.Open})
		}
		all = append(all, begun(f.Cluster, k))
		const shown = 3
		for _, b := range f.Failures[:min(len(f.Failures), shown)] {
			all[len(all)-1].Steps = append(all[len(all)-1].Steps, m.failureStep(b))
		}
	}
	return all
}

func begun(cluster int, k report.Cause) report.Incident {
	return report.Incident{Cluster: cluster, From: k.Spans[0].From, To: k.Spans[len(k.Spans)-1].To, Cause: k}
}

// failureStep says how a link is known to have failed.
func (m *inference) failureStep(b cause.Failure) report.Step {
	from, to := m.roster.Nodes[b.From], m.roster.Nodes[b.To]
	words := [evidence.Signs]string{
		evidence.UnreadCall:   from.Name + " asked " + to.Name + " for its vote, and " + to.Name + " did not get the request",
		evidence.MissedLeader: to.Name + " stopped hearing from " + from.Name + ", which was still leader",
		evidence.MissedQuorum: to.Name + " stepped down, as " + from.Name + " did not answer",
		evidence.BrokenStream: to.Name + " lost its connection to " + from.Name,
		evidence.MarkedDown:   to.Name + " marked " + from.Name + " as down",
		evidence.FailedCall:   to.Name + " could not reach " + from.Name,
	}[b.Sign]
	if n := b.Counts[evidence.UnreadCall]; n > 1 {
		words += "; vote requests between them were lost " + tracegen.Times(n)
	}
	if !b.Open {
		words += "; a message got through again " + format.Duration(b.Until.Sub(b.First)) + " later"
	}
	return report.Step{Kind: report.StepCause, At: stamp(b.First), Text: words + ".", Nodes: []string{from.ID, to.ID}, Refs: m.refReports(b.Refs)}
}

// note adds what the summary needs beside the report: the lines in which leaders were elected, when members were at odds with them,
// and when clusters began and were torn down.
func (m *inference) note(e *summary.Evidence) {
	for cluster, at := range m.faults.Teardown {
		e.Teardown[cluster] = unyeared(stamp(at))
	}
	terms := map[int]uint64{}
	for i := range m.facts {
		f := &m.facts[i]
		cluster := m.roster.Nodes[f.Node].Cluster
		if f.Says(text.Start) && terms[cluster] == 0 && e.Began[cluster] == "" {
			e.Began[cluster] = unyeared(stamp(f.At))
		}
		if end, torn := m.faults.Teardown[cluster]; f.Statement != nil && f.Statement.Group == "" && (!torn || f.At < end) {
			u := e.Unrest[cluster]
			switch {
			case f.Kind == text.RefusesOld, f.Kind == text.LeaderIs && f.Peer == roster.None:
				u.Lost = unyeared(stamp(f.At))
			case f.Kind == text.HearsTerm:
				u.NewTerm = unyeared(stamp(f.At))
			}
			e.Unrest[cluster] = u
		}
		if f.Statement == nil || f.Kind != text.RoleIs || f.Statement.Role != trace.Leader || timeline.GroupOf(f.Statement.Group) != "" && f.Statement.Group != trace.SysCatalog {
			continue
		}
		if f.Statement.Term != terms[cluster] && f.Ref.Log >= 0 {
			e.Lines[summary.Moment{Node: m.roster.Nodes[f.Node].ID, At: unyeared(stamp(f.At))}] = []report.Ref{m.refReport(f.Ref)}
		}
		terms[cluster] = f.Statement.Term
	}
}

// traceCauses is causes for a trace, which tells of pauses and of the ends of processes only.
func traceCauses(r *report.Report, end string) []report.Incident {
	all, clusters := []report.Incident{}, map[string]int{}
	for _, n := range r.Nodes {
		clusters[n.ID] = n.Cluster
	}
	add := func(kind report.CauseKind, node, from string, to *string) {
		all = append(all, begun(clusters[node], report.Cause{Kind: kind, Nodes: []string{node}, Evidence: report.Inferred, Refs: []report.Ref{},
			Spans: []report.Span{{From: from, To: *cmp.Or(to, &end), Open: to == nil}}}))
	}
	ended, abrupt := map[bool]report.CauseKind{true: report.CauseCrash, false: report.CauseShutdown}, map[summary.Moment]bool{}
	for _, p := range r.Pauses {
		add(report.CausePause, p.Node, p.From, p.To)
	}
	for _, s := range r.Restarts {
		abrupt[summary.Moment{Node: s.Node, At: s.At}] = s.Abrupt
	}
	for _, d := range r.Downtimes {
		add(ended[abrupt[summary.Moment{Node: d.Node, At: d.To}]], d.Node, d.From, &d.To)
	}
	for _, e := range r.Ends {
		add(ended[e.Abrupt], e.Node, e.At, nil)
	}
	slices.SortStableFunc(all, func(a, b report.Incident) int { return cmp.Compare(a.From, b.From) })
	return all
}
