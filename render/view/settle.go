package view

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Settle brings a model to the event that the picture is to show, where a player stands elsewhere: a lesson opens on nodes that
// run, and a stop that was moved shows what its sentence was judged by. The cursor that the model had stays where it is.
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

// afterReport returns the event at which a master has taken in the report that it reads at another, if it does so at
// once. Any other event is returned as it is.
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
