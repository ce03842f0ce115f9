package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Inbox is the messages that reached a node from its last pause on, up to the one that told it of a higher term. Each is the event
// that sent it.
type Inbox struct {
	Read    []trace.EventID // in the order of reading, without handshakes
	Waiting []trace.EventID // in the order of arrival, without handshakes
	// Handshakes is how many attempts to connect wait. They tell the node nothing.
	Handshakes int
}

// Inbox returns a node's inbox, false if it has not been paused lately.
func (s State) Inbox(n trace.NodeID) (in Inbox, paused bool) {
	const reach = 5000 // events that a frame may search
	t, from := s.Trace(), s.Event()
	for ; from >= max(0, s.Event()-reach) && !paused; from-- {
		paused = t.Events[from].Node == n && t.Events[from].Kind == trace.Pause
	}
	if !paused {
		return in, false
	}
	var unread []trace.EventID
	for id := from + 1; id <= s.Event(); id++ {
		switch e := &t.Events[id]; {
		case e.Node != n:
		case e.Kind == trace.Crash:
			return Inbox{}, false
		case e.Kind == trace.StepDown:
			return in, true
		case e.Kind == trace.Arrive:
			unread = append(unread, e.Cause)
		case e.Kind == trace.Receive || e.Kind == trace.Drop:
			unread = slices.DeleteFunc(unread, func(send trace.EventID) bool { return send == e.Cause })
			if e.Kind == trace.Receive && e.Cause >= 0 && vocab.RoutineOf(t, e.Cause) != vocab.Handshake {
				in.Read = append(in.Read, e.Cause)
			}
		}
	}
	in.Waiting = slices.DeleteFunc(slices.Clone(unread), func(send trace.EventID) bool { return send < 0 || vocab.RoutineOf(t, send) == vocab.Handshake })
	in.Handshakes = len(unread) - len(in.Waiting)
	return in, true
}

// Gap is a time in which no node led, with the elections before and at its end.
type Gap struct {
	Before, Ended, Elected trace.EventID // Ended is the crash, pause or step-down of the leader before
}

// LastGap returns the gap that the last election of a group ended, false if the leader before had not stopped by then.
func (s State) LastGap(g trace.GroupID) (Gap, bool) {
	t, elections := s.Trace(), s.index.elections[g].upTo(s.Event())
	if len(elections) < 2 {
		return Gap{}, false
	}
	gap := Gap{Before: elections[len(elections)-2].value, Elected: elections[len(elections)-1].value}
	for gap.Ended = gap.Before; gap.Ended < gap.Elected; gap.Ended++ {
		e := &t.Events[gap.Ended]
		if e.Node == t.Events[gap.Before].Node && (e.Kind == trace.Crash || e.Kind == trace.Pause || e.Kind == trace.StepDown && e.Group == g) {
			return gap, true
		}
	}
	return Gap{}, false
}
