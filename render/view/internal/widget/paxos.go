package widget

import (
	"slices"
	"strconv"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// PaxosCell draws what a replica has promised, accepted or committed into a line: the value, and behind it the ballot, if it has one.
func PaxosCell(p *paint.Pen, line draw.Rect, c query.PaxosCell) {
	if c.Source == trace.NoEvent {
		p.Write(line, paint.Small(draw.Muted), "–")
		return
	}
	style := paint.Strong(draw.Text)
	if c.Value != "" {
		chip := draw.Box(line.Min.X, line.Min.Y+1, min(line.Dx(), ValueWidth(c.Value)), line.Dy()-2)
		Value(p, chip, c.Value)
		line.Min.X, style = chip.Max.X+4, paint.Small(draw.Muted)
	}
	if number := strconv.Itoa(int(c.Ballot)); c.Ballot != 0 {
		p.Write(line, style, "ballot "+number, "")
	}
}

// Quorum draws a line around the places of a quorum's nodes, at a distance from each, and returns its corners.
func Quorum(p *paint.Pen, q query.Quorum, places []draw.Point, distance float32) []draw.Point {
	outline := paint.Outline(places, distance)
	p.Marks.Add(legend.Quorum)
	p.List.Polygon(QuorumStyle(q), outline...)
	return outline
}

// QuorumStyle has the colour of the value that the quorum accepted, and is dashed until it is reached.
func QuorumStyle(q query.Quorum) draw.Style {
	color, _ := ValueColors(q.Value)
	if color == draw.Rule || !slices.Equal(q.Nodes, q.Accepted) {
		color = draw.Muted
	}
	style := draw.Style{Fill: draw.Fade(color, 0.14), Stroke: draw.Solid(color), Width: 2.5}
	if !q.Reached() {
		style.Dash = draw.Dash{On: 6, Off: 4}
	}
	return style
}
