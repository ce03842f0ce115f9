package session

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"tabletop/engine/trace"
	"tabletop/render/postmortem"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// What an engineer changes in the stops of their incident, and the file that they take to the post-mortem.

// How many characters a user's own words may have. A caption must fit below the picture.
const (
	longestCaption = 240
	longestRemark  = 2000
)

// lessonKey names the stops of one incident, also after its logs were read again.
type lessonKey struct {
	hash              string
	cluster, incident int
}

// withLesson returns the run with other stops.
func (r *importedRun) withLesson(l *trace.Lesson) *importedRun {
	edited, run, t := *r, *r.Run, *r.Trace
	t.Header.Lesson = l
	run.Trace, run.Stops = &t, scenes.CarriedStops(&t)
	edited.Run, edited.grounds = &run, slide.OfLesson("", &t).Grounds
	return &edited
}

// editable reports whether the run's stops are those of an incident.
func (r *importedRun) editable() bool { return r.original != nil && r.original.Stops[0].Turn != nil }

// edited returns the run that is shown and a copy of its stops, if it has the stop that an intent names.
func (s *Session) edited(x protocol.Intent) (*importedRun, trace.Lesson, error) {
	r, ok := s.run.(*importedRun)
	if !ok || !r.editable() {
		return nil, trace.Lesson{}, fmt.Errorf("%s: an incident must be watched", x.Type)
	}
	lesson := *r.Trace.Header.Lesson
	if x.Step == nil || *x.Step < 1 || *x.Step > len(lesson.Stops) {
		return nil, lesson, fmt.Errorf("%s: a step from 1 to %d is expected", x.Type, len(lesson.Stops))
	}
	lesson.Stops = slices.Clone(lesson.Stops)
	return r, lesson, nil
}

// editStop gives a stop the caption Text and the note Value. Without a text it has its own caption again.
func (s *Session) editStop(x protocol.Intent) error {
	r, lesson, err := s.edited(x)
	if err != nil {
		return err
	}
	caption, remark := strings.Join(strings.Fields(x.Text), " "), strings.TrimSpace(text(x.Value))
	if utf8.RuneCountInString(caption) > longestCaption || utf8.RuneCountInString(remark) > longestRemark {
		return fmt.Errorf("%s: a sentence has at most %d characters, and a note %d", x.Type, longestCaption, longestRemark)
	}
	stop := &lesson.Stops[*x.Step-1]
	own := slices.IndexFunc(r.original.Stops, func(o trace.Stop) bool { return o.Event == stop.Event })
	if *stop = r.original.Stops[own]; caption != "" && caption != stop.Caption {
		stop.Caption, stop.Reworded = caption, true
	}
	stop.Remark = remark
	s.showEdited(r, &lesson, *x.Step)
	return nil
}

// dropStop leaves a stop out, and goes to the next one.
func (s *Session) dropStop(x protocol.Intent) error {
	r, lesson, err := s.edited(x)
	if err != nil {
		return err
	}
	if len(lesson.Stops) == 1 {
		return errors.New("the only stop cannot be dropped")
	}
	lesson.Stops = slices.Delete(lesson.Stops, *x.Step-1, *x.Step)
	s.showEdited(r, &lesson, min(*x.Step, len(lesson.Stops)))
	return nil
}

// restoreStops brings back the stops that were dropped, and stays at the stop Step. The others keep their words.
func (s *Session) restoreStops(x protocol.Intent) error {
	r, lesson, err := s.edited(x)
	if err != nil {
		return err
	}
	kept, shown := lesson.Stops, 0
	lesson.Stops = slices.Clone(r.original.Stops)
	for n, stop := range kept {
		i := slices.IndexFunc(lesson.Stops, func(o trace.Stop) bool { return o.Event == stop.Event })
		if lesson.Stops[i] = stop; n+1 == *x.Step {
			shown = i + 1
		}
	}
	s.showEdited(r, &lesson, shown)
	return nil
}

func (s *Session) showEdited(r *importedRun, lesson *trace.Lesson, stop int) {
	edits := map[lessonKey]*trace.Lesson{}
	maps.Copy(edits, s.Library.edits)
	edits[r.key] = lesson
	s.Library.edits = edits
	s.showImported(r)
	s.player.SeekEvent(lesson.Stops[stop-1].Event)
}

// WritePostMortem writes the stops that are shown as a page for those who do not have Tabletop.
func (s *Session) WritePostMortem(w io.Writer) error {
	r, ok := s.run.(*importedRun)
	if !ok || !r.editable() {
		return errors.New("an incident must be watched to be saved")
	}
	return postmortem.Write(w, r.file, r.Trace)
}
