package session

import (
	"errors"
	"fmt"

	"tabletop/engine/trace"
	"tabletop/replay/report"
	"tabletop/scenes"
	"tabletop/wasm/internal/runs"
)

// Watch plays an incident of the open logs as a lesson. The number is the incident's in the report, from 1. With 0, it
// instead shows how Kudu copied tablets between servers.
func (s *Session) Watch(incident int) error {
	logs, err := s.wholeLogs()
	if err != nil {
		return err
	}
	r, found := logs.Incident(incident)
	if !found {
		return fmt.Errorf("watch: this cluster has no incident %d", incident)
	}
	s.showImported(r)
	return nil
}

// StopWatching shows the whole logs again, at the same instant.
func (s *Session) StopWatching() error {
	logs, err := s.wholeLogs()
	if err != nil {
		return err
	}
	at := s.player.At()
	s.start(logs, scenes.Options{})
	s.player.SeekTime(at)
	return nil
}

func (s *Session) wholeLogs() (*runs.Imported, error) {
	shown, ok := s.run.(*runs.Imported)
	if !ok || !shown.HasReport() {
		return nil, errors.New("watch: logs must be open")
	}
	if shown.Whole().CarriesStops() {
		return nil, errors.New("watch: this trace has stops of its own")
	}
	return shown.Whole(), nil
}

// Account returns the account of an incident in the shown logs, or of a cluster without incidents if none has the
// number. It returns nil if no logs are shown.
func (s *Session) Account(number int) *report.Account {
	r, ok := s.run.(*runs.Imported)
	if !ok || !r.HasReport() {
		return nil
	}
	return new(r.Account(number))
}

// HasIncident reports whether the incident with the given number in the report, from 1, belongs to the cluster that is
// shown.
func (s *Session) HasIncident(number int) bool {
	r, ok := s.run.(*runs.Imported)
	return ok && r.HasIncident(number)
}

// TraceToSave returns the trace that is shown. While an incident is watched, it returns the trace of the whole logs.
func (s *Session) TraceToSave() *trace.Trace {
	if r, ok := s.run.(*runs.Imported); ok {
		return r.Whole().Trace
	}
	return s.Trace()
}
