package nodestate

import (
	"fmt"

	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// The table of group sizes has a row for each size in this range.
const smallestGroup, largestGroup = 2, 5

// DrawSizes draws a table in place of the members' state. For each group size, it shows how many members are a majority
// and how many may fail. The row for the size of the displayed group can be highlighted.
func (p *Painter) DrawSizes() {
	var area draw.Rect
	for _, s := range p.Plan.Spots[:len(p.Plan.Members)] {
		area = paint.Union(area, draw.Rect{Min: draw.Point{X: s.Panel.Min.X, Y: s.Band.Min.Y}, Max: s.Band.Max})
	}
	pitch := area.Dy() / (largestGroup - smallestGroup + 1)
	for size := smallestGroup; size <= largestGroup; size++ {
		row := draw.Box(area.Min.X, area.Min.Y+float32(size-smallestGroup)*pitch+2, area.Dx()-4, pitch-6)
		p.drawSize(size, row)
		if size == len(p.Plan.Members) {
			p.DrewShape(query.Subject{Kind: query.SizesSubject}, p.Rounded(row, 12))
		}
	}
}

// drawSize draws a group as a row of circles: those of a majority are filled, and the others are crossed out.
func (p *Painter) drawSize(size int, row draw.Rect) {
	majority := size/2 + 1
	p.Pen.List.Rect(row, 12, draw.Style{Fill: draw.Solid(draw.Panel)})
	inner := draw.Rect{Min: row.Min.Add(12, 3), Max: row.Max.Add(-10, -5)}
	p.Pen.Write(draw.Box(inner.Min.X, inner.Min.Y, inner.Dx(), paint.LineHeight), paint.Strong(draw.Text),
		fmt.Sprintf("%d servers: a majority is %d", size, majority), fmt.Sprintf("%d of %d needed", majority, size))
	inner.Min.Y += paint.LineHeight + 2
	pitch := min(inner.Dy()+8, inner.Dx()*0.56/largestGroup)
	for i := range size {
		at, radius := draw.Point{X: inner.Min.X + (float32(i)+0.4)*pitch, Y: paint.Centre(inner).Y}, 0.4*pitch
		if i < majority {
			p.Pen.List.Circle(at, radius, draw.Style{Fill: draw.Solid(draw.Muted)})
			continue
		}
		p.Pen.List.Circle(at, radius, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: paint.Dashed})
		p.Pen.Cross(at, radius/3, 2.4, draw.Alarm)
	}
	inner.Min.X += largestGroup*pitch + 4
	style, verdict := paint.Strong(draw.Text), fmt.Sprintf("%d may fail", size-majority)
	if inner.Dx() > 100 {
		style.Size = 19
	}
	p.Pen.Write(inner, style, verdict)
	p.Pen.Take(row)
}
