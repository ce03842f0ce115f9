package session

import (
	"tabletop/render/player"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/compare"
)

// Bookmark is a simulated lesson with its branches, kept while a knob or a cure shows other runs of it.
type Bookmark struct {
	tree    tree
	earlier []replaced
}

// Bookmark returns one of what is open.
func (s *Session) Bookmark() Bookmark { return Bookmark{tree: s.tree, earlier: s.earlier} }

// Options returns those that the lesson was opened with.
func (b Bookmark) Options() scenes.Options { return b.tree.options }

// Run returns the lesson's run without any command given by hand.
func (b Bookmark) Run() *scenes.Run { return b.tree.branches[0].source.open().data().Run }

// Return shows a lesson again, at the last stop of its path.
func (s *Session) Return(b Bookmark) {
	s.EndTrial()
	s.start(b.tree.branches[0].source, b.tree.options)
	s.tree, s.earlier = b.tree, b.earlier
	s.enter(b.tree.current)
	s.player.SeekStop(s.run.data().PathEnd())
	s.Display.followAtOnce()
}

// ShowKnob shows another run of the open scene, at the stop that has the effect of its knob.
func (s *Session) ShowKnob(o scenes.Options) error {
	o.Details = true
	run, err := runScript(s.tree.scene, o)
	if err != nil {
		return err
	}
	s.EndTrial()
	s.showTrial(run, o, run.KnobStop(), false)
	return nil
}

// PairOptions says which two runs to show, and how.
type PairOptions struct {
	Original, Changed scenes.Options
	OriginalInFront   bool // where the stage has room for one
	Animate           bool
}

// ShowPair shows two runs of the open scene beside each other, each at the stop that explains its outcome.
func (s *Session) ShowPair(o PairOptions) (compare.Pair, error) {
	original, err := runScript(s.tree.scene, o.Original)
	if err != nil {
		return compare.Pair{}, err
	}
	changed, err := runScript(s.tree.scene, o.Changed)
	if err != nil {
		return compare.Pair{}, err
	}
	pair := compare.NewPair(original.Run, changed.Run)
	own := &s.Display
	s.original = &Session{Display: Display{size: own.size, leastLabel: own.leastLabel, reducedMotion: own.reducedMotion, half: half{paired: true}}}
	own.half = half{paired: true, original: &s.original.Display, turned: o.OriginalInFront}
	own.half.brief = view.NewBrief(pair.Original.Focus(), pair.Changed.Focus())
	s.original.Display.half.brief = own.half.brief
	s.original.showTrial(original, o.Original, pair.Original.Stop, o.Animate && (o.OriginalInFront || own.ShowsBoth()))
	s.showTrial(changed, o.Changed, pair.Changed.Stop, o.Animate && (!o.OriginalInFront || own.ShowsBoth()))
	return pair, nil
}

// showTrial shows a run at a stop, and with animate the step that leads there.
func (s *Session) showTrial(run *scriptedRun, o scenes.Options, stop int, animate bool) {
	s.compared, s.Display.learn, s.Display.inTrial = "", true, true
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
	s.Display.followAtOnce()
}

// EndTrial has the run of a knob or a cure stand alone, as a lesson with that change.
func (s *Session) EndTrial() {
	if !s.Display.inTrial {
		return
	}
	s.original = nil
	s.Display.half = half{}
	s.Display.inTrial = false
	s.Display.followAtOnce()
}
