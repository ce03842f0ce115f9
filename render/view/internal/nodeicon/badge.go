package nodeicon

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// machineBadges draws a badge at the node's lower left for a slow disk, and one at its upper left for a faulty clock.
// An arc around the disk's badge shows the progress of the current sync.
func (n *Figure) machineBadges(p *paint.Pen) {
	const size = 11
	badge := func(down float32, mark legend.Mark, g paint.Glyph) draw.Point {
		at := n.At.Add(-0.8*n.Radius-8, down*n.Radius)
		p.Marks.Add(mark)
		p.List.Circle(at, size+2, draw.Style{Fill: draw.Solid(draw.Background)})
		p.List.Circle(at, size, draw.Style{Fill: draw.Solid(draw.Raise), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip})
		p.Glyph(at.Add(-paint.Word{Glyph: g}.Width()/2, 0), g)
		return at
	}
	if n.SlowDisk {
		at := badge(0.3, legend.SlowDisk, paint.DiskGlyph)
		if n.Synced > 0 {
			p.List.Arc(at, size, 0, n.Synced, draw.Style{Stroke: draw.Solid(draw.Text), Width: paint.StrokeArc})
		}
	}
	if n.ClockOff {
		badge(-0.66, legend.WrongClock, paint.ClockGlyph)
	}
}

// powerSign draws the symbol of a power switch, which replaces the cross on a node that crashed because it lost power.
func powerSign(p *paint.Pen, at draw.Point) {
	s := draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 2.2, Round: true}
	p.Marks.Add(legend.PowerCut)
	p.List.Arc(at, 6, 0.11, 0.89, s)
	p.List.Polyline(s, at.Add(0, -7.5), at.Add(0, -1))
}
