package paint

import (
	"strings"

	"tabletop/render/draw"
)

// Centre returns the centre of a rectangle.
func Centre(r draw.Rect) draw.Point { return Midpoint(r.Min, r.Max) }

func Small(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.SansMedium, Size: SizeSmall, Color: draw.Solid(color)}
}

func Strong(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.SansSemi, Size: SizeLabel, Color: draw.Solid(color)}
}

func Code(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.MonoMedium, Size: SizeSmall, Color: draw.Solid(color)}
}

func Centred(s draw.TextStyle) draw.TextStyle {
	s.Align = draw.Center
	return s
}

func Measure(s draw.TextStyle, text string) float32 { return Width(s.Font, s.Size, text) }

// Fit returns the first of the wordings whose width is at most room. If none fits, it returns the last.
func Fit(s draw.TextStyle, room float32, wordings ...string) (text string) {
	for _, text = range wordings {
		if Measure(s, text) <= room {
			break
		}
	}
	return text
}

// Write draws the first of the wordings that fits into box, and returns its width. If none fits, it shortens the last
// one with an ellipsis.
func (p *Pen) Write(box draw.Rect, s draw.TextStyle, wordings ...string) float32 {
	text := Fit(s, box.Dx(), wordings...)
	words := Fitting([]Word{{Text: Clip(text, 160), Font: s.Font, Size: s.Size}}, box.Dx())
	if text == "" || len(words) == 0 {
		return 0
	}
	x := box.Min.X
	if s.Align == draw.Center {
		x = Centre(box).X
	}
	p.List.Text(draw.Point{X: Round(x), Y: Baseline(box.Min.Y, box.Dy(), s.Size)}, words[0].Text, s)
	return words[0].Width()
}

// Paragraph draws text wrapped to the width of area, dropping the lines that do not fit. It returns the y coordinate
// below the last line.
func (p *Pen) Paragraph(area draw.Rect, s draw.TextStyle, text string) float32 {
	y := area.Min.Y
	for _, line := range Wrap(s, text, area.Dx()) {
		if y+LineHeight > area.Max.Y {
			break
		}
		p.Write(draw.Box(area.Min.X, y, area.Dx(), LineHeight), s, line)
		y += LineHeight
	}
	return y
}

// Wrap breaks text between words into lines no wider than width. A word wider than that gets a line of its own.
func Wrap(s draw.TextStyle, text string, width float32) (lines []string) {
	for words := strings.Fields(text); len(words) > 0; {
		n := 1
		for n < len(words) && Measure(s, strings.Join(words[:n+1], " ")) <= width {
			n++
		}
		lines = append(lines, strings.Join(words[:n], " "))
		words = words[n:]
	}
	return lines
}

// WriteAndTake is like Write, but also reserves the text's space so that later labels avoid it.
func (p *Pen) WriteAndTake(box draw.Rect, s draw.TextStyle, wordings ...string) float32 {
	span := p.Write(box, s, wordings...)
	if s.Align == draw.Center {
		box.Min.X += (box.Dx() - span) / 2
	}
	p.Take(draw.Box(box.Min.X, box.Min.Y, span, box.Dy()))
	return span
}

// Union returns the smallest rectangle that contains a and b. An empty rectangle is ignored.
func Union(a, b draw.Rect) draw.Rect {
	if a.Empty() {
		return b
	} else if b.Empty() {
		return a
	}
	return draw.Rect{
		Min: draw.Point{X: min(a.Min.X, b.Min.X), Y: min(a.Min.Y, b.Min.Y)},
		Max: draw.Point{X: max(a.Max.X, b.Max.X), Y: max(a.Max.Y, b.Max.Y)},
	}
}

// Around returns the rectangle of the given size that is centred on a point.
func Around(at draw.Point, width, height float32) draw.Rect {
	return draw.Box(at.X-width/2, at.Y-height/2, width, height)
}

// Nearest returns the point of a box that is nearest to another point.
func Nearest(r draw.Rect, to draw.Point) draw.Point {
	return draw.Point{X: max(r.Min.X, min(to.X, r.Max.X)), Y: max(r.Min.Y, min(to.Y, r.Max.Y))}
}
