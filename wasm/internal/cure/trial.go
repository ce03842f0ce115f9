// Package cure has the activities that show other runs of a lesson: a Cure, which compares a proposed fix with the
// original run, and a Knob, which varies one setting. Both are called trials. Each has a session of its own, so the
// lesson stays as it is.
package cure

import (
	"cmp"
	"errors"
	"slices"

	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/drag"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/seedcache"
	"tabletop/wasm/internal/session"
)

// Lesson is what trials know of their lesson.
type Lesson struct {
	activity.Base
	Handle string // where the race's handle was dragged to; empty at its start
	Cache  *Cache
	// Ending returns the lesson as it is while one of the screens after its last stop is shown.
	Ending func(shown screen.Screen) Ending
}

// Ending is a lesson after its last stop. It knows the order of those screens, and the learner's answers.
type Ending interface {
	activity.Activity
	// StepTo shows the screen to which Step or Back has led.
	StepTo(to screen.Screen, animate bool) (activity.Activity, error)
	// Adopt returns the lesson with a trial's run as its own.
	Adopt(*session.Session) activity.Activity
}

// Cache holds the runs of one scene's trials that may be needed again, or soon.
type Cache struct {
	race    *drag.Race
	last    *pair         // the runs of the cure that was shown last
	dragged *runs.Pending // the runs that a Hand has computed; nil except while it shows them
}

// main returns the lesson's run without any command given by hand.
func (l Lesson) main() *scenes.Run { return l.Tree.Branches[0].Source.Open().Data().Run }

// roles returns the roles that the nodes have in the lesson. Trials are based on the default variant, so if the learner
// chose another at the lesson's decision, it leaves out the roles that nodes were given after that.
func (l Lesson) roles() scenes.Roles {
	run := l.main()
	if d, stop := run.Decision(); d != nil && run.Variant.ID != run.Scene.DefaultVariant {
		return slices.DeleteFunc(slices.Clone(run.Roles), func(r scenes.Role) bool { return r.Stops >= stop })
	}
	return run.Roles
}

// Options returns the lesson's options with another variant, and with another seed unless that is 0.
func (l Lesson) Options(variant string, seed uint64) scenes.Options {
	o := l.Tree.Options
	o.Variant, o.Seed = variant, cmp.Or(seed, o.Seed)
	return o
}

// optionsOfChange is like Options, but adds any special settings under which the scene compares its proposed fixes.
func (l Lesson) optionsOfChange(variant string, seed uint64) scenes.Options {
	o, _ := compare.Setup(l.Scene(), l.Options(variant, seed))
	return o
}

// Conditions returns a sentence about those special settings. It is empty if there are none.
func (l Lesson) Conditions() string {
	_, sentence := compare.Setup(l.Scene(), l.Options("", 0))
	return sentence
}

// Counts returns a variant's results, as far as they have been counted.
func (l Lesson) Counts(variant string) compare.Counts {
	return l.Page.Counter.Of(l.Scene(), l.optionsOfChange(variant, 0), compare.PairRuns)
}

// Otherwise returns how many of a variant's runs go wrong under the lesson's own settings. It is nil unless the scene
// compares its fixes under special settings.
func (l Lesson) Otherwise(variant string) *protocol.Share {
	if l.Conditions() == "" {
		return nil
	}
	counts := l.Page.Counter.Of(l.Scene(), l.Options(variant, 0), compare.PairRuns)
	return &protocol.Share{Runs: len(counts), Bad: counts.Bad()}
}

// ChangesCounts returns the runs behind the Counts of the default variant and of some others. It adds those behind
// Otherwise for the default variant, or with allOtherwise for all.
func (l Lesson) ChangesCounts(variants []string, allOtherwise bool) seedcache.Demand {
	d := seedcache.Demand{Scene: l.Scene(), Runs: compare.PairRuns}
	for i, variant := range append([]string{d.Scene.DefaultVariant}, variants...) {
		d.Options = append(d.Options, l.optionsOfChange(variant, 0))
		if (allOtherwise || i == 0) && l.Conditions() != "" {
			d.Options = append(d.Options, l.Options(variant, 0))
		}
	}
	return d
}

// KnobCounts returns the runs at some values of the lesson's knob.
func (l Lesson) KnobCounts(values []string) seedcache.Demand {
	d := seedcache.Demand{Scene: l.Scene(), Runs: compare.KnobRuns, Knob: true}
	for _, value := range values {
		d.Options = append(d.Options, d.Scene.Knob.Options(value))
	}
	return d
}

// curveOf returns a variant's results at each value of the knob, as far as they have been counted.
func (l Lesson) curveOf(variant string) (curve drag.Curve) {
	sc := l.Scene()
	for _, at := range sc.Knob.Durations() {
		curve = append(curve, l.Page.Counter.AtKnob(sc, sc.Knob.OptionsOf(variant, at)))
	}
	return curve
}

// race returns what gives the run for each position of the handle.
func (l Lesson) race() (_ *drag.Race, err error) {
	if l.Cache.race == nil {
		l.Cache.race, err = drag.New(l.Scene())
	}
	return l.Cache.race, err
}

// draggedOptions returns the options of a variant's run with the handle at a position, or at its start for "".
func (l Lesson) draggedOptions(variant, position string) (scenes.Options, error) {
	race, err := l.race()
	if err != nil {
		return scenes.Options{}, err
	}
	at := race.Start
	if position != "" {
		at, err = race.Scene.Knob.Position(position)
	}
	return race.Options(variant, at), err
}

// Dragged returns the screen that a move of the handle leads to: the cure that is shown if the handle moves its runs, and
// otherwise the knob.
func Dragged(sc *scenes.Scene, shown screen.Screen) screen.Screen {
	to := screen.Screen{Kind: screen.Knob, Dragged: true, Often: shown.Often}
	if shown.Kind == screen.Cure && drag.Cures(sc, shown.Variant) {
		to.Kind, to.Variant, to.Original = screen.Cure, shown.Variant, shown.Original
	}
	return to
}

// Prepare works on the runs of some cures, and reports whether they were lacking. It frees those of all others.
func (l Lesson) Prepare(variants []string, hasTime func() bool) bool {
	l.Page.Prepared.GiveUpExcept(variants...)
	l.Handle = ""
	for _, variant := range variants {
		p, choice := l.Page.Prepared[variant], l.choiceOf(screen.Screen{Variant: variant, Dragged: true})
		without, with, err := l.optionsOf(choice)
		if p != nil && p.IsFinished || err != nil { // An error is reported when the cure is opened.
			continue
		}
		if p == nil {
			p = runs.NewPending(l.Scene(), slices.DeleteFunc([]scenes.Options{with, without}, l.isOfLesson)...)
			l.Page.Prepared[variant] = p
		}
		if p.Advance(hasTime) && choice.dragged {
			// The first diagram of a variant takes two more runs, whose results the race keeps.
			if run, err := p.RunScript(l.Scene(), with); err == nil {
				l.Cache.race.Diagram(run.Run)
			}
		}
		return true
	}
	return false
}

// trial is what a Cure and a Knob have in common.
type trial struct {
	activity.Base
	lesson  Lesson
	shown   screen.Screen
	diagram *view.RaceDiagram // nil if the stage shows only the cluster
}

var cues = display.Cues{OnlyLearn: true, Trial: true}

func (l Lesson) newTrial(shown screen.Screen, s *session.Session) trial {
	return trial{Base: activity.Base{Session: s, Page: l.Page, Part: l.Part}, lesson: l, shown: shown}
}

func (t trial) asTrial() trial { return t }

func (t trial) ending() Ending { return t.lesson.Ending(t.shown) }

func (t trial) hasPlots() bool { return t.diagram != nil && len(t.diagram.Plots) > 0 }

// handle carries out an intent. It returns an activity only if the trial does not stay.
func (t *trial) handle(r intent.Request, drawRace func() *view.RaceDiagram) (other activity.Activity, err error) {
	switch x := r.Intent.(type) {
	case intent.Often:
		if t.diagram == nil || t.diagram.Handle == nil {
			return nil, errors.New("often: there is no race with a handle here")
		}
		t.shown.Often = x.On
		t.diagram = drawRace()
		return nil, nil
	case intent.Counted:
		if t.hasPlots() {
			t.diagram = drawRace()
		}
	case intent.Screen, intent.Leave:
		return t.ending().Handle(r)
	}
	switch {
	case r.Effect == intent.KeepsScreen:
		return nil, t.Session.Handle(r)
	case r.Home == intent.InLesson:
		return t.ending().Handle(r)
	}
	// The viewer works with the run that they see, so it becomes the lesson's own.
	return t.ending().Adopt(t.Session).Handle(r)
}

// Place names the lesson's own run, so that Back finds it after a reload.
func (t trial) Place() place.Place { return t.ending().Place() }

func (t trial) Stage() activity.Stage {
	stage := t.StageOf(t.shown.Kind)
	stage.Cues, stage.Race = cues, t.diagram
	return stage
}

func (t trial) State(out *protocol.State) {
	run := t.lesson.main()
	out.Turn, out.Leaving = nil, &protocol.Leaving{Variant: run.Variant.ID, Seed: run.Seed, Changed: []string{}}
	for _, set := range run.Changed() {
		out.Leaving.Changed = append(out.Leaving.Changed, set.Key+":"+set.Value)
	}
}

func (t trial) View(out *protocol.View) {
	t.ending().View(out)
	if out.Race != nil {
		out.Race.Dragged = t.shown.Dragged
	}
}
