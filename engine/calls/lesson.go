package calls

import (
	"cmp"
	"fmt"
	"slices"

	"tabletop/engine/calls/internal/rules"
	"tabletop/engine/check"
	"tabletop/engine/trace"
)

const inferredNote = "Roles, terms and logs are inferred from the calls."

// proofLesson has a stop for each call that proves a finding.
func (w teller) proofLesson(f Finding, v *rules.Violation) *trace.Lesson {
	withLogs := v.Entry.Index > 0
	l := &trace.Lesson{Title: check.Title(f.Kind), Stops: w.stopsOf(f, withLogs)}
	for _, s := range v.Proof() {
		i := slices.IndexFunc(l.Stops, func(stop trace.Stop) bool { return stop.Event == w.Sends[s.Call][s.Phase()] })
		if withLogs {
			l.Stops[i].Index = uint64(cmp.Or(s.Entry.Index, v.Entry.Index))
		}
	}
	return l
}

// stopsOf returns a stop for each step of a finding. The last one says what they come to.
func (w teller) stopsOf(f Finding, withLogs bool) (stops []trace.Stop) {
	for i, s := range f.Proof {
		stop := trace.Stop{Event: s.Event, Caption: s.Text, Note: f.Rule, Log: withLogs, Scene: f.Scene}
		if i == len(f.Proof)-1 {
			stop.Caption, stop.Note = f.Text+".", s.Text+" "+f.Rule
		}
		stop.Note += fmt.Sprintf(" Line %d of the file.", s.Line)
		if i == 0 {
			stop.Note += " " + inferredNote
		}
		if n := len(stops); n > 0 && stops[n-1].Event == s.Event { // one call shows both
			stops = stops[:n-1]
		}
		stops = append(stops, stop)
	}
	return stops
}

// soundLesson is the lesson of calls that break no rule: the gravest stall, else the first elections and the end.
func (w teller) soundLesson(r *Result) *trace.Lesson {
	const mostElections = 6
	events := w.Trace.Events
	if len(r.Stalls) > 0 {
		return &trace.Lesson{Title: "A stall, and no broken rule", Stops: w.stopsOf(r.Stalls[0], r.Stalls[0].Scene == "raft-replication")}
	}
	if r.Calls == 0 {
		return nil
	}
	l := &trace.Lesson{Title: "No broken rule found"}
	last := trace.EventID(len(events) - 1)
	for events[last].Kind != trace.Receive && !events[last].Kind.IsSend() && last > 0 { // a test ends by stopping its servers
		last--
	}
	for id, e := range events[:last] {
		if e.Kind == trace.Elected && len(l.Stops) < mostElections {
			l.Stops = append(l.Stops, trace.Stop{Event: trace.EventID(id), Log: true, Note: inferredNote,
				Caption: fmt.Sprintf("%s leads term %d.", w.Trace.Node(e.Node).Name, e.Term)})
		}
	}
	l.Stops = append(l.Stops, trace.Stop{Event: last, Log: true, Caption: r.Verdict(), Note: "Calls do not show what a server applies or keeps on disk."})
	return l
}
