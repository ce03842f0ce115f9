// Package finding draws the result of one check in a drill, an exercise in which the learner searches for a hidden
// fault. The result is drawn as labelled arrows between the nodes. The nodes are drawn without their state, which would
// reveal what the learner has not checked yet.
package finding

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/route"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/viewmodel"
)

// Flows lists the streams of messages between nodes that a check found, each with the path of its arrow.
type Flows []flow

type flow struct {
	query.Subject
	way route.Way
}

// Of returns the streams of messages that a frame highlights, with the paths of their arrows. It leaves out a stream
// unless both its nodes are drawn.
func Of(f *viewmodel.Frame, ways route.Map) (all Flows) {
	for _, s := range f.Subjects() {
		if s.Kind == query.FlowSubject && f.OnStage(s.Node) && f.OnStage(s.Peer) {
			all = append(all, flow{Subject: s, way: ways.Way(s.Node, s.Peer, false)})
		}
	}
	return all
}

// DrawArrows draws an arrow for each flow. Delivered messages get an arrowhead, failed ones a cross, and unsent ones a
// dotted line, so that the difference does not depend on colour.
func (all Flows) DrawArrows(b *canvas.Board) {
	const head = 10
	for _, f := range all {
		shaft, tip := f.way.UpTo(f.way.Length()-head), f.way[len(f.way)-1]
		neck := shaft[len(shaft)-1]
		line := draw.Style{Stroke: draw.Solid(ink(f.Fate)), Width: paint.StrokeLink}
		switch f.Fate {
		case query.Delivered:
			shape := []draw.Point{{X: head}, {Y: head / 2}, {Y: -head / 2}}
			b.Pen.List.Polygon(draw.Style{Fill: line.Stroke}, paint.Turned(neck, paint.Direction(neck, tip), shape)...)
		case query.Failed:
			line.Dash = paint.Dashed
			b.Pen.Cross(paint.Midpoint(neck, tip), head/2, paint.StrokeLink, ink(f.Fate))
		case query.NotSent:
			line.Dash = draw.Dash{On: 2, Off: 5}
		}
		b.Pen.List.Polyline(line, shaft...)
		b.Pen.Lines = append(b.Pen.Lines, paint.Segment{From: shaft[len(shaft)-2], To: tip})
	}
}

// DrawLabels writes each flow's label on its arrow, away from the end at which several arrows meet.
func (all Flows) DrawLabels(b *canvas.Board) {
	for _, f := range all {
		style := paint.Centred(paint.Strong(ink(f.Fate)))
		width := paint.Measure(style, f.Words) + 10
		parts := []float32{0.45, 0.35, 0.55, 0.25, 0.65, 0.75}
		if b.Trace().Node(f.Node).Kind == trace.TabletServer {
			parts = append([]float32{(width/2 + 8) / f.way.Length()}, parts...)
		}
		var box draw.Rect
		for _, part := range parts {
			at, _ := f.way.At(f.way.Length() * part)
			box = draw.Box(b.Pen.Within(at.X-width/2, width), at.Y-paint.RowHeight/2, width, paint.RowHeight)
			if b.Pen.Free(box) {
				break
			}
		}
		if !b.Pen.Free(box) {
			middle, _ := f.way.At(f.way.Length() / 2)
			box = subject.Beside(b.Pen, draw.Rect{Min: middle, Max: middle}, draw.Point{X: width, Y: paint.RowHeight})
		}
		b.Pen.List.Rect(box, 5, draw.Style{Fill: draw.Solid(draw.Background), Stroke: style.Color, Width: 1})
		b.Pen.Write(box, style, f.Words)
		b.Pen.Take(box)
		b.DrewShape(f.Subject, canvas.Shape{Box: box, Outline: func(bold draw.Style) {
			bold.Stroke = style.Color // Keep the label's colour, which shows whether the messages arrived.
			b.Pen.List.Rect(box, 5, bold)
		}})
	}
}

func ink(fate query.Fate) draw.Token {
	switch fate {
	case query.Failed:
		return draw.AlarmGlyph
	case query.NotSent:
		return draw.Muted
	}
	return draw.Text
}
