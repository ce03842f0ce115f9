package piece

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
	MinWidth float32 // so that a list of items lines up
}

const (
	itemPadding, itemGap = 5, 3
	crownWidth           = 17
	minLinePitch         = 18
	maxLinePitch         = 24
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
		width += 2 * itemGap
	}
	if it.Crown {
		width += crownWidth
	}
	if it.Frame != NoFrame {
		width += 2 * itemPadding
	}
	return width
}

// Draw draws the item into a box. Its words are shortened if the box is too narrow.
func (it Item) Draw(p *paint.Pen, box draw.Rect) {
	at := draw.Point{X: box.Min.X, Y: paint.Centre(box).Y}
	if it.Frame != NoFrame {
		style := draw.Style{Fill: draw.Solid(draw.Raise), Stroke: draw.Solid(draw.Hair), Width: 1}
		if it.Frame == DashedFrame {
			style.Fill, style.Dash = draw.Color{}, paint.Dashed
		}
		p.List.Rect(box, 4, style)
		at.X += itemPadding
	}
	if it.About != nil {
		it.About.Draw(p, at.Add(TabletSize/2, 0), TabletSize)
		at.X += TabletSize + 2*itemGap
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

// Arrange breaks items into lines, and centres them as a block in an area. It returns the boxes of as many as have
// room, and whether all fit whole.
func Arrange(area draw.Rect, items []Item) (boxes []draw.Rect, fits bool) {
	var x, line, widest float32
	fits = true
	for _, it := range items {
		width := min(it.Width(), area.Dx())
		if x > 0 && (it.NewLine || x+width > area.Dx()) {
			if (line+2)*minLinePitch > area.Dy() {
				break
			}
			x, line = 0, line+1
		}
		fits = fits && width == it.Width()
		boxes = append(boxes, draw.Box(x, line, width, 1))
		widest = max(widest, x+width)
		x += width + itemGap + 1
	}
	pitch := max(minLinePitch, min(maxLinePitch, float32(int(area.Dy()/(line+1)))))
	height := max(minLinePitch-1, pitch-itemGap)
	corner := paint.Centre(area).Add(-widest/2, -(line*pitch+height)/2)
	for i, box := range boxes {
		boxes[i] = draw.Box(paint.Round(corner.X+box.Min.X), paint.Round(corner.Y+box.Min.Y*pitch), box.Dx(), height)
	}
	return boxes, fits && len(boxes) == len(items)
}
