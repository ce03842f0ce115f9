package diagram

import (
	"strings"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

func width(r draw.Rect) float32  { return r.Max.X - r.Min.X }
func height(r draw.Rect) float32 { return r.Max.Y - r.Min.Y }

func centre(r draw.Rect) draw.Point { return paint.Midpoint(r.Min, r.Max) }

func small(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.SansMedium, Size: paint.SizeSmall, Color: draw.Solid(color)}
}

func strong(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.SansSemi, Size: paint.SizeLabel, Color: draw.Solid(color)}
}

func mono(color draw.Token) draw.TextStyle {
	return draw.TextStyle{Font: draw.MonoMedium, Size: paint.SizeSmall, Color: draw.Solid(color)}
}

func centred(s draw.TextStyle) draw.TextStyle {
	s.Align = draw.Center
	return s
}

func measure(s draw.TextStyle, text string) float32 { return paint.Width(s.Font, s.Size, text) }

// write sets the first of some wordings that fits into a box, else the last one shortened, and returns its width.
func (d *Diagram) write(box draw.Rect, s draw.TextStyle, wordings ...string) float32 {
	var text string
	for _, text = range wordings {
		if measure(s, text) <= width(box) {
			break
		}
	}
	words := paint.Fitting([]paint.Word{{Text: paint.Clip(text, 160), Font: s.Font, Size: s.Size}}, width(box))
	if text == "" || len(words) == 0 {
		return 0
	}
	x := box.Min.X
	if s.Align == draw.Center {
		x = centre(box).X
	}
	d.pen.List.Text(draw.Point{X: paint.Round(x), Y: paint.Baseline(box.Min.Y, height(box), s.Size)}, words[0].Text, s)
	return words[0].Width()
}

// title writes a heading with a remark behind it, and returns the area below.
func (d *Diagram) title(area draw.Rect, heading string, remarks ...string) draw.Rect {
	line := draw.Box(area.Min.X, area.Min.Y, width(area), titleHeight-4)
	line.Min.X += d.write(line, draw.TextStyle{Font: draw.SansSemi, Size: paint.SizePill, Color: draw.Solid(draw.Text)}, heading) + 10
	d.write(line, draw.TextStyle{Font: draw.SansMedium, Size: paint.SizeLabel, Color: draw.Solid(draw.Muted)}, remarks...)
	area.Min.Y += titleHeight
	return area
}

// paragraph sets a text in as many lines as it needs and the area has, and returns where it ends.
func (d *Diagram) paragraph(area draw.Rect, s draw.TextStyle, text string) float32 {
	y, words := area.Min.Y, strings.Fields(text)
	for len(words) > 0 && y+paint.LineHeight <= area.Max.Y {
		n := 1
		for n < len(words) && measure(s, strings.Join(words[:n+1], " ")) <= width(area) {
			n++
		}
		d.write(draw.Box(area.Min.X, y, width(area), paint.LineHeight), s, strings.Join(words[:n], " "))
		y, words = y+paint.LineHeight, words[n:]
	}
	return y
}
