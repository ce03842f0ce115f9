package session

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"tabletop/engine/trace"
	"tabletop/internal/export/postmortem"
	"tabletop/internal/export/redact"
	"tabletop/replay/report"
	"tabletop/wasm/internal/runs"
)

// This file lets an engineer edit the stops of an incident, and save them as a post-mortem.

// edited returns the run that is shown, and a copy of its stops for the caller to edit. It fails unless the run is an
// incident that has a stop at the given position. Each error message starts with the word in action.
func (s *Session) edited(action string, position int) (*runs.Imported, trace.Lesson, error) {
	r, ok := s.run.(*runs.Imported)
	if !ok || !r.Editable() {
		return nil, trace.Lesson{}, fmt.Errorf("%s: an incident must be watched", action)
	}
	lesson := *r.Trace.Header.Lesson
	if position < 1 || position > len(lesson.Stops) {
		return nil, lesson, fmt.Errorf("%s: a step from 1 to %d is expected", action, len(r.Path()))
	}
	lesson.Stops = slices.Clone(lesson.Stops)
	return r, lesson, nil
}

// editStop gives a stop a caption and a remark. An empty caption brings back the original one.
func (s *Session) editStop(position int, caption, remark string) error {
	r, lesson, err := s.edited("edit-stop", position)
	if err != nil {
		return err
	}
	caption = strings.Join(strings.Fields(caption), " ")
	remark = strings.TrimSpace(remark)
	if utf8.RuneCountInString(caption) > runs.LongestCaption || utf8.RuneCountInString(remark) > runs.LongestRemark {
		return fmt.Errorf("edit-stop: a sentence has at most %d characters, and a note %d", runs.LongestCaption,
			runs.LongestRemark)
	}
	stop := &lesson.Stops[position-1]
	own := slices.IndexFunc(r.Original.Stops, func(o trace.Stop) bool { return o.Event == stop.Event })
	*stop = r.Original.Stops[own]
	if caption != "" && caption != stop.Caption {
		stop.Caption, stop.Reworded = caption, true
	}
	stop.Remark = remark
	s.showEdited(r, &lesson, position)
	return nil
}

// dropStop leaves a stop out, and goes to the next one.
func (s *Session) dropStop(position int) error {
	r, lesson, err := s.edited("drop-stop", position)
	if err != nil {
		return err
	}
	if len(lesson.Stops) == 1 {
		return errors.New("the only stop cannot be dropped")
	}
	lesson.Stops = slices.Delete(lesson.Stops, position-1, position)
	s.showEdited(r, &lesson, min(position, len(lesson.Stops)))
	return nil
}

// restoreStops brings back the stops that were dropped, and stays at the stop at the given position. Edits to the
// other stops are kept.
func (s *Session) restoreStops(position int) error {
	r, lesson, err := s.edited("restore-stops", position)
	if err != nil {
		return err
	}
	kept, shown := lesson.Stops, 0
	lesson.Stops = slices.Clone(r.Original.Stops)
	for n, stop := range kept {
		i := slices.IndexFunc(lesson.Stops, func(o trace.Stop) bool { return o.Event == stop.Event })
		lesson.Stops[i] = stop
		if n+1 == position {
			shown = i + 1
		}
	}
	s.showEdited(r, &lesson, shown)
	return nil
}

func (s *Session) showEdited(r *runs.Imported, lesson *trace.Lesson, stop int) {
	s.Library.KeepEdits(r, lesson)
	s.showImported(r)
	s.player.SeekEvent(lesson.Stops[stop-1].Event)
}

// WritePostMortem writes the stops that are shown as a web page for readers who do not have Tabletop. The map
// rehearsals holds the simulation results that are known, by incident number. Only a page with a trace can be opened again.
func (s *Session) WritePostMortem(w io.Writer, rehearsals map[int]*report.Rehearsal, withTrace bool) error {
	r, ok := s.run.(*runs.Imported)
	if !ok || !r.Editable() {
		return errors.New("an incident must be watched to be saved")
	}
	write, t := postmortem.WriteWithoutTrace, r.Trace
	if withTrace {
		write = postmortem.Write
	}
	lesson := t.Header.Lesson
	dropped := slices.DeleteFunc(slices.Clone(r.Original.Stops), func(original trace.Stop) bool {
		return slices.ContainsFunc(lesson.Stops, func(stop trace.Stop) bool { return stop.Event == original.Event })
	})
	t = postmortem.WithRehearsal(t, rehearsals[postmortem.IncidentOf(t)])
	return write(w, r.File, redact.AfterDropping(t, dropped))
}
