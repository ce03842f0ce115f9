package paint

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
)

// Dashed is the dash pattern for anything that is absent, pending or not running.
var Dashed = draw.Dash{On: 4, Off: 3}

// Mark draws a symbol into box and adds it to the legend. Color applies only to the symbols for log entries and values.
func (p *Pen) Mark(m legend.Mark, box draw.Rect, color draw.Token) {
	at, size := Centre(box), min(box.Dx(), box.Dy())
	// Limit the corner radius, so that a small square does not look like a circle.
	corner := min(3, Round(size/5))
	p.Marks.Add(m)
	switch m {
	case legend.ReplicaLeads:
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, Hexagon(at, size*0.58)...)
		p.Crown(at.Add(0, 0.4), size/34, draw.Background)
	case legend.ReplicaFollows:
		p.List.Rect(Inset(box, size*0.08), corner, draw.Style{Fill: draw.Solid(draw.Muted)})
	case legend.Conflict, legend.OutdatedValue:
		p.List.Rect(Inset(box, -1), 4, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1})
		p.List.Rect(Inset(box, 1), 3, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1})
	case legend.Committed, legend.Value:
		p.List.Rect(box, 4, draw.Style{Fill: draw.Solid(color), Stroke: draw.Solid(draw.NodeLine), Width: 1})
	case legend.Unsynced:
		p.List.Rect(Inset(box, 1), 4, draw.Style{Fill: draw.Solid(draw.Background), Hatch: draw.Fade(color, 0.28),
			Stroke: draw.Solid(color), Width: StrokeChip, Dash: draw.Dash{On: 2, Off: 2}})
	case legend.Uncommitted, legend.WaitingValue:
		p.List.Rect(Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(draw.NodeLine), Width: 3.5, Dash: Dashed})
		p.List.Rect(Inset(box, 1), 4, draw.Style{Stroke: draw.Solid(color), Width: 2, Dash: Dashed})
	case legend.Truncated:
		from, to := draw.Point{X: box.Min.X - 2, Y: at.Y}, draw.Point{X: box.Max.X + 2, Y: at.Y}
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.AlarmGlyph), Width: 2}, from, to)
	}
}

// WallWidth is the thickness of the line that shows a network partition.
const WallWidth = 8

// Avoid records a line that labels should not cross.
func (p *Pen) Avoid(line ...draw.Point) {
	for i := 1; i < len(line); i++ {
		p.Lines = append(p.Lines, Segment{From: line[i-1], To: line[i]})
	}
}

// Wall draws a partition of the network along a line.
func (p *Pen) Wall(line ...draw.Point) {
	p.Avoid(line...)
	p.Marks.Add(legend.Wall)
	p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Rule), Width: WallWidth, Round: true}, line...)
	p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Text), Width: WallWidth, Dash: draw.Dash{On: 2, Off: 6}}, line...)
}

// Countdown draws an election timer as an arc. Left is the fraction of the timeout that remains.
func (p *Pen) Countdown(at draw.Point, radius, left float32) {
	p.Marks.Add(legend.Timer)
	p.List.Circle(at, radius, draw.Style{Stroke: draw.Solid(draw.Rule), Width: StrokeArc})
	if left > 0 {
		p.List.Arc(at, radius, 1-min(left, 1), 1, draw.Style{Stroke: draw.Solid(draw.Alarm), Width: StrokeArc})
	}
}

// ArrowHead draws the head of an arrow whose tip is at a point.
func (p *Pen) ArrowHead(tip, toward draw.Point, size float32, color draw.Token) {
	head := []draw.Point{{}, {X: -size, Y: -size / 2}, {X: -size, Y: size / 2}}
	p.List.Polygon(draw.Style{Fill: draw.Solid(color)}, Turned(tip, toward, head)...)
}

// Barrier draws a short bar across a message's path, to show that messages stop there. Toward is the path's direction.
func (p *Pen) Barrier(at, toward draw.Point) {
	p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 3.5}, Turned(at, toward, []draw.Point{{Y: -9}, {Y: 9}})...)
}
