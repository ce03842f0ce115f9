package replay

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// Quotes returns the lines that some events of a cluster's own part of the trace rest on. A pause, a resume or a crash
// that is inferred has the lines on both sides of its silence.
func (m *Import) Quotes(cluster int, events []trace.EventID) [][]trace.LogLine {
	all := make([][]trace.LogLine, len(events))
	if m.made == nil {
		return all
	}
	_, was := m.Trace.OfCluster(cluster)
	q := m.newQuoter()
	for i, e := range events {
		if e >= 0 && int(e) < len(was) {
			all[i] = q.ofEvent(was[e], cluster)
		}
	}
	return all
}

func (q *quoter) ofEvent(id trace.EventID, cluster int) (lines []trace.LogLine) {
	e := &q.Trace.Events[id]
	ref := q.refs[id]
	inCluster := func(other *trace.Event) bool { return other.Node != 0 && q.Trace.Node(other.Node).Cluster == cluster }
	switch {
	case e.Prov == trace.Inferred && (e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.Resume):
		moment := q.made.origin.Add(q.Origin - logfile.Shown(int64(q.made.origin)) + int64(middleOfPause(q.Trace, id)))
		if lines = q.aroundSilence(roster.NodeIndex(e.Node)-1, moment); len(lines) == 2 {
			return lines
		}
		ref = q.nearestLine(id, 1, inCluster) // what another node wrote then
	case e.Prov == trace.Inferred && e.Kind == trace.Receive && e.Cause != trace.NoEvent: // only its sender has logged it
		return q.ofEvent(e.Cause, cluster)
	case ref.Log < 0:
		ref = q.nearestLine(id, -1, inCluster)
	case q.isTally(ref): // only the node's next line says what came of it
		ref = q.nearestLine(id, 1, func(other *trace.Event) bool { return other.Node == e.Node })
	}
	return q.adding(lines, cluster, ref)
}

func (q *quoter) isTally(ref logfile.Ref) bool {
	st := q.logs[ref.Log].StatementAt(int(ref.Line))
	return st != nil && st.Kind == text.Tally
}

// nearestLine returns the next other line after an event (by 1) or before it (by -1) that has an event which is wanted.
func (q *quoter) nearestLine(id, by trace.EventID, wanted func(*trace.Event) bool) logfile.Ref {
	for other := id + by; other >= 0 && int(other) < len(q.refs); other += by {
		if ref := q.refs[other]; ref.Log >= 0 && ref != q.refs[id] && wanted(&q.Trace.Events[other]) {
			return ref
		}
	}
	return q.refs[id]
}

// middleOfPause returns the middle of the pause that an event begins or ends, as its ends are estimates. For any other
// event it returns the event's time.
func middleOfPause(t *trace.Trace, id trace.EventID) trace.Time {
	e := &t.Events[id]
	step, wanted := trace.EventID(1), trace.Resume
	switch e.Kind {
	case trace.Resume:
		step, wanted = -1, trace.Pause
	case trace.Crash:
		return e.At
	}
	for other := id + step; other >= 0 && int(other) < len(t.Events); other += step {
		if o := &t.Events[other]; o.Node == e.Node && o.Kind == wanted {
			return (e.At + o.At) / 2
		}
	}
	return e.At
}
