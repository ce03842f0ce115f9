package export

import (
	"image"
	"io"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
	"tabletop/render/slide"
)

// Sheet writes all stops of a story as one PNG, in rows from left to right. Only a few rows are in memory at a time.
func Sheet(w io.Writer, s *slide.Story, p assets.Palette, crew Crew) error {
	const gap = 8
	columns := min(len(s.Stops), 2+len(s.Stops)/11)
	rows := (len(s.Stops) + columns - 1) / max(1, columns)
	size := image.Pt(columns*(slide.Width+gap)-gap, rows*(slide.Height+gap)-gap)
	file, camera := newPNGFile(w, size), slide.NewCamera(s)
	return crew.run(func(yield func(job) bool) {
		for row := range rows {
			var frames []*draw.List
			end := min((row+1)*columns, len(s.Stops))
			for _, stop := range s.Stops[row*columns : end] {
				frames = append(frames, kept(camera.At(s.Behind(stop.Event))))
			}
			paint := func() func() error {
				b := newBand(image.Pt(size.X, min(slide.Height+gap, size.Y-row*(slide.Height+gap))))
				screen := raster.NewScreen(p, slide.Width, slide.Height, 1)
				for i, frame := range frames {
					screen.Paint(frame)
					b.place(screen.Picture(), i*(slide.Width+gap))
				}
				b.compress()
				return func() error {
					crew.report(end, len(s.Stops))
					return file.add(b)
				}
			}
			if !yield(paint) {
				return
			}
		}
	})
}
