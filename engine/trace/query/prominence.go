package query

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Prominence says how much of a learner's attention a message deserves.
type Prominence uint8

// The degrees of prominence.
const (
	Shown Prominence = iota
	Faint
	Hidden
)

// ProminenceOf ranks a message. Upkeep recedes, unless the event that the viewer is told about is of the same upkeep at about the
// same time. So does a workload's traffic, unless that event is of the same request. About is NoEvent for no such event.
func ProminenceOf(t *trace.Trace, send, about trace.EventID) Prominence {
	const sameTime = 50_000 // a few round trips
	routine := vocab.RoutineOf(t, send)
	if routine == vocab.NotRoutine {
		invoke := InvokeBehind(t, send)
		if invoke != trace.NoEvent && vocab.FromWorkload(t, invoke) && invoke != InvokeBehind(t, about) {
			return Faint
		}
		return Shown
	}
	if routine == vocab.Closing { // what a crash causes; the crash itself is what there is to see
		return Hidden
	}
	if routine == vocab.Keepalive && t.Events[send].Kind == trace.Answer {
		return Faint
	}
	if subject := MessageOf(t, about); subject != trace.NoEvent && vocab.RoutineOf(t, subject) == routine {
		if routine == vocab.Handshake && !sameHandshake(t, send, subject, about) {
			return Hidden
		}
		if apart := t.TimeOf(subject) - t.TimeOf(send); -sameTime <= apart && apart <= sameTime {
			return Shown
		}
	}
	if routine == vocab.Keepalive || routine == vocab.Polling {
		return Faint
	}
	return Hidden
}

// sameHandshake reports whether an event is about handshakes like one that is sent. A stop that waits for nothing falls on whatever
// happened last, so a mere arrival does not count.
func sameHandshake(t *trace.Trace, send, subject, about trace.EventID) bool {
	return t.Events[about].Kind != trace.Arrive && t.Events[vocab.RequestOf(t, send)].Text == t.Events[vocab.RequestOf(t, subject)].Text
}

// MessageOf returns the message that an event sends or reads, or whose reading caused it; NoEvent for none.
func MessageOf(t *trace.Trace, e trace.EventID) trace.EventID {
	for range 3 {
		if e < 0 || int(e) >= len(t.Events) {
			break
		}
		if t.Events[e].Kind.IsSend() {
			return e
		}
		e = t.Events[e].Cause
	}
	return trace.NoEvent
}

// InvokeBehind returns the Invoke of the client's request that an event helps to carry out, or NoEvent if there is none.
func InvokeBehind(t *trace.Trace, id trace.EventID) trace.EventID {
	// A client's retries begin at the Invoke again, so a chain is long only where it has left the request behind.
	const longestChain = 64
	for range longestChain {
		if id < 0 || int(id) >= len(t.Events) {
			break
		}
		e := &t.Events[id]
		if e.Kind == trace.Invoke {
			return id
		}
		if isOwnInitiative(t, e) {
			break
		}
		id = e.Cause
	}
	return trace.NoEvent
}

// isOwnInitiative reports whether an event begins an exchange that no client waits for: an election, a report or a copy.
// A client's write may happen to set that off, as when a leader finds out by it that a replica is missing.
func isOwnInitiative(t *trace.Trace, e *trace.Event) bool {
	if e.Kind != trace.Request {
		return false
	}
	kind := vocab.KindOf(t, e)
	return kind == vocab.Vote || kind == vocab.PreVote || kind.IsReport() || strings.HasPrefix(t.Text(e.Text), vocab.FetchLabel)
}
