// Package story tells an incident in five to eight stops: the healthy cluster, each fault, the harm, and the recovery or
// what is still wrong. They are the incident's only stops, for the page, the exports and the JSON's steps.
//
// It cuts the story's time (span.go) out of the cluster's chronicle (window.go), and adds log lines to that window
// (events.go, memory.go, clients.go). It then looks for the moments worth a stop (faults.go, harm.go, recovery.go,
// remarks.go), and chooses among them (choose.go). So a caption says only what the picture shows at its time. Each caption
// is a claim, which is checked and worded as those of the brief are.
package story

import (
	"cmp"
	"slices"
	"sort"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/account/incidents"
	"tabletop/replay/internal/account/loglines"
	"tabletop/replay/internal/account/states"
	"tabletop/replay/internal/account/words"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/infer/cause"
	"tabletop/replay/internal/infer/claim"
	"tabletop/replay/internal/infer/verify"
	"tabletop/replay/internal/numeric"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/timeline"
)

// Teller tells the stories of one import.
type Teller struct {
	incidents.Input
	Incidents  []*incidents.Incident  // Incidents has those of all clusters, in order of time.
	Chronicles []*chronicle.Chronicle // Chronicles has one for each cluster that has logs.
	Trace      *trace.Trace
	Refs       []logfile.Ref // Refs has the log line of each event of the trace.
	Origin     corrected.Time
	Checker    *verify.Checker
	Words      *words.Writer
	Lines      *loglines.Reader // Lines is nil if the input was a trace, which has no lines to quote.

	// The following are computed on demand, because each story needs them and a report can have thousands.
	reach []corrected.Time // reach has the last time of each incident, or of an earlier one that lasts longer.
	wrong map[trace.EventID]bool
}

// Story is an incident, stop by stop.
type Story struct {
	Stops []Stop

	window *writer
}

// Stop is a moment at which a story pauses.
type Stop struct {
	At    corrected.Time
	Phase trace.Phase
	// Note explains the caption. Watch says where to look during the step to the stop.
	Caption, Note, Watch string
	Nodes                claim.Nodes // Nodes are those that the stop is about.
	// Lines are the evidence. The first Shown of them were written at the time of the stop, and are worth quoting.
	Lines     []logfile.Ref
	Shown     int
	OfClients bool // OfClients is true if the stop is about a client's request.
}

// Of tells the story of an incident.
func (t *Teller) Of(n *incidents.Incident) *Story {
	told := t.spanOf(n)
	w := t.newWriter(n.Cluster, t.withMargins(n.Cluster, told))
	for _, f := range n.Blamed {
		for _, ref := range w.refsOf(f.Had()) {
			w.Node(ref).Blamed = true
		}
	}
	w.citeLines()
	w.citeClients(n)
	s := &search{writer: w, incident: n, from: w.time(told.From), to: w.time(told.To)}
	s.remarks = s.findRemarks()
	w.citeRemarks(s.remarks)
	w.addEvents()
	story := &Story{window: w}
	for _, stop := range s.stops() {
		w.Stops, story.Stops = append(w.Stops, stop.Stop), append(story.Stops, w.told(stop))
	}
	return story
}

func (w *writer) told(stop stop) Stop {
	told := Stop{
		At: w.corrected(stop.At), Phase: stop.Phase, Caption: stop.caption, Note: stop.note, Watch: stop.watch,
		Nodes: w.nodesOf(stop.Nodes...),
	}
	for _, i := range slices.Backward(stop.Events) {
		line := w.cited[i]
		if told.OfClients = told.OfClients || line.Kind.IsOfClient(); line.ref.Log >= 0 {
			told.Lines = append(told.Lines, line.ref)
		}
		if len(w.members) == 0 && line.client != nil { // Without a picture, the client is all that there is to point at.
			told.Nodes = claim.Nodes{*line.client}
		}
	}
	told.Shown, told.Lines = len(told.Lines), append(told.Lines, stop.lines...)
	isSlow := func(n chronicle.NodeRef) bool { return w.Moment(stop.At).State(n).Condition == chronicle.SlowDisk }
	if told.Shown == 0 && stop.Phase == trace.PhaseFault && slices.ContainsFunc(stop.Nodes, isSlow) {
		told.Shown = len(told.Lines) // A slow sync is logged only when it is over.
	}
	return told
}

// Picture returns the chronicle from which the stops are drawn, with their lines and up to moreLines others. It has no
// nodes if only a client history is known. Call it only once.
func (s *Story) Picture(moreLines int) *chronicle.Chronicle {
	s.window.quote(moreLines)
	return s.window.Chronicle
}

func (t *Teller) statesOf(cluster int) *states.Cluster {
	if cluster >= len(t.States) {
		return &states.Cluster{}
	}
	return &t.States[cluster]
}

func (t *Teller) chronicleOf(cluster int) *chronicle.Chronicle {
	if i := slices.IndexFunc(t.Chronicles, func(c *chronicle.Chronicle) bool { return c.Cluster == cluster }); i >= 0 {
		return t.Chronicles[i]
	}
	return nil
}

// incidentsDuring returns the incidents of a cluster that overlap some time, or have left a fault that does.
func (t *Teller) incidentsDuring(cluster int, during corrected.Span) (all []*incidents.Incident) {
	lastOf := func(n *incidents.Incident) corrected.Time {
		if slices.ContainsFunc(n.Faults, isOpen) {
			return timeline.Forever
		}
		return n.To
	}
	for i := len(t.reach); i < len(t.Incidents); i++ {
		if t.reach = append(t.reach, lastOf(t.Incidents[i])); i > 0 {
			t.reach[i] = max(t.reach[i], t.reach[i-1])
		}
	}
	first, _ := slices.BinarySearch(t.reach, during.From)
	for _, n := range t.Incidents[first:] {
		if n.From > during.To {
			break
		}
		if n.Cluster == cluster && (n.To >= during.From || lastOf(n) >= during.From) {
			all = append(all, n)
		}
	}
	return all
}

// nextIncident returns when the first incident of a cluster after some time begins, or timeline.Forever.
func (t *Teller) nextIncident(cluster int, after corrected.Time) corrected.Time {
	for _, n := range t.Incidents[sort.Search(len(t.Incidents), func(i int) bool { return t.Incidents[i].From > after }):] {
		if n.Cluster == cluster {
			return n.From
		}
	}
	return timeline.Forever
}

func isOpen(f *cause.Fault) bool { return f.Span().Open }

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
		if isQuoted && w.Lines != nil {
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
	sorting.SortStableFunc(w.cited, func(a, b cited) int { return saysLittle(a) - saysLittle(b) })
	seen := map[logfile.Ref]bool{}
	w.cited = slices.DeleteFunc(w.cited, func(c cited) bool {
		isRepeated := seen[c.ref] && c.ref.Log >= 0
		seen[c.ref] = true
		return isRepeated || c.At < 0 || c.At > w.End
	})
	sorting.SortStableFunc(w.cited, func(a, b cited) int { return cmp.Compare(a.At, b.At) })
	for _, c := range w.cited {
		w.Events = append(w.Events, c.Event)
	}
}
