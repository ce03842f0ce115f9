package runs

import (
	"time"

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
	Hash              string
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

// WallTimeOf returns the time of a stop in microseconds since 1970.
func (r *Imported) WallTimeOf(stop trace.Stop) int64 {
	return r.Trace.Header.Origin.At + int64(r.Trace.TimeOf(stop.Event))
}

// StoriesLike returns the stories of all clusters that may replace one whose stops lie between two times of WallTimeOf.
func (c *Capture) StoriesLike(story LessonKey, from, to int64) (all []*Imported) {
	const margin = 5 * time.Minute // A story begins before its incident, and follows the fault beyond its end.
	for cluster := range c.clusters() {
		logs, err := ImportCluster(c, cluster)
		for number := 0; err == nil && number <= len(c.Incidents); number++ {
			if isOfCopies := number == 0; isOfCopies != (story.incident == 0) {
				continue
			} else if !isOfCopies {
				began, _ := time.Parse(time.RFC3339Nano, c.Incidents[number-1].From)
				ended, _ := time.Parse(time.RFC3339Nano, c.Incidents[number-1].To)
				if ended.Add(margin).UnixMicro() < from || began.Add(-margin).UnixMicro() > to {
					continue
				}
			}
			if r, found := logs.Incident(number); found {
				all = append(all, r)
			}
		}
	}
	return all
}
