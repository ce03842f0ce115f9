package material

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
	"tabletop/scenes/compare"
	"tabletop/scenes/drag"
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
	return &slide.Sequence{Diagram: race.Diagram(run), Still: still(run, run.KnobStop()), Words: words}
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
		return []*slide.Sequence{{Diagram: diagram, Still: still(lesson, stop), Words: words}}, nil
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

// raceCure returns a slide with the sequence diagram of a lesson's race after one proposed fix. The argument pair holds
// the runs without and with the fix, and price is the sentence on what the fix costs. The slide draws the fixed run of
// pair if the user chose its seed or settings (isChosen), or if the race's slider does not apply to this fix. Otherwise
// it draws a new run with the fix, at the slider's starting position.
func raceCure(pair compare.Pair, isChosen bool, price string) (*slide.Sequence, error) {
	run := pair.Changed.Run
	sc := run.Scene
	diagram := view.RaceDiagram{Race: run.Sequence()}
	source := run.Heading()
	if drag.Cures(sc, run.Variant.ID) {
		race, err := drag.New(sc)
		if err == nil && !isChosen {
			run, err = race.Run(run.Variant.ID, race.Start)
			source = sourceOf(pair.Changed.Run)
		}
		if err != nil {
			return nil, err
		}
		diagram = race.Diagram(run)
		if !isChosen {
			without, err := race.Run(sc.DefaultVariant, race.Start)
			if err != nil {
				return nil, err
			}
			diagram.Without = new(without.Sequence())
		}
		pair = compare.NewPair(pair.Original.Run, run)
	}
	words := slide.Words{Sentence: pair.Sentence(), Note: strings.TrimSpace(price), Source: source}
	return &slide.Sequence{Title: pair.Changed.Title(), Diagram: diagram, Still: still(run, pair.Changed.Stop), Words: words}, nil
}
