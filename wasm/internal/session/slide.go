package session

import (
	"image"

	"tabletop/assets"
	"tabletop/render/slide"
	"tabletop/render/view"
	"tabletop/scenes"
)

// Slides returns what is shown as pictures for somebody who does not have the page: the stage, what is said there, and what it is
// from. Two runs that are compared are two pictures.
func (s *Session) Slides(p assets.Palette) []*image.RGBA {
	state, event := s.State(), s.player.Cursor().Event()
	title := s.Lesson().Heading
	if !s.traced() {
		title = s.run().Heading()
	} else if len(s.scene.Variants) > 1 {
		title += " · " + s.run().Variant.Text // of several clusters
	}
	if b := s.branches[s.current]; b.parent >= 0 {
		title += " · " + b.name
	}
	all := []*image.RGBA{slideOf(s.run(), &s.model, title, state.Caption, slide.Place{Event: event, At: state.AtUs}, p)}
	if b := s.beside; b != nil {
		at := slide.Place{Event: b.player.Cursor().Event(), At: b.player.At()}
		all = append(all, slideOf(b.run, &b.model, b.run.Heading(), state.Beside.Caption, at, p))
	}
	return all
}

func slideOf(run *scenes.Run, m *view.Model, title, caption string, at slide.Place, p assets.Palette) *image.RGBA {
	story := slide.Story{Trace: run.Trace, Title: title, Says: caption, Illegal: m.Illegal, Focus: &m.Focus}
	for _, e := range run.StopEvents() {
		story.Stops = append(story.Stops, slide.Stop{Event: e})
	}
	return slide.Picture(&story, at, p)
}
