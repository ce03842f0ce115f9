package session

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine/trace"
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// replaced is what was shown before another variant, seed or setting was chosen.
type replaced struct {
	tree   tree
	became int // the branch of the new tree that the change led to
}

func (s *Session) set(x protocol.Intent) error {
	o := s.tree.options
	o.Settings = slices.DeleteFunc(slices.Clone(o.Settings), func(have trace.Setting) bool { return have.Key == x.Key })
	o.Settings = append(o.Settings, trace.Setting{Key: x.Key, Value: text(x.Value)})
	return s.rerun(o)
}

func (s *Session) seed(x protocol.Intent) error {
	seed, err := SeedOf(x.Seed)
	if err != nil {
		return err
	}
	o := s.tree.options
	o.Seed = seed
	return s.rerun(o)
}

func (s *Session) variant(x protocol.Intent) error {
	if r, ok := s.run.(*importedRun); ok {
		return s.openCluster(r.otherCluster(x.Variant))
	}
	if x.Variant == s.compared { // the two change places
		s.compared = s.run.data().Variant.ID
	}
	o := s.tree.options
	o.Variant = x.Variant
	return s.rerun(o)
}

// rerun runs the open scene with other options and stays at the same stop.
func (s *Session) rerun(o scenes.Options) error {
	if r, ok := s.run.(*importedRun); ok {
		return r.refusal
	}
	was, stop := *s, s.player.StopNumber()
	if err := s.openScene(s.tree.scene, o); err != nil {
		return err
	}
	if r, ok := was.run.(*liveRun); ok {
		if sandbox, ok := s.run.(*liveRun); ok { // what the viewer did takes the place of a script
			s.redoActions(sandbox.script(), r.branch.from, r.Journal[r.branch.scripted:], r.branch.present)
		} else {
			stop = len(r.branch.lessonStops())
		}
	}
	s.earlier = append(was.earlier, replaced{was.tree, s.tree.current})
	if len(was.tree.branches) > len(s.tree.branches) && s.notice == "" {
		s.notice = "This is a new run. Undo (U) brings back the one before, with your actions and branches."
	}
	s.resume(was.player, stop)
	return nil
}

// resume goes to where another player was: to its stop in a lesson, to its time in a live run.
func (s *Session) resume(before *player.Player, stop int) {
	if s.player.Adopt(before); s.run.data().growing() {
		s.player.SeekTime(before.At())
	} else {
		s.player.SeekStop(stop)
	}
}

// compare shows another variant beside the run, or with none the run alone.
func (s *Session) compare(x protocol.Intent) error {
	if x.Variant != "" && (x.Variant != theRecording || !s.rehearsal.madeScene(s.tree.scene)) {
		if _, err := s.run.simulation(); err != nil && s.tree.scene.IsDrill() {
			return errors.New("beside: a drill has no run beside it before its fault is revealed")
		} else if err != nil {
			return errors.New("beside: this is a recording: only simulated runs can be compared")
		}
		if _, err := s.tree.scene.Variant(x.Variant); err != nil {
			return err
		}
		if x.Variant == s.run.data().Variant.ID {
			return fmt.Errorf("beside: %s is already shown", x.Variant)
		}
	}
	s.compared, s.Display.zoom = x.Variant, view.Zoom{}
	s.show()
	return nil
}

// runComparison runs what is to be shown beside the current run, unless it has.
func (s *Session) runComparison() error {
	switch {
	case s.compared == "" || s.Display.beside != nil:
	case s.run.data().growing():
		return errors.New("a live run cannot be compared")
	case s.compared == theRecording && s.rehearsal.madeScene(s.tree.scene):
		s.Display.compare(compareWithRecording(s.run.data(), s.rehearsal.recording))
	default:
		other, err := s.tree.runVariant(s.compared, s.Trace())
		if err != nil {
			return err
		}
		s.Display.compare(compareWithVariant(s.run.data(), other))
	}
	return nil
}
