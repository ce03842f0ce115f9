// Package subject puts what a stop is about into words, and sets words beside it in the picture.
package subject

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

const calloutHigh = 22

// Callout sets words at the free place that is nearest to a box, with a line to it. They keep within an area if it has room.
func Callout(p *paint.Pen, at, within draw.Rect, words string) {
	style := paint.Centred(paint.Strong(draw.Background))
	size := draw.Point{X: min(p.Size.X-2*paint.Edge, paint.Ceil(paint.Measure(style, words))+16), Y: calloutHigh}
	at = paint.Inset(at, -4)
	box := draw.Box(at.Max.X-size.X-16, paint.Round(paint.Centre(at).Y-size.Y/2), size.X, size.Y)
	if at.Dx() < 3*size.X || !p.Free(box) { // else there is room within it
		box = beside(p, at, within, size)
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeChip}, nearest(box, paint.Centre(at)), nearest(at, paint.Centre(box)))
	}
	p.List.Rect(box, 5, draw.Style{Fill: draw.Solid(draw.Text)})
	p.Write(paint.Inset(box, 4), style, words)
	p.Take(box)
}

// Beside returns the free box of a size that is nearest to another, and one above that if none is free. Lying on a line counts as
// being farther away.
func Beside(p *paint.Pen, at draw.Rect, size draw.Point) draw.Rect {
	return beside(p, at, draw.Rect{}, size)
}

func beside(p *paint.Pen, at, within draw.Rect, size draw.Point) draw.Rect {
	const step, onLine, outside = 6, 40, 200
	middle := paint.Centre(at)
	best, least := draw.Box(p.Within(middle.X-size.X/2, size.X), max(paint.Edge, at.Min.Y-size.Y), size.X, size.Y), float32(1e6)
	for y := float32(paint.Edge / 2); y+size.Y < p.Size.Y; y += step / 2 {
		for x := float32(paint.Edge / 2); x+size.X < p.Size.X; x += step {
			box := draw.Box(x, y, size.X, size.Y)
			across, down := max(0, at.Min.X-box.Max.X, box.Min.X-at.Max.X), max(0, at.Min.Y-box.Max.Y, box.Min.Y-at.Max.Y)
			centre := paint.Centre(box)
			cost := across + down + min(paint.Abs(centre.X-middle.X), paint.Abs(centre.Y-middle.Y))/4
			if !within.Contains(box.Min) || !within.Contains(box.Max) {
				cost += outside
			}
			if max(across, down) < 6 || cost >= least || !p.Free(paint.Inset(box, -2)) {
				continue
			}
			if p.Crossed(box) {
				cost += onLine
			}
			if cost < least {
				best, least = box, cost
			}
		}
	}
	return best
}

func nearest(r draw.Rect, to draw.Point) draw.Point {
	return draw.Point{X: max(r.Min.X, min(to.X, r.Max.X)), Y: max(r.Min.Y, min(to.Y, r.Max.Y))}
}

// Below sets words at the lower edge of a box, and reports whether there was room.
func Below(p *paint.Pen, box draw.Rect, words string) bool {
	style := paint.Centred(paint.Strong(draw.Background))
	width := paint.Ceil(paint.Measure(style, words)) + 12
	label := draw.Box(p.Within(paint.Centre(box).X-width/2, width), box.Max.Y-6, width, paint.LineHeight)
	if box.Empty() || !p.Free(paint.Inset(label, 4)) {
		return false
	}
	p.List.Rect(label, label.Dy()/2, draw.Style{Fill: draw.Solid(draw.Text)})
	p.Write(label, style, words)
	p.Take(label)
	return true
}
