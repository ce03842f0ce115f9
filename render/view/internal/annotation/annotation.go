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
type Remark struct {
	Bubble      string
	Value       string // Value is a Paxos value, which is drawn in its own colour.
	Words       []paint.Word
	Chip, Alarm bool
	// Shorter has replacements for the last of Words, the longest first. They are used if the annotation is too wide.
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

func (r Remark) size() draw.Point {
	switch {
	case r.Figure != nil:
		return r.Figure.Size
	case r.Bubble != "":
		return draw.Point{X: paint.BubbleWidth(r.Bubble), Y: paint.BubbleHeight}
	case r.Value != "":
		return draw.Point{X: widget.ValueWidth(r.Value), Y: 20}
	case r.Chip:
		return draw.Point{X: paint.ChipWidth(r.Words), Y: paint.ChipHeight}
	}
	if r.Meter {
		return draw.Point{X: paint.LineWidth(r.Words) + paint.WordGap + meterWide, Y: paint.LineHeight}
	}
	return draw.Point{X: paint.LineWidth(r.Words), Y: paint.LineHeight}
}

const meterWide, meterHigh = 48, 8

// within returns the annotation with the longest wording that fits the width room. It removes the progress bar if the
// result is still too wide.
func (r Remark) within(room float32) Remark {
	for _, text := range r.Shorter {
		if r.size().X > room {
			r.Words[len(r.Words)-1].Text = text
		}
	}
	r.Meter = r.Meter && r.size().X <= room
	return r
}

func drawMeter(p *paint.Pen, right, top, done float32) {
	bar := draw.Box(right-meterWide, top+(paint.LineHeight-meterHigh)/2, meterWide, meterHigh)
	p.List.Rect(bar, 2, draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1})
	bar.Max.X = bar.Min.X + max(2, done*meterWide)
	p.List.Rect(bar, 2, draw.Style{Fill: draw.Solid(draw.Text)})
}

// Plain returns an annotation of unframed text.
func Plain(font draw.Font, color draw.Token, text string) Remark {
	return Remark{Words: []paint.Word{paint.Say(font, color, text)}}
}

type line struct {
	remarks []Remark
	size    draw.Point
}

// flow is the result of breaking annotations into lines. Rest has the annotations that did not fit.
type flow struct {
	lines []line
	high  float32 // high is the total height, including a gap below the last line.
	rest  []Remark
}

func flowInto(area draw.Rect, all []Remark) flow {
	var lines []line
	var rest []Remark
	var high float32
	for _, whole := range all {
		r := whole
		r.Words = slices.Clone(r.Words)
		if r.Bubble != "" && (r.size().X > area.Dx() || area.Dy() < paint.BubbleHeight) {
			r = Plain(draw.SansSemi, draw.Text, paint.Quoted(r.Bubble))
		}
		if r.Bubble == "" && !r.Chip {
			r = r.within(area.Dx())
			// Only an annotation that begins the first line is shortened with an ellipsis. Later ones are left out
			// instead.
			if len(lines) == 0 {
				r.Words = paint.Fitting(r.Words, area.Dx())
			}
		}
		size, last := r.size(), len(lines)-1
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
			l.remarks, l.size = append(l.remarks, r), draw.Point{X: l.size.X + paint.WordGap + size.X, Y: max(l.size.Y, size.Y)}
		case high+size.Y <= area.Dy()+2:
			lines, high = append(lines, line{[]Remark{r}, size}), high+size.Y+2
		default:
			rest = append(rest, whole)
		}
	}
	return flow{lines, high, rest}
}

// Set draws annotations in lines, centred vertically in area. Earlier annotations have priority. Set returns those that
// did not fit.
func Set(p *paint.Pen, area draw.Rect, align draw.Align, all []Remark) (rest []Remark) {
	at := draw.Point{X: area.Min.X + area.Dx()*float32(align)/2, Y: paint.Centre(area).Y}
	f := flowInto(area, all)
	y := max(area.Min.Y, min(at.Y-(f.high-2)/2, area.Max.Y-f.high+2))
	for _, l := range f.lines {
		x := max(area.Min.X, min(at.X-l.size.X/2, area.Max.X-l.size.X))
		for _, r := range l.remarks {
			switch left, top := paint.Round(x), paint.Round(y+(l.size.Y-r.size().Y)/2); {
			case r.Figure != nil:
				r.Figure.Draw(draw.Box(left, top, r.size().X, r.size().Y))
			case r.Bubble != "":
				p.Bubble(left, top, r.Bubble)
			case r.Value != "":
				widget.Value(p, draw.Box(left, top, r.size().X, r.size().Y), r.Value)
				p.Take(draw.Box(left, top, r.size().X, r.size().Y))
			case r.Chip:
				p.Chip(left, top, r.Words, r.Alarm)
			default:
				p.Label(left, top, r.Words)
				if r.Meter {
					drawMeter(p, left+r.size().X, top, r.Done)
				}
				p.Take(draw.Box(left, top, r.size().X, paint.LineHeight))
			}
			x += r.size().X + paint.WordGap
		}
		y += l.size.Y + 2
	}
	return f.rest
}
