package nodestate

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// gaugeHigh is the maximum height of a heading together with the bar or box below it.
const gaugeHigh = paint.LineHeight + 38

// gauge splits an area into the line for a heading and the box below it.
func gauge(area draw.Rect) (heading, body draw.Rect) {
	area = middle(area, gaugeHigh+6)
	heading = draw.Box(area.Min.X, area.Min.Y, area.Dx(), paint.LineHeight)
	high := max(4, min(gaugeHigh, area.Dy()-4)-paint.LineHeight)
	return heading, draw.Box(area.Min.X, heading.Max.Y+2, area.Dx(), high)
}

// drawCountdown draws a bar that is filled to the fraction left. Its heading is the first of the wordings that fits.
func (p *Painter) drawCountdown(subject query.Subject, area draw.Rect, left float32, fill draw.Token, wordings ...string) {
	heading, track := gauge(area)
	p.write(heading, paint.Strong(draw.Text), wordings...)
	p.Pen.List.Rect(track, 4, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: 1})
	if left > 0 {
		bar := paint.Inset(track, 2)
		bar.Max.X = bar.Min.X + max(2, min(left, 1)*bar.Dx())
		p.Pen.List.Rect(bar, min(3, bar.Dx()/2), draw.Style{Fill: draw.Solid(fill)})
	}
	p.Pen.Take(track)
	whole := paint.Union(heading, track)
	p.Drew(subject, draw.Rect{Min: whole.Min.Add(-3, 1), Max: whole.Max.Add(3, 1)})
}

// drawTimeout draws the remainder of a member's election timeout as a bar. It reports false if the timer is not
// running. All members' bars have the same scale, so the shortest bar expires first.
func (p *Painter) drawTimeout(n trace.NodeID, area draw.Rect) bool {
	left, longest, runs := p.TimeoutOf(n, p.Main, p.Now)
	if !runs {
		return false
	}
	figure := paint.Elapsed(left) + " left"
	p.drawCountdown(query.Subject{Kind: query.TimeoutSubject, Node: n}, area, float32(left)/float32(longest), draw.Muted,
		"election timeout: "+figure, "timeout: "+figure, figure)
	return true
}

// writeInstead writes a short explanation in an area that would otherwise have a countdown bar.
func (p *Painter) writeInstead(area draw.Rect, wordings ...string) {
	area = middle(area, widget.ChipHigh)
	p.write(draw.Box(area.Min.X, area.Min.Y, area.Dx(), widget.ChipHigh), paint.Small(draw.Muted), wordings...)
}
