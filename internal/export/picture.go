// Package export writes a trace in forms that leave Tabletop: slides as pictures or an animation, and what other tools for traces read.
//
// Every form is a function from a trace to a writer. What was inferred is marked as such in each of them. The package opens no
// file, runs nothing and reads no clock. It starts no goroutine either: a Crew lends it the machine's cores.
//
//	err = export.PNG(w, &story, place, assets.Light())
//	err = export.Perfetto(w, &story)
package export

import (
	"io"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/render/slide"
)

// PNG writes the stage at a place, with its caption.
func PNG(w io.Writer, s *slide.Story, at slide.Place, p assets.Palette) error {
	return Image(w, slide.Picture(s, at, p))
}

// Contrast writes the frame of a slide.Pair or a slide.Sequence as a PNG, as large as a slide.
func Contrast(w io.Writer, frame *draw.List, p assets.Palette) error {
	return Image(w, raster.Render(frame, p, slide.ContrastWidth, slide.ContrastHeight, 1.5))
}

// SVG writes the same picture as lines and text.
func SVG(w io.Writer, s *slide.Story, at slide.Place, p assets.Palette) error {
	return raster.SVG(w, slide.NewCamera(s).At(at), p, slide.Width, slide.Height)
}
