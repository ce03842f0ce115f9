package nodestate

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/part"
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
	p.write(heading, part.Label(part.Quiet).Centred(), "vote in "+paint.TermWords(term), "its vote")
	vote := part.Missing("not used", part.Plain)
	if chosen != 0 {
		vote = part.Value{Words: "for " + p.name(chosen), Short: p.name(chosen), Tone: part.Data(term), State: part.Held}
		vote.Size = max(part.LabelSize, min(16, box.Dy()-6))
	}
	p.drawValue(box, vote, cell(n, trace.Disk, vocab.KeyVote))
}
