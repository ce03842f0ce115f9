// Package pointer shows what to look at. There is one way to point in every picture: the thing gets a bold outline,
// and its author's words stand in or beside it.
package pointer

import (
	"cmp"
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/subject"
	"tabletop/render/view/internal/viewmodel"
)

// Mark is where the picture has pointed at a subject.
type Mark struct {
	query.Subject
	canvas.Shape
	// Told says that the picture has no place for the subject. Words at its node tell of it instead.
	Told bool
}

// Picture is what the pointer needs to know of an arrangement.
type Picture interface {
	// HasPlaceFor reports whether the picture would draw a subject that is there.
	HasPlaceFor(query.Subject) bool
	// Annotate sets the words of a mark, unless the picture has them already.
	Annotate(mark Mark, words string)
}

// Width is that of a bold outline.
const Width = 3

// Point points at the subjects of a frame, and returns where they are. If the learner is to act on some nodes, only
// those are outlined. So is a node that is selected, or whose name the learner points at.
func Point(f *viewmodel.Frame, b *canvas.Board, picture Picture, targets []trace.NodeID, pointed trace.NodeID) []Mark {
	var marks []Mark
	for _, s := range f.Subjects() {
		if mark, found := locate(b, picture, s); found {
			marks = append(marks, mark)
		}
	}
	var outlined []draw.Rect
	outline := func(shape canvas.Shape) {
		if !shape.Box.Empty() && !shape.Bold && !slices.Contains(outlined, shape.Box) {
			outlined = append(outlined, shape.Box)
			drawOutline(b.Pen, shape)
		}
	}
	for _, n := range append(slices.Clip(targets), pointed, f.Selected) {
		shape, _ := b.Where(query.Subject{Kind: query.NodeSubject, Node: n})
		outline(shape)
	}
	for _, mark := range marks {
		if len(targets) == 0 {
			outline(mark.Shape)
		}
	}
	for _, mark := range marks {
		words := mark.Words
		if mark.Told {
			words = cmp.Or(words, subject.Tell(b.State, mark.Subject))
		}
		onItsArrow := mark.Kind == query.FlowSubject && !mark.Told
		if words != "" && !onItsArrow {
			picture.Annotate(mark, words)
		}
	}
	return marks
}

// Outline points at a thing that the viewer has picked. One that was drawn as a mere dot gets a ring around that.
func Outline(b *canvas.Board, thing query.Subject, dot draw.Point) {
	const ring = 11
	shape, drawn := b.Where(thing)
	if !drawn {
		shape = b.Rounded(paint.Around(dot, 2*ring, 2*ring), ring)
	}
	drawOutline(b.Pen, shape)
}

func drawOutline(p *paint.Pen, shape canvas.Shape) {
	style := draw.Style{Stroke: draw.Solid(draw.Text), Width: Width}
	p.Marks.Add(legend.Subject)
	if shape.Outline != nil {
		shape.Outline(style)
		return
	}
	box := paint.Inset(shape.Box, 1-Width)
	box.Min.X, box.Max.X = max(box.Min.X, p.Area.Min.X), min(box.Max.X, p.Area.Max.X)
	box.Min.Y, box.Max.Y = max(box.Min.Y, p.Area.Min.Y), min(box.Max.Y, p.Area.Max.Y)
	style.Width-- // it runs close to other words
	p.List.Rect(box, 6, style)
}

// DrawChips draws the subjects that are not in the picture yet, and whose kind has chips. It comes before the messages,
// which can stand in more places.
func DrawChips(f *viewmodel.Frame, b *canvas.Board) {
	for _, s := range f.Subjects() {
		chips := subject.Chips(b.State, b.Main, s)
		if _, drawn := b.Where(s); drawn || len(chips) == 0 {
			continue
		}
		near, onStage := b.Where(query.Subject{Kind: query.NodeSubject, Node: s.Node})
		if !onStage {
			near.Box = draw.Box(b.Pen.Area.Max.X*0.7, b.Pen.Area.Max.Y, 1, 1)
		}
		b.Drew(s, subject.DrawChips(b.Pen, near.Box, chips))
	}
}

// locate returns where a subject is in the picture. One that is not there stands at its node.
func locate(b *canvas.Board, picture Picture, s query.Subject) (Mark, bool) {
	if shape, drawn := b.Where(s); drawn && picture.HasPlaceFor(s) {
		return Mark{Subject: s, Shape: shape}, true
	}
	node, onStage := b.Where(query.Subject{Kind: query.NodeSubject, Node: s.Node})
	return Mark{Subject: s, Shape: node, Told: true}, onStage
}

// CrossOut puts a cross on each node about which the node whose lens is on is wrong.
func CrossOut(f *viewmodel.Frame, b *canvas.Board) {
	for _, n := range f.Misjudged() {
		shape, _ := b.Where(query.Subject{Kind: query.NodeSubject, Node: n})
		at := draw.Point{X: shape.Box.Max.X - 11, Y: shape.Box.Min.Y + 11}
		b.Pen.Marks.Add(legend.Mistaken)
		b.Pen.List.Circle(at, 9, draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(draw.Alarm), Width: paint.StrokeChip})
		b.Pen.Cross(at, 3.5, 2, draw.AlarmGlyph)
	}
}
