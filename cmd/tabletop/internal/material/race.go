package material

import (
	"cmp"

	"tabletop/engine/trace"
	"tabletop/internal/export/runstory"
	"tabletop/internal/teaching/compare"
	"tabletop/internal/teaching/curestory"
	"tabletop/internal/teaching/drag"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
)

// Race returns a slide with the sequence diagram of a scene's race. The argument at is the value for the duration that
// a learner changes with the slider. The slide also plots how often runs go wrong at each duration.
func Race(race *drag.Race, at trace.Time) (*slide.Sequence, error) {
	sc := race.Scene
	run, err := race.Run(sc.Knob.Variant, at)
	if err != nil {
		return nil, err
	}
	curve, err := countCurve(sc)
	if err != nil {
		return nil, err
	}
	out := sequenceOf(race, run)
	out.Diagram.Plots, out.Note = drag.Plots(sc, curve), compare.Conditions(sc.Knob)
	return out, nil
}

func sequenceOf(race *drag.Race, run *scenes.Run) *slide.Sequence {
	words := slide.Words{Sentence: compare.Sentence(run, run.KnobStop()), Note: run.Scene.Knob.WithText, Source: sourceOf(run)}
	return &slide.Sequence{Diagram: race.Diagram(run), Still: runstory.Still(run, run.KnobStop()), Words: words}
}

// sourceOf returns the attribution for a slide whose run was made for one position of the race's slider. It names only
// the scene, because the run's settings would not fit.
func sourceOf(run *scenes.Run) string { return run.Scene.Heading() }

// races returns the slides about the race between two events in a lesson. Normally the first shows the order of events
// that does harm, and the second shows the opposite order and plots how often runs go wrong. If the lesson has no
// slider to change that order, the only slide shows the lesson's own run.
func races(lesson *scenes.Run) ([]*slide.Sequence, error) {
	if lesson.Scene.Knob == nil {
		if len(lesson.Racers) != 2 {
			return nil, nil
		}
		stop := lesson.DecisiveStop()
		words := slide.Words{Sentence: compare.Sentence(lesson, stop), Source: lesson.Heading()}
		diagram := view.RaceDiagram{Race: lesson.Sequence()}
		return []*slide.Sequence{{Diagram: diagram, Still: runstory.Still(lesson, stop), Words: words}}, nil
	}
	race, err := drag.New(lesson.Scene)
	if err != nil {
		return nil, err
	}
	other, err := Race(race, race.Far)
	if err != nil {
		return nil, err
	}
	if len(other.Diagram.Race.Racers) == 0 {
		return []*slide.Sequence{other}, nil
	}
	harmful, err := race.Run(lesson.Scene.Knob.Variant, race.Start)
	if err != nil {
		return nil, err
	}
	return []*slide.Sequence{sequenceOf(race, harmful), other}, nil
}

// drawRace gives a cure the sequence diagram of the lesson's race. It keeps the cure's runs if the user chose their seed or
// settings, or if the race's slider does not apply to this fix. Otherwise it replaces them with the runs at the slider's
// start, where the original one fails.
func (c *Cure) drawRace(isChosen bool) error {
	run := c.story.Changed.Run
	sc := run.Scene
	diagram := view.RaceDiagram{Race: run.Sequence()}
	if drag.Cures(sc, run.Variant.ID) {
		race, err := drag.New(sc)
		if err != nil {
			return err
		}
		diagram = race.Diagram(run)
		if !isChosen {
			without, errWithout := race.Run(sc.DefaultVariant, race.Start)
			with, errWith := race.Run(run.Variant.ID, race.Start)
			if err := cmp.Or(errWithout, errWith); err != nil {
				return err
			}
			c.story, c.Source, diagram = curestory.New(without, with), sourceOf(run), race.Diagram(with)
			diagram.Without = new(without.Sequence())
		}
	}
	changed := c.story.Changed
	c.race = &slide.Sequence{Diagram: diagram, Still: runstory.Still(changed.Run, changed.Stop), Words: slide.Words{Source: c.Source}}
	return nil
}
