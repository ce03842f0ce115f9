package playback

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/report"
)

// This file builds the playback of the copies of healthy tablets, which are no incident.

// CopyEvents returns the three events at which the playback of tablet copies pauses: the last change to a tablet before
// the first copy, the start of that copy, and the last change in the trace. It returns nil if no tablet was copied.
func CopyEvents(t *trace.Trace) []trace.EventID {
	tablets := new(query.TabletReader).Read(t)
	if len(tablets.Copies) == 0 {
		return nil
	}
	began := tablets.Copies[0].Began
	return []trace.EventID{max(0, tablets.LastChange(began-1)), began, tablets.LastChange(trace.EventID(len(t.Events)))}
}

// Copies returns the playback of a cluster's tablet copies, or false if there were none. lines holds the log lines to
// show for each event that CopyEvents returns.
func (s Source) Copies(lines map[trace.EventID][]trace.LogLine) (Playback, bool) {
	t := s.Trace
	events := CopyEvents(t)
	if events == nil {
		return Playback{}, false
	}
	copies, completed := new(query.TabletReader).Read(t).Copies, 0
	for _, c := range copies {
		if c.Completed != trace.NoEvent {
			completed++
		}
	}
	target := t.Node(copies[0].Target)
	captions := []string{
		"The tablets before the first copy.",
		target.Name + " begins to copy a tablet.",
		"In all, the servers have copied " + trace.Counted(completed, "replica") + ".",
	}
	var stops []report.Stop
	for i, phase := range []trace.Phase{trace.PhaseBefore, trace.PhaseRebuilt, trace.PhaseEnd} {
		e := events[i]
		at := t.TimeOf(e)
		stamp := report.Stamp(t.Header.Origin.At + int64(at))
		stop := report.Stop{At: stamp, Ahead: int(t.At(at) - e), Caption: captions[i]}
		stop.Phase, stop.Diagram, stop.Lines = phase, string(query.TabletsDiagram), lines[e]
		stop.Subjects = []trace.StopSubject{{Node: target.ID}}
		stops = append(stops, stop)
	}
	p := s.play(stops)
	p.Trace.Header.Lesson.Title = "Tablet copies"
	return p, true
}
