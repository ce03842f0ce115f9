package widget

import (
	"cmp"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Frame is the outline of an Item.
type Frame uint8

// The frames.
const (
	NoFrame Frame = iota
	SolidFrame
	DashedFrame // not yet there, or not yet in effect
)

// Item is one thing on a master's disk, in its memory or in a message. Its parts are drawn in the order of the fields.
type Item struct {
	About   *Tablet
	Crown   bool
	Words   string
	Tablets []Tablet

	Frame    Frame
	Ink      draw.Token // of the words; the zero value is draw.Text
	Struck   bool
	NewLine  bool    // it begins a line
	Stretch  bool    // it may grow to fill its line, and then has its words in the middle
	Tight    bool    // its frame needs hardly any padding
	MinWidth float32 // so that a list of items lines up
}

const (
	itemPadding, itemGap = 4, 3
	crownWidth           = 15
)

// Width returns how wide the item wants to be.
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
		p.List.Rect(box, 4, style)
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
