package kudu

import (
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/payload"
	"tabletop/render/view/internal/widget"
)

// card is the label of a message about tablets. It draws the tablets with the same colours and numbers as the rest of
// the picture.
type card struct {
	lines   []widget.Item
	caption string // caption is written below the card. A card with a caption is shaped like a server's row.
	informs bool   // informs is true for a report from which a master learns something.
}

const (
	mostTablets   = 4 // A card draws up to this many tablets. For more it shows only their number.
	cardLine      = 19
	captionHeight = 15
)

func (c card) payload() payload.Payload {
	size := draw.Point{X: paint.Measure(paint.Small(0), c.caption) + 4, Y: float32(len(c.lines))*cardLine + 5}
	for _, item := range c.lines {
		size.X = max(size.X, item.Width()+14)
	}
	if c.caption != "" {
		size.Y += captionHeight
	}
	return payload.Payload{Size: size, Draw: c.draw}
}

func (c card) draw(b *canvas.Board, box draw.Rect, line draw.Token) canvas.Shape {
	p, whole := b.Pen, box
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(line), Width: paint.StrokeChip}
	radius := float32(10)
	p.Marks.Add(legend.Message)
	if c.caption != "" {
		box.Max.Y, radius = box.Max.Y-captionHeight, 4
		text := paint.Centred(paint.Small(draw.Text))
		middle := draw.Point{X: paint.Centre(box).X, Y: box.Max.Y + captionHeight/2 + 1}
		below := paint.Around(middle, paint.Measure(text, c.caption)+4, captionHeight-1)
		p.List.Rect(below, 2, draw.Style{Fill: draw.Solid(draw.Background)})
		p.Write(below, text, c.caption)
	}
	p.List.Rect(box, radius, style)
	if c.informs {
		widget.Reported(p, box, radius)
	}
	for i, item := range c.lines {
		item.Draw(p, draw.Box(box.Min.X+7, box.Min.Y+2.5+float32(i)*cardLine, box.Dx()-14, cardLine))
	}
	return canvas.Shape{Box: whole, Outline: b.Rounded(box, radius).Outline}
}
