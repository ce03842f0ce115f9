package story

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/internal/threshold"
)

// This file writes the chronicle of a lesson that is played on logs, and has its own stops.

// Whole returns a chronicle of all of a cluster's logs, with their lines and without stops. The logs must be short. It
// returns nil if no node has a log.
func (t *Teller) Whole(cluster int) *chronicle.Chronicle {
	if t.chronicleOf(cluster) == nil {
		return nil
	}
	covered := t.States[cluster].Extent
	isOwn := func(e trace.Event) bool { return e.Node != 0 && t.Trace.Node(e.Node).Cluster == cluster }
	if first := slices.IndexFunc(t.Trace.Events, isOwn); first >= 0 {
		covered.From = min(covered.From, t.Origin.Add(int64(t.Trace.Events[first].At)))
	}
	w := t.newWriter(cluster, covered)
	w.addPrelude()
	w.alignWithTrace()
	w.citeLines()
	w.citeCalls()
	w.citeAnswers(func(trace.EventID) bool { return true })
	w.addEvents()
	w.quote(len(w.Events))
	return w.Chronicle
}

// addPrelude adds the leaderships and pauses that the trace infers for the time before the first line. An excerpt may begin
// while its leader is already paused.
func (w *writer) addPrelude() {
	cursor := w.Trace.Cursor()
	for id, e := range w.Trace.Events {
		n, at := w.refs[roster.NodeIndex(e.Node)-1], w.timeOf(trace.EventID(id))
		if n == 0 || at >= w.time(w.cluster.Extent.From) {
			continue
		}
		cursor.Seek(trace.EventID(id))
		p := chronicle.Period{From: at, Condition: chronicle.Paused, Inferred: true}
		if g := cursor.Node(e.Node).In(e.Group); e.Kind != trace.Pause {
			if g == nil || !g.Role.Known() || trace.Role(g.Role.V) != trace.Leader {
				continue
			}
			p.Condition, p.Leads, p.Term = chronicle.Runs, true, g.Term.V
		}
		periods := slices.DeleteFunc(w.Node(n).Periods, func(other chronicle.Period) bool { return other.From == at })
		later := slices.IndexFunc(periods, func(other chronicle.Period) bool { return other.From > at })
		if later < 0 {
			later = len(periods)
		}
		w.Node(n).Periods = slices.Insert(periods, later, p)
	}
}

// alignWithTrace moves each pause, resume and crash to the time of its event in the trace, since a lesson stops at those
// events. Both times are estimates. The trace has a crash at the node's last line, and the states where it was first missed.
func (w *writer) alignWithTrace() {
	for id, e := range w.Trace.Events {
		n := w.refs[roster.NodeIndex(e.Node)-1]
		if n == 0 || e.Prov != trace.Inferred {
			continue
		}
		periods, at := w.Node(n).Periods, w.timeOf(trace.EventID(id))
		for k := 1; k < len(periods); k++ {
			was, is := periods[k-1].Condition, periods[k].Condition
			pauses := e.Kind == trace.Pause && is == chronicle.Paused
			resumes := e.Kind == trace.Resume && was == chronicle.Paused
			crashes := e.Kind == trace.Crash && is.HasEnded()
			isNear := at < periods[k].From && periods[k].From-at < threshold.CauseEstimate && was != is
			if isNear && (pauses || resumes || crashes) {
				first := slices.IndexFunc(periods, func(p chronicle.Period) bool { return p.From >= at })
				periods[k].From = at
				w.Node(n).Periods = slices.Delete(periods, first, k)
				break
			}
		}
	}
}
