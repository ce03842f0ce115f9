package runs

import (
	"cmp"
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/internal/export/playback"
	"tabletop/replay/report"
)

// Whole returns the run of the whole logs if this is one of their incidents, and else the run itself.
func (r *Imported) Whole() *Imported { return cmp.Or(r.whole, r) }

// HasReport reports whether the run was made from logs in this page, so that its incidents are known.
func (r *Imported) HasReport() bool { return r.Capture != nil }

// Incident returns a run that plays one incident as a lesson. The number is the incident's in the report, from 1. With
// 0, the run instead shows how Kudu copied tablets between servers. It returns false if there is nothing to play.
func (r *Imported) Incident(number int) (*Imported, bool) {
	played, ok := r.playbackOf(number)
	if !ok {
		return nil, false
	}
	watched := r.playing(played)
	watched.Key = LessonKey{Hash: r.Hash, cluster: r.Logs.Cluster, incident: number}
	return watched, true
}

// Account returns the sentences and the chart that describe the incident with the given number, from 1. If this cluster
// has no such incident, it returns the text for a cluster in which no incident was found.
func (r *Imported) Account(number int) report.Account {
	if r.HasIncident(number) {
		return r.Capture.ForAccounts().Account(number - 1)
	}
	return r.Capture.ForAccounts().QuietAccount(r.Logs.Cluster)
}

func (r *Imported) playbackOf(number int) (playback.Playback, bool) {
	c, cluster := r.Capture, r.Logs.Cluster
	source := playback.Source{
		Trace: r.Trace, Cluster: cluster, Incidents: c.Incidents, GaveUp: c.GaveUp, Wrong: c.Illegal[cluster],
	}
	source.Report = c.ForAccounts()
	switch {
	case number == 0:
		return source.Copies(c.Quotes[cluster])
	case !r.HasIncident(number):
		return playback.Playback{}, false
	}
	return source.Story(number - 1), true
}

// playing returns a copy of the run that shows the trace and the stops of played, such as those of one incident. The
// copy keeps the findings and the verdict of the whole logs.
func (r *Imported) playing(played playback.Playback) *Imported {
	watched, run := *r, *r.Run
	run.Trace = played.Trace
	watched.Run, watched.whole = &run, r
	watched.Illegal, watched.Logs.GaveUp = query.WrongAnswers(played.Trace.Header.Lesson), nil
	watched.FindingEvents = nil
	for _, e := range r.FindingEvents {
		if e >= 0 {
			watched.FindingEvents = append(watched.FindingEvents, played.Places[e])
		}
	}
	watched.Original = played.Trace.Header.Lesson
	return watched.WithLesson(watched.Original)
}

// HasIncident reports whether the incident with a number, from 1, is in this cluster.
func (r *Imported) HasIncident(number int) bool {
	if r.Capture == nil || number < 1 || number > len(r.Capture.Incidents) {
		return false
	}
	return r.Capture.Incidents[number-1].Cluster == r.Logs.Cluster
}

// MainIncident returns the number of the cluster's main incident, or else of its first incident. It returns 0 if there
// is none.
func (r *Imported) MainIncident() int {
	if r.Capture == nil {
		return 0
	}
	own := func(n report.Incident) bool { return n.Cluster == r.Logs.Cluster }
	main := func(n report.Incident) bool { return own(n) && n.Main }
	return cmp.Or(1+slices.IndexFunc(r.Capture.Incidents, main), 1+slices.IndexFunc(r.Capture.Incidents, own))
}

// HasChronicle reports whether the Learn layout draws the run from the chronicle of its logs.
func (r *Content) HasChronicle() bool { return len(r.Trace.Header.Chronicles) > 0 }

// HasStory reports whether Step leads through the story of an incident.
func (r *Content) HasStory() bool { return r.HasChronicle() && r.Trace.Header.Lesson != nil }
