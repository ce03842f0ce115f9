package session

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/runs"
)

func (s *Session) set(key, value string) error {
	o := s.tree.Options
	o.Settings = slices.DeleteFunc(slices.Clone(o.Settings), func(have trace.Setting) bool { return have.Key == key })
	o.Settings = append(o.Settings, trace.Setting{Key: key, Value: value})
	return s.rerun(o)
}

func (s *Session) setSeed(seed uint64) error {
	o := s.tree.Options
	o.Seed = seed
	return s.rerun(o)
}

// SetVariant runs another variant of the scene, or shows another cluster of the logs.
func (s *Session) SetVariant(variant string) error {
	if r, ok := s.run.(*runs.Imported); ok {
		return s.openCluster(r.OtherCluster(variant))
	}
	if variant == s.compared { // The shown run and the compared run swap places.
		s.compared = s.run.Data().Variant.ID
	}
	o := s.tree.Options
	o.Variant = variant
	return s.rerun(o)
}

// rerun runs the open scene with other options and stays at the same stop.
func (s *Session) rerun(o scenes.Options) error {
	if r, ok := s.run.(*runs.Imported); ok {
		return r.Refusal
	}
	was, stop := *s, s.player.StopReached()
	if err := s.openScene(s.tree.Scene, o); err != nil {
		return err
	}
	if r, ok := was.run.(*runs.Live); ok {
		if sandbox, ok := s.run.(*runs.Live); ok { // In a sandbox, repeat the user's actions under the new options.
			s.redoActions(sandbox.Script(), r.From(), r.OwnActions(), r.End)
		} else {
			stop = len(r.Branch.LessonStops())
		}
	}
	s.keepForUndo(was.Bookmark())
	if len(was.tree.Branches) > len(s.tree.Branches) && s.notice == "" {
		s.notice = "This is a new run. Undo (U) brings back the one before, with your actions and branches."
	}
	s.resume(was.player, stop)
	return nil
}

// resume puts the new run's player where the previous player, before, was: at the given stop in a lesson, or at the
// same time in a live run.
func (s *Session) resume(before *player.Player, stop int) {
	s.player.Adopt(before)
	if s.run.Data().Growing() {
		s.player.SeekTime(before.At())
	} else {
		s.player.SeekStop(stop)
	}
}

// compare shows another variant beside the run. An empty variant ends the comparison.
func (s *Session) compare(variant string) error {
	isRecording := variant == runs.TheRecording && s.rehearsal.MadeScene(s.tree.Scene)
	if variant != "" && !isRecording {
		if _, err := s.run.Simulation(); err != nil && s.tree.Scene.IsDrill() {
			return errors.New("beside: a drill has no run beside it before its fault is revealed")
		} else if err != nil {
			return errors.New("beside: this is a recording: only simulated runs can be compared")
		}
		if _, err := s.tree.Scene.Variant(variant); err != nil {
			return err
		}
		if variant == s.run.Data().Variant.ID {
			return fmt.Errorf("beside: %s is already shown", variant)
		}
	}
	before := *s
	s.compared = variant
	s.Display.ResetZoom()
	s.show()
	err := s.runComparison()
	if err != nil {
		*s = before
	}
	return err
}

// runComparison computes the run to show beside the current one, unless it is already shown.
func (s *Session) runComparison() error {
	switch {
	case s.compared == "" || s.Display.Compares():
	case s.run.Data().Growing():
		return errors.New("a live run cannot be compared")
	case s.compared == runs.TheRecording && s.rehearsal.MadeScene(s.tree.Scene):
		s.Display.CompareWithRecording(s.rehearsal.Recording)
	default:
		other, err := s.tree.RunVariant(s.compared, s.Trace())
		if err != nil {
			return err
		}
		s.Display.CompareWithVariant(other)
	}
	return nil
}
