// Package playback makes a trace that plays one incident as a lesson. It is the cluster's own trace with a note for each
// stop, and with what the report knows beyond the events: the faults of links and disks, and when clients gave up.
// Whatever plays a trace's lesson then plays the incident.
//
//	source := playback.Source{Trace: imported.Trace, Incidents: imported.Report.Incidents, GaveUp: imported.GaveUp()}
//	played := source.Incident(0)
//	played.Trace.Header.Lesson.Stops // each with its sentence and its lines
package playback

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/report"
)

// Source is one cluster of an import.
type Source struct {
	Trace     *trace.Trace // its own part of the import's
	Cluster   int
	Incidents []report.Incident        // of all clusters
	GaveUp    map[uint64]report.GaveUp // by the Index of an operation's Invoke
	Wrong     []trace.EventID          // the answers that findings call so
	// Report has the same incidents. With it a playback carries their account, and names files without their common folder.
	Report *report.Report
}

// Playback is a trace that carries its lesson.
type Playback struct {
	Trace *trace.Trace
	// Places says where each event of the source stands in it.
	Places []trace.EventID
}

// Incident returns the playback of an incident of the cluster, by its index among all.
func (s Source) Incident(index int) Playback {
	n := &s.Incidents[index]
	stops := n.Stops
	if len(stops) == 0 {
		stops = stopsOfSteps(n)
	}
	p := s.play(stops)
	lesson := p.Trace.Header.Lesson
	began := s.Trace.Header.Origin.At + int64(s.timeOf(n.From))
	lesson.Title, lesson.Summary = "Incident at "+trace.TimeOfDay(began)[:len("15:04:05")], n.Headline
	lesson.Stops[len(lesson.Stops)-1].Scene = n.Scene
	if s.Report != nil {
		lesson.Account = s.Report.Account(index).Stored()
		shortenPaths(lesson, s.Report.CommonFolder())
	}
	return p
}

// shortenPaths leaves out a folder, which says nothing to those who get a post-mortem, and may name its author.
func shortenPaths(lesson *trace.Lesson, folder string) {
	for i := range lesson.Stops {
		turn := *lesson.Stops[i].Turn
		turn.Lines = slices.Clone(turn.Lines)
		for k := range turn.Lines {
			turn.Lines[k].File = strings.TrimPrefix(turn.Lines[k].File, folder)
		}
		lesson.Stops[i].Turn = &turn
	}
}

// The order of what is inserted at one place. A stop shows what else happens there.
const (
	commandsFirst = iota
	thenAnswers
	stopsLast
)

type insertion struct {
	trace.Insertion
	order int
	stop  *report.Stop
}

func (s Source) play(stops []report.Stop) Playback {
	all := slices.Concat(s.faultCommands(), s.lastAnswers())
	for i := range stops {
		note := trace.Event{At: s.timeOf(stops[i].At), Kind: trace.Note, Cause: trace.NoEvent, Prov: trace.Inferred}
		after := max(s.Trace.At(note.At-1), s.Trace.At(note.At)-trace.EventID(max(0, stops[i].Ahead)))
		all = append(all, insertion{trace.Insertion{After: after, Event: note, Text: stopText}, stopsLast, &stops[i]})
	}
	slices.SortStableFunc(all, func(a, b insertion) int {
		return cmp.Or(cmp.Compare(a.Event.At, b.Event.At), cmp.Compare(a.After, b.After), cmp.Compare(a.order, b.order))
	})
	plain := make([]trace.Insertion, len(all))
	for i := range all {
		plain[i] = all[i].Insertion
	}
	t, places, inserted := s.Trace.Inserted(plain)

	lesson := &trace.Lesson{}
	for i, x := range all {
		if x.stop != nil {
			stop := trace.Stop{Event: inserted[i], Caption: x.stop.Caption, Note: x.stop.Note, Turn: &x.stop.TurningPoint}
			lesson.Stops = append(lesson.Stops, stop)
		}
	}
	for _, e := range s.Wrong {
		lesson.Wrong = append(lesson.Wrong, places[e])
	}
	t.Header.Lesson = lesson
	if slices.ContainsFunc(all, isOfDisk) { // else the picture has no place for disks
		traits := *vocab.TraitsOf(t)
		traits.Disks = true
		t.Header.Traits = &traits
	}
	return Playback{Trace: t, Places: places}
}

// stopText is the text of the note that stands for a stop.
const stopText = "a turning point of the incident"

// timeOf returns a report's time as the trace counts it. The trace has no time before its beginning.
func (s Source) timeOf(stamp string) trace.Time {
	at, _ := time.Parse(time.RFC3339Nano, stamp) // the import has written or checked it
	return trace.Time(max(0, at.UnixMicro()-s.Trace.Header.Origin.At))
}
