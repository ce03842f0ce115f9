package widget

import (
	"strings"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// PillRadius is the corner radius of a Pill.
const PillRadius = 12

const pillLine, pillPadding = 15, 8

// Pill is the text of a message or an answer, in a frame with rounded ends.
type Pill struct {
	Size  draw.Point
	lines []string
}

// NewPill wraps words into a pill no wider than room. If they need several lines, it also breaks after the first colon.
func NewPill(words string, room float32) Pill {
	var pill Pill
	if paint.Measure(paint.Strong(0), words) > room-2*pillPadding {
		words = strings.Replace(words, ": ", ":\n", 1)
	}
	for line := range strings.Lines(words) {
		pill.lines = append(pill.lines, paint.Wrap(paint.Strong(0), line, room-2*pillPadding)...)
	}
	for _, line := range pill.lines {
		pill.Size.X = max(pill.Size.X, paint.Ceil(paint.Measure(paint.Strong(0), line))+2*pillPadding)
	}
	pill.Size = draw.Point{X: min(room, pill.Size.X), Y: 2*PillRadius + float32(max(0, len(pill.lines)-1))*pillLine}
	return pill
}

// Draw draws the pill into box. If ink is the alarm colour, the pill's background is tinted too.
func (pill Pill) Draw(p *paint.Pen, box draw.Rect, line, ink draw.Token) {
	style := draw.Style{Fill: draw.Solid(draw.Background), Stroke: draw.Solid(line), Width: paint.StrokeChip}
	p.List.Rect(box, PillRadius, style)
	if ink == draw.AlarmGlyph {
		p.List.Rect(box, PillRadius, draw.Style{Fill: draw.Fade(draw.Alarm, 0.08)})
	}
	for i, words := range pill.lines {
		top := box.Min.Y + float32(i)*pillLine
		p.Write(draw.Box(box.Min.X+4, top, box.Dx()-8, 2*PillRadius), paint.Centred(paint.Strong(ink)), words)
	}
}
