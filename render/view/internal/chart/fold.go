package chart

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
)

// Fold makes the lanes of a report's chart few enough to stand below a picture. All leaders share the cluster's lane, and
// all tables share one. The lanes with harm come first, and then those of the nodes that had a fault.
func Fold(c *chronicle.Chronicle, lanes []chronicle.Lane) []chronicle.Lane {
	tablets, cluster, clients := chronicle.Lane{Name: "Tablets"}, chronicle.Lane{Name: "Cluster"}, chronicle.Lane{Name: "Clients"}
	if c.System == chronicle.Catalog {
		cluster.Name = "Masters"
	}
	var nodes, tables []chronicle.Lane
	for _, lane := range lanes {
		switch {
		case lane.Of == chronicle.OfNode:
			leads, faults := splitLeads(lane)
			wordAsTags(c, faults)
			cluster.Bars, nodes = append(cluster.Bars, leads...), append(nodes, faults)
		case lane.Of == chronicle.OfClients:
			clients.Bars = withoutGaps(lane.Bars, c.End/50)
		case lane.Of == chronicle.OfCluster:
			cluster.Bars = append(cluster.Bars, lane.Bars...)
		case lane.Of == chronicle.OfTable && len(lane.Bars) > 0:
			tables = append(tables, lane)
		}
	}
	tablets.Bars = ofAllTables(tables)
	notAfterTheirHarm(c, nodes, tablets.Bars)
	// A stale leader's bar must not hide that of its successor, and no leader's bar may hide the harm.
	slices.SortStableFunc(cluster.Bars, func(a, b chronicle.Bar) int {
		return cmp.Or(weight(a)-weight(b), cmp.Compare(a.From, b.From))
	})
	if len(tablets.Bars) > 0 && !slices.ContainsFunc(cluster.Bars, isHarm) {
		cluster.Bars = nil
	}
	all := append([]chronicle.Lane{tablets, cluster, clients}, nodes...)
	return slices.DeleteFunc(all, func(l chronicle.Lane) bool { return len(l.Bars) == 0 })
}

func isHarm(b chronicle.Bar) bool { return b.Severity == chronicle.Harm }

// weight orders the bars of a lane. A heavier one is drawn over a lighter one.
func weight(b chronicle.Bar) int {
	return slices.Index([]chronicle.Severity{chronicle.Trouble, chronicle.Out, chronicle.Harm}, b.Severity)
}

// splitLeads separates the times in which a node led from its faults.
func splitLeads(node chronicle.Lane) (leads []chronicle.Bar, faults chronicle.Lane) {
	faults.Name, faults.Of = node.Name, node.Of
	for _, b := range node.Bars {
		if b.Severity != chronicle.Leading {
			faults.Bars = append(faults.Bars, b)
		}
		if b.Leads {
			leads = joined(leads, chronicle.Bar{Span: b.Span, Label: node.Name + " leads", Severity: chronicle.Leading})
		}
	}
	return leads, faults
}

// ofAllTables joins the bars of several tables. Their labels lose their counts, which hold for one table only.
func ofAllTables(tables []chronicle.Lane) (all []chronicle.Bar) {
	var bars []chronicle.Bar
	for _, table := range tables {
		bars = append(bars, table.Bars...)
	}
	slices.SortStableFunc(bars, func(a, b chronicle.Bar) int { return cmp.Or(weight(a)-weight(b), cmp.Compare(a.From, b.From)) })
	for _, b := range bars {
		if b.Label = "under-replicated"; isHarm(b) {
			b.Label = "unavailable"
		}
		all = joined(all, b)
	}
	return all
}

// joined appends a bar, or extends the last one if that says the same and touches it.
func joined(bars []chronicle.Bar, b chronicle.Bar) []chronicle.Bar {
	if last := len(bars) - 1; last >= 0 && bars[last].Label == b.Label && bars[last].To >= b.From {
		bars[last].To = max(bars[last].To, b.To)
		return bars
	}
	return append(bars, b)
}

// withoutGaps joins the bars of requests that failed one after the other, with at most some time between them.
func withoutGaps(bars []chronicle.Bar, longestGap trace.Time) (all []chronicle.Bar) {
	for _, b := range bars {
		if last := len(all) - 1; last >= 0 && all[last].Label == b.Label && b.From-all[last].To <= longestGap {
			b.From = all[last].To
		}
		all = joined(all, b)
	}
	return all
}

// wordAsTags rewords the bars of a node that the report has as down, but of which the picture says only that it does not answer.
func wordAsTags(c *chronicle.Chronicle, lane chronicle.Lane) {
	for _, n := range c.Where(func(n chronicle.NodeRef) bool { return c.Node(n).Name == lane.Name }) {
		for i, b := range lane.Bars {
			if k := c.Moment((b.From + b.To) / 2).State(n).Condition; k == chronicle.Silent {
				lane.Bars[i].Label, lane.Bars[i].Short = k.Wording().Tag, ""
			}
		}
	}
}

// notAfterTheirHarm moves the start of a server's absence back to the harm to tablets that begins just before it. The harm is
// dated by the server's last line, and the absence by when the others missed it.
func notAfterTheirHarm(c *chronicle.Chronicle, nodes []chronicle.Lane, harms []chronicle.Bar) {
	const noticing = 2_000_000
	for _, harm := range harms {
		var first *chronicle.Bar
		for _, lane := range nodes {
			isOfServer := slices.ContainsFunc(c.Nodes, func(n chronicle.Node) bool { return n.TabletServer && n.Name == lane.Name })
			for i, b := range lane.Bars {
				isNear := max(b.From-harm.From, harm.From-b.From) < noticing
				isEarliest := first == nil || b.From < first.From
				if isOfServer && b.Severity == chronicle.Out && isNear && isEarliest {
					first = &lane.Bars[i]
				}
			}
		}
		if first != nil {
			first.From = min(first.From, harm.From)
		}
	}
}
