package nodestate

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// drawElection draws each member's election timeout and its vote.
func (p *Painter) drawElection() {
	const gap = 14
	for _, s := range p.members() {
		timeout, vote := s.Panel, s.Panel
		vote.Min.X = vote.Max.X - max(66, min(112, s.Panel.Dx()*0.28))
		timeout.Max.X = vote.Min.X - gap
		drawn := p.drawTimeout(s.Node, timeout)
		if !drawn && p.leadsIn(s.Node, p.Main) {
			p.writeInstead(timeout, "A leader has no election timeout.", "no timeout")
		}
		p.drawVote(s.Node, vote)
	}
}

// drawVote draws whom a member has voted for in its term, in that term's colour. An unused vote is an empty box.
func (p *Painter) drawVote(n trace.NodeID, area draw.Rect) {
	chosen, term, known := p.VoteOf(n, p.Main)
	if !known {
		return
	}
	heading, box := gauge(area)
	p.write(heading, paint.Centred(paint.Small(draw.Muted)), "vote in "+paint.TermWords(term), "its vote")
	if chosen == 0 {
		p.Pen.List.Rect(box, 4, draw.Style{Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip, Dash: paint.Dashed})
		p.Pen.Write(box, paint.Centred(paint.Small(draw.Muted)), "not used")
	} else {
		text := paint.Centred(paint.Strong(draw.TermInk(uint32(term))))
		text.Size = max(text.Size, min(20, box.Dy()-6))
		filled := draw.Style{Fill: draw.Solid(draw.Term(uint32(term))), Stroke: draw.Solid(draw.NodeLine), Width: 1}
		p.Pen.List.Rect(box, 4, filled)
		p.Pen.Write(box, text, "for "+p.name(chosen), p.name(chosen))
	}
	p.Pen.Take(box)
	p.Drew(cell(n, trace.Disk, vocab.KeyVote), box)
}
