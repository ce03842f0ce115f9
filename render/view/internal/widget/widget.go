// Package widget paints the small elements of a node's state, such as log entries, values and chips. All arrangements
// use it, so that each element looks and reads the same everywhere.
package widget

import (
	"strconv"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// ChipHigh is the height of a Chip.
const ChipHigh = 22

// Chip is a short text in a frame.
type Chip struct {
	Text  string
	Short string // Short replaces Text if that does not fit. It may be empty.
	Style draw.Style
	Ink   draw.Token
}

// Filled returns a filled chip, which shows that something is present or true.
func Filled(text string) Chip {
	return Chip{Text: text, Style: draw.Style{Fill: draw.Solid(draw.Rule)}, Ink: draw.Text}
}

// Outlined returns a chip with a solid outline, which shows a partial or wrong state.
func Outlined(text string, line, ink draw.Token) Chip {
	return Chip{Text: text, Style: draw.Style{Stroke: draw.Solid(line), Width: paint.StrokeChip}, Ink: ink}
}

// Dashed returns a chip with a dashed outline, which shows that something is missing or pending.
func Dashed(text string, line, ink draw.Token) Chip {
	c := Outlined(text, line, ink)
	c.Style.Dash = paint.Dashed
	return c
}

// Width returns the chip's preferred width.
func (c Chip) Width() float32 { return paint.Ceil(paint.Measure(paint.Strong(0), c.Text) + 16) }

// Draw draws the chip into box and reserves its space.
func (c Chip) Draw(p *paint.Pen, box draw.Rect) {
	p.List.Rect(box, 5, c.Style)
	wordings := []string{c.Text, c.Short}
	if c.Short == "" {
		wordings = wordings[:1]
	}
	p.Take(box)
	p.Write(paint.Inset(box, 2), paint.Centred(paint.Strong(c.Ink)), wordings...)
}

// Flow draws a heading followed by chips, wrapped within area. Chips that do not fit are replaced by a count, such as
// "+3". It returns the boxes of the drawn chips and the y coordinate below them.
func Flow(p *paint.Pen, area draw.Rect, heading string, chips []Chip) (boxes []draw.Rect, bottom float32) {
	boxes, bottom = Wrap(p, area, heading, len(chips), func(i int) float32 { return chips[i].Width() })
	for i, box := range boxes {
		chips[i].Draw(p, box)
	}
	return boxes, bottom
}

// Wrap lays out a heading and n items as Flow does, but draws only the heading and the count. The caller draws the
// items into the returned boxes.
func Wrap(p *paint.Pen, area draw.Rect, heading string, n int, width func(i int) float32) (boxes []draw.Rect, bottom float32) {
	if area.Dy() < ChipHigh {
		return nil, area.Min.Y
	}
	at := area.Min
	if heading != "" {
		at.X += p.WriteAndTake(draw.Box(at.X, at.Y, area.Dx(), ChipHigh), paint.Small(draw.Muted), heading) + 8
	}
	const counter = 28 // counter is the width reserved for the count of omitted items.
	for i := range n {
		span, lastLine := min(area.Dx(), width(i)), at.Y+2*ChipHigh+3 > area.Max.Y
		if at.X+span > area.Max.X && !lastLine {
			at = draw.Point{X: area.Min.X, Y: at.Y + ChipHigh + 3}
			lastLine = at.Y+2*ChipHigh+3 > area.Max.Y
		}
		if left := area.Max.X - at.X - span; lastLine && (left < 0 || i+1 < n && left < counter) {
			p.WriteAndTake(draw.Box(at.X, at.Y, counter, ChipHigh), paint.Small(draw.Muted), "+"+strconv.Itoa(n-i))
			break
		}
		boxes = append(boxes, draw.Box(at.X, at.Y, span, ChipHigh))
		at.X += span + 5
	}
	return boxes, at.Y + ChipHigh + 4
}

// FlowHigh returns the height that Flow needs for a heading and its chips at the given width.
func FlowHigh(width float32, heading string, chips []Chip) float32 {
	x, lines := paint.Measure(paint.Small(0), heading)+8, float32(1)
	for _, c := range chips {
		if x+c.Width() > width {
			x, lines = 0, lines+1
		}
		x += c.Width() + 5
	}
	return lines * (ChipHigh + 4)
}
