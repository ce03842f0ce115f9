package widget

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Memory draws a node's memory as a microchip with pins. If off is true, the outline is dashed and has no pins.
func Memory(p *paint.Pen, box draw.Rect, style draw.Style, off bool) {
	pins := max(2, int(box.Dy()/16))
	if off {
		style.Stroke, style.Dash, pins = draw.Solid(draw.Hair), paint.Dashed, 0
	}
	for i := range pins {
		y := box.Min.Y + box.Dy()*float32(i+1)/float32(pins+1)
		p.List.Rect(draw.Box(box.Min.X-4, y-1.5, box.Dx()+8, 3), 0, draw.Style{Fill: style.Stroke})
	}
	p.List.Rect(box, MemoryRadius, style)
}

// MemoryRadius is the corner radius of the box that Memory draws.
const MemoryRadius = 4
