package calls

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/replay/internal/calls/rules"
)

const inferredNote = "Roles, terms and logs are inferred from the calls."

// lesson returns a lesson that shows the first broken rule, or else the first stall, or else just the run's outcome. If
// the test failed, the lesson opens with that failure. The argument first is nil if no rule was broken.
func (w explainer) lesson(r *Result, first *rules.Violation) *trace.Lesson {
	var l *trace.Lesson
	onward := "Step to where progress stopped."
	switch {
	case first != nil:
		l, onward = w.proofLesson(r, first), "Step through the calls that break a rule of Raft."
	case len(r.Stalls) > 0:
		l = w.stallLesson(r.Stalls[0])
	case r.Failure() != "":
		note := joined(r.Verdict(), r.Conclusion, r.Advice, strings.Join(r.Remarks, " "))
		return &trace.Lesson{Title: "A failed test",
			Stops: []trace.Stop{{Event: w.Ended, Log: true, Caption: r.Failure(), Note: note}}}
	default:
		return w.soundLesson(r)
	}
	if r.Failure() != "" {
		l.Stops = slices.Insert(l.Stops, 0, trace.Stop{Event: w.Began, Caption: r.Failure(), Note: onward})
	}
	return l
}

func joined(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}

// proofLesson returns a lesson with a stop for each call that proves the first finding. If a stall began before those
// calls, the lesson opens with a stop for the stall.
func (w explainer) proofLesson(r *Result, v *rules.Violation) *trace.Lesson {
	f, withLogs := r.Findings[0], v.Entry.Index > 0
	l := &trace.Lesson{Title: check.Title(f.Kind), Stops: w.stopsOf(f, withLogs)}
	for _, s := range v.Proof() {
		i := slices.IndexFunc(l.Stops, func(stop trace.Stop) bool { return stop.Event == w.Sends[s.Call][s.Phase()] })
		if withLogs {
			l.Stops[i].Index = uint64(cmp.Or(s.Entry.Index, v.Entry.Index))
		}
	}
	if len(r.Stalls) > 0 && r.Stalls[0].Events[0] < l.Stops[0].Event {
		s := r.Stalls[0]
		note := joined("That begins here, and breaks no rule.", s.Reasons())
		stop := trace.Stop{Event: s.Events[0], Caption: s.Sentence(), Note: note, Scene: s.Scene}
		l.Stops = slices.Insert(l.Stops, 0, stop)
	}
	return l
}

func (w explainer) stallLesson(s Finding) *trace.Lesson {
	l := &trace.Lesson{Title: "A stall, and no broken rule", Stops: w.stopsOf(s, s.Scene == "raft-replication")}
	// If no server made a call, the stall has no calls to stop at, so it gets a single stop.
	if len(l.Stops) == 0 {
		l.Stops = []trace.Stop{{Event: s.Events[0], Caption: s.Sentence(),
			Note: joined(s.Rule, s.Reasons()), Scene: s.Scene}}
	}
	return l
}

// Sentence returns the finding's text with a full stop. The first letter is capitalized, unless the text begins with
// the name of a server.
func (f Finding) Sentence() string {
	text := f.Text
	for _, word := range []string{"a ", "no ", "the "} {
		if strings.HasPrefix(text, word) {
			return strings.ToUpper(text[:1]) + text[1:] + "."
		}
	}
	return text + "."
}

// stopsOf returns a stop for each step of a finding. The caption of the last stop states the finding.
func (w explainer) stopsOf(f Finding, withLogs bool) (stops []trace.Stop) {
	steps := f.Steps()
	for i, s := range steps {
		stop := trace.Stop{Event: s.Event, Caption: s.Text, Note: f.Rule, Log: withLogs, Scene: f.Scene}
		if i == len(steps)-1 {
			stop.Caption, stop.Note = f.Sentence(), joined(s.Text, f.Rule, f.Reasons())
		}
		stop.Note += fmt.Sprintf(" Line %d of the file.", s.Line)
		if i == 0 {
			stop.Note += " " + inferredNote
		}
		// Two steps that refer to the same event share one stop.
		if n := len(stops); n > 0 && stops[n-1].Event == s.Event {
			stops = stops[:n-1]
		}
		stops = append(stops, stop)
	}
	return stops
}

// soundLesson returns the lesson for a file without findings or stalls. It stops at the first elections and at the end.
func (w explainer) soundLesson(r *Result) *trace.Lesson {
	const mostElections = 6
	if r.Calls == 0 {
		return nil
	}
	l := &trace.Lesson{Title: "No broken rule found"}
	last := w.lastEvent()
	for id, e := range w.Trace.Events[:last] {
		if e.Kind == trace.Elected && len(l.Stops) < mostElections {
			l.Stops = append(l.Stops, trace.Stop{Event: trace.EventID(id), Log: true, Note: inferredNote,
				Caption: fmt.Sprintf("%s leads term %d.", w.Trace.Node(e.Node).Name, e.Term)})
		}
	}
	advice := cmp.Or(r.Advice, "Calls do not show what a server applies or keeps on disk.")
	note := joined(r.Conclusion, advice, strings.Join(r.Remarks, " "))
	l.Stops = append(l.Stops, trace.Stop{Event: last, Log: true, Caption: r.Verdict(), Note: note})
	return l
}

// lastEvent returns the last event before the test shuts its servers down.
func (w explainer) lastEvent() trace.EventID {
	if w.Ended != trace.NoEvent {
		return w.Ended
	}
	events := w.Trace.Events
	last := trace.EventID(len(events) - 1)
	for len(w.Calls) > 0 && events[last].Kind != trace.Receive && !events[last].Kind.IsSend() && last > 0 {
		last--
	}
	return last
}
