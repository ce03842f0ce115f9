package widget

import (
	"cmp"

	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
	"tabletop/render/view/internal/paint"
)

// Frame is the outline of an Item.
type Frame uint8

// These are the kinds of Frame.
const (
	NoFrame Frame = iota
	SolidFrame
	DashedFrame   // DashedFrame marks an item that is missing or not yet in effect.
	ReportedFrame // ReportedFrame marks what a master has learnt from a report.
)

// Item is one element on a master's disk, in its memory or in a message. Its parts are drawn from left to right, in the
// order of the fields.
type Item struct {
	About   *Tablet
	Crown   bool
	Words   string
	Tablets []Tablet

	Frame    Frame
	Ink      draw.Token // Ink is the colour of Words. The zero value means draw.Text.
	Struck   bool
	NewLine  bool    // NewLine starts a new line with this item.
	Stretch  bool    // Stretch lets the item grow to fill its line, with its contents centred.
	Tight    bool    // Tight reduces the padding inside the frame.
	MinWidth float32 // MinWidth is the item's minimum width, which lets the items of a list line up.
}

const (
	itemPadding, itemGap = 4, 3
	crownWidth           = 15
)

// Width returns the item's preferred width.
func (it Item) Width() float32 {
	return max(it.MinWidth, it.widthWithoutWords()+paint.Ceil(paint.Measure(paint.Strong(0), it.Words)))
}

func (it Item) widthWithoutWords() float32 {
	width := float32(len(it.Tablets)) * (TabletSize + itemGap)
	if it.About != nil {
		width += TabletSize
	}
	if it.About != nil && it.Words != "" {
		width += itemGap + 1
	}
	if it.Crown {
		width += crownWidth
	}
	if it.Frame != NoFrame {
		width += 2 * it.padding()
	}
	return width
}

func (it Item) padding() float32 {
	if it.Tight {
		return 1.5
	}
	return itemPadding
}

// Draw draws the item into a box. Its words are shortened if the box is too narrow.
func (it Item) Draw(p *paint.Pen, box draw.Rect) {
	at := draw.Point{X: box.Min.X, Y: paint.Centre(box).Y}
	if it.Frame != NoFrame {
		style := draw.Style{Fill: draw.Solid(draw.Rule)}
		if it.Frame == DashedFrame {
			style = draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1, Dash: paint.Dashed}
		}
		if it.Frame == DashedFrame && it.Ink == draw.AlarmGlyph {
			style.Stroke, style.Width = draw.Solid(draw.Alarm), paint.StrokeChip
		}
		if it.Frame == SolidFrame && it.Ink == draw.AlarmGlyph {
			style = draw.Style{Fill: draw.Fade(it.Ink, 0.13), Stroke: draw.Solid(it.Ink), Width: 1}
		}
		if it.Frame == ReportedFrame {
			Reported(p, box, 4)
		} else {
			p.List.Rect(box, 4, style)
		}
		at.X += it.padding()
	}
	if it.Stretch {
		at.X += max(0, box.Dx()-it.widthWithoutWords()-paint.Measure(paint.Strong(0), it.Words)) / 2
	}
	if it.About != nil {
		it.About.Draw(p, at.Add(TabletSize/2, 0), TabletSize)
		at.X += TabletSize + itemGap + 1
	}
	if it.Crown {
		p.Crown(at.Add(6, 0), 0.75, draw.Text)
		at.X += crownWidth
	}
	ink := cmp.Or(it.Ink, draw.Text)
	width := p.Write(draw.Box(at.X, box.Min.Y, box.Dx()-it.widthWithoutWords()+1, box.Dy()), paint.Strong(ink), it.Words)
	if it.Struck {
		p.List.Polyline(draw.Style{Stroke: draw.Solid(draw.AlarmGlyph), Width: 1.5}, at.Add(-2, 0), at.Add(width+2, 0))
	}
	at.X += paint.Ceil(width) + itemGap + 1
	for _, tablet := range it.Tablets {
		tablet.Draw(p, at.Add(TabletSize/2, 0), TabletSize)
		at.X += TabletSize + itemGap
	}
}

// Reported draws the violet frame of what a master learns from a report, in the message and in its memory.
//
// Each hue of the palette stands for a tablet, and released programs rely on the palette's length. So the violet is mixed
// from its blue and its pink.
func Reported(p *paint.Pen, box draw.Rect, radius float32) {
	p.Marks.Add(legend.Reported)
	blue, pink := draw.Term(5), draw.Term(3)
	p.List.Rect(box, radius, draw.Style{Fill: draw.Fade(blue, 0.24), Stroke: draw.Solid(blue), Width: paint.StrokeChip})
	p.List.Rect(box, radius, draw.Style{Fill: draw.Fade(pink, 0.36), Stroke: draw.Fade(pink, 0.62), Width: paint.StrokeChip})
}
