package widget

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// LongestValue has room for "node4's proposal", which is all that some logs tell of a value.
const LongestValue = 16

// ValueColors returns the fill and the ink of a value that Paxos agrees on. No ballot has a colour, and red and blue tell the first
// write from the second. Any other value that is called by a colour has that colour.
func ValueColors(value string) (fill, ink draw.Token) {
	if value == "" || value == vocab.NoChange {
		return draw.Rule, draw.Text
	}
	named := []string{"yellow", "red", "blue", "green", "purple", "orange"}
	buyers := map[string]string{"alice": "purple", "bob": "blue"} // By their letters they would be red and green.
	i := slices.Index(named, cmp.Or(buyers[value], value))
	if digit := strings.LastIndexAny(value, "0123456789"); i < 0 && digit >= 0 { // which tells apart v1=1 and v1=2, or the proposals of node1 and node4
		i = int(value[digit]-'0') % 5
	} else if i < 0 {
		i = int(value[len(value)-1]) % 5
	}
	if named[i] == "red" {
		return draw.Red, draw.White
	}
	term := [...]uint32{4, 0, 5, 2, 3, 1}[i]
	return draw.Term(term), draw.TermInk(term)
}

// ValueWidth returns how wide a value wants to be.
func ValueWidth(value string) float32 { return Filled(paint.Clip(value, LongestValue)).Width() }

// Value draws a value of Paxos.
func Value(p *paint.Pen, box draw.Rect, value string) {
	fill, ink := ValueColors(value)
	p.List.Rect(box, 5, draw.Style{Fill: draw.Solid(fill), Stroke: draw.Solid(draw.NodeLine), Width: 1})
	p.Write(paint.Inset(box, 2), paint.Centred(paint.Strong(ink)), paint.Clip(value, LongestValue), shortValue(value))
}

func shortValue(value string) string {
	if value == vocab.NoChange {
		return vocab.NoOp
	}
	if proposal, ok := label.ParseProposal(value); ok {
		return proposal.Proposer + "'s"
	}
	return value
}
