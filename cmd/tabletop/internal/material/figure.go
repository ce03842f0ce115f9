package material

import (
	"net/url"
	"strconv"

	"tabletop/render/slide"
	"tabletop/scenes"
)

// figure is a picture that follows a lesson's last stop: its race, or one of the screens of a proposed cure.
type figure struct {
	Slide
	title      string // It is empty if the figure continues the one before.
	change     string // What a cure changes in the system.
	isOfLesson bool   // Whether it shows the same run as the stops.
	screen     string // The fields of the player's address that show the same.
}

func (l *Lesson) figures() (all []figure, err error) {
	diagrams, err := races(l.Run)
	if err != nil {
		return nil, err
	}
	for i, race := range diagrams {
		f := figure{Slide: Slide{Title: race.Sentence, Text: race.Note, race: race}, title: titleOf(race), screen: "screen=race"}
		if showsOtherOrder := race.Diagram.Handle != nil && i == len(diagrams)-1; showsOtherOrder {
			f.screen += "&side=far"
		}
		f.isOfLesson = l.Run.Scene.Knob == nil
		all = append(all, f)
	}

	o := scenes.Options{Seed: l.Run.Seed, Settings: l.Run.Changed()}
	changes := l.cures(o)
	if len(changes) == 0 {
		return all, nil
	}
	cures, err := Cures(l.Run.Scene, o, changes...)
	for _, cure := range cures {
		all = append(all, cure.figures()...)
	}
	return all, err
}

func (c Cure) figures() (all []figure) {
	variant := c.story.Run.Variant
	screen := "cure=" + url.QueryEscape(variant.ID)
	if c.race != nil && c.race.Diagram.Handle != nil {
		screen += "&screen=race"
	}
	slides := c.Slides()
	if c.race != nil { // The outcomes below it have the same sentence.
		slides[0].Title = ""
	}
	all = []figure{{Slide: slides[0], title: "A change: " + c.Title, change: variant.Text, screen: screen}}
	for i, s := range slides[1:] {
		all = append(all, figure{Slide: s, screen: screen + "&step=" + strconv.Itoa(i+2)})
	}
	return all
}

func titleOf(race *slide.Sequence) string {
	if handle := race.Diagram.Handle; handle != nil {
		return handle.Label + " " + handle.ValueText()
	}
	return "The race"
}
