package paint

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
)

// Dashed outlines what is not there yet, or only in memory.
var Dashed = draw.Dash{On: 4, Off: 3}

// Mark draws a mark into a box. Entries have the colour of their term.
func (p *Pen) Mark(m legend.Mark, box draw.Rect, color draw.Token) {
	at, size := Centre(box), min(box.Dx(), box.Dy())
	corner := min(3, Round(size/5)) // a small square must not look round
	p.Marks.Add(m)
	line := func(color draw.Token, dash draw.Dash) draw.Style {
		return draw.Style{Stroke: draw.Solid(color), Width: StrokeChip, Dash: dash}
	}
	switch m {
	case legend.ReplicaLeads:
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, Hexagon(at, size*0.58)...)
		p.Crown(at.Add(0, 0.4), size/34, draw.Background)
	case legend.ReplicaFollows:
		p.List.Rect(Inset(box, size*0.08), corner, draw.Style{Fill: draw.Solid(draw.Muted)})
	case legend.ReplicaNonVoter:
		p.List.Circle(at, size*0.34, draw.Style{Stroke: draw.Solid(draw.Muted), Width: 2.5})
	case legend.ReplicaStored:
		p.List.Rect(Inset(box, size*0.12), 3, line(draw.Muted, draw.Dash{}))
	case legend.NotReported:
		p.List.Rect(Inset(box, size*0.08), 3, line(draw.Hair, Dashed))
		p.Write(box, Centred(Strong(color)), "?")
	case legend.Lost:
		p.List.Rect(Inset(box, size*0.08), 3, line(draw.Hair, Dashed))
		p.Cross(at, size*0.2, 2.2, draw.AlarmGlyph)
	case legend.LeftOver:
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 2.5}, draw.Point{X: box.Min.X, Y: box.Max.Y}, draw.Point{X: box.Max.X, Y: box.Min.Y})
	case legend.Differs, legend.Conflict, legend.OutdatedValue:
		p.List.Rect(Inset(box, -1), 4, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1})
		p.List.Rect(Inset(box, 1), 3, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1})
	case legend.Applied, legend.Committed, legend.Value:
		p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(color), Stroke: draw.Solid(draw.NodeLine), Width: 1})
	case legend.Unsynced:
		p.List.Rect(Inset(box, 1), 4, draw.Style{Fill: draw.Solid(draw.Background), Hatch: draw.Fade(color, 0.28), Stroke: draw.Solid(color), Width: StrokeChip,
			Dash: draw.Dash{On: 2, Off: 2}})
	case legend.Uncommitted, legend.WaitingValue:
		p.List.Rect(Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: 3.5, Dash: Dashed})
		p.List.Rect(Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(color), Width: 2, Dash: Dashed})
	case legend.Match:
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, at.Add(-4, 0), at.Add(3, -5), at.Add(3, 5))
	case legend.Truncated:
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.AlarmGlyph), Width: 2}, draw.Point{X: box.Min.X - 2, Y: at.Y}, draw.Point{X: box.Max.X + 2, Y: at.Y})
	case legend.NaturalReplica:
		p.List.Circle(at, size/2, draw.Style{Fill: draw.Solid(draw.Text)})
	case legend.PendingReplica:
		p.List.Circle(at, size/2, line(draw.Text, Dashed))
	case legend.OutsideRing:
		p.List.Circle(at, size/2, line(draw.Hair, draw.Dash{On: 2, Off: 3}))
	case legend.CountsAsDown:
		p.List.Circle(at, size/2, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Alarm), Width: StrokeChip})
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.AlarmGlyph)}, at.Add(-size*0.28, -size*0.19), at.Add(size*0.28, -size*0.19), at.Add(0, size*0.31))
	case legend.Changed:
		p.Changed(at)
	}
}
