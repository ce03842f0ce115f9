package paint

import "tabletop/render/draw"

// Fade makes an operation recede. Grounds stay as they are, or what they hide would show through.
func Fade(op *draw.Op, opacity float32) {
	for _, c := range [...]*draw.Color{&op.Style.Fill, &op.Style.Stroke, &op.Style.Hatch, &op.Text.Color} {
		if ground := c == &op.Style.Fill && c.Token >= draw.Background && c.Token <= draw.Raise; !ground && c.Token != draw.Ink {
			c.Opacity = uint8(float32(c.Opacity) * opacity)
		}
	}
}

// Bounds returns the rectangle that an operation of the pen's list paints in. Of a text it is the point where that stands.
func (p *Pen) Bounds(op *draw.Op) draw.Rect {
	if op.Kind == draw.RectOp {
		return op.Rect
	}
	if op.Count == 0 {
		return Inset(draw.Rect{Min: op.At, Max: op.At}, -op.Radius)
	}
	box := draw.Rect{Min: p.List.Points[op.First], Max: p.List.Points[op.First]}
	for _, at := range p.List.Points[op.First:][:op.Count] {
		box = draw.Rect{Min: draw.Point{X: min(box.Min.X, at.X), Y: min(box.Min.Y, at.Y)}, Max: draw.Point{X: max(box.Max.X, at.X), Y: max(box.Max.Y, at.Y)}}
	}
	return box
}
