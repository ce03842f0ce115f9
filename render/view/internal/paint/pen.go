// Package paint is what the stage and the lanes draw with: words, signs and shapes, and a pen that remembers where
// words stand so that no others cover them. It knows nothing of clusters.
package paint

import (
	"math"
	"strconv"

	"tabletop/assets"
	"tabletop/render/draw"
	"tabletop/render/view/internal/legend"
)

// Pen writes to a display list and remembers where words stand.
type Pen struct {
	List  *draw.List
	Area  draw.Rect // that words keep within
	taken grid
	Lines []Segment  // that words should not cross
	Marks legend.Set // that were drawn
}

// Reset takes up another list and keeps the memory of the last one's words.
func (p *Pen) Reset(l *draw.List, area draw.Rect) {
	p.List, p.Area, p.Lines, p.Marks = l, area, p.Lines[:0], 0
	p.taken.reset()
}

// Segment is a straight line.
type Segment struct{ From, To draw.Point }

// Crossed reports whether a rectangle is crossed by one of the lines.
func (p *Pen) Crossed(r draw.Rect) bool {
	for _, s := range p.Lines {
		if s.Crosses(r) {
			return true
		}
	}
	return false
}

// Crosses reports whether no line parts the segment from the rectangle: none that is upright, none that is level, and none
// along the segment.
func (s Segment) Crosses(r draw.Rect) bool {
	width, height := r.Max.X-r.Min.X, r.Max.Y-r.Min.Y // as all that follows, twice what it stands for
	dx, dy := s.To.X-s.From.X, s.To.Y-s.From.Y
	x, y := s.From.X+s.To.X-r.Min.X-r.Max.X, s.From.Y+s.To.Y-r.Min.Y-r.Max.Y
	return Abs(x) <= width+Abs(dx) && Abs(y) <= height+Abs(dy) && Abs(x*dy-y*dx) <= width*Abs(dy)+height*Abs(dx)
}

func (p *Pen) Take(r draw.Rect) { p.taken.add(r) }

// Free reports whether a rectangle lies in the area and on no words or nodes.
func (p *Pen) Free(r draw.Rect) bool {
	if r.Min.X < p.Area.Min.X-1 || r.Min.Y < p.Area.Min.Y-1 || r.Max.X > p.Area.Max.X+1 || r.Max.Y > p.Area.Max.Y+1 {
		return false
	}
	return !p.taken.covers(r)
}

// Word is a piece of a line: text, a term tag or a glyph, with the gap before the next piece.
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

// Glyph is a small sign that stands among words.
type Glyph uint8

// The glyphs.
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

// TermWords names a term in full, as t1 may be a server.
func TermWords(term uint64) string { return "term " + strconv.FormatUint(term, 10) }

// Link is the style of a line that only joins things. It is thin, but has enough contrast for a projector.
func Link() draw.Style { return draw.Style{Stroke: draw.Fade(draw.Muted, 0.7), Width: strokeRule} }

// LineToCut is the style of the line along which the learner is to cut the network.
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

// Baseline returns where text of a size stands in a line box, as browsers place it, on a whole pixel.
func Baseline(top, height, size float32) float32 {
	const ascent, content = 0.969, 1.21 // of Inter; JetBrains Mono lands on the same pixel
	return float32(math.Round(float64(top + (height-content*size)/2 + ascent*size)))
}

// Line sets words from left to right in a line box of lineHeight.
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

// Glyph draws a sign whose left edge and middle are given.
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

// Inset returns a rectangle whose stroke of the given width ends at the edge of r, as CSS borders do.
func Inset(r draw.Rect, by float32) draw.Rect {
	return draw.Rect{Min: r.Min.Add(by, by), Max: r.Max.Add(-by, -by)}
}

// Bubble draws words in quotation marks.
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

// Chip draws words in a frame; an alarm has a double one.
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

// Label sets free words and takes their place. Lines end before them.
func (p *Pen) Label(left, top float32, words []Word) {
	box := draw.Box(left, top, LineWidth(words), LineHeight)
	if p.Crossed(box) {
		p.List.Rect(draw.Box(left-2, top+1, LineWidth(words)+4, LineHeight-2), 0, draw.Style{Fill: draw.Solid(draw.Background)})
	}
	p.Line(left, top, words)
	p.Take(box)
}

// Within moves a span of a width so that it lies in the area.
func (p *Pen) Within(left, span float32) float32 {
	return Round(max(p.Area.Min.X, min(left, p.Area.Max.X-span)))
}

func Ceil(x float32) float32  { return float32(math.Ceil(float64(x))) }
func Round(x float32) float32 { return float32(math.Round(float64(x))) }
