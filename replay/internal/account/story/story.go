// Package story tells an incident in five to eight stops: the healthy cluster, each fault, the harm, and the recovery or
// what is still wrong.
//
// It first writes a chronicle from the report's own states, outages and evidence (states.go, events.go, memory.go). It
// then looks for the moments worth a stop in that chronicle (faults.go, harm.go, recovery.go, remarks.go), and chooses
// among them (choose.go). So a caption says only what the picture shows at its time. Each caption is a claim, which is
// checked and worded as those of the brief are.
//
// The stops have no numbers that talks or links could rely on. Those belong to package turning.
package story

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/internal/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/account/turning"
	"tabletop/replay/internal/account/words"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
	"tabletop/replay/report"
)

// Teller writes the chronicles of one import.
type Teller struct {
	*turning.Finder
	Words *words.Writer
	Lines *loglines.Reader
}

// writer collects one chronicle.
type writer struct {
	*Teller
	*chronicle.Chronicle
	number  int
	cluster *states.Cluster
	covered corrected.Span
	refs    map[roster.NodeIndex]chronicle.NodeRef
	members claim.Nodes // members has the node of each entry of Chronicle.Nodes.
	faults  []fault
	outages []states.Outage // outages has the report's outage for each entry of Chronicle.Outages.
	cited   []cited
}

// newWriter returns a writer whose chronicle has the states of a cluster. It returns nil if no node has any.
func (t *Teller) newWriter(cluster int, covered corrected.Span) *writer {
	if cluster >= len(t.States) || len(t.States[cluster].Nodes) == 0 || covered.To <= covered.From {
		return nil
	}
	w := &writer{
		Teller: t, number: cluster, cluster: &t.States[cluster], covered: covered, refs: map[roster.NodeIndex]chronicle.NodeRef{},
	}
	w.Chronicle = &chronicle.Chronicle{
		Origin: report.Stamp(logfile.Shown(int64(covered.From))),
		End:    w.time(covered.To),
	}
	w.faults = w.findFaults()
	w.addNodes()
	w.addOutages()
	w.addCuts()
	w.addSuspicions()
	w.addTablets()
	return w
}

// time converts a time of the report to one of the chronicle.
func (w *writer) time(at corrected.Time) trace.Time { return trace.Time(at.Sub(w.covered.From)) }

func (w *writer) corrected(at trace.Time) corrected.Time { return w.covered.From.Add(int64(at)) }

// Whole returns a chronicle of all of a cluster's logs, without stops. It is for a lesson that has its own stops, and
// whose logs are short. It returns nil if no node has a log.
func (t *Teller) Whole(cluster int) *chronicle.Chronicle {
	if cluster >= len(t.States) {
		return nil
	}
	covered := t.States[cluster].Extent
	isOwn := func(e trace.Event) bool { return e.Node != 0 && t.Trace.Node(e.Node).Cluster == cluster }
	if first := slices.IndexFunc(t.Trace.Events, isOwn); first >= 0 {
		covered.From = min(covered.From, t.Origin.Add(int64(t.Trace.Events[first].At)))
	}
	w := t.newWriter(cluster, covered)
	if w == nil {
		return nil
	}
	w.addPrelude()
	w.alignWithTrace()
	w.citeLines()
	w.citeCalls()
	w.citeAnswers(func(trace.EventID) bool { return true })
	w.addEvents()
	w.quote(len(w.Events))
	return w.Chronicle
}

// Of returns the chronicle of an incident with the stops of its story, or nil if the incident has no states to draw.
// Besides the lines of the stops, it quotes up to moreLines others.
func (t *Teller) Of(n *incidents.Incident, points []turning.Point, moreLines int) *chronicle.Chronicle {
	if len(points) == 0 || n.Cluster >= len(t.States) {
		return nil
	}
	extent := t.States[n.Cluster].Extent
	told := t.spanOf(n, points)
	margin := corrected.Time(max(threshold.TooLate, told.To.Sub(told.From)/16))
	covered := corrected.Span{From: max(extent.From, told.From-margin), To: max(told.To, min(extent.To, told.To+margin))}
	// The chart must not show the beginning of an incident that the story does not tell.
	for _, next := range t.Incidents {
		if next.Cluster == n.Cluster && next.From > told.To {
			covered.To = max(told.To, min(covered.To, next.From-threshold.PromptRead))
		}
	}
	w := t.newWriter(n.Cluster, covered)
	if w == nil {
		return nil
	}
	w.citeLines()
	w.citeHigherTerms(n)
	w.citeClients(n, points)
	remarks := t.remarksOn(n, points)
	w.citeRemarks(remarks)
	w.addEvents()
	s := &search{writer: w, incident: n, points: points, remarks: remarks, from: w.time(told.From), to: w.time(told.To)}
	w.Stops = s.stops()
	w.quote(moreLines)
	return w.Chronicle
}

// quote reads the lines of the stops' events again, and those of up to more others, which it spreads evenly. It drops the
// remaining events, unless they fill a memory.
func (w *writer) quote(more int) {
	needed, spare := make([]bool, len(w.Events)), len(w.Events)
	for _, stop := range w.Stops {
		for _, i := range stop.Events {
			needed[i] = true
		}
	}
	var kept []chronicle.Event
	places := make([]int, len(w.Events))
	for i, e := range w.Events {
		isQuoted := needed[i] || (i+1)*more/spare > i*more/spare
		if isQuoted {
			e.Line = w.cited[i].read(w.Lines)
		}
		if isQuoted || fillsMemory(e.Kind) {
			places[i], kept = len(kept), append(kept, e)
		}
	}
	for _, stop := range w.Stops {
		for k, i := range stop.Events {
			stop.Events[k] = places[i]
		}
	}
	w.Events = kept
}

// addEvents puts the cited lines in order. A line that was cited twice keeps the event that says more.
func (w *writer) addEvents() {
	saysLittle := func(c cited) int { return numeric.Bit(c.Kind == chronicle.Remark) + numeric.Bit(c.isBare()) }
	slices.SortStableFunc(w.cited, func(a, b cited) int { return saysLittle(a) - saysLittle(b) })
	seen := map[logfile.Ref]bool{}
	w.cited = slices.DeleteFunc(w.cited, func(c cited) bool {
		isRepeated := seen[c.ref] && c.ref.Log >= 0
		seen[c.ref] = true
		return isRepeated || c.At < 0 || c.At > w.End
	})
	slices.SortStableFunc(w.cited, func(a, b cited) int { return cmp.Compare(a.At, b.At) })
	for _, c := range w.cited {
		w.Events = append(w.Events, c.Event)
	}
}
