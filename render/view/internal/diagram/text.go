package diagram

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// title writes a heading with a remark behind it, and returns the area below.
func (d *Diagram) title(area draw.Rect, heading string, remarks ...string) draw.Rect {
	line := draw.Box(area.Min.X, area.Min.Y, area.Dx(), titleHeight-4)
	line.Min.X += d.pen.Write(line, draw.TextStyle{Font: draw.SansSemi, Size: paint.SizePill, Color: draw.Solid(draw.Text)}, heading) + 10
	d.pen.Write(line, draw.TextStyle{Font: draw.SansMedium, Size: paint.SizeLabel, Color: draw.Solid(draw.Muted)}, remarks...)
	area.Min.Y += titleHeight
	return area
}
