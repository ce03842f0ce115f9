package viewmodel

import (
	"sort"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
)

// mostTracked is up to how many messages under way each has a way and a label.
const mostTracked = 24

// readMessages finds the messages under way, and those that wait to be read. A lens shows none: no node knows them.
func (f *Frame) readMessages() {
	if f.Lens || f.Finding() {
		return
	}
	t := f.Trace()
	f.Crowded = f.AllMessages && f.underWay() > mostTracked
	for _, flight := range f.State.Flights() {
		receiver := t.Events[flight.Send].Peer
		shownDone, lingers := f.lingering(flight.Send)
		if flight.Arrive != trace.NoEvent {
			if n := f.Node(receiver); n != nil && !lingers {
				n.Unread = append(n.Unread, flight.Send)
			}
			continue
		}
		done := f.progress(flight.Send)
		if flight.Send == f.State.Event() && done == 0 && receiver != 0 && t.Node(receiver).Kind == trace.Client {
			done = 0.5 // what a client is told at this very instant is seen, with room for its words
		}
		if lingers {
			done = min(done, shownDone)
		}
		f.add(flight.Send, done)
	}
	if send, found := f.delivered(); found && (!f.OnlySubjects() || f.IsSubject(send)) {
		if _, lingers := f.lingering(send); !lingers {
			f.land(send)
		}
	}
	for _, flight := range f.Flights {
		if flight.Progress < 1 && flight.Send <= f.State.Event() && !f.onWire(flight.Send) {
			f.add(flight.Send, flight.Progress)
		}
	}
	f.readArrived()
}

// lingering returns the progress of a message that is shown longer than it was under way.
func (f *Frame) lingering(send trace.EventID) (done float32, lingers bool) {
	for _, flight := range f.Flights {
		if flight.Send == send && flight.Progress < 1 {
			return flight.Progress, true
		}
	}
	return 0, false
}

// progress returns how much of its way a message has behind it in trace time.
func (f *Frame) progress(send trace.EventID) float32 {
	t := f.Trace()
	from, to := t.Events[send].At, t.End()
	if end := t.Arrival(send); end != trace.NoEvent {
		to = t.Events[end].At
	} else if m, ok := t.Message(send); ok { // a live run ends at the present
		to = m.Due
	}
	switch { // not min and max: WebAssembly has them as calls
	case to <= from || f.At >= to:
		return 1
	case f.At <= from:
		return 0
	default:
		return float32(f.At-from) / float32(to-from)
	}
}

// underWay counts the messages that have not arrived.
func (f *Frame) underWay() (count int) {
	for _, flight := range f.State.Flights() {
		if flight.Arrive == trace.NoEvent {
			count++
		}
	}
	return max(count, len(f.Flights))
}

// delivered returns the answer that a client is given at the very instant shown. A step ends when that has arrived, so
// it would be gone before it could be read.
func (f *Frame) delivered() (trace.EventID, bool) {
	t, now := f.Trace(), f.State.Event()
	if now == trace.NoEvent || f.At != t.TimeOf(now) {
		return 0, false
	}
	last := &t.Events[now]
	if last.Kind != trace.Return && last.Kind != trace.Receive {
		return 0, false
	}
	for id := now; id >= 0 && t.TimeOf(id) == last.At; id-- {
		if e := &t.Events[id]; e.Kind == trace.Receive && e.Node == last.Node && e.Cause >= 0 {
			kind := t.Events[e.Cause].Kind
			return e.Cause, t.Node(e.Node).Kind == trace.Client && (kind == trace.Answer || kind == trace.Refusal)
		}
	}
	return 0, false
}

// onWire reports whether a message has not yet arrived at the cursor.
func (f *Frame) onWire(send trace.EventID) bool {
	flights := f.State.Flights() // in the order of sending
	i := sort.Search(len(flights), func(i int) bool { return flights[i].Send >= send })
	return i < len(flights) && flights[i].Send == send && flights[i].Arrive == trace.NoEvent
}

// readArrived adds the messages that have come to the end of their way. One stays there until it is read, and one that
// the stop in sight is about stays until that stop. None that was read comes back.
func (f *Frame) readArrived() {
	t := f.Trace()
	for _, flight := range f.State.Flights() {
		if flight.Arrive == trace.NoEvent || f.OnlySubjects() {
			continue
		}
		n := f.Node(t.Events[flight.Send].Peer)
		cameInPause := n != nil && (n.Process == trace.Paused || flight.Arrive < n.State.Process.Source)
		if !cameInPause && f.prominence(flight.Send) == query.Shown {
			f.land(flight.Send)
		}
	}
	if f.current != trace.NoEvent {
		f.land(f.current)
	}
	if f.State.Event() > f.About {
		return
	}
	for _, s := range f.Focus.Subjects {
		sent := s.Sends(s.Event) && s.Event >= 0 && s.Event <= f.State.Event()
		if sent && (s.Kind == query.MessageSubject || s.Event > f.Since) {
			f.land(s.Event)
		}
	}
	if send := query.MessageOf(t, f.About); len(f.Focus.Subjects) == 0 && send != trace.NoEvent && f.AtStop() {
		f.land(send)
	}
}

// currentMessage returns the one that the cursor's event sends, delivers or reads, where Details stands between stops:
// the caption is then about it. It is NoEvent otherwise.
func (f *Frame) currentMessage() trace.EventID {
	t, id := f.Trace(), f.State.Event()
	if !f.AllMessages || f.AtStop() || id == trace.NoEvent || f.At != t.TimeOf(id) {
		return trace.NoEvent
	}
	switch e := &t.Events[id]; {
	case e.Kind.IsSend():
		return id
	case e.Kind == trace.Arrive || e.Kind == trace.Receive || e.Kind == trace.Drop:
		return query.MessageOf(t, id)
	}
	return trace.NoEvent
}
