// Package redact reduces the trace of an incident to what some of its stops show, for a file that is handed out.
//
// It works from an allow-list. It draws the picture of each stop that is kept, and collects the words of those pictures
// and of the stops' sentences and lines. It then copies the trace, and replaces every other word by a placeholder, unless
// that word is part of the trace format. A word gets the same placeholder everywhere, so the events still fit together
// and the pictures stay the same.
package redact

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/replay/report"
)

// Shown says which parts of a lesson a file shows.
type Shown struct {
	// Stops has the numbers of the stops, counted from 1, and 0 for the summary. Nil stands for all of them.
	Stops []int
	// Account is true if the file shows the incident's account too.
	Account bool
}

func (s Shown) has(stop int) bool { return s.Stops == nil || slices.Contains(s.Stops, stop) }

// leftOut is the caption of a stop that is not shown. Such a stop keeps its place, so that the others keep their numbers.
const leftOut = "This stop is left out."

// Reduce returns a copy of a trace that holds only what is shown of it. The trace's header must have a lesson.
func Reduce(t *trace.Trace, shown Shown) *trace.Trace {
	t = excerpt(t)
	t.Header.Lesson = lessonShown(t.Header.Lesson, shown)
	if c := chronicle.Of(t); c != nil {
		keepOnlyQuoted(c, t.Header.Lesson.Stops)
		t.Header.Chronicles = chronicle.Encode(c)
	}
	if len(t.Events) > mostEvents {
		t = (&words{isAllowed: func(string) bool { return true }}).copyOf(t, aroundStops(t))
	}
	if !isIncident(t) { // Its author has written the events too, in words that only they can judge.
		return t
	}
	w := newWords(t, allowedIn(t, shown).has)
	w.keepOrderOf(tablesIn(t).words) // A picture sorts the tables by name, and keeps room for those that it does not show.
	reduced := w.copyOf(t, nil)
	if !shown.Account {
		reduced.Header.Lesson.Account = nil
	}
	return reduced
}

func isIncident(t *trace.Trace) bool { return t.Header.Lesson.Stops[0].Turn != nil }

func lessonShown(whole *trace.Lesson, shown Shown) *trace.Lesson {
	l := &trace.Lesson{Title: whole.Title, Wrong: whole.Wrong, Excerpt: whole.Excerpt, Dropped: whole.Dropped}
	if shown.has(0) {
		l.Summary = whole.Summary
	}
	for i, stop := range whole.Stops {
		if !shown.has(i + 1) {
			stop = trace.Stop{Event: stop.Event, Caption: leftOut}
			if turn := whole.Stops[i].Turn; turn != nil {
				stop.Turn = &trace.TurningPoint{Phase: turn.Phase, Subjects: []trace.StopSubject{}}
			}
		}
		l.Stops = append(l.Stops, stop)
	}
	if a := report.ReadAccount(whole.Account); a != nil {
		l.Account = accountShown(a, l.Stops).Stored()
	}
	return l
}

// accountShown returns the fields of an account that a post-mortem prints.
func accountShown(a *report.Account, stops []trace.Stop) report.Account {
	shown := report.Account{
		Number: a.Number, Chart: a.Chart, Others: a.Others, More: a.More, NextStep: a.NextStep,
		Missing: a.Missing, KnownAs: a.KnownAs, SeveralDays: a.SeveralDays, Rehearsal: a.Rehearsal,
	}
	for _, p := range a.Parts {
		part := report.Part{Kind: p.Kind, Label: p.Label, Text: p.Text, Error: p.Error}
		// The reference lets the error leave with the stop that quotes it. Its own path may have a user's name in it.
		if line := quoted(stops, p.ErrorRefs); line != nil {
			part.ErrorRefs = []report.Ref{{File: line.File, Line: line.Line}}
		}
		shown.Parts = append(shown.Parts, part)
	}
	return shown
}

// keepOnlyQuoted removes the lines from a chronicle that no stop quotes.
func keepOnlyQuoted(c *chronicle.Chronicle, stops []trace.Stop) {
	for i, e := range c.Events {
		isSame := func(l trace.LogLine) bool { return l.File == e.Line.File && l.Line == e.Line.Line }
		quotes := func(stop trace.Stop) bool { return slices.ContainsFunc(stop.Lines(), isSame) }
		if e.Line != nil && !slices.ContainsFunc(stops, quotes) {
			c.Events[i].Line = nil
		}
	}
}
