package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// entry is a scene that can be opened.
type entry struct {
	*scenes.Scene
	file    string // it was opened from, empty for a scene that the page came with
	outline bool   // its script was not read yet
}

// isTrace tells a trace from a scene by its content, as the command line does: a JSON object comes first.
func isTrace(text string) bool {
	return strings.HasPrefix(strings.TrimLeft(text, "\ufeff \t\r\n"), "{")
}

// unnamed is what a script gives without a name.
const unnamed = "a file without a name"

// offer adds the scene files that the server was given; none takes the place of another scene.
func (s *Session) offer(x protocol.Intent) error {
	for _, f := range x.Files {
		sc, err := scenes.Parse(f.Name, []byte(f.Text))
		if err != nil {
			return err
		}
		if slices.ContainsFunc(s.catalogue, func(have entry) bool { return have.ID == sc.ID }) {
			return fmt.Errorf("%s: there is already a scene with the id %s", f.Name, sc.ID)
		}
		s.catalogue = append(slices.Clone(s.catalogue), entry{Scene: sc})
	}
	s.version++
	s.revision++
	return nil
}

// openFiles opens files that a person gave; the last one is shown. A scene with a known id takes its place, so that a
// file can be changed and opened again; the list of scenes says that it is from a file.
func (s *Session) openFiles(x protocol.Intent) error {
	for _, f := range x.Files {
		f.Name = cmp.Or(f.Name, unnamed)
		if isTrace(f.Text) {
			if err := s.openTrace(f); err != nil {
				return err
			}
			continue
		}
		sc, err := scenes.Parse(f.Name, []byte(f.Text))
		if err != nil {
			return err
		}
		rest := slices.DeleteFunc(slices.Clone(s.catalogue), func(have entry) bool { return have.ID == sc.ID })
		s.catalogue = append(rest, entry{Scene: sc, file: f.Name})
		o, err := optionsOf(x)
		if err != nil {
			return err
		}
		if err := s.open(sc, o); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	return s.followLink(x)
}

// openTrace shows a trace that was written earlier. It is finished: nothing in it can be changed.
func (s *Session) openTrace(f protocol.File) error {
	t, err := trace.Read(strings.NewReader(f.Text))
	if err != nil {
		return fmt.Errorf("%s: %w", f.Name, err)
	}
	report, h := check.Check(t), t.Header
	run := &scenes.Run{
		Scene:   &scenes.Scene{ID: h.Scene, Title: f.Name, System: h.System, Source: f.Name},
		Variant: scenes.Variant{ID: h.Variant}, Seed: h.Seed, Settings: h.Settings, Trace: t,
		Findings: report.Findings, Outcome: check.OutcomeOf(t, report.Findings), Linearizable: report.Linearizable, Caveats: report.Caveats, Hash: trace.Hash(t),
	}
	logged := slices.ContainsFunc(t.Events, func(e trace.Event) bool { return e.Prov != trace.Simulated })
	s.captures = nil
	s.show(run.Scene, scenes.Options{Seed: h.Seed}, run, origin{f.Name, logged})
	return nil
}

// traced reports whether a trace from a file is shown, and not a run of a scene.
func (s *Session) traced() bool { return s.file != "" }

// finished refuses what only a run of a scene can do.
func (s *Session) finished() error {
	if s.scene != nil && s.scene.Kind == scenes.Recorded {
		return fmt.Errorf("%s is recorded: it takes no commands", s.scene.ID)
	}
	if s.capture() != nil {
		return errors.New("logs tell what happened: they take no commands")
	}
	if s.traced() {
		return fmt.Errorf("%s is a trace: its variant, seed and settings are fixed, and it takes no commands", s.file)
	}
	return nil
}

// fileOf returns the file that what is shown was opened from, empty if there was none.
func (s *Session) fileOf() string {
	if s.traced() {
		return s.file
	}
	for _, e := range s.catalogue {
		if e.Scene == s.scene {
			return e.file
		}
	}
	return ""
}

func lead(t *trace.Trace) string {
	h := t.Header
	words := fmt.Sprintf("A finished trace of %d events", len(t.Events))
	if h.Scene != "" {
		words += fmt.Sprintf(": scene %s, variant %s, seed %d", h.Scene, h.Variant, h.Seed)
	}
	return words + "."
}
