package view

import (
	"tabletop/engine/trace/vocab"
	"tabletop/render/draw"
	"tabletop/render/view/internal/kudu/matrix"
	"tabletop/render/view/internal/timeline"
	"tabletop/render/view/internal/widget"
)

type (
	// Timeline draws the results of the clients' requests in a live run over time. Call its method Show before drawing
	// it.
	Timeline = timeline.Timeline
	// TimelineRun is the run that a Timeline shows.
	TimelineRun = timeline.Run
	// TimelineAction is a command that a Timeline marks.
	TimelineAction = timeline.Action
)

// Timeline draws a timeline into an area of the canvas, with its clock at the model's time.
func (m *Model) Timeline(list *draw.List, t *Timeline, area draw.Rect) {
	t.Draw(list, area, m.At, func(tablet vocab.TabletName) widget.Tablet {
		return matrix.MarkAmong(m.State().AllTablets(), tablet)
	})
}
