package session

import (
	"image"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// lessonPictureSize is the smallest stage on which every system keeps the arrangement of a wide window.
var lessonPictureSize = draw.Point{X: 720, Y: 450}

// LessonPicture draws the decisive stop of a lesson, so many pixels wide. It is nil for a scene that has none.
func (s *Session) LessonPicture(id string, width float32, p assets.Palette) *image.RGBA {
	sc, err := s.Library.Find(id)
	if err != nil || sc.Sandbox || sc.IsDrill() || sc.Kind == scenes.Recorded {
		return nil
	}
	aside := New()
	aside.Library = s.Library
	aside.Display.SetLearn(true)
	aside.Display.Arrange(lessonPictureSize, draw.Rect{})
	if err := aside.Do(protocol.Intent{Type: "open", Scene: id, Variant: sc.Opens}); err != nil {
		return nil
	}
	aside.Display.Recall(aside.Run().DecisiveStop())

	var list draw.List
	aside.Display.drawPicture(&list)
	return raster.Render(&list, p, int(lessonPictureSize.X), int(lessonPictureSize.Y), width/lessonPictureSize.X)
}
