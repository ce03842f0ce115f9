package query

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Inbox holds the messages that reached a node from its last pause until it stepped down. Each message is identified by
// the event that sent it.
type Inbox struct {
	Read    []trace.EventID // Read is in the order of reading, and leaves out handshakes.
	Waiting []trace.EventID // Waiting is in the order of arrival, and leaves out handshakes.
	// Handshakes counts the waiting attempts to connect. They give the node no information.
	Handshakes int
}

// Inbox returns a node's inbox. It returns false if the node has not been paused recently, or has crashed since.
func (s State) Inbox(n trace.NodeID) (in Inbox, paused bool) {
	const reach = 5000 // The search is limited to this many events, because it runs in every frame.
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
	isLeftOut := func(send trace.EventID) bool { return send < 0 || vocab.RoutineOf(t, send) == vocab.Handshake }
	in.Waiting = slices.DeleteFunc(slices.Clone(unread), isLeftOut)
	in.Handshakes = len(unread) - len(in.Waiting)
	return in, true
}

// Gap is an interval in which no node led.
type Gap struct {
	// Before is the previous leader's election, and Ended is that leader's crash, pause or step-down. Elected is the
	// election that ends the gap.
	Before, Ended, Elected trace.EventID
}

// LastGap returns the gap that ended with a group's last election. It returns false if the previous leader had not
// stopped by then.
func (s State) LastGap(g trace.GroupID) (Gap, bool) {
	t, elections := s.Trace(), versionsUpTo(s.index.elections[g], s.Event())
	if len(elections) < 2 {
		return Gap{}, false
	}
	gap := Gap{Before: elections[len(elections)-2].value, Elected: elections[len(elections)-1].value}
	for gap.Ended = gap.Before; gap.Ended < gap.Elected; gap.Ended++ {
		e := &t.Events[gap.Ended]
		stops := e.Kind == trace.Crash || e.Kind == trace.Pause || e.Kind == trace.StepDown && e.Group == g
		if stops && e.Node == t.Events[gap.Before].Node {
			return gap, true
		}
	}
	return Gap{}, false
}
