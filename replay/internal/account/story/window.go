package story

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
)

// This file cuts the time of a story out of its cluster's chronicle.

// writer adds log lines and stops to a window on a cluster's chronicle.
type writer struct {
	*Teller
	*chronicle.Chronicle
	number  int
	cluster *states.Cluster
	covered corrected.Span
	refs    map[roster.NodeIndex]chronicle.NodeRef
	members claim.Nodes     // members has the node of each entry of Chronicle.Nodes.
	outages []states.Outage // outages has the claim of each entry of Chronicle.Outages.
	faults  []fault
	cited   []cited
}

// newWriter returns a writer for some time of a cluster. Its chronicle has no nodes if only a client history is known.
func (t *Teller) newWriter(cluster int, covered corrected.Span) *writer {
	w := &writer{Teller: t, number: cluster, cluster: t.statesOf(cluster), covered: covered, refs: map[roster.NodeIndex]chronicle.NodeRef{}}
	whole := t.chronicleOf(cluster)
	if whole == nil {
		w.Chronicle = &chronicle.Chronicle{Origin: chronicle.Stamp(logfile.Shown(int64(covered.From))), End: w.time(covered.To)}
		return w
	}
	from, to := w.cluster.Time(covered.From), w.cluster.Time(covered.To)
	shown := nodesToShow(whole, from, to)
	for i, n := range shown {
		w.members = append(w.members, w.cluster.Members[n-1])
		w.refs[w.members[i]] = chronicle.NodeRef(i + 1)
	}
	for i := range whole.Outages {
		if o := &whole.Outages[i]; o.Overlaps(from, to) && !o.Kind.IsOfTablets() {
			w.outages = append(w.outages, w.cluster.Outages[i])
		}
	}
	w.Chronicle = whole.Between(from, to, shown)
	w.ForPicture()
	w.faults = w.findFaults()
	return w
}

// nodesToShow returns the nodes of a chronicle in the order of their names. Of a large cluster it keeps the voters, and
// the nodes that have a fault between two times.
func nodesToShow(c *chronicle.Chronicle, from, to trace.Time) []chronicle.NodeRef {
	const most = 48
	all := c.All()
	if len(all) > most {
		part := c.Between(from, to, all)
		matters := func(n chronicle.NodeRef) int {
			isVoter := !c.Node(n).TabletServer && c.System != chronicle.Ring
			return numeric.Bit(isVoter || part.Node(n).HasFault())
		}
		sorting.SortStableFunc(all, func(a, b chronicle.NodeRef) int { return matters(b) - matters(a) })
		all = all[:most]
	}
	sorting.SortStableFunc(all, func(a, b chronicle.NodeRef) int { return chronicle.CompareNames(c.Node(a).Name, c.Node(b).Name) })
	return all
}

// time converts a time of the report to one of the window.
func (w *writer) time(at corrected.Time) trace.Time { return trace.Time(at.Sub(w.covered.From)) }

func (w *writer) corrected(at trace.Time) corrected.Time { return w.covered.From.Add(int64(at)) }

// span converts a span of the report.
func (w *writer) span(s claim.Span) chronicle.Span {
	if s.Open {
		return chronicle.Span{From: w.time(s.From.At), To: chronicle.Unended}
	}
	return chronicle.Span{From: w.time(s.From.At), To: max(w.time(s.To.At), w.time(s.From.At)+1)}
}

// refsOf returns those of some nodes that the chronicle has.
func (w *writer) refsOf(nodes claim.Nodes) (all []chronicle.NodeRef) {
	for _, n := range nodes {
		if ref := w.refs[n]; ref != 0 && !slices.Contains(all, ref) {
			all = append(all, ref)
		}
	}
	sorting.Sort(all)
	return all
}

// nodesOf is the inverse of refsOf.
func (w *writer) nodesOf(refs ...chronicle.NodeRef) (all claim.Nodes) {
	for _, n := range refs {
		if n != 0 {
			all = append(all, w.members[n-1])
		}
	}
	return all
}

// fault is one node's part of a fault of an incident.
type fault struct {
	cause.Fault
	whole *cause.Fault
	of    *incidents.Incident
}

// isNamed is false for a fault that the brief does not name, because the logs do not confirm it.
func (f *fault) isNamed() bool {
	return f.of.Names(f.whole) || f.Kind == claim.StoppedAnswering || slices.Contains(f.of.Blamed, f.whole)
}

// findFaults returns each node's own fault for all of the cluster's incidents in the window's time.
func (w *writer) findFaults() (all []fault) {
	for _, n := range w.incidentsDuring(w.number, w.covered) {
		for _, f := range firstAndLast(n.Faults) {
			if n.To < w.covered.From && !f.Span().Open {
				continue
			}
			// Of a fault that may not be named, the brief says only what the lines show, such as that a node stopped answering.
			isAsLogged := func(told *cause.Fault) bool { return told.From() == f.From() && slices.Equal(told.Nodes, f.Nodes) }
			if i := slices.IndexFunc(n.Blamed, isAsLogged); i >= 0 {
				f = n.Blamed[i]
			}
			for _, part := range f.Each() {
				all = append(all, fault{Fault: part, whole: f, of: n})
			}
		}
	}
	return all
}
