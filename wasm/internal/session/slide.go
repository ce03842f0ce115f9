package session

import (
	"image"

	"tabletop/assets"
	"tabletop/render/slide"
)

// Slides returns what is shown as pictures for somebody who does not have the page: the stage, what is said there, and what it is
// from. Two runs that are compared are two pictures.
func (s *Session) Slides(p assets.Palette) []*image.RGBA {
	state, event := s.State(), s.player.Cursor().Event()
	title := s.Lesson().Heading
	if !state.Trace {
		title = s.run.data().Heading()
	} else if len(s.tree.scene.Variants) > 1 {
		title += " · " + s.run.data().Variant.Text // of several clusters
	}
	if b := s.tree.branch(); b.parent >= 0 {
		title += " · " + b.name
	}
	all := []*image.RGBA{slideOf(&s.Display.pane, title, state.Caption, slide.Place{Event: event, At: state.AtUs}, p)}
	if b := s.Display.beside; b != nil {
		at := slide.Place{Event: b.player.Cursor().Event(), At: b.player.At()}
		all = append(all, slideOf(&b.pane, b.run.Heading(), state.Beside.Caption, at, p))
	}
	return all
}

func slideOf(shown *pane, title, caption string, at slide.Place, p assets.Palette) *image.RGBA {
	run, m := shown.run, &shown.model
	story := slide.Story{Trace: run.Trace, Title: title, Says: caption, Illegal: m.Illegal, Focus: &m.Focus}
	for _, e := range run.StopEvents() {
		story.Stops = append(story.Stops, slide.Stop{Event: e})
	}
	return slide.Picture(&story, at, p)
}
