package material

import (
	"net/url"

	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/scenes"
)

// figure is a picture that follows a lesson's last stop: its race, or a proposed cure.
type figure struct {
	title      string
	change     string // What a cure changes in the system.
	isOfLesson bool   // Whether it shows the same run as the stops.
	slide.Words
	screen string            // The fields of the player's address that show the same.
	frame  func() *draw.List // It draws the figure as a slide.

	// One of these is nil.
	race *slide.Sequence
	pair *slide.Pair
}

func (l *Lesson) figures() (all []figure, err error) {
	diagrams, err := races(l.Run.WithoutNamedStops())
	if err != nil {
		return nil, err
	}
	for i, race := range diagrams {
		screen := "screen=race"
		showsOtherOrder := race.Diagram.Handle != nil && i == len(diagrams)-1
		if showsOtherOrder {
			screen += "&side=far"
		}
		f := figure{title: titleOf(race), Words: race.Words, screen: screen, frame: race.Frame, race: race}
		f.isOfLesson = l.Run.Scene.Knob == nil
		all = append(all, f)
	}

	o := scenes.Options{Seed: l.Run.Seed, Settings: l.Run.Changed()}
	changes := l.cures(o)
	if len(changes) == 0 {
		return all, nil
	}
	cures, err := Cures(l.Run.Scene, o, changes...)
	for i, cure := range cures {
		f := figure{title: "A change: " + cure.Title, Words: cure.Words, frame: cure.Frame, race: cure.race, pair: cure.pair}
		variant, _ := l.Run.Scene.Variant(changes[i]) // Cures has run it, so it exists.
		f.change = variant.Text
		f.screen = "cure=" + url.QueryEscape(changes[i])
		if cure.race != nil && cure.race.Diagram.Handle != nil {
			f.screen += "&screen=race"
		}
		all = append(all, f)
	}
	return all, err
}

func titleOf(race *slide.Sequence) string {
	if handle := race.Diagram.Handle; handle != nil {
		return handle.Label + " " + handle.ValueText()
	}
	return "The race"
}
