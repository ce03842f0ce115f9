package widget

import (
	"strconv"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// Tablet is how a tablet is recognized everywhere in the picture: by its colour and its number.
type Tablet struct {
	Number int // in its table; 0 if the trace does not tell, and then it is grey
	Hue    int
	// Pending draws it dashed: it is not created yet. Unreported also has a question mark in place of its number.
	Pending, Unreported bool
}

// TabletSize is the side of a tablet among words.
const TabletSize = 16

// Colors returns the tablet's colour, and that of what is written on it.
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
