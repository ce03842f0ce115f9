package session

import (
	"errors"
	"slices"

	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/protocol"
)

// trial is a knob or a cure: other runs of a lesson are shown, and its own is kept to come back to.
type trial struct {
	lesson  tree
	earlier []replaced
	chosen  uint64 // the seed that the viewer has asked for, 0 for none

	value string // of the knob, empty for a cure

	original *Session // of a cure
	pair     compare.Pair
}

// session returns that of a cure's original run, nil for none.
func (t *trial) session() *Session {
	if t == nil {
		return nil
	}
	return t.original
}

// newTrial returns a trial of the open lesson, for the seed of an intent.
func (s *Session) newTrial(x protocol.Intent) (t *trial, err error) {
	if _, scripted := s.run.(*scriptedRun); !scripted || s.tree.scene.Sandbox {
		return nil, errors.New(x.Type + ": only a simulated lesson has that")
	}
	if t = (&trial{lesson: s.tree, earlier: s.earlier}); s.trial != nil {
		t.lesson, t.earlier = s.trial.lesson, s.trial.earlier
	}
	if x.Seed != nil {
		t.chosen, err = seedOf(x.Seed)
	}
	return t, err
}

// showTrial shows a run at a stop, and with animate the step that leads there.
func (s *Session) showTrial(run *scriptedRun, o scenes.Options, stop int, animate bool) {
	s.compared, s.Display.inTrial, s.Display.picture.on = "", true, true
	s.start(run, o)
	s.Display.attention, s.Display.model.Selected = attention{}, 0
	s.player.SetUnit(player.UnitStop)
	if !animate || stop == 0 {
		s.player.SeekStop(stop)
	} else {
		s.player.SeekStop(stop - 1)
		s.Display.follow()
		s.player.Step()
	}
	s.Display.follow()
	s.Display.picture.glided = 1
}

// keepsTrial reports whether an intent leaves a knob or a cure on the screen. After any other the run that is shown stands alone.
func keepsTrial(x protocol.Intent) bool {
	return x.Type == "learn" && x.On || x.Type == "belief" && !x.On ||
		slices.Contains([]string{"knob", "cure", "counted", "point", "select", "motion", "stop", "offer"}, x.Type)
}

func (s *Session) endTrial() {
	s.trial, s.Display.half, s.Display.inTrial = nil, half{}, false
}

// leave goes back from a knob or a cure to the last stop of the lesson.
func (s *Session) leave(protocol.Intent) error {
	t := s.trial
	if t == nil {
		return nil
	}
	s.endTrial()
	s.start(t.lesson.branches[0].source.open().(*scriptedRun), t.lesson.options)
	s.tree, s.earlier = t.lesson, t.earlier
	s.enter(t.lesson.current)
	s.player.SeekStop(len(s.run.data().Stops))
	return nil
}

// stop halts the run, and completes a step under way.
func (s *Session) stop(protocol.Intent) error {
	s.player.Stop()
	if original := s.trial.session(); original != nil {
		original.player.Stop()
		original.Display.follow()
	}
	return nil
}

func (s *Session) describeTrial(out *protocol.State) {
	t := s.trial
	if t == nil {
		return
	}
	lesson := t.lesson.branches[0].source.open().data()
	out.Turn, out.Leaving = nil, &protocol.Leaving{Variant: lesson.Variant.ID, Seed: lesson.Seed, Changed: []string{}}
	for _, set := range lesson.Changed() {
		out.Leaving.Changed = append(out.Leaving.Changed, set.Key+":"+set.Value)
	}
	if t.original == nil {
		out.Knob = s.describeKnob()
		return
	}
	out.Cure, out.Moving = s.describeCure(), out.Moving || t.original.player.Moving()
}
