package story

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/evidence"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/read/timeline"
	"tabletop/replay/text"
)

// This file finds how Kudu's masters rebuild their soft state.

var (
	catalogLoads = ofReason(text.ReasonCatalogLoaded)
	loadedTables = ofReason(text.ReasonLoadsTable)
	loadedTablet = ofReason(text.ReasonLoadsTablet)
	fullReports  = ofReason(text.ReasonFullReport, text.ReasonReportRequested)
)

func fillsMemory(kind chronicle.EventKind) bool {
	return kind == chronicle.Loaded || kind == chronicle.Report || kind == chronicle.Registration
}

// addMemories adds a memory for each master's election and start in the chronicle, if any line shows it being filled.
func (w *writer) addMemories() {
	if w.System != chronicle.Catalog {
		return
	}
	for i, node := range w.Chronicle.Nodes {
		for k := 1; k < len(node.Periods) && !node.TabletServer; k++ {
			w.addMemory(chronicle.NodeRef(i+1), node.Periods[:k], node.Periods[k:])
		}
		if first := node.Periods[0]; !node.TabletServer && w.Evidence.Started(w.members[i], w.covered.From-1, w.covered.From) {
			w.addMemory(chronicle.NodeRef(i+1), []chronicle.Period{{Condition: chronicle.Down, From: first.From}}, node.Periods)
		}
	}
	sorting.SortStableFunc(w.Memories, func(a, b chronicle.Memory) int { return cmp.Compare(a.From, b.From) })
}

// addMemory adds the memory that begins with the first of the later periods, if the master was elected or started then.
func (w *writer) addMemory(master chronicle.NodeRef, earlier, later []chronicle.Period) {
	now, n := later[0], w.members[master-1]
	since := w.corrected(now.From)
	elected := beginsToLead(earlier, now)
	started := !earlier[len(earlier)-1].Condition.TakesPart() && w.Evidence.Started(n, since-bootSlack, since+bootSlack)
	if !elected && !started {
		return
	}
	memory := chronicle.Memory{Span: chronicle.Span{From: now.From, To: chronicle.Unended}, Master: master}
	// Reports matter only to a leader, whereas registrations last as long as the process.
	ends := func(p chronicle.Period) bool {
		isDeposed := p.Condition.TakesPart() && (!p.Leads || p.Term != now.Term)
		return p.Condition.HasEnded() || elected && isDeposed
	}
	if i := slices.IndexFunc(later, ends); i >= 0 {
		memory.To = later[i].From
	}
	during := corrected.Span{From: since, To: w.corrected(min(memory.To, w.End))}
	before := len(w.cited)
	registrations := w.firstOfEachServer(during, func(server roster.NodeIndex) evidence.Series {
		all := w.Evidence.Reported(n, server, evidence.Registrations).Within(during.From, during.To)
		// A server also registers after its own restart, which rebuilds nothing if the master knew it already.
		if first := all.First(); first != nil && w.registeredBefore(n, server, since) && w.Evidence.Started(server, since, first.At) {
			return nil
		}
		return all
	})
	reports := w.firstOfEachServer(during, func(server roster.NodeIndex) evidence.Series {
		return w.Evidence.Reported(server, n, fullReports)
	})
	filling := registrations
	memory.Awaits = chronicle.Registration
	if elected && len(reports) > len(registrations) {
		memory.Awaits, filling = chronicle.Report, reports
	}
	if len(filling) == 0 { // Empty slots would suggest that nothing has arrived.
		memory.Awaits = ""
	}
	for _, f := range filling {
		w.cite(memory.Awaits, f)
	}
	if elected {
		w.citeLoading(n, during)
	}
	if len(w.cited) > before {
		w.Memories = append(w.Memories, memory)
	}
}

// registeredBefore reports whether a server had registered with the present process of a master by some time.
func (w *writer) registeredBefore(master, server roster.NodeIndex, at corrected.Time) bool {
	start, _ := w.Evidence.Start(master, at+bootSlack)
	return len(w.Evidence.Reported(master, server, evidence.Registrations).Within(start, at)) > 0
}

// bootSlack is how far a start in the evidence may be from the change of state that it causes, in microseconds.
const bootSlack = 1000

// beginsToLead reports whether a node begins a new leadership with a period. One that wakes from a pause only goes on.
func beginsToLead(earlier []chronicle.Period, now chronicle.Period) bool {
	if !now.Leads {
		return false
	}
	for _, p := range slices.Backward(earlier) {
		switch {
		case p.Leads:
			return p.Term != now.Term
		case p.Condition.TakesPart(), p.Condition.HasEnded():
			return true
		}
	}
	return true
}

func (w *writer) firstOfEachServer(during corrected.Span, linesOf func(roster.NodeIndex) evidence.Series) (all []*timeline.Fact) {
	for _, server := range w.TabletServers() {
		if f := linesOf(w.members[server-1]).Within(during.From, during.To).First(); f != nil {
			all = append(all, f)
		}
	}
	return all
}

// citeLoading adds the event that a master has loaded the catalog. It quotes the line about the last table, because the
// line that ends the loading ("Initializing in-progress tserver states...") would tell a reader nothing.
func (w *writer) citeLoading(master roster.NodeIndex, during corrected.Span) {
	done := w.Evidence.Stated(master, catalogLoads).Within(during.From, during.To).First()
	if done == nil {
		return
	}
	tables := w.Evidence.Stated(master, loadedTables).Within(during.From, done.At)
	line := cmp.Or(tables.Last(), done)
	e := chronicle.Event{At: w.time(line.At), Kind: chronicle.Loaded, From: w.refs[master], Tables: len(tables)}
	e.Tablets = len(w.Evidence.Stated(master, loadedTablet).Within(during.From, done.At))
	w.cited = append(w.cited, cited{Event: e, ref: line.Ref})
}
