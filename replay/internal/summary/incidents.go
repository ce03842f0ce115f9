package summary

import (
	"cmp"
	"slices"

	"tabletop/engine/check"
	"tabletop/replay/report"
)

// Incidents makes an incident of each pause, downtime and finding that is a cause.
func Incidents(r *report.Report, evidence Evidence) []report.Incident {
	all := []report.Incident{}
	for _, c := range split(r) {
		first := len(all)
		add := func(kind report.CauseKind, node, from, to, text string, refs []report.Ref) {
			refs = append([]report.Ref{}, refs...)
			all = append(all, report.Incident{Cluster: c.number, From: from, To: to, Headline: text, Findings: []int{},
				Cause: report.Cause{Kind: kind, Nodes: []string{node}, Evidence: report.Inferred, Refs: refs, Spans: []report.Span{{From: from, To: to}}},
				Steps: []report.Step{{Kind: report.StepCause, At: from, Text: text, Nodes: []string{node}, Refs: refs}}})
		}
		for _, p := range c.Pauses {
			if p.To != nil && !p.Doubtful {
				add(report.CausePause, p.Node, p.From, *p.To, c.names[p.Node]+" was paused for "+p.Length()+".", evidence[Moment{p.Node, p.From}])
			}
		}
		for _, d := range c.Downtimes {
			add(report.CauseCrash, d.Node, d.From, d.To, c.names[d.Node]+" was down for "+d.Length()+".", evidence[Moment{d.Node, d.From}])
		}
		kinds := map[string]report.CauseKind{check.CutOff: report.CausePartition, check.SlowDisk: report.CauseSlowDisk}
		for _, f := range c.Findings {
			if kind, ok := kinds[f.Kind]; ok && len(f.Nodes) > 0 {
				add(kind, f.Nodes[0], f.From, f.To, brief(f.Text), f.Refs)
			}
		}
		main := first
		for i := first; i < len(all); i++ {
			if gather(&all[i], r); all[i].FailedOperations > all[main].FailedOperations {
				main = i
			}
		}
		if main < len(all) {
			all[main].Main = true
		}
	}
	slices.SortStableFunc(all, func(a, b report.Incident) int { return cmp.Compare(a.From, b.From) })
	return all
}

func gather(n *report.Incident, r *report.Report) {
	const most = 5
	for i, f := range r.Findings {
		if f.Cluster != n.Cluster || f.To < n.From || f.From > n.To {
			continue
		}
		if n.Findings = append(n.Findings, i); matters(f) && f.Exact && len(n.Steps) < most && brief(f.Text) != n.Headline {
			n.Steps = append(n.Steps, report.Step{Kind: report.StepCluster, At: f.From, Text: brief(f.Text), Nodes: f.Nodes, Refs: f.Refs})
		}
	}
	for _, o := range r.Operations {
		if o.Cluster == n.Cluster && o.Return == nil && n.From <= o.Call && o.Call <= n.To {
			n.FailedOperations++
		}
	}
}
