package session

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/runs"
)

// Set runs the scene with another value of a setting.
func (s *Session) Set(key, value string) error {
	o := s.Tree.Options
	o.Settings = slices.DeleteFunc(slices.Clone(o.Settings), func(have trace.Setting) bool { return have.Key == key })
	o.Settings = append(o.Settings, trace.Setting{Key: key, Value: value})
	return s.rerun(o)
}

// SetVariant runs another variant of the scene, or shows another cluster of the logs.
func (s *Session) SetVariant(variant string) error {
	if r, ok := s.Run.(*runs.Imported); ok {
		return s.openCluster(r.OtherCluster(variant))
	}
	if variant == s.compared { // The shown run and the compared run swap places.
		s.compared = s.Data().Variant.ID
	}
	o := s.Tree.Options
	o.Variant = variant
	return s.rerun(o)
}

// rerun runs the open scene with other options and stays at the same stop.
func (s *Session) rerun(o scenes.Options) error {
	if r, ok := s.Run.(*runs.Imported); ok {
		return r.Refusal
	}
	was, stop := *s, s.Player.StopReached()
	if err := s.openScene(s.Tree.Scene, o); err != nil {
		return err
	}
	if r, ok := was.Run.(*runs.Live); ok {
		if sandbox, ok := s.Run.(*runs.Live); ok { // In a sandbox, repeat the user's actions under the new options.
			s.RedoActions(sandbox.Script(), r.From(), r.OwnActions(), r.End)
		} else {
			stop = len(r.Branch.LessonStops())
		}
	}
	s.history = append(slices.Clip(s.history), replaced{tree: was.Tree, by: s.Tree.Current})
	if len(was.Tree.Branches) > len(s.Tree.Branches) && s.Notice == "" {
		s.Notice = "This is a new run. Undo (U) brings back the one before, with your actions and branches."
	}
	s.resume(was.Player, stop)
	return nil
}

// resume puts the new run's player where the previous player, before, was: at the given stop in a lesson, or at the
// same time in a live run.
func (s *Session) resume(before *player.Player, stop int) {
	s.Player.Adopt(before)
	if s.Data().Growing() {
		s.Player.SeekTime(before.At())
	} else {
		s.Player.SeekStop(stop)
	}
}

// Compare shows another variant beside the run. An empty variant ends the comparison.
func (s *Session) Compare(variant string) error {
	isRecording := variant == runs.TheRecording && s.IsRehearsal()
	if variant != "" && !isRecording {
		if _, err := s.Run.Simulation(); err != nil && s.Tree.Scene.IsDrill() {
			return errors.New("beside: a drill has no run beside it before its fault is revealed")
		} else if err != nil {
			return errors.New("beside: this is a recording: only simulated runs can be compared")
		}
		if _, err := s.Tree.Scene.Variant(variant); err != nil {
			return err
		}
		if variant == s.Data().Variant.ID {
			return fmt.Errorf("beside: %s is already shown", variant)
		}
	}
	beside, err := s.runBeside(variant)
	if err != nil {
		return err
	}
	s.compared = variant
	s.show(beside)
	return s.Display.Look(intent.Zoom{})
}

// runBeside computes the run of a variant to show beside the current one. It returns nil for no variant.
func (s *Session) runBeside(variant string) (*runs.Content, error) {
	switch {
	case variant == "":
		return nil, nil
	case s.Data().Growing():
		return nil, errors.New("a live run cannot be compared")
	case variant == runs.TheRecording && s.IsRehearsal():
		return s.rehearsal.Recording, nil
	}
	other, err := s.Tree.RunVariant(variant, s.Trace())
	if err != nil {
		return nil, err
	}
	return &runs.Content{Run: other, Illegal: check.Illegal(other.Trace, other.Findings)}, nil
}
