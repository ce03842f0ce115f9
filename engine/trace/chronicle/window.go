package chronicle

import (
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

// Between returns a chronicle of the time from one moment to another, with the given nodes in the given order.
func (c *Chronicle) Between(from, to trace.Time, nodes []NodeRef) *Chronicle {
	w := window{from: from, to: to, refs: map[NodeRef]NodeRef{}}
	part := &Chronicle{
		Cluster: c.Cluster, Origin: Stamp(c.Began() + int64(from)), End: to - from, System: c.System,
		MoreNodes: c.MoreNodes + len(c.Nodes) - len(nodes),
	}
	for i, n := range nodes {
		node := *c.Node(n)
		node.Periods, node.LostContact = w.periods(node.Periods), w.spans(node.LostContact)
		part.Nodes, w.refs[n] = append(part.Nodes, node), NodeRef(i+1)
	}
	for _, o := range c.Outages {
		if w.overlaps(o.Span) {
			o.Span, o.Nodes = w.moved(o.Span), w.nodes(o.Nodes)
			part.Outages = append(part.Outages, o)
		}
	}
	part.Copies = w.spans(c.Copies)
	part.Cuts, part.Suspicions, part.Tablets = w.links(c.Cuts), w.links(c.Suspicions), w.tablets(c.Tablets)
	return part
}

// ForPicture removes what a picture does not draw, since it is handed out with the picture: the paths of the user's files,
// and the names of tables.
func (c *Chronicle) ForPicture() {
	for _, n := range c.Nodes {
		for i := range n.Periods {
			n.Periods[i].Refs = nil
		}
	}
	for i := range c.Outages {
		c.Outages[i].Refs = nil
	}
	c.Outages, c.Copies = slices.DeleteFunc(c.Outages, func(o Outage) bool { return o.Kind.IsOfTablets() }), nil
}

// All returns all nodes.
func (c *Chronicle) All() []NodeRef { return c.Where(func(NodeRef) bool { return true }) }

// Overlaps reports whether any of the span lies between two times, including both.
func (s Span) Overlaps(from, to trace.Time) bool { return s.To > from && s.From <= to }

// window converts the times and the nodes of a chronicle to those of a part of it.
type window struct {
	from, to trace.Time
	refs     map[NodeRef]NodeRef
}

func (w window) overlaps(s Span) bool { return s.Overlaps(w.from, w.to) }

func (w window) moved(s Span) Span {
	if s.From -= w.from; s.To != Unended {
		s.To -= w.from
	}
	return s
}

func (w window) spans(all []Span) (kept []Span) {
	for _, s := range all {
		if w.overlaps(s) {
			kept = append(kept, w.moved(s))
		}
	}
	return kept
}

func (w window) nodes(all []NodeRef) (kept []NodeRef) {
	for _, n := range all {
		if w.refs[n] != 0 {
			kept = append(kept, w.refs[n])
		}
	}
	sorting.Sort(kept)
	return slices.Compact(kept)
}

func (w window) periods(all []Period) (kept []Period) {
	if w.from < all[0].From {
		kept = []Period{{Condition: Unknown}}
	}
	after := func(at trace.Time) int { return sort.Search(len(all), func(i int) bool { return all[i].From > at }) }
	first := max(0, after(w.from)-1)
	kept = slices.Grow(kept, max(0, after(w.to)-first))
	for _, p := range all[first:] {
		if p.From > w.to && len(kept) > 0 {
			break
		}
		p.From = max(0, p.From-w.from)
		kept = append(kept, p)
	}
	return kept
}

func (w window) links(all []Link) (kept []Link) {
	// A window is stored with each incident, so it must stay small however often a link flaps.
	const most = 200
	for _, l := range all {
		if w.overlaps(l.Span) && w.refs[l.A] != 0 && w.refs[l.B] != 0 && len(kept) < most {
			l.Span, l.A, l.B = w.moved(l.Span), w.refs[l.A], w.refs[l.B]
			kept = append(kept, l)
		}
	}
	return kept
}

// tablets leaves out the counts that held only for a moment, if there are very many.
func (w window) tablets(all []TabletCounts) (kept []TabletCounts) {
	const most = 200
	after := func(at trace.Time) int { return sort.Search(len(all), func(i int) bool { return all[i].From > at }) }
	all = all[max(0, after(w.from)-1):after(w.to)]
	for i, counts := range all {
		isPassing := len(all) > most && 0 < i && i+1 < len(all) && all[i+1].From-counts.From < (w.to-w.from)/most
		if !isPassing {
			counts.From = max(0, counts.From-w.from)
			kept = append(kept, counts)
		}
	}
	return kept
}
