package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Settle moves the model to the event that the picture should show, where that differs from the player's position.
// Before the first event, it moves to where the nodes have started. At a stop, it moves to the event that the stop's
// caption describes. Settle gives the model a new cursor, and does not move the original one.
func (m *Model) Settle() {
	t, to := m.Cursor.Trace(), m.Cursor.Event()
	switch {
	case to == trace.NoEvent:
		to = query.Started(t)
	case to == orNone(m.About) && m.At == t.TimeOf(to):
		to = afterReport(t, to-m.Focus.Moved)
		if to == orNone(m.About) {
			return
		}
		if m.Focus.Moved != 0 {
			m.Flights = nil
		}
		m.About, m.At = &to, t.TimeOf(to)
	default:
		return
	}
	m.Cursor = t.Cursor()
	m.Cursor.Seek(to)
}

// afterReport skips from a master's receipt of a tablet report to the event that shows the report's effect. If read is
// such a receipt and the next event is the master's note about it, it returns that next event. Otherwise it returns
// read.
func afterReport(t *trace.Trace, read trace.EventID) trace.EventID {
	if read < 0 || int(read)+1 >= len(t.Events) {
		return read
	}
	e, next := &t.Events[read], &t.Events[read+1]
	readsReport := e.Kind == trace.Receive && e.Cause >= 0 && vocab.KindOf(t, &t.Events[e.Cause]).IsReport()
	if readsReport && next.Kind == trace.Note && next.Cause == read && next.At == e.At {
		return read + 1
	}
	return read
}
