package display

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/render/view"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/inspect"
)

// showRacers makes a picture show the two messages that wait at a paused node, if the learner is to choose their order.
// The parameter asked is the node whose order the learner has asked to set, or 0.
func showRacers(m *view.Model, asked trace.NodeID) {
	t, now := m.Cursor.Trace(), m.Cursor.Event()
	for i := range t.Nodes() {
		node := trace.NodeID(i + 1)
		if !inbox.IsPaused(m.Cursor, node) {
			continue
		}
		in := inbox.At(m.Cursor, node)
		if !in.IsChoice() && (node != asked || len(in.Racers()) < 2) {
			continue
		}
		m.About, m.At, m.Focus.Subjects = &now, t.TimeOf(now), nil
		for _, item := range in.Racers() {
			racer := query.Subject{Kind: query.MessageSubject, Node: item.Sender, Peer: node, Event: item.Send}
			// Only a connection handshake waits, so label it with what the sender wants to say once it is connected.
			if item.Connects {
				racer.Words = "“" + inspect.ItemWords(m.State(), item) + "”"
			}
			m.Focus.Subjects = append(m.Focus.Subjects, racer)
		}
		return
	}
}
