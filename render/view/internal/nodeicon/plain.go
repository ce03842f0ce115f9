package nodeicon

import (
	"tabletop/engine/trace"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// BoxStyle returns the style of a node that is drawn as a box, and the colour of its name. The box is hatched while the
// node is paused, and dashed while it is down.
func BoxStyle(p *paint.Pen, process trace.Process) (style draw.Style, ink draw.Token) {
	style = draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Hair), Width: paint.StrokeChip}
	switch process {
	case trace.Crashed:
		p.Marks.Add(legend.Crashed)
		style.Fill, style.Dash = draw.Solid(draw.Background), paint.Dashed
		return style, draw.Muted
	case trace.Paused:
		p.Marks.Add(legend.Paused)
		style.Hatch = draw.Fade(draw.Muted, 0.2)
	}
	return style, draw.Text
}

// DrawPlain draws the node without the colour of its term. It is for pictures in which colours identify tablets.
func (n *Figure) DrawPlain(p *paint.Pen) {
	at, r := n.At, n.Radius
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Muted), Width: paint.StrokeChip}
	ink, name := draw.Text, paint.Around(at, 2*r-6, paint.LineHeight)
	switch {
	case !n.Born || n.Process == trace.Crashed:
		style.Stroke, style.Dash, ink = draw.Solid(draw.Hair), paint.Dashed, draw.Muted
		p.List.Circle(at, r-2, style)
	case n.Role == trace.Leader:
		ink = draw.Background
		p.Marks.Add(legend.Leader)
		p.List.Polygon(draw.Style{Fill: draw.Solid(draw.Text)}, paint.Hexagon(at, r+1)...)
		p.Crown(at.Add(0, -0.44*r), r/28, ink)
		name = paint.Around(at.Add(0, r/4), name.Dx(), name.Dy())
	default:
		p.List.Circle(at, r-2, style)
	}
	n.plainName(p, name, ink)
}

func (n *Figure) plainName(p *paint.Pen, box draw.Rect, ink draw.Token) {
	text := draw.TextStyle{Font: draw.SansBold, Size: paint.SizeBubble, Align: draw.Center, Color: draw.Solid(ink)}
	if paint.Measure(text, n.Name) > box.Dx()-4 {
		text.Size = paint.SizeSmall
	}
	p.Write(box, text, shortName(n.Name, box.Dx()))
}
