package states

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/tables"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/report"
)

// This file writes a cluster's chronicle.

// Naming has what a chronicle needs to name nodes and lines.
type Naming struct {
	Node  func(roster.NodeIndex) (id, name string)
	Lines func([]logfile.Ref) []chronicle.Ref
}

// Chronicle returns the chronicle of the whole of the cluster's logs, or nil if none of its nodes has a log. Its nodes and
// its outages are in the order of c.Members and c.Outages. Call it after the incidents have decided which faults they name.
func (c *Cluster) Chronicle(naming Naming) *chronicle.Chronicle {
	if len(c.Nodes) == 0 {
		return nil
	}
	w := &writer{cluster: c.work, naming: naming, refs: map[roster.NodeIndex]chronicle.NodeRef{}}
	w.Chronicle = &chronicle.Chronicle{
		Cluster: w.number, Origin: chronicle.Stamp(logfile.Shown(int64(c.Extent.From))), End: c.Time(c.Extent.To), System: w.system(),
	}
	for i, n := range c.Members {
		about := w.Evidence.Node(n)
		node := chronicle.Node{TabletServer: about.Kind == trace.TabletServer, HasLog: about.HasLines, Periods: w.periodsOf(n)}
		node.ID, node.Name = naming.Node(n)
		w.Chronicle.Nodes, w.refs[n] = append(w.Chronicle.Nodes, node), chronicle.NodeRef(i+1)
	}
	w.addOutages()
	w.addCuts()
	w.addLostContact()
	w.addSuspicions()
	w.addTabletCounts()
	w.addCopies()
	return w.Chronicle
}

// Time converts a time to that of the cluster's chronicle.
func (c *Cluster) Time(at corrected.Time) trace.Time { return trace.Time(at.Sub(c.Extent.From)) }

// writer collects one chronicle.
type writer struct {
	*cluster
	*chronicle.Chronicle
	naming Naming
	refs   map[roster.NodeIndex]chronicle.NodeRef
}

func (w *writer) system() chronicle.System {
	switch {
	case slices.ContainsFunc(w.Members, func(n roster.NodeIndex) bool { return w.Evidence.Node(n).OfKudu() }):
		return chronicle.Catalog
	case slices.ContainsFunc(w.Members, w.Evidence.InRing):
		return chronicle.Ring
	}
	return chronicle.Raft
}

var bounds = map[claim.Bound]chronicle.Bound{
	claim.About:   chronicle.About,
	claim.Lower:   chronicle.OrLater,
	claim.Upper:   chronicle.OrEarlier,
	claim.Noticed: chronicle.OrEarlier,
}

// BoundOf says in which direction the true time of a moment may differ.
func BoundOf(m claim.Moment) chronicle.Bound { return bounds[m.Bound] }

func (w *writer) evidenceOf(from claim.Moment, lines []logfile.Ref) chronicle.Evidence {
	const most = 2
	e := chronicle.Evidence{FromBound: BoundOf(from), FromBoundUS: trace.Time(from.Off)}
	if len(lines) > 0 {
		e.Refs = w.naming.Lines(lines[:min(len(lines), most)])
	}
	return e
}

func (w *writer) span(s claim.Span) chronicle.Span {
	if s.Open {
		return chronicle.Span{From: w.Time(s.From.At), To: chronicle.Unended}
	}
	return chronicle.Span{From: w.Time(s.From.At), To: max(w.Time(s.To.At), w.Time(s.From.At)+1)}
}

func (w *writer) addOutages() {
	for _, o := range w.cluster.Outages {
		outage := chronicle.Outage{
			Span: w.span(o.shown()), Kind: o.What, Table: o.Table, Count: o.Count, Total: o.Total,
			Evidence: w.evidenceOf(o.shown().From, o.Lines), ToBound: BoundOf(o.Span().To),
		}
		for _, n := range o.Nodes {
			if !o.What.IsOfCluster() && w.refs[n] != 0 && !slices.Contains(outage.Nodes, w.refs[n]) {
				outage.Nodes = append(outage.Nodes, w.refs[n])
			}
		}
		w.Chronicle.Outages = append(w.Chronicle.Outages, outage)
	}
}

// addCuts adds the failed links. One whose end no line shows lasts until the last complaint about it, unless the
// complaints go on until the logs end.
func (w *writer) addCuts() {
	for i, f := range w.faults {
		if f.Cause != report.CauseLink || f.Unconfirmed || w.whole[i].Withheld || f.Role == cause.Noted {
			continue
		}
		for _, s := range f.Spans {
			s.Open = s.Open && (f.Injected || w.stillFails(&f))
			for _, ends := range f.Links {
				w.Cuts = w.withLink(w.Cuts, s, chronicle.Link{A: w.refs[ends[0]], B: w.refs[ends[1]], Inferred: !f.Stated()})
			}
		}
	}
}

func (w *writer) addLostContact() {
	for _, f := range w.faults {
		if !f.IsOfNetwork() || f.Cause != report.CauseUnknown || f.Unconfirmed || f.Role == cause.Noted {
			continue
		}
		for _, n := range f.Nodes {
			for _, s := range f.Spans {
				if s.Open = false; w.refs[n] != 0 { // Without an end, it is known only until the last complaint.
					w.Node(w.refs[n]).LostContact = append(w.Node(w.refs[n]).LostContact, w.span(s))
				}
			}
		}
	}
}

func (w *writer) addSuspicions() {
	if w.System != chronicle.Ring {
		return
	}
	for _, n := range w.Members {
		for _, v := range w.Evidence.PeerViews(n) {
			during := claim.Between(v.Down.At, w.Evidence.KnownUntil(v))
			during.Open = during.To.At >= w.end
			w.Suspicions = w.withLink(w.Suspicions, during, chronicle.Link{A: w.refs[n], B: w.refs[v.Down.Peer]})
		}
	}
}

func (w *writer) withLink(all []chronicle.Link, during claim.Span, l chronicle.Link) []chronicle.Link {
	if l.Span = w.span(during); l.A == 0 || l.B == 0 {
		return all
	}
	return append(all, l)
}

// addTabletCounts adds up the health of all tables.
func (w *writer) addTabletCounts() {
	type change struct {
		at       corrected.Time
		was, is  tables.Counts
		isPartly bool // The logs may not show all of the table's tablets.
	}
	var changes []change
	for _, table := range w.Tables.Tables() {
		var was tables.Counts
		for _, is := range w.Tables.Health(table) {
			if table.Cluster == w.number {
				changes, was = append(changes, change{is.Since.At, was, is, table.AtLeast}), is
			}
		}
	}
	sorting.SortStableFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	var now chronicle.TabletCounts
	doubts := 0
	for i, c := range changes {
		doubt := func(counts tables.Counts) int {
			return numeric.Bit(counts.Size > 0 && (c.isPartly || counts.Unknown && counts.Unavailable < counts.Size))
		}
		doubts += doubt(c.is) - doubt(c.was)
		now.Total += c.is.Size - c.was.Size
		now.Unavailable += c.is.Unavailable - c.was.Unavailable
		now.UnderReplicated += c.is.UnderReplicated - c.was.UnderReplicated
		now.Lost += c.is.Lost - c.was.Lost
		now.AtLeast = doubts > 0
		isLastOfItsTime := i+1 == len(changes) || changes[i+1].at > c.at
		if last := len(w.Tablets) - 1; isLastOfItsTime && (last < 0 && now.Total > 0 || last >= 0 && w.Tablets[last] != now) {
			now.From = w.Time(c.at)
			w.Tablets = append(w.Tablets, now)
		}
	}
}

func (w *writer) addCopies() {
	for _, copied := range w.Tables.Copies {
		if c := w.Tables.CopyOf(copied); w.refs[c.Target] != 0 {
			w.Copies = append(w.Copies, w.span(claim.Between(c.From, c.To)))
		}
	}
}
