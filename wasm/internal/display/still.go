package display

import "tabletop/render/draw"

// Still is a finished drawing of the stage, which does not keep its run in memory.
type Still struct {
	list       draw.List
	size       draw.Point
	leastLabel float32
}

// Still draws the stage of the Learn layout.
func (d *Display) Still() *Still {
	s := &Still{size: d.size, leastLabel: d.leastLabel}
	d.drawStage(&s.list)
	return s
}

// Fits reports whether a still was drawn for the stage as it is arranged now.
func (d *Display) Fits(s *Still) bool { return s.size == d.size && s.leastLabel == d.leastLabel }

// ShowStill has the stage show a still in place of the run, as long as the still fits. With nil it shows the run.
func (d *Display) ShowStill(s *Still) { d.still = s }

func appendList(to, more *draw.List) {
	for _, op := range more.Ops {
		op.First += len(to.Points)
		to.Ops = append(to.Ops, op)
	}
	to.Points = append(to.Points, more.Points...)
}
