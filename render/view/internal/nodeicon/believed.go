package nodeicon

import (
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// BelievedStyle returns the outline and text colour of a node as the selected node believes it to be. The outline is
// dotted if the selected node does not know of it, and dashed if it believes it is down.
func BelievedStyle(opinion query.Opinion) (outline draw.Style, ink draw.Token) {
	outline, ink = draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Hair), Width: 2}, draw.Muted
	switch opinion {
	case query.Unaware:
		outline.Dash = draw.Dash{On: 2, Off: 4}
	case query.PresumedDown:
		outline.Dash = draw.Dash{On: 5, Off: 4}
	case query.PresumedAlive:
		outline.Fill, ink = draw.Solid(draw.Raise), draw.Text
	}
	return outline, ink
}

// DrawBelieved draws the node as the selected node believes it to be. It is only an outline, with a crown if leads is
// true.
func (n *Figure) DrawBelieved(p *paint.Pen, opinion query.Opinion, leads bool) {
	outline, ink := BelievedStyle(opinion)
	scale := n.Radius / FullRadius
	if !leads {
		p.List.Circle(n.At, n.Radius-FillInset*scale, outline)
		n.Letter(p, ink, 8)
		return
	}
	outline.Stroke, outline.Width = draw.Solid(draw.Text), paint.StrokeLink
	p.Marks.Add(legend.BelievedLeader)
	p.List.Polygon(outline, paint.Hexagon(n.At, n.Radius-RingInset*scale)...)
	p.Crown(n.At.Add(0, -19*scale), 0.9*scale, draw.Text)
	n.Letter(p, draw.Text, 12)
}
