package slide

import (
	"tabletop/assets"
	"tabletop/assets/colors"
	"tabletop/render/draw"
)

// Pair is a slide with two outcomes side by side: one without and one with a change to the cluster, such as another
// setting.
type Pair struct {
	Sides [2]Side
	Words
}

// Side is the card of one variant in a Pair. It says how one run ends, what the variant costs, and which seeds go wrong.
type Side struct {
	// Still is a picture of the run, which stands in place of the dots. Its Story is nil for none.
	Still
	Title, Heading string
	// Told says who got the Answers.
	Told    string
	Answers []Answer
	Bad     []bool // Bad says for each seed whether its run went wrong.
	Costs   []Cost
}

// Answer is what a client was told. Bad marks a wrong answer or a failure.
type Answer struct {
	Text string
	Bad  bool
}

// Cost is one labelled measurement of a Side. Part is its bar's length, as a fraction of the largest measurement in the
// same unit.
type Cost struct {
	Label, Figure string
	Part          float32
}

// The measures of a Side's card.
const (
	cardPadding       = 26
	cardLargeText     = 24
	cardLine          = 34  // the height of a line with a label
	answersHeight     = 150 // It is the same on both cards, so that their figures stand at the same height.
	answerBesideStill = 40  // the height of an answer on a card that needs room for a picture
)

// OutcomeStage returns the size at which an outcome's picture is laid out, and the factor by which it is then scaled to fit
// the box. Laid out at the box's own size, a small picture would be arranged differently from the lesson in a wide window.
func OutcomeStage(box draw.Point) (stage draw.Point, scale float32) {
	const narrowest, lowest, widest, highest = 720, 380, 900, 460
	scale = min(box.X/narrowest, box.Y/lowest)
	return draw.Point{X: min(widest, box.X/scale), Y: min(highest, box.Y/scale)}, scale
}

// Frame draws the pair.
func (p *Pair) Frame() *draw.List {
	const gap, width = 22, (ContrastWidth - 3*22) / 2
	l := &draw.List{}
	for i, side := range p.Sides {
		answers := max(len(p.Sides[0].Answers), len(p.Sides[1].Answers))
		side.draw(l, draw.Box(gap+float32(i)*(width+gap), gap, width, contrastText-2*gap), answers)
	}
	return p.write(l, &Camera{})
}

// draw draws the card, with room for a number of answers.
func (s Side) draw(l *draw.List, card draw.Rect, answers int) {
	l.Rect(card, 16, draw.Style{Fill: draw.Solid(draw.Panel), Stroke: draw.Solid(draw.Rule), Width: 1})
	rest := draw.Rect{Min: card.Min.Add(cardPadding, 14), Max: card.Max.Add(-cardPadding, -18)}
	// take returns the next part of the card, from the top down.
	take := func(height float32) draw.Rect {
		rest.Min.Y += height
		return draw.Box(rest.Min.X, rest.Min.Y-height, rest.Dx(), height)
	}
	writeLarge(l, take(44), s.Title, draw.Text)
	if s.Story != nil {
		s.drawAnswers(l, take(answerBesideStill*float32(answers)), answers)
	} else if len(s.Answers) > 0 {
		writeLine(l, take(cardLine), s.Told, draw.SansMedium, draw.Muted)
		s.drawAnswers(l, take(answersHeight-cardLine), len(s.Answers))
	}
	for _, cost := range s.Costs {
		writeLine(l, take(cardLine), cost.Label, draw.SansMedium, draw.Muted)
		cost.draw(l, take(cardLine))
	}
	writeLine(l, take(cardLine+6), s.Heading, draw.SansBold, draw.Text)
	if s.Story != nil {
		s.drawStill(l, rest)
	} else {
		drawSeeds(l, rest, s.Bad)
	}
}

// drawStill draws the picture of the run as large as a box allows.
func (s Side) drawStill(l *draw.List, box draw.Rect) {
	if box.Empty() {
		return
	}
	stage, scale := OutcomeStage(draw.Point{X: box.Dx(), Y: box.Dy()})
	first := len(l.Ops)
	l.Rect(draw.Rect{Max: stage}, 16, draw.Style{Fill: draw.Solid(draw.Background)})
	s.camera(stage, 0).stage(l)
	l.Scale(first, scale)
	l.Shift(first, box.Min.Add((box.Dx()-scale*stage.X)/2, (box.Dy()-scale*stage.Y)/2))
}

func writeLine(l *draw.List, box draw.Rect, text string, font draw.Font, ink draw.Token) {
	writeLabel(l, draw.Point{X: box.Min.X, Y: box.Max.Y - 9}, text, box.Dx(), font, ink)
}

// writeLarge writes a line in the middle of a box's height. A long text gets the size of a label before it is shortened.
func writeLarge(l *draw.List, box draw.Rect, text string, ink draw.Token) {
	size := float32(cardLargeText)
	if assets.Width(int(draw.SansBold), size, text) > box.Dx() {
		size = contrastLabel
	}
	at := draw.Point{X: box.Min.X, Y: box.Min.Y + box.Dy()/2 + size*0.36}
	l.Text(at, fitted(text, draw.SansBold, size, box.Dx()), style(draw.SansBold, size, ink, draw.Left))
}

func (s Side) drawAnswers(l *draw.List, box draw.Rect, rows int) {
	const gap, highest, inset, crossRoom = 6, 80, 20, 44
	pitch := min(highest, box.Dy()/float32(max(1, rows)))
	for i, answer := range s.Answers {
		row := draw.Box(box.Min.X, box.Min.Y+float32(i)*pitch, box.Dx(), pitch-gap)
		tint, ink := draw.Raise, draw.Text
		if answer.Bad {
			tint, ink = colors.AlarmTint, draw.AlarmGlyph
		}
		l.Rect(row, 12, draw.Style{Fill: draw.Solid(tint)})
		writeLarge(l, draw.Rect{Min: row.Min.Add(inset, 0), Max: row.Max.Add(-crossRoom, 0)}, answer.Text, ink)
		if answer.Bad {
			at, cross := row.Max.Add(-crossRoom/2-4, -row.Dy()/2), draw.Style{Stroke: draw.Solid(ink), Width: 2.5}
			l.Polyline(cross, at.Add(-7, -7), at.Add(7, 7))
			l.Polyline(cross, at.Add(-7, 7), at.Add(7, -7))
		}
	}
}

func (c Cost) draw(l *draw.List, box draw.Rect) {
	const figureWidth, barHeight = 110, 12
	writeLarge(l, box, c.Figure, draw.Text)
	length := max(3, c.Part*(box.Dx()-figureWidth))
	l.Rect(draw.Box(box.Min.X+figureWidth, box.Min.Y+(box.Dy()-barHeight)/2, length, barHeight), 2,
		draw.Style{Fill: draw.Solid(colors.Accent)})
}

// drawSeeds draws a solid dot for each bad run and a ring for each good one, as large as the box allows.
func drawSeeds(l *draw.List, box draw.Rect, bad []bool) {
	const mostColumns = 100
	columns := 25
	rowsAt := func(columns int) float32 { return float32((len(bad) + columns - 1) / columns) }
	for columns < mostColumns && rowsAt(columns)*box.Dx()/float32(columns) > box.Dy() {
		columns *= 2
	}
	pitch := box.Dx() / float32(columns)
	for i, isBad := range bad {
		look := draw.Style{Stroke: draw.Solid(draw.Hair), Width: 1.2}
		if isBad {
			look = draw.Style{Fill: draw.Solid(draw.Alarm)}
		}
		l.Circle(box.Min.Add((float32(i%columns)+0.5)*pitch, (float32(i/columns)+0.5)*pitch), pitch*0.34, look)
	}
}
