package payload

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// Payload measures the content and returns it ready to be drawn. Text wider than room is wrapped.
func (c Content) Payload(room float32) Payload {
	out := Payload{Slot: c.slot}
	switch {
	case c.Entry != nil:
		out.Size, out.Draw = draw.Point{X: widget.EntryWidth(*c.Entry), Y: payloadHigh + 2}, c.drawEntry
	case c.written != nil:
		out.Size, out.Draw = draw.Point{X: widget.ValueWidth(c.written.String()), Y: payloadHigh + 2}, c.drawWritten
	case c.value != "":
		width := paint.Measure(paint.Strong(0), c.Words) + 2*payloadPadding + widget.ValueWidth(c.value) + 2
		out.Size, out.Draw = draw.Point{X: paint.Ceil(width), Y: payloadHigh}, c.drawWithValue
	default:
		pill := widget.NewPill(c.Words, room)
		out.Size = pill.Size
		out.Draw = func(b *canvas.Board, box draw.Rect, line draw.Token) canvas.Shape {
			b.Pen.Marks.Add(legend.Message)
			pill.Draw(b.Pen, box, line, draw.Text)
			return b.Rounded(box, widget.PillRadius)
		}
	}
	return out
}

func (c Content) drawEntry(b *canvas.Board, box draw.Rect, _ draw.Token) canvas.Shape {
	b.Pen.Marks.Add(legend.Message)
	widget.Entry(b.Pen, box, *c.Entry, false)
	return b.Rounded(box, 4)
}

func (c Content) drawWritten(b *canvas.Board, box draw.Rect, _ draw.Token) canvas.Shape {
	words := paint.Clip(c.written.String(), widget.LongestValue)
	b.Pen.Marks.Add(legend.Message)
	b.Pen.Mark(legend.Value, box, draw.Muted)
	b.Pen.Write(paint.Inset(box, 2), paint.Centred(paint.Strong(draw.Background)), words)
	return b.Rounded(box, 4)
}

func (c Content) drawWithValue(b *canvas.Board, box draw.Rect, line draw.Token) canvas.Shape {
	p := b.Pen
	p.Marks.Add(legend.Message)
	widget.Pill{}.Draw(p, box, line, draw.Text)
	x := box.Min.X + payloadPadding
	x += p.Write(draw.Box(x, box.Min.Y, box.Dx(), box.Dy()), paint.Strong(draw.Text), c.Words) + 5
	widget.Value(p, draw.Box(x, box.Min.Y+3, widget.ValueWidth(c.value), payloadHigh-6), c.value)
	return b.Rounded(box, widget.PillRadius)
}
