package session

import (
	"tabletop/render/draw"
	"tabletop/render/view"
)

// half makes a display one of the two of a cure. That of the change draws both.
type half struct {
	paired   bool
	original *Display    // nil in the original's own
	brief    *view.Brief // what both draw
	turned   bool        // a narrow stage shows the original
}

// leastPairWidth is the narrowest stage that has room for two pictures.
const leastPairWidth = 1000

// ShowsBoth reports whether the stage has room for both runs of a cure.
func (d *Display) ShowsBoth() bool { return d.size.X >= leastPairWidth }

// halfSize returns the room of one picture of a pair.
func (d *Display) halfSize() draw.Point {
	if !d.ShowsBoth() {
		return d.size
	}
	return draw.Point{X: float32(int(d.size.X / 2)), Y: d.size.Y}
}

// drawHalves draws the Learn picture, in a cure at the right of the original's or in turn with it.
func (d *Display) drawHalves(l *draw.List) {
	switch original := d.half.original; {
	case original == nil || !d.ShowsBoth() && !d.half.turned:
		d.drawPicture(l)
	case !d.ShowsBoth():
		original.drawPicture(l)
	default:
		original.drawPicture(l)
		first := len(l.Ops)
		d.drawPicture(l)
		l.Move(first, d.halfSize().X)
	}
}
