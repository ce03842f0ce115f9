package diagram

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// markChanged puts the dot on a box's corner.
func (d *Diagram) markChanged(box draw.Rect) {
	d.pen.Changed(draw.Point{X: box.Max.X - 1, Y: box.Min.Y + 1})
}

// keyHeight is the room for a key: two lines where one would not hold the marks.
func keyHeight(area draw.Rect) float32 {
	if area.Dx() < 520 && area.Dy() > 300 {
		return 2*paint.LineHeight + 4
	}
	return paint.LineHeight + 4
}

// drawKey lists the marks that were drawn, as far as there is room. The page's legend has them all.
func (d *Diagram) drawKey(area draw.Rect) {
	const size = 13
	at := area.Min
	for m := range d.pen.Marks.All() {
		if m < legend.ReplicaLeads {
			continue // what these mean is written at them
		}
		words := m.Entry().Meaning
		span := size + 4 + paint.Measure(paint.Small(draw.Muted), words)
		if at.X+span > area.Max.X {
			at = draw.Point{X: area.Min.X, Y: at.Y + paint.LineHeight}
		}
		if at.Y+paint.LineHeight > area.Max.Y {
			return
		}
		box := draw.Box(at.X, at.Y+2, size, size)
		if d.pen.Mark(m, box, draw.Muted); m == legend.Applied {
			d.pen.Write(box, paint.Centred(paint.Small(draw.Background)), "✓")
		}
		d.pen.Write(draw.Box(at.X+size+4, at.Y, span, paint.LineHeight), paint.Small(draw.Muted), words)
		at.X += span + 10
	}
}
