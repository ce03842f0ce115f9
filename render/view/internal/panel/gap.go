package panel

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/piece"
	"tabletop/render/view/internal/subject"
)

// DrawGap draws a bar of who led before and after the time without a leader, if that is a subject.
func (p *Panels) DrawGap() {
	about := query.Subject{Kind: query.NoLeaderSubject}
	gap, ok := p.LastGap(p.Main)
	if !ok || !p.About(about) {
		return
	}
	t, size := p.Trace(), p.Plan.Size
	led := func(e trace.EventID, verb string) piece.Chip {
		term := t.Events[e].Term
		return piece.Chip{Text: p.name(t.Events[e].Node) + verb, Style: draw.Style{Fill: draw.Solid(draw.Term(term))}, Ink: draw.TermInk(term)}
	}
	none := piece.Dashed("no leader: "+trace.Duration(t.TimeOf(gap.Elected)-t.TimeOf(gap.Ended)), draw.Alarm, draw.AlarmGlyph)
	const side, high = 66, 28
	wide := min(size.X*0.3, 220) + 2*side
	bar := subject.Beside(p.Pen, draw.Box(size.X*0.8, size.Y, 1, 1), draw.Point{X: wide + 12, Y: high + 12})
	bar = paint.Inset(bar, 6)
	led(gap.Before, " led").Draw(p.Pen, draw.Box(bar.Min.X, bar.Min.Y, side-2, high))
	none.Draw(p.Pen, draw.Box(bar.Min.X+side, bar.Min.Y, wide-2*side, high))
	led(gap.Elected, " leads").Draw(p.Pen, draw.Box(bar.Max.X-side+2, bar.Min.Y, side-2, high))
	p.Drew(about, bar)
}
