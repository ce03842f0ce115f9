package compose

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// ownStates returns the part of a cluster's states that an incident's sentences tell: its harm, and its nodes' states
// during the faults that are blamed for it. The lines for each are cited in the states of the cluster.
func (m *Composer) ownStates(n *incidents.Incident, r *report.Report) *report.States {
	own := &report.States{Cluster: n.Cluster, From: Stamp(n.From), To: Stamp(n.To), Nodes: []report.NodeStates{}, Outages: []report.Outage{}}
	whole := r.StatesOf(n.Cluster)
	if whole == nil {
		return own
	}
	c := &m.states[n.Cluster]
	for i, member := range c.Members {
		node := whole.Nodes[i]
		node.Intervals = nil
		for _, f := range n.Blamed {
			if slices.Contains(f.Had(), member) {
				node.Intervals = append(node.Intervals, faultyDuring(whole.Nodes[i].Intervals, f)...)
			}
		}
		sorting.SortStableFunc(node.Intervals, func(a, b report.StateInterval) int { return cmp.Compare(a.From, b.From) })
		if node.Intervals = slices.CompactFunc(node.Intervals, hasSameSpan); len(node.Intervals) > 0 {
			own.Nodes = append(own.Nodes, node)
		}
	}
	// A loss of the leader is noticed late, so an outage may seem to begin before its incident.
	first := sort.Search(len(c.Outages), func(i int) bool { return c.Outages[i].From() >= n.From-threshold.LateReport })
	for i := first; i < len(c.Outages) && c.Outages[i].From() <= max(n.To, n.ViewsEnd)+threshold.CauseEstimate; i++ {
		if outage := whole.Outages[i]; n.Suffers(c.Outages[i]) {
			outage.Refs = nil
			own.Outages = append(own.Outages, outage)
		}
	}
	return own
}

func hasSameSpan(a, b report.StateInterval) bool { return a.Span == b.Span }

// faultyDuring returns those of a node's intervals in the time of a fault in which something was wrong with the node.
func faultyDuring(all []report.StateInterval, f *cause.Fault) (faulty []report.StateInterval) {
	from, to := Stamp(f.Began().At), Stamp(max(f.To(), f.ServesAgain()))
	for _, i := range all[sort.Search(len(all), func(k int) bool { return all[k].To > from || all[k].Open }):] {
		if i.From > to && !f.Span().Open {
			break
		}
		if i.Refs = nil; i.IsFault() {
			faulty = append(faulty, i)
		}
	}
	return faulty
}
