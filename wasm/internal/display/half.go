package display

import (
	"tabletop/render/draw"
	"tabletop/render/view"
)

// half says which half of the cure screen a display shows. That screen has one display for the original run and one for
// the run with a fix. The second display draws both halves.
type half struct {
	paired   bool
	original *Display    // the original run's display; nil in that display itself
	brief    *view.Brief // the subjects that both pictures show
	// turned is true if a stage that fits only one run shows the original run, and not the one with the fix.
	turned bool
}

// leastPairWidth is the smallest stage width, in CSS pixels, at which two pictures fit.
const leastPairWidth = 1000

// ShowsBoth reports whether the stage is wide enough for both runs of a cure.
func (d *Display) ShowsBoth() bool { return d.size.X >= leastPairWidth }

// halfSize returns the size of one picture of a pair.
func (d *Display) halfSize() draw.Point {
	if !d.ShowsBoth() {
		return d.size
	}
	return draw.Point{X: float32(int(d.size.X / 2)), Y: d.size.Y}
}

// drawHalves draws the Learn picture. For a cure it draws the original run on the left and the changed run on the
// right, or only one of them on a narrow stage.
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

// PairWith sets up the cure screen: d shows the run with a fix, and original is reset to show the run without it. With
// originalInFront, a stage that fits only one run shows the original.
func (d *Display) PairWith(original *Display, brief *view.Brief, originalInFront bool) {
	*original = Display{size: d.size, leastLabel: d.leastLabel, reducedMotion: d.reducedMotion}
	original.half = half{paired: true, brief: brief}
	d.half = half{paired: true, brief: brief, original: original, turned: originalInFront}
}

// BeginTrial prepares the display for the knob screen or the cure screen, which show other runs of the lesson. It
// switches to the Learn layout, and clears the viewer's choice of diagram and node.
func (d *Display) BeginTrial() {
	d.learn, d.inTrial = true, true
	d.viewerChoice = viewerChoice{}
	d.Deselect()
}

// EndTrial leaves the mode of the knob screen or the cure screen. The run that was shown there stays on the stage,
// alone, like any other run.
func (d *Display) EndTrial() {
	if !d.inTrial {
		return
	}
	d.half, d.inTrial = half{}, false
	d.FollowAtOnce()
}
