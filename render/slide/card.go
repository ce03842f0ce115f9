package slide

import (
	"image"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/raster"
)

// Card returns a slide with a title and a text below it, in the largest font size that fits.
func Card(title, text string, p assets.Palette) *image.RGBA {
	const margin, lineHeight, smaller = 80, 1.3, 0.55
	var above, below []string
	var size, height float32
	for _, size = range []float32{48, 38, 28} {
		above, below = wrapped(title, size, Width-2*margin), wrapped(text, size*smaller, Width-2*margin)
		height = size * lineHeight * (float32(len(above)) + smaller*float32(len(below)))
		if height <= Height-2*margin {
			break
		}
	}
	var l draw.List
	at := draw.Point{X: margin, Y: max(0, (Height-height-size)/2)}
	for _, line := range above {
		at.Y += size * lineHeight
		l.Text(at, line, style(draw.SansMedium, size, draw.Text, draw.Left))
	}
	at.Y += size / 3
	for _, line := range below {
		at.Y += size * smaller * lineHeight
		l.Text(at, line, style(draw.SansMedium, size*smaller, draw.Muted, draw.Left))
	}
	return raster.Render(&l, p, Width, Height, scale)
}
