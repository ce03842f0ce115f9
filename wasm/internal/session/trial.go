package session

import (
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/wasm/internal/runs"
)

// Bookmark saves a simulated lesson with its branches, so that Return can restore it after the Knob or Cure screen has
// shown other runs of the same scene.
type Bookmark struct {
	tree    runs.Tree
	earlier []replaced
}

// Bookmark returns a bookmark of the open lesson.
func (s *Session) Bookmark() Bookmark { return Bookmark{tree: s.tree, earlier: s.earlier} }

// Options returns the options that the lesson was opened with.
func (b Bookmark) Options() scenes.Options { return b.tree.Options }

// Run returns the lesson's run without any command given by hand.
func (b Bookmark) Run() *scenes.Run { return b.tree.Branches[0].Source.Open().Data().Run }

// Return restores a bookmarked lesson, and goes to the last of the stops that a learner is led through.
func (s *Session) Return(b Bookmark) {
	s.EndTrial()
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
	s.EndTrial()
	s.showTrial(run, o, run.WithoutNamedStops().KnobStop(), false)
	return nil
}

// PairOptions says which two runs to show, and how.
type PairOptions struct {
	Original, Changed scenes.Options
	OriginalInFront   bool // whether to show the original run if only one run fits
	Animate           bool
	Prepared          *runs.Pending // It may have the two runs already, and may be nil.
}

// ShowPair shows two runs of the open scene beside each other, each at the stop that explains its outcome.
func (s *Session) ShowPair(o PairOptions) (compare.Pair, error) {
	original, err := o.Prepared.RunScript(s.tree.Scene, o.Original)
	if err != nil {
		return compare.Pair{}, err
	}
	changed, err := o.Prepared.RunScript(s.tree.Scene, o.Changed)
	if err != nil {
		return compare.Pair{}, err
	}
	pair := compare.NewPair(original.WithoutNamedStops(), changed.WithoutNamedStops())
	own := &s.Display
	s.original = &Session{}
	own.PairWith(&s.original.Display, view.NewBrief(pair.Original.Focus(), pair.Changed.Focus()), o.OriginalInFront)
	s.original.showTrial(original, o.Original, pair.Original.Stop, o.Animate && (o.OriginalInFront || own.ShowsBoth()))
	s.showTrial(changed, o.Changed, pair.Changed.Stop, o.Animate && (!o.OriginalInFront || own.ShowsBoth()))
	return pair, nil
}

// showTrial shows a run at the stop with the given number. With animate it plays the step that leads to that stop.
func (s *Session) showTrial(run *runs.Scripted, o scenes.Options, number int, animate bool) {
	stop := run.StopPosition(number)
	s.compared = ""
	s.Display.BeginTrial()
	s.start(run, o)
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

// EndTrial ends the special display of the Knob or Cure screen. The current run stays open and is shown alone, like any
// lesson.
func (s *Session) EndTrial() {
	s.original = nil
	s.Display.EndTrial()
}
