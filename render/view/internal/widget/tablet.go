package widget

import (
	"strconv"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Tablet is the symbol of a tablet. Its colour and number identify the tablet everywhere in the picture.
type Tablet struct {
	// Number is the tablet's number within its table. If the number is unknown, it is 0 and the symbol is grey.
	Number int
	Hue    int
	// Pending means that the tablet is not created yet, and draws it dashed. Unreported also draws it dashed, with a
	// question mark instead of its number.
	Pending, Unreported bool
}

// TabletSize is the side length of a tablet's symbol within a line of text.
const TabletSize = 16

// Colors returns the tablet's fill colour and the colour of text on it.
func (t Tablet) Colors() (fill, ink draw.Token) {
	if t.Number == 0 {
		return draw.Muted, draw.Background
	}
	return draw.Term(uint32(t.Hue)), draw.TermInk(uint32(t.Hue))
}

// Draw draws the tablet as a square around a point.
func (t Tablet) Draw(p *paint.Pen, at draw.Point, size float32) {
	box := paint.Around(at, size, size)
	fill, ink := t.Colors()
	style := draw.Style{Fill: draw.Solid(fill)}
	if t.Pending || t.Unreported {
		style = draw.Style{Stroke: draw.Solid(fill), Width: paint.StrokeChip, Dash: draw.Dash{On: 3, Off: 2}}
		ink = draw.Muted
	}
	p.List.Rect(box, size/5, style)
	label := strconv.Itoa(t.Number)
	if t.Unreported {
		label, ink = "?", draw.AlarmGlyph
	}
	if t.Number > 0 && size >= TabletSize {
		text := draw.TextStyle{Font: draw.SansBold, Size: paint.SizeSmall, Align: draw.Center, Color: draw.Solid(ink)}
		p.Write(paint.Inset(box, -1), text, label, "")
	}
}
