package view

import (
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/service"
	"tabletop/render/draw"
	"tabletop/render/view/internal/canvas"
)

// showsTimeline reports whether the stage has the timeline of what the clients got, and no node.
func (m *Model) showsTimeline() bool {
	return m.focus().Diagram == query.TimelineDiagram && !m.showsFinding()
}

// timelineSoFar returns the timeline of the run up to the model's time.
func (m *Model) timelineSoFar() *Timeline {
	t, timeline := m.Cursor.Trace(), &m.memory().writes
	timeline.ShowWhole(t, service.Instant{Event: m.Cursor.Event(), At: min(m.At, t.End())}, m.Illegal)
	return timeline
}

// paintTimeline draws that timeline on the whole stage. It also forgets the last picture, so that nothing of it can be hit.
func (m *Model) paintTimeline(l *draw.List, layout Layout) {
	k, area := m.memory(), withinMargin(layout.Size)
	k.pen.Reset(l, area)
	k.board = canvas.Board{State: m.State(), Focus: m.focus(), Pen: &k.pen}
	k.routes.Trips, k.walls, k.marks = nil, nil, nil
	m.Timeline(l, m.timelineSoFar(), area)
}
