package display

import "tabletop/render/draw"

// Still is a finished drawing of the stage, which does not keep its run in memory.
type Still struct {
	Room Room // the room that it was drawn for
	list draw.List
}

// Still draws the stage of the Learn layout.
func (d *Display) Still() *Still {
	s := &Still{Room: d.stage.Room}
	d.drawStage(&s.list)
	return s
}

// Draw appends the drawing to a display list.
func (s *Still) Draw(l *draw.List) { appendList(l, &s.list) }

func appendList(to, more *draw.List) {
	for _, op := range more.Ops {
		op.First += len(to.Points)
		to.Ops = append(to.Ops, op)
	}
	to.Points = append(to.Points, more.Points...)
}
