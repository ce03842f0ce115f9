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

// PaxosCell draws what a replica has promised, accepted or committed, on one line. It draws the value and then the
// ballot, or a dash if the cell is empty.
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

// Quorum draws an outline around the positions of a quorum's nodes, at the given distance from each. It returns the
// outline's points.
func Quorum(p *paint.Pen, q query.Quorum, places []draw.Point, distance float32) []draw.Point {
	outline := paint.Outline(places, distance)
	p.Marks.Add(legend.Quorum)
	p.List.Polygon(QuorumStyle(q), outline...)
	return outline
}

// QuorumStyle returns the style of a quorum's outline. It has the colour of the accepted value, and is dashed until the
// quorum is reached.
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
