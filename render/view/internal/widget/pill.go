package widget

import (
	"strings"

	"tabletop/render/draw"
	"tabletop/render/view/internal/paint"
)

// PillRadius is that of a pill's corners.
const PillRadius = 12

const pillLine, pillPadding = 15, 8

// Pill is what somebody says, in a frame with round ends.
type Pill struct {
	Size  draw.Point
	lines []string
}

// NewPill breaks words into lines that fit into a room, first behind a colon.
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

// Draw draws the pill into a box. Words of alarm have a tinted ground.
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
