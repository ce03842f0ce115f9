package diagram

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

var dashed = draw.Dash{On: 4, Off: 3}

// mark draws a mark into a box. Entries have the colour of their term.
func (d *Diagram) mark(m legend.Mark, box draw.Rect, color draw.Token) {
	p, at, size := d.pen, centre(box), min(width(box), height(box))
	p.Marks.Add(m)
	line := func(color draw.Token, dash draw.Dash) draw.Style {
		return draw.Style{Stroke: draw.Solid(color), Width: paint.StrokeChip, Dash: dash}
	}
	switch m {
	case legend.ReplicaLeads:
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, paint.Hexagon(at, size*0.58)...)
		p.Crown(at.Add(0, 0.4), size/34, draw.Background)
	case legend.ReplicaFollows:
		p.List.Rect(paint.Inset(box, size*0.08), 3, draw.Style{Fill: draw.Solid(draw.Muted)})
	case legend.ReplicaNonVoter:
		p.List.Circle(at, size*0.34, draw.Style{Stroke: draw.Solid(draw.Muted), Width: 2.5})
	case legend.ReplicaStored:
		p.List.Rect(paint.Inset(box, size*0.12), 3, line(draw.Muted, draw.Dash{}))
	case legend.NotReported:
		p.List.Rect(paint.Inset(box, size*0.08), 3, line(draw.Hair, dashed))
		d.write(box, centred(strong(color)), "?")
	case legend.Lost:
		p.List.Rect(paint.Inset(box, size*0.08), 3, line(draw.Hair, dashed))
		p.Cross(at, size*0.2, 2.2, draw.AlarmGlyph)
	case legend.LeftOver:
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 2.5}, draw.Point{X: box.Min.X, Y: box.Max.Y}, draw.Point{X: box.Max.X, Y: box.Min.Y})
	case legend.Differs, legend.Conflict:
		p.List.Rect(paint.Inset(box, -1), 4, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1})
		p.List.Rect(paint.Inset(box, 1), 3, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1})
	case legend.Applied, legend.Committed:
		p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(color), Stroke: draw.Solid(draw.NodeLine), Width: 1})
	case legend.Uncommitted:
		p.List.Rect(paint.Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: 3.5, Dash: dashed})
		p.List.Rect(paint.Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(color), Width: 2, Dash: dashed})
	case legend.EntryMissing:
		p.List.Rect(paint.Inset(box, 0.75), 4, line(draw.Alarm, dashed))
		p.Cross(draw.Point{X: box.Min.X + min(11, width(box)/2), Y: at.Y}, 3.5, 2, draw.AlarmGlyph)
	case legend.Match:
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, at.Add(-4, 0), at.Add(3, -5), at.Add(3, 5))
	case legend.Truncated:
		var points []draw.Point
		for x, up := box.Min.X, float32(-2); x <= box.Max.X; x, up = x+4, -up {
			points = append(points, draw.Point{X: x, Y: at.Y + up})
		}
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.AlarmGlyph), Width: 2}, points...)
	case legend.NaturalReplica:
		p.List.Circle(at, size/2, draw.Style{Fill: draw.Solid(draw.Text)})
	case legend.PendingReplica:
		p.List.Circle(at, size/2, line(draw.Text, dashed))
	case legend.OutsideRing:
		p.List.Circle(at, size/2, line(draw.Hair, draw.Dash{On: 2, Off: 3}))
	case legend.CountsAsDown:
		p.List.Circle(at, size/2, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeChip})
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.AlarmGlyph)}, at.Add(-size*0.28, -size*0.19), at.Add(size*0.28, -size*0.19), at.Add(0, size*0.31))
	case legend.Changed:
		p.Changed(at)
	}
}

// markChanged puts the dot on a box's corner.
func (d *Diagram) markChanged(box draw.Rect) {
	d.pen.Changed(draw.Point{X: box.Max.X - 1, Y: box.Min.Y + 1})
}

// keyHeight is the room for a key: two lines where one would not hold the marks.
func keyHeight(area draw.Rect) float32 {
	if width(area) < 520 && height(area) > 300 {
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
		span := size + 4 + measure(small(draw.Muted), words)
		if at.X+span > area.Max.X {
			at = draw.Point{X: area.Min.X, Y: at.Y + paint.LineHeight}
		}
		if at.Y+paint.LineHeight > area.Max.Y {
			return
		}
		box := draw.Box(at.X, at.Y+2, size, size)
		if d.mark(m, box, draw.Muted); m == legend.Applied {
			d.write(box, centred(small(draw.Background)), "✓")
		}
		d.write(draw.Box(at.X+size+4, at.Y, span, paint.LineHeight), small(draw.Muted), words)
		at.X += span + 10
	}
}
