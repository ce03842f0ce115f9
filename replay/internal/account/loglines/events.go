package loglines

import (
	"tabletop/engine/trace"
	"tabletop/replay/internal/corrected"
	"tabletop/replay/internal/read/logfile"
	"tabletop/replay/internal/read/roster"
	"tabletop/replay/text"
)

// OfEvent returns the lines that are the evidence for an event. An inferred pause, resume or crash gets the lines
// before and after the node's silence.
func (r *Reader) OfEvent(id trace.EventID, cluster int) (lines []trace.LogLine) {
	e := &r.Trace.Events[id]
	ref := r.Refs[id]
	inCluster := func(other *trace.Event) bool { return other.Node != 0 && r.Trace.Node(other.Node).Cluster == cluster }
	boundsSilence := e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.Resume
	switch {
	case e.Prov == trace.Inferred && boundsSilence:
		moment := corrected.Time(r.Origin + r.YearShift).Add(int64(middleOfPause(r.Trace, id)))
		lines = r.AroundSilence(roster.NodeIndex(e.Node)-1, moment)
		if len(lines) == 2 {
			return lines
		}
		// The node lacks a line before or after its silence, so add the next line that any node of the cluster logged.
		ref = r.nearestLine(id, 1, inCluster)
	case e.Prov == trace.Inferred && e.Kind == trace.Receive && e.Cause != trace.NoEvent:
		// The receiver did not log this message, so show the sender's line.
		return r.OfEvent(e.Cause, cluster)
	case ref.Log < 0:
		ref = r.nearestLine(id, -1, inCluster)
	case r.isTally(ref):
		// A count of votes does not say who won. The node's next line does.
		ref = r.nearestLine(id, 1, func(other *trace.Event) bool { return other.Node == e.Node })
	}
	return r.Append(lines, ref)
}

func (r *Reader) isTally(ref logfile.Ref) bool {
	st := r.logs[ref.Log].StatementAt(int(ref.Line))
	return st != nil && st.Kind == text.Tally
}

// nearestLine walks through the trace from the given event, forwards if step is 1 and backwards if it is -1. It returns
// the log line of the first event that passes the filter and comes from another line. If there is no such event, it
// returns the given event's own line.
func (r *Reader) nearestLine(id, step trace.EventID, wanted func(*trace.Event) bool) logfile.Ref {
	for other := id + step; other >= 0 && int(other) < len(r.Refs); other += step {
		if ref := r.Refs[other]; ref.Log >= 0 && ref != r.Refs[id] && wanted(&r.Trace.Events[other]) {
			return ref
		}
	}
	return r.Refs[id]
}

// middleOfPause returns the middle of the pause that an event begins or ends. The ends of a pause are estimates,
// so the middle is the moment that most surely falls within the silence. For a crash it returns the event's time.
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
