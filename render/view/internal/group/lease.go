package group

import (
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/annotation"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// leaseWordings returns alternative labels for the time left on a lease by its holder's clock, the longest first.
func leaseWordings(lease query.Lease) []string {
	if lease.Left > 0 {
		left := paint.Elapsed(lease.Left) + " left"
		return []string{"Lease by its clock: " + left, "Lease: " + left, "Lease"}
	}
	return []string{"Lease ended " + paint.Elapsed(-lease.Left) + " ago", "Lease over"}
}

// leaseFigure returns an annotation that draws a lease on a time line. A bar shows the lease's length, and a tick shows
// the present.
func leaseFigure(p *part.Pen, lease query.Lease, room float32) annotation.Annotation {
	const high, barHigh = 34, 8
	wide := min(room, 200)
	elapsed := float32(lease.Length - lease.Left)
	span := max(elapsed, float32(lease.Length))
	return annotation.Annotation{Figure: &annotation.Figure{Size: draw.Point{X: wide, Y: high}, Draw: func(box draw.Rect) {
		p.Write(draw.Box(box.Min.X, box.Min.Y, wide, part.LineHeight), part.Strong(part.Plain), leaseWordings(lease)...)
		start := draw.Point{X: box.Min.X, Y: box.Max.Y - barHigh}
		now := start.Add((wide-4)*elapsed/span, 0)
		p.Line(part.Broken, part.Quiet, start, now)
		p.Bar(draw.Box(start.X, start.Y-barHigh/2, (wide-4)*float32(lease.Length)/span, barHigh), part.Data(lease.Term), part.Loud)
		p.Cursor(now.X, now.Y-barHigh, now.Y+barHigh)
		p.Take(box)
	}}}
}
