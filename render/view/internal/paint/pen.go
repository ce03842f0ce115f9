// Package paint has the drawing primitives that the stage and the lanes share: text, glyphs and shapes. Its Pen records
// which areas are occupied, so that labels do not overlap. The package knows nothing of clusters.
package paint

import (
	"math"
	"strconv"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
)

// Pen draws into a display list, and records which areas are occupied so that later labels can avoid them.
type Pen struct {
	List  *draw.List
	Area  draw.Rect // Area is the rectangle that labels must stay inside.
	taken grid
	Lines []Segment  // Lines are the drawn lines that labels should not cross.
	Marks legend.Set // Marks are the symbols drawn so far, for the legend.
}

// Reset prepares the pen for a new frame in display list l. It forgets all occupied areas, but reuses their buffers.
func (p *Pen) Reset(l *draw.List, area draw.Rect) {
	p.List, p.Area, p.Lines, p.Marks = l, area, p.Lines[:0], 0
	p.taken.reset()
}

// Segment is a straight line.
type Segment struct{ From, To draw.Point }

// Crossed reports whether any of the lines recorded in p.Lines crosses a rectangle.
func (p *Pen) Crossed(r draw.Rect) bool {
	for _, s := range p.Lines {
		if s.Crosses(r) {
			return true
		}
	}
	return false
}

// Crosses reports whether the segment intersects a rectangle. It uses the separating axis test, with the x axis, the y
// axis and the segment's normal.
func (s Segment) Crosses(r draw.Rect) bool {
	// The test compares half sizes and distances between centres. All values here are doubled, to avoid the divisions.
	width, height := r.Max.X-r.Min.X, r.Max.Y-r.Min.Y
	dx, dy := s.To.X-s.From.X, s.To.Y-s.From.Y
	x, y := s.From.X+s.To.X-r.Min.X-r.Max.X, s.From.Y+s.To.Y-r.Min.Y-r.Max.Y
	return Abs(x) <= width+Abs(dx) && Abs(y) <= height+Abs(dy) && Abs(x*dy-y*dx) <= width*Abs(dy)+height*Abs(dx)
}

func (p *Pen) Take(r draw.Rect) { p.taken.add(r) }

// Free reports whether a rectangle is inside the pen's area and overlaps nothing that was reserved with Take.
func (p *Pen) Free(r draw.Rect) bool {
	if r.Min.X < p.Area.Min.X-1 || r.Min.Y < p.Area.Min.Y-1 || r.Max.X > p.Area.Max.X+1 || r.Max.Y > p.Area.Max.Y+1 {
		return false
	}
	return !p.taken.covers(r)
}

// Word is one item in a line of text: plain text, a coloured tag for a term, or a glyph. Gap is the space after the
// item.
type Word struct {
	Text  string
	Font  draw.Font
	Size  float32
	Color draw.Token
	tag   bool
	term  uint32
	Glyph Glyph
	Gap   float32
}

// Glyph is a small icon within a line of text.
type Glyph uint8

// These are the kinds of Glyph.
const (
	NoGlyph Glyph = iota
	CrossGlyph
	DiskGlyph
	ClockGlyph
)

func Say(font draw.Font, color draw.Token, text string) Word {
	return Word{Text: text, Font: font, Size: SizeLabel, Color: color, Gap: WordGap}
}

func TermTag(term uint32) Word {
	return Word{Text: TermWords(uint64(term)), Font: draw.SansSemi, Size: SizeSmall, tag: true,
		term: term, Color: draw.TermInk(term), Gap: TagGap}
}

// TermWords returns the label of a raft term, such as "term 1". The label is not abbreviated, because "t1" may be a
// server's name.
func TermWords(term uint64) string { return "term " + strconv.FormatUint(term, 10) }

// Link returns the style of a plain connecting line, such as an idle link between nodes. It is thin, but has enough
// contrast for a projector.
func Link() draw.Style { return draw.Style{Stroke: draw.Fade(draw.Muted, 0.7), Width: strokeRule} }

// LineToCut returns the style of the dotted line that shows the learner where to partition the network in an exercise.
func LineToCut() draw.Style {
	return draw.Style{Stroke: draw.Solid(draw.Text), Width: 3, Dash: draw.Dash{On: 3, Off: 10}, Round: true}
}

func Width(font draw.Font, size float32, text string) float32 {
	return assets.Width(int(font), size, text)
}

func (w Word) Width() float32 {
	switch {
	case w.Glyph == DiskGlyph || w.Glyph == ClockGlyph:
		return 12
	case w.Glyph == CrossGlyph:
		return 9
	case w.tag:
		return Width(w.Font, w.Size, w.Text) + 2*tagPadding
	}
	return Width(w.Font, w.Size, w.Text)
}

func LineWidth(words []Word) float32 {
	sum := float32(0)
	for i, w := range words {
		sum += w.Width()
		if i < len(words)-1 {
			sum += w.Gap
		}
	}
	return sum
}

// Baseline returns the y coordinate of the baseline for text in a line box with the given top and height. It places
// text as browsers do, rounded to a whole pixel.
func Baseline(top, height, size float32) float32 {
	// These are the metrics of the font Inter. Those of JetBrains Mono round to the same pixel.
	const ascent, content = 0.969, 1.21
	return float32(math.Round(float64(top + (height-content*size)/2 + ascent*size)))
}

// Line draws words from left to right in a line box of height LineHeight.
func (p *Pen) Line(left, top float32, words []Word) {
	x := left
	for _, w := range words {
		switch {
		case w.Glyph != NoGlyph:
			p.Glyph(draw.Point{X: x, Y: top + LineHeight/2}, w.Glyph)
		case w.tag:
			p.Tag(x, top, w)
		default:
			p.List.Text(draw.Point{X: x, Y: Baseline(top, LineHeight, w.Size)}, w.Text,
				draw.TextStyle{Font: w.Font, Size: w.Size, Color: draw.Solid(w.Color)})
		}
		x += w.Width() + w.Gap
	}
}

func (p *Pen) Tag(x, top float32, w Word) {
	box := draw.Box(x, top+0.5, w.Width(), tagHeight)
	p.List.Rect(box, tagRadius, draw.Style{Fill: draw.Solid(draw.Term(w.term)), Stroke: draw.Solid(draw.NodeLine), Width: 1})
	p.List.Text(draw.Point{X: (box.Min.X + box.Max.X) / 2, Y: Baseline(top, LineHeight, w.Size)}, w.Text,
		draw.TextStyle{Font: w.Font, Size: w.Size, Align: draw.Center, Color: draw.Solid(w.Color)})
}

// Glyph draws an icon. The point at is the middle of the icon's left edge.
func (p *Pen) Glyph(at draw.Point, g Glyph) {
	switch g {
	case CrossGlyph:
		p.Cross(at.Add(4.5, 0), 3.5, 2, draw.AlarmGlyph)
	case DiskGlyph:
		for _, y := range []float32{-5.5, -1.5, 2.5} {
			p.List.Rect(draw.Box(at.X+0.5, at.Y+y, 11, 3), 1.5, draw.Style{Fill: draw.Solid(draw.Text)})
		}
	case ClockGlyph:
		line, middle := draw.Style{Stroke: draw.Solid(draw.Text), Width: 1.5, Round: true}, at.Add(6, 0)
		p.List.Circle(middle, 6, line)
		p.List.Polyline(line, middle.Add(0, -3.2), middle, middle.Add(2.4, 1.4))
	}
}

// Cross draws an ✗.
func (p *Pen) Cross(at draw.Point, half, stroke float32, color draw.Token) {
	s := draw.Style{Stroke: draw.Solid(color), Width: stroke}
	p.List.Polyline(s, at.Add(-half, -half), at.Add(half, half))
	p.List.Polyline(s, at.Add(half, -half), at.Add(-half, half))
}

// Inset shrinks a rectangle by the given distance on every side. A negative distance enlarges it.
func Inset(r draw.Rect, by float32) draw.Rect {
	return draw.Rect{Min: r.Min.Add(by, by), Max: r.Max.Add(-by, -by)}
}

// Bubble draws a speech bubble with the text in quotation marks, and reserves its space.
func (p *Pen) Bubble(left, top float32, text string) {
	box := draw.Box(left, top, BubbleWidth(text), BubbleHeight)
	p.List.Rect(Inset(box, strokeRule/2.0), bubbleRadius, draw.Style{Fill: draw.Solid(draw.Panel),
		Stroke: draw.Solid(draw.Rule), Width: strokeRule})
	p.List.Text(draw.Point{X: left + bubblePadding + 1, Y: Baseline(top+4, LineHeight, SizeBubble)}, Quoted(text),
		draw.TextStyle{Font: draw.SansMedium, Size: SizeBubble, Color: draw.Solid(draw.Text)})
	p.Take(box)
}

func Quoted(text string) string { return "“" + text + "”" }

func BubbleWidth(text string) float32 {
	return Ceil(Width(draw.SansMedium, SizeBubble, Quoted(text)) + 2*bubblePadding + 2)
}

// Chip draws words in a frame, and reserves its space. If alarm is true, the frame is double and has the alarm colour.
func (p *Pen) Chip(left, top float32, words []Word, alarm bool) {
	box := draw.Box(left, top, ChipWidth(words), ChipHeight)
	if alarm {
		frame := draw.Style{Stroke: draw.Solid(draw.Alarm), Width: 1, Fill: draw.Solid(draw.Background)}
		p.List.Rect(Inset(box, 0.5), chipRadius, frame)
		p.List.Rect(Inset(box, 2.5), chipRadius-2, frame)
	} else {
		p.List.Rect(Inset(box, StrokeChip/2), chipRadius, draw.Style{Fill: draw.Solid(draw.Background),
			Stroke: draw.Solid(draw.Hair), Width: StrokeChip})
	}
	p.Line(left+chipPadding+StrokeChip, top+3, words)
	p.Take(box)
}

func ChipWidth(words []Word) float32 { return Ceil(LineWidth(words) + 2*chipPadding + 2*StrokeChip) }

// Label draws unframed words and reserves their space. If a recorded line crosses them, it first paints the background
// over that part of the line.
func (p *Pen) Label(left, top float32, words []Word) {
	box := draw.Box(left, top, LineWidth(words), LineHeight)
	if p.Crossed(box) {
		p.List.Rect(draw.Box(left-2, top+1, LineWidth(words)+4, LineHeight-2), 0, draw.Style{Fill: draw.Solid(draw.Background)})
	}
	p.Line(left, top, words)
	p.Take(box)
}

// Within returns the x coordinate nearest to left at which a box of width span is inside the pen's area.
func (p *Pen) Within(left, span float32) float32 {
	return Round(max(p.Area.Min.X, min(left, p.Area.Max.X-span)))
}

func Ceil(x float32) float32  { return float32(math.Ceil(float64(x))) }
func Round(x float32) float32 { return float32(math.Round(float64(x))) }
