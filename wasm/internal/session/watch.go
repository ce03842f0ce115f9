package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/replay/playback"
	"tabletop/replay/report"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// watch plays an incident of the logs that are shown as a lesson. Step is its number in their report, from 1; 0 plays the
// tablet copies. Without one the logs are shown whole again, and the place stays.
func (s *Session) watch(x protocol.Intent) error {
	shown, ok := s.run.(*importedRun)
	if !ok || shown.capture == nil {
		return errors.New("watch: logs must be open")
	}
	logs := cmp.Or(shown.whole, shown)
	if logs.carries() {
		return errors.New("watch: this trace has stops of its own")
	}
	if x.Step == nil {
		at := s.player.At()
		s.start(logs, scenes.Options{})
		s.player.SeekTime(at)
		return nil
	}
	played, ok := logs.playbackOf(*x.Step)
	if !ok {
		return fmt.Errorf("watch: this cluster has no incident %d", *x.Step)
	}
	r := logs.playing(played)
	r.key = lessonKey{hash: logs.Hash, cluster: logs.logs.cluster, incident: *x.Step}
	s.showImported(r)
	return nil
}

func (r *importedRun) playbackOf(number int) (playback.Playback, bool) {
	c, cluster := r.capture, r.logs.cluster
	source := playback.Source{Trace: r.Trace, Cluster: cluster, Incidents: c.Incidents, GaveUp: c.GaveUp, Wrong: c.Illegal[cluster]}
	source.Report = c.ForAccounts()
	switch {
	case number == 0:
		return source.Copies(c.Quotes[cluster])
	case !r.hasIncident(number):
		return playback.Playback{}, false
	}
	return source.Incident(number - 1), true
}

// playing returns the run of a playback of these logs. Its findings and its verdict stay theirs.
func (r *importedRun) playing(played playback.Playback) *importedRun {
	watched, run := *r, *r.Run
	run.Trace = played.Trace
	watched.Run, watched.whole = &run, r
	watched.illegal, watched.logs.gaveUp = query.WrongAnswers(played.Trace.Header.Lesson), nil
	watched.findingEvents = nil
	for _, e := range r.findingEvents {
		if e >= 0 {
			watched.findingEvents = append(watched.findingEvents, played.Places[e])
		}
	}
	watched.original = played.Trace.Header.Lesson
	return watched.withLesson(watched.original)
}

// Account returns that of an incident of the logs that are shown, by its number. For any other number it is that of the
// cluster without one. It is nil if no logs are shown.
func (s *Session) Account(number int) *report.Account {
	r, ok := s.run.(*importedRun)
	switch {
	case !ok || r.capture == nil:
		return nil
	case r.hasIncident(number):
		return new(r.capture.ForAccounts().Account(number - 1))
	}
	return new(r.capture.ForAccounts().QuietAccount(r.logs.cluster))
}

// HasIncident reports whether the cluster that is shown has the incident of a number in its report, from 1.
func (s *Session) HasIncident(number int) bool {
	r, ok := s.run.(*importedRun)
	return ok && r.hasIncident(number)
}

func (r *importedRun) hasIncident(number int) bool {
	if r.capture == nil || number < 1 || number > len(r.capture.Incidents) {
		return false
	}
	return r.capture.Incidents[number-1].Cluster == r.logs.cluster
}

// mainIncident returns the number of the cluster's main incident, else that of its first, 0 for none.
func (r *importedRun) mainIncident() int {
	if r.capture == nil {
		return 0
	}
	own := func(n report.Incident) bool { return n.Cluster == r.logs.cluster }
	main := func(n report.Incident) bool { return own(n) && n.Main }
	return cmp.Or(1+slices.IndexFunc(r.capture.Incidents, main), 1+slices.IndexFunc(r.capture.Incidents, own))
}

// TraceToSave returns the trace that is shown. Of an incident that is watched it is that of its logs.
func (s *Session) TraceToSave() *trace.Trace {
	if r, ok := s.run.(*importedRun); ok && r.whole != nil {
		return r.whole.Trace
	}
	return s.Trace()
}
