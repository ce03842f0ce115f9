package display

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

// PairWith makes this display the changed half of a cure, and another one the original's half.
func (d *Display) PairWith(original *Display, brief *view.Brief, originalInFront bool) {
	*original = Display{size: d.size, leastLabel: d.leastLabel, reducedMotion: d.reducedMotion}
	original.half = half{paired: true, brief: brief}
	d.half = half{paired: true, brief: brief, original: original, turned: originalInFront}
}

// BeginTrial prepares for the run of a knob or a cure, which is shown without what the viewer has chosen to look at.
func (d *Display) BeginTrial() {
	d.learn, d.inTrial = true, true
	d.attention = attention{}
	d.Deselect()
}

// EndTrial shows the run of a knob or a cure alone, as any other run.
func (d *Display) EndTrial() {
	if !d.inTrial {
		return
	}
	d.half, d.inTrial = half{}, false
	d.FollowAtOnce()
}
