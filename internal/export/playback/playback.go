// Package playback turns one incident into a lesson that can be played step by step. It copies the cluster's trace and
// inserts a note at each stop, which is a moment where playback pauses and shows a caption. It also inserts what only
// the report knows: link faults, slow disks, and the times at which clients gave up.
//
//	source := playback.Source{Trace: imported.Trace, Incidents: imported.Report.Incidents, GaveUp: imported.GaveUp()}
//	played := source.Story(0)
//	played.Trace.Header.Lesson.Stops // Each stop has a caption and log lines.
package playback

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/chronicle"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/report"
)

// Source holds the imported data from which one cluster's playbacks are built.
type Source struct {
	Trace     *trace.Trace // Trace holds only this cluster's events.
	Cluster   int
	Incidents []report.Incident        // Incidents holds the incidents of all clusters.
	GaveUp    map[uint64]report.GaveUp // GaveUp is keyed by the Index of an operation's Invoke event.
	Wrong     []trace.EventID          // Wrong lists the events in which a client got a wrong answer.
	// Report is the report that Incidents came from, and may be nil. If it is set, a playback includes the incident's
	// account, and omits the common folder from file paths.
	Report *report.Report
}

// Playback is a trace whose header contains the lesson that steps through it.
type Playback struct {
	Trace *trace.Trace
	// Places maps each event id in the source trace to its id in Trace.
	Places []trace.EventID
}

// Story returns the playback of s.Incidents[index], which must belong to the source's cluster. It pauses at the stops of the
// incident's story.
func (s Source) Story(index int) Playback {
	n := &s.Incidents[index]
	pictures := chronicle.Decode(n.Picture)
	if len(pictures) > 0 {
		s.Trace = s.Trace.Renamed(namesIn(pictures[0], s.Trace))
	}
	p := s.play(stopsOf(n))
	lesson := p.Trace.Header.Lesson
	began := s.Trace.Header.Origin.At + int64(s.timeOf(n.From))
	lesson.Title, lesson.Summary = "Incident at "+trace.TimeOfDay(began)[:len("15:04:05")], cmp.Or(n.Overview, n.Headline)
	lesson.Stops[len(lesson.Stops)-1].Scene = n.Scene
	for i := range lesson.Stops {
		lesson.Stops[i].Name = fmt.Sprint(chronicle.StopPrefix, i+1)
	}
	if s.Report != nil {
		lesson.Account = s.Report.Account(index).Stored()
		shortenPaths(lesson, pictures, s.Report.CommonFolder())
	}
	p.Trace.Header.Chronicles = chronicle.Encode(pictures...)
	return p
}

// namesIn returns what a story calls each node of a trace. The trace itself may name them only by letters.
func namesIn(picture *chronicle.Chronicle, t *trace.Trace) (names []string) {
	for _, n := range t.Nodes() {
		if i := slices.IndexFunc(picture.Nodes, func(told chronicle.Node) bool { return told.ID == n.ID }); i >= 0 {
			n.Name = picture.Nodes[i].Name
		}
		names = append(names, n.Name)
	}
	return names
}

// stopsOf returns the stops of an incident. A minor one among very many has them only as steps, without a picture.
func stopsOf(n *report.Incident) []report.Stop {
	stops := n.Stops
	for i := len(stops); len(n.Stops) == 0 && i < len(n.Steps); i++ {
		stops = append(stops, n.Steps[i].AsStop())
		if slices.ContainsFunc(n.Losses, func(l report.Loss) bool { return l.Kind.IsOfTablets() }) {
			stops[i].Diagram = string(query.TabletsDiagram)
		}
	}
	return stops
}

// shortenPaths strips a folder from the lesson's file paths. The folder means nothing to the readers of a post-mortem,
// and may reveal its author's user name.
func shortenPaths(lesson *trace.Lesson, pictures []*chronicle.Chronicle, folder string) {
	for _, c := range pictures {
		for _, e := range c.Events {
			if e.Line != nil {
				e.Line.File = strings.TrimPrefix(e.Line.File, folder)
			}
		}
	}
	for i := range lesson.Stops {
		turn := *lesson.Stops[i].Turn
		turn.Lines = slices.Clone(turn.Lines)
		for k := range turn.Lines {
			turn.Lines[k].File = strings.TrimPrefix(turn.Lines[k].File, folder)
		}
		lesson.Stops[i].Turn = &turn
	}
}

// These constants order the events that are inserted at the same position of the trace. A playback stop comes last, so
// that the faults and answers of that moment are already drawn when playback pauses.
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

func (s Source) insertionOf(stop *report.Stop) insertion {
	note := trace.Event{At: s.timeOf(stop.At), Kind: trace.Note, Cause: trace.NoEvent, Prov: trace.Inferred}
	after := max(s.Trace.At(note.At-1), s.Trace.At(note.At)-trace.EventID(max(0, stop.Ahead)))
	return insertion{Insertion: trace.Insertion{After: after, Event: note, Text: stopText}, order: stopsLast, stop: stop}
}

func (s Source) play(stops []report.Stop) Playback {
	all := slices.Concat(s.faultCommands(), s.lastAnswers())
	for i := range stops {
		all = append(all, s.insertionOf(&stops[i]))
	}
	sorting.SortStableFunc(all, func(a, b insertion) int {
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
	if slices.ContainsFunc(all, isOfDisk) { // The picture draws disks only if the trace's header asks for them.
		traits := *vocab.TraitsOf(t)
		traits.Disks = true
		t.Header.Traits = &traits
	}
	return Playback{Trace: t, Places: places}
}

// stopText is the text of the Note event that marks a playback stop in the trace.
const stopText = "a turning point of the incident"

// timeOf converts a report's timestamp to the trace's time. A timestamp before the start of the trace becomes 0.
func (s Source) timeOf(stamp string) trace.Time {
	// The error is ignored, because the import has already written or validated every timestamp in a report.
	at, _ := time.Parse(time.RFC3339Nano, stamp)
	return trace.Time(max(0, at.UnixMicro()-s.Trace.Header.Origin.At))
}
