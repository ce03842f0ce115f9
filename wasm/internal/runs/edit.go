package runs

import (
	"tabletop/engine/trace"
	"tabletop/render/slide"
	"tabletop/scenes"
)

// These are the most characters that a user may write for a stop. A caption must fit below the picture.
const (
	LongestCaption = 240
	LongestRemark  = 2000
)

// LessonKey identifies the stops of one incident, even after its logs have been imported again.
type LessonKey struct {
	hash              string
	cluster, incident int
}

// WithLesson returns the run with other stops.
func (r *Imported) WithLesson(l *trace.Lesson) *Imported {
	edited, run, t := *r, *r.Run, *r.Trace
	t.Header.Lesson = l
	run.Trace, run.Stops = &t, scenes.CarriedStops(&t)
	edited.Run, edited.Grounds = &run, slide.OfLesson("", &t).Grounds
	return &edited
}

// Editable reports whether the user may edit the run's stops. Only stops that were made from an incident's turning
// points can be edited.
func (r *Imported) Editable() bool { return r.Original != nil && r.Original.Stops[0].Turn != nil }
