package cause

import (
	"maps"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/read/history"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// nemesis adds the kills, pauses and network cuts that Jepsen injected, as its history records them.
func (f *finder) nemesis() {
	var injected []Fault
	for i, l := range f.Roster.Logs {
		if l.History == nil || len(f.Roster.Nodes) == 0 {
			continue
		}
		all, cluster, known := l.History.Faults(), f.Roster.Histories[i].Cluster, map[roster.NodeIndex]bool{}
		all = all[:min(len(all), threshold.MaxFindings-len(injected))]
		for n, p := range roster.ByNode(f.Roster.Nodes) {
			if p.Cluster == cluster && p.HasLines && p.Kind != trace.Client {
				known[n] = true
			}
		}
		named := map[string]bool{}
		for _, done := range all {
			for _, name := range done.Nodes {
				named[name] = true
			}
		}
		for _, done := range all {
			injected = append(injected, described(f.injected(i, done, max(len(known), len(named)))))
		}
	}
	f.out.faults = injected
}

// named looks up the nodes that the nemesis names, and returns their sorted indexes. It adds unknown names to the
// outsiders.
func (f *finder) named(cluster int, names ...string) (all claim.Nodes) {
	for _, name := range names {
		n, ok := f.Roster.Named(name, cluster)
		if !ok {
			i := slices.IndexFunc(f.out.outsiders, func(o roster.Node) bool { return o.ID == name })
			if i < 0 && len(f.out.outsiders) < roster.MaxNodes {
				f.out.outsiders = append(f.out.outsiders, roster.Node{ID: name, Name: name, Cluster: cluster})
			}
			n = roster.NodeIndex(len(f.Roster.Nodes) + i)
			if i < 0 {
				n += roster.NodeIndex(len(f.out.outsiders))
			}
		}
		all = append(all, n)
	}
	sorting.Sort(all)
	return all
}

// injected converts an action of the nemesis into a fault. The argument nodes is the size of the cluster. A cut is a
// partition only if it names every node, because a node that it omits can still reach both sides.
func (f *finder) injected(log int, done history.Fault, nodes int) Fault {
	fault := Fault{Cluster: f.Roster.Histories[log].Cluster, Cause: report.CauseCrash, Injected: true}
	victims := f.named(fault.Cluster, sorting.Sorted(slices.Values(done.Nodes))...)
	fault.Claim = claim.New(claim.NemesisKilled).Of(victims...).During(corrected.Time(done.From), corrected.Time(done.To))
	if done.Open {
		fault.Spans[0] = claim.Unended(fault.Spans[0].From, fault.To())
	}
	for _, line := range done.Lines {
		fault.Lines = append(fault.Lines, logfile.Ref{Log: int32(log), Line: int32(line - 1)})
	}
	cut := map[pair]bool{}
	for _, l := range done.Links {
		cut[pair(f.named(fault.Cluster, l[:]...))] = true
	}
	switch sides := components(fault.Nodes, func(p pair) bool { return !cut[p] }); {
	case done.Kind == history.Pause:
		fault.Cause, fault.Kind = report.CausePause, claim.NemesisPaused
	case done.Kind == history.Kill:
	case len(sides) > 1 && len(done.Nodes) >= nodes:
		fault.Cause, fault.Kind = report.CausePartition, claim.NemesisSplit
		fault.Nodes, fault.Others = slices.Concat(sides[1:]...), sides[0]
	default:
		fault.Cause, fault.Kind, fault.Links = report.CauseLink, claim.NemesisCut, slices.Collect(maps.Keys(cut))
	}
	return fault
}
