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

// LongestValue is the number of letters of a value that are shown. It fits "node4's proposal", the placeholder for a
// value that the logs do not record.
const LongestValue = 16

// ValueColors returns the fill colour and the text colour of a Paxos value. A value that is the name of a colour, such
// as "red", gets that colour. Other values get a colour from their last digit or letter.
func ValueColors(value string) (fill, ink draw.Token) {
	if value == "" || value == vocab.NoChange {
		return draw.Rule, draw.Text
	}
	named := []string{"yellow", "red", "blue", "green", "purple", "orange"}
	// The values "alice" and "bob" get fixed colours. By their last letters they would be red and green.
	buyers := map[string]string{"alice": "purple", "bob": "blue"}
	i := slices.Index(named, cmp.Or(buyers[value], value))
	// The last digit distinguishes values such as v1=1 and v1=2, or the proposals of node1 and node4.
	if digit := strings.LastIndexAny(value, "0123456789"); i < 0 && digit >= 0 {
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

// ValueWidth returns the preferred width of a Paxos value.
func ValueWidth(value string) float32 { return Filled(paint.Clip(value, LongestValue)).Width() }

// Value draws a Paxos value as a coloured box with its text.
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
