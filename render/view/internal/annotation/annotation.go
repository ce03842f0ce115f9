// Package annotation lays out and draws the short labels beside a node, and leaves out those that do not fit.
package annotation

import (
	"slices"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
	"tabletop/render/view/internal/widget"
)

// Annotation is one label beside a node. It is a speech bubble, a Paxos value, a framed chip, plain text or a custom
// figure.
type Annotation struct {
	Bubble      string
	Value       string // Value is a Paxos value, which is drawn in its own colour.
	Words       []paint.Word
	Chip, Alarm bool
	// Shorter lists shorter texts for the last element of Words, the longest first. They are tried if the annotation is
	// too wide.
	Shorter []string
	Meter   bool // Meter adds a progress bar after the text. Done is its filled fraction, from 0 to 1.
	Done    float32
	Figure  *Figure
}

// Figure is an annotation that its own function draws, in a box of the given size.
type Figure struct {
	Size draw.Point
	Draw func(box draw.Rect)
}

func (a Annotation) size() draw.Point {
	switch {
	case a.Figure != nil:
		return a.Figure.Size
	case a.Bubble != "":
		return draw.Point{X: paint.BubbleWidth(a.Bubble), Y: paint.BubbleHeight}
	case a.Value != "":
		return draw.Point{X: widget.ValueWidth(a.Value), Y: 20}
	case a.Chip:
		return draw.Point{X: paint.ChipWidth(a.Words), Y: paint.ChipHeight}
	}
	if a.Meter {
		return draw.Point{X: paint.LineWidth(a.Words) + paint.WordGap + meterWide, Y: paint.LineHeight}
	}
	return draw.Point{X: paint.LineWidth(a.Words), Y: paint.LineHeight}
}

const meterWide, meterHigh = 48, 8

// within returns the annotation with the longest wording that fits the width room. It removes the progress bar if the
// result is still too wide.
func (a Annotation) within(room float32) Annotation {
	for _, text := range a.Shorter {
		if a.size().X > room {
			a.Words[len(a.Words)-1].Text = text
		}
	}
	a.Meter = a.Meter && a.size().X <= room
	return a
}

func drawMeter(p *paint.Pen, right, top, done float32) {
	bar := draw.Box(right-meterWide, top+(paint.LineHeight-meterHigh)/2, meterWide, meterHigh)
	p.List.Rect(bar, 2, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1})
	bar.Max.X = bar.Min.X + max(2, done*meterWide)
	p.List.Rect(bar, 2, draw.Style{Fill: draw.Solid(draw.Text)})
}

// Plain returns an annotation of unframed text.
func Plain(font draw.Font, color draw.Token, text string) Annotation {
	return Annotation{Words: []paint.Word{paint.Say(font, color, text)}}
}

type line struct {
	annotations []Annotation
	size        draw.Point
}

// flow is the result of breaking annotations into lines. Rest has the annotations that did not fit.
type flow struct {
	lines []line
	high  float32 // high is the total height, including a gap below the last line.
	rest  []Annotation
}

func flowInto(area draw.Rect, all []Annotation) flow {
	var lines []line
	var rest []Annotation
	var high float32
	for _, whole := range all {
		a := whole
		a.Words = slices.Clone(a.Words)
		if a.Bubble != "" && (a.size().X > area.Dx() || area.Dy() < paint.BubbleHeight) {
			a = Plain(draw.SansSemi, draw.Text, paint.Quoted(a.Bubble))
		}
		if a.Bubble == "" && !a.Chip {
			a = a.within(area.Dx())
			// Only an annotation that begins the first line is shortened with an ellipsis. Later ones are left out
			// instead.
			if len(lines) == 0 {
				a.Words = paint.Fitting(a.Words, area.Dx())
			}
		}
		size, last := a.size(), len(lines)-1
		fitsInLastLine := last >= 0 &&
			lines[last].size.X+paint.WordGap+size.X <= area.Dx() &&
			high+max(0, size.Y-lines[last].size.Y) <= area.Dy()+2
		switch {
		case whole.size().X == 0:
		case size.X == 0 || size.X > area.Dx():
			rest = append(rest, whole)
		case fitsInLastLine:
			l := &lines[last]
			high += max(0, size.Y-l.size.Y)
			l.annotations = append(l.annotations, a)
			l.size = draw.Point{X: l.size.X + paint.WordGap + size.X, Y: max(l.size.Y, size.Y)}
		case high+size.Y <= area.Dy()+2:
			lines, high = append(lines, line{[]Annotation{a}, size}), high+size.Y+2
		default:
			rest = append(rest, whole)
		}
	}
	return flow{lines, high, rest}
}

// Set draws annotations in lines, centred vertically in area. Earlier annotations have priority. Set returns those that
// did not fit.
func Set(p *paint.Pen, area draw.Rect, align draw.Align, all []Annotation) (rest []Annotation) {
	at := draw.Point{X: area.Min.X + area.Dx()*float32(align)/2, Y: paint.Centre(area).Y}
	f := flowInto(area, all)
	y := max(area.Min.Y, min(at.Y-(f.high-2)/2, area.Max.Y-f.high+2))
	for _, l := range f.lines {
		x := max(area.Min.X, min(at.X-l.size.X/2, area.Max.X-l.size.X))
		for _, a := range l.annotations {
			switch left, top := paint.Round(x), paint.Round(y+(l.size.Y-a.size().Y)/2); {
			case a.Figure != nil:
				a.Figure.Draw(draw.Box(left, top, a.size().X, a.size().Y))
			case a.Bubble != "":
				p.Bubble(left, top, a.Bubble)
			case a.Value != "":
				widget.Value(p, draw.Box(left, top, a.size().X, a.size().Y), a.Value)
				p.Take(draw.Box(left, top, a.size().X, a.size().Y))
			case a.Chip:
				p.Chip(left, top, a.Words, a.Alarm)
			default:
				p.Label(left, top, a.Words)
				if a.Meter {
					drawMeter(p, left+a.size().X, top, a.Done)
				}
				p.Take(draw.Box(left, top, a.size().X, paint.LineHeight))
			}
			x += a.size().X + paint.WordGap
		}
		y += l.size.Y + 2
	}
	return f.rest
}
