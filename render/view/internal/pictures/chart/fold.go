package chart

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
)

// Fold makes the lanes of a chronicle few enough to stand below a picture. All leaders share the cluster's lane, and all
// tables share one. The lanes with harm come first, and then those of the nodes that had a fault.
func Fold(c *chronicle.Chronicle) []chronicle.Lane {
	tablets, cluster, clients := c.TabletLane(), c.ClusterLane(), c.ClientLane()
	clients.Bars = withoutGaps(clients.Bars, c.End/50)
	var leaders []chronicle.Bar
	var nodes []chronicle.Lane
	for _, n := range c.All() {
		leads, faults := splitLeads(c.NodeLane(n))
		leaders, nodes = append(leaders, leads...), append(nodes, faults)
	}
	// A stale leader's bar must not hide that of its successor, and no leader's bar may hide the harm.
	sorting.SortStableFunc(leaders, func(a, b chronicle.Bar) int { return cmp.Compare(a.From, b.From) })
	if len(tablets.Bars) == 0 || len(cluster.Bars) > 0 {
		cluster.Bars = append(leaders, cluster.Bars...)
	}
	all := []chronicle.Lane{tablets, cluster, clients}
	for i := range all {
		all[i].Name = strings.ToUpper(all[i].Name[:1]) + all[i].Name[1:]
	}
	return slices.DeleteFunc(append(all, nodes...), func(l chronicle.Lane) bool { return len(l.Bars) == 0 })
}

func isHarm(b chronicle.Bar) bool { return b.Tone() == chronicle.Harm }

// splitLeads separates the times in which a node led from its faults.
func splitLeads(node chronicle.Lane) (leads []chronicle.Bar, faults chronicle.Lane) {
	faults.Name, faults.Node, faults.Blamed = node.Name, node.Node, node.Blamed
	for _, b := range node.Bars {
		if b.Tone() == chronicle.Leading {
			leads = chronicle.Joined(leads, chronicle.Bar{Span: b.Span, Look: chronicle.Leads, Label: node.Name + " leads"})
		} else {
			faults.Bars = append(faults.Bars, b)
		}
	}
	return leads, faults
}

// withoutGaps joins the bars of requests that failed one after the other, with at most some time between them.
func withoutGaps(bars []chronicle.Bar, longestGap trace.Time) (all []chronicle.Bar) {
	for _, b := range bars {
		if last := len(all) - 1; last >= 0 && all[last].Label == b.Label && b.From-all[last].To <= longestGap {
			b.From = all[last].To
		}
		all = chronicle.Joined(all, b)
	}
	return all
}
