package nodestate

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
)

// gaugeHigh is the maximum height of a heading together with the bar or box below it.
const gaugeHigh = part.LineHeight + 32

// gauge splits an area into the line for a heading and the box below it.
func gauge(area draw.Rect) (heading, body draw.Rect) {
	area = middle(area, gaugeHigh+6)
	heading = draw.Box(area.Min.X, area.Min.Y, area.Dx(), part.LineHeight)
	high := max(4, min(gaugeHigh, area.Dy()-4)-part.LineHeight)
	return heading, draw.Box(area.Min.X, heading.Max.Y+2, area.Dx(), high)
}

// drawCountdown draws a bar that is filled to the fraction left. Its heading is the first of the wordings that fits.
func (p *Painter) drawCountdown(subject query.Subject, area draw.Rect, left float32, fill part.Tone, wordings ...string) {
	const trackHigh = 16
	heading, track := gauge(area)
	p.write(heading, part.Label(part.Plain), wordings...)
	track = paint.Around(paint.Centre(track), track.Dx(), min(track.Dy(), trackHigh))
	p.Pen.Gauge(track, left, fill)
	p.Pen.Take(track)
	whole := paint.Union(heading, track)
	p.DrewIn(subject, draw.Rect{Min: whole.Min.Add(-4, 0), Max: whole.Max.Add(4, 3)})
}

// drawTimeout draws the remainder of a member's election timeout as a bar. It reports false if the timer is not
// running. All members' bars have the same scale, so the shortest bar expires first.
func (p *Painter) drawTimeout(n trace.NodeID, area draw.Rect) bool {
	left, longest, runs := p.TimeoutOf(n, p.Main, p.Now)
	if !runs {
		return false
	}
	figure := paint.Elapsed(left) + " left"
	p.drawCountdown(query.Subject{Kind: query.TimeoutSubject, Node: n}, area, float32(left)/float32(longest), part.Quiet,
		"election timeout: "+figure, "timeout: "+figure, figure)
	return true
}

// writeInstead writes a short explanation in an area that would otherwise have a countdown bar.
func (p *Painter) writeInstead(area draw.Rect, wordings ...string) {
	area = middle(area, part.ValueHeight)
	p.write(draw.Box(area.Min.X, area.Min.Y, area.Dx(), part.ValueHeight), part.Label(part.Quiet), wordings...)
}
