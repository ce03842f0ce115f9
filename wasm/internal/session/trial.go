package session

import (
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/runs"
)

// Return restores a bookmarked lesson, and goes to the last of the stops that a learner is led through.
func (s *Session) Return(b Bookmark) {
	s.Display.EndTrial()
	s.start(b.tree.Branches[0].Source, b.tree.Options)
	s.tree, s.earlier = b.tree, b.earlier
	s.enter(b.tree.Current)
	s.player.SeekStop(s.run.Data().PathEnd())
	s.Display.FollowAtOnce()
}

// ShowKnob reruns the open scene with the options o, for the screen with the scene's knob (a slider for one setting).
// It goes to the stop that shows the setting's effect. If prepared has the run, that is taken; prepared may be nil.
func (s *Session) ShowKnob(o scenes.Options, prepared *runs.Pending) error {
	o.Details = true
	run, err := prepared.RunScript(s.tree.Scene, o)
	if err != nil {
		return err
	}
	s.ShowTrial(run, o, run.KnobStop(), false)
	return nil
}

// ShowTrial shows another run of the open scene, made with the options o, at the stop with the given position. With
// animate it plays the step that leads to that stop.
func (s *Session) ShowTrial(run *runs.Scripted, o scenes.Options, stop int, animate bool) {
	s.compared = ""
	s.Display.BeginTrial()
	if s.run != runs.Run(run) {
		s.start(run, o)
	}
	s.player.SetUnit(player.UnitStop)
	if !animate || stop == 0 {
		s.player.SeekStop(stop)
	} else {
		s.player.SeekStop(stop - 1)
		s.Display.Follow()
		s.player.Step()
	}
	s.Display.FollowAtOnce()
}
