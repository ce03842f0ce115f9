package cause

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/replay/history"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/logfile"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// withNemesis adds what Jepsen's nemesis did. That is stated, so it replaces what was inferred of the same time.
func (f *finder) withNemesis(faults []Fault) []Fault {
	var injected []Fault
	for i, l := range f.Nodes.Logs {
		if l.History == nil || len(f.Nodes.Nodes) == 0 {
			continue
		}
		all, known := l.History.Faults(), map[string]bool{}
		all = all[:min(len(all), threshold.MaxFindings-len(injected))]
		for _, done := range all {
			for _, name := range done.Nodes {
				known[name] = true
			}
		}
		nodes := max(len(known), f.logged(f.Nodes.Histories[i].Cluster))
		for _, done := range all {
			injected = append(injected, f.injected(i, done, nodes))
		}
	}
	faults = append(slices.DeleteFunc(faults, func(inferred Fault) bool {
		return !inferred.Stated && slices.ContainsFunc(injected, func(o Fault) bool {
			return o.Cluster == inferred.Cluster && o.from()-2*threshold.TooLate <= inferred.from() && inferred.from() <= o.to()
		})
	}), injected...)
	slices.SortStableFunc(faults, byBeginning)
	return faults
}

// injected makes a fault of one of the nemesis, in a test of so many nodes. A cut does not name a node that reaches both sides.
func (f *finder) injected(log int, done history.Fault, nodes int) Fault {
	fault := Fault{Cluster: f.Nodes.Histories[log].Cluster, Kind: report.CauseCrash, Stated: true, Injected: true,
		Spans: during(corrected.Time(done.From), corrected.Time(done.To), done.Open)}
	ids := func(names ...string) (all []string) {
		for _, name := range slices.Sorted(slices.Values(names)) {
			if n, ok := f.Nodes.Named(name, fault.Cluster); ok {
				name = f.Nodes.Nodes[n].ID
			}
			all = append(all, name)
		}
		return all
	}
	for _, line := range done.Lines {
		fault.Refs = append(fault.Refs, logfile.Ref{Log: int32(log), Line: int32(line - 1)})
	}
	cut := map[[2]string]bool{}
	for _, l := range done.Links {
		cut[[2]string(ids(l[:]...))] = true
	}
	sides := components(done.Nodes, func(a, b string) bool { return !cut[[2]string(ids(a, b))] })
	switch fault.Nodes = ids(done.Nodes...); {
	case done.Kind == history.Pause:
		fault.Kind = report.CausePause
	case done.Kind == history.Kill:
	case len(sides) > 1 && len(done.Nodes) >= nodes:
		fault.Kind, fault.Nodes, fault.Others = report.CausePartition, ids(slices.Concat(sides[1:]...)...), ids(sides[0]...)
	default:
		fault.Kind = report.CauseLink
		for l := range cut {
			fault.Links = append(fault.Links, l)
		}
		fault.Links = sortedLinks(fault.Links)
	}
	return fault
}

// logged returns how many servers of a cluster have logs.
func (f *finder) logged(cluster int) (n int) {
	for i := range f.Nodes.Nodes {
		p := &f.Nodes.Nodes[i]
		n += numeric.Bit(p.Cluster == cluster && p.HasLines && p.Kind != trace.Client)
	}
	return n
}
