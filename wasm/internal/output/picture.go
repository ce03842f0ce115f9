package output

import (
	"image"

	"tabletop/assets"
	"tabletop/internal/export/inlinepicture"
	"tabletop/internal/export/lessonpage"
	"tabletop/render/draw"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/wasm/internal/display"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/library"
	"tabletop/wasm/internal/session"
)

// Slides renders the stage with its caption and title, for somebody who does not have the page. Two compared runs give
// two pictures.
func Slides(s *session.Session, p assets.Palette) []*image.RGBA {
	state := s.ShortState()
	title := s.Lesson().Heading
	if !state.Trace {
		title = s.Data().Heading()
	} else if len(s.Tree.Scene.Variants) > 1 {
		title += " · " + s.Data().Variant.Text // The variants of logs are their clusters.
	}
	if b := s.Tree.Branch(); b.Parent >= 0 {
		title += " · " + b.Name
	}
	all := []*image.RGBA{s.Display.Slide(title, state.Caption, p)}
	if s.Compares() {
		other := s.Display.Beside()
		all = append(all, other.Slide(other.Run().Heading(), state.Beside.Caption, p))
	}
	return all
}

// StagePicture renders the stage for the presenter's window.
func StagePicture(s *session.Session, p assets.Palette) *image.RGBA {
	const widest = 720
	return s.Display.Image(p, min(s.Room.Size.X, widest))
}

// StopPicture renders the stage at the stop with the given position, at scale times the size of a slide. It returns nil
// if there is no such stop.
func StopPicture(s *session.Session, stop int, scale float32, p assets.Palette) *image.RGBA {
	r, n := s.Data(), stop-1
	if n < 0 || n >= len(r.Stops) || r.Growing() {
		return nil
	}
	still := inlinepicture.StillAt(storyOf(s), stop)
	return slide.Stage(still.Story, still.At, p, scale)
}

// storyOf returns the open run with what each of its stops shows.
func storyOf(s *session.Session) *slide.Story {
	r := s.Data()
	story := &slide.Story{Trace: r.Trace, Illegal: r.Illegal}
	for i, e := range r.StopEvents() {
		story.Stops, story.Shown = append(story.Stops, slide.Stop{Event: e}), append(story.Shown, r.Stops[i].Focus())
	}
	return story
}

// Handout returns the open run as the HTML of one page to read, for a run of which the site has no article.
func Handout(s *session.Session) string {
	r, story := s.Data(), storyOf(s)
	content := lessonpage.Lesson{Run: r.Run, References: story.References, OnScreen: true}
	content.Picture = func(position int, description string) string { return inlinepicture.Stop(story, position, description) }
	for _, grounds := range r.Grounds {
		content.Lines = append(content.Lines, grounds.Lines)
	}
	return content.HTML()
}

// LessonPicture draws the decisive stop of a lesson, at a width in pixels. It returns nil for a scene that has no such
// stop.
func LessonPicture(l library.Library, id string, width float32, p assets.Palette) *image.RGBA {
	sc, err := l.Find(id)
	if err != nil {
		return nil
	}
	if sc.Sandbox || sc.IsDrill() || sc.Kind == scenes.Recorded {
		return nil
	}
	shared := &session.Shared{Library: l, Room: display.Room{Size: lessonPictureSize}}
	aside, err := session.Open(shared, intent.Opening{Scene: id, Variant: sc.Opens}, nil)
	if err != nil {
		return nil
	}
	aside.Present(display.Cues{Recalled: aside.Data().DecisiveStop()}, false)
	return aside.Display.Image(p, width)
}

// lessonPictureSize is the smallest stage on which every system keeps the arrangement of a wide window.
var lessonPictureSize = draw.Point{X: 720, Y: 450}
