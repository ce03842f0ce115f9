package traffic

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/eventtext"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
)

// DrawFaultyWays draws each faulty link as a dotted line. It is for layouts that otherwise draw no line between nodes.
func (t *Painter) DrawFaultyWays() {
	dotted := draw.Style{Stroke: draw.Solid(draw.Hair), Width: 2, Dash: draw.Dash{On: 1, Off: 6}, Round: true}
	for _, cut := range t.Routes.Cuts {
		t.Board.Pen.List.Polyline(dotted, cut.Way...)
	}
}

// DrawCross draws a cross on a blocked link, with the label "cut" if there is space.
func (t *Painter) DrawCross(cut route.Cut) {
	p, style := t.Board.Pen, paint.Small(draw.Muted)
	p.List.Circle(cut.At, 10, draw.Style{Fill: draw.Solid(draw.Background)})
	p.Cross(cut.At, 6, 3, draw.AlarmGlyph)
	// A fault with a label of its own gets that label from labelCuts, so do not write "cut" here.
	if eventtext.FaultLabel(cut.Fault) != "" {
		return
	}
	aside := draw.Point{X: paint.Abs(cut.Toward.Y) * 28, Y: paint.Abs(cut.Toward.X) * (paint.LineHeight + 3)}
	for _, at := range []draw.Point{cut.At.Add(aside.X, aside.Y), cut.At.Add(28, -10)} {
		label := paint.Around(at, paint.Measure(style, "cut")+2, paint.LineHeight)
		if p.Free(label) {
			p.WriteAndTake(label, style, "cut")
			return
		}
	}
}
