package vocab

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
)

// The labels of requests that only prepare another one.
const (
	HandshakeLabel = "negotiate"
	IdentityLabel  = "who are you?" // answered with a uuid
	DiscoveryLabel = "who leads?"
)

// NotYetLabel answers a client that polls.
const NotYetLabel = "not yet"

// Routine says whether a message is part of a cluster's upkeep. An answer is as routine as its request.
type Routine uint8

// The kinds of routine.
const (
	NotRoutine Routine = iota
	Handshake
	Discovery
	Keepalive // a heartbeat without news
	Polling   // a client asks whether its change is done
	Closing   // a socket is reset or refused
)

// RoutineOf classifies the message that an event sends.
func RoutineOf(t *trace.Trace, send trace.EventID) Routine {
	e := &t.Events[send]
	request := &t.Events[RequestOf(t, send)]
	if request.Kind == trace.Heartbeat {
		if e.Kind == trace.Refusal && endsConnection(t.Text(e.Text)) {
			return Closing
		}
		if e.Kind == trace.Refusal && e.Term > request.Term { // it deposes a leader
			return NotRoutine
		}
		return Keepalive
	}
	label := t.Text(request.Text)
	switch {
	case e == request && e.Kind == trace.Refusal && endsConnection(label):
		return Closing
	case e.Kind == trace.Answer && KindOf(t, request).IsReport():
		return Keepalive
	}
	if !TraitsOf(t).Catalog { // the labels below are those of its clients and masters
		return NotRoutine
	}
	if strings.HasPrefix(label, "is ") && strings.HasSuffix(label, "?") && (e == request || t.Text(e.Text) == NotYetLabel) {
		return Polling
	}
	switch label {
	case HandshakeLabel, IdentityLabel:
		return Handshake
	case DiscoveryLabel:
		return Discovery
	}
	return NotRoutine
}

// RequestOf returns the message that an answer or a refusal answers. Any other message, and one whose request the trace does not
// tell, is returned itself.
func RequestOf(t *trace.Trace, send trace.EventID) trace.EventID {
	const steps = 3 // the request was read, and perhaps voted on or stored
	e := &t.Events[send]
	if e.Kind != trace.Answer && e.Kind != trace.Refusal {
		return send
	}
	for cause, n := e.Cause, 0; cause >= 0 && n < steps; cause, n = t.Events[cause].Cause, n+1 {
		if c := &t.Events[cause]; (c.Kind == trace.Request || c.Kind == trace.Heartbeat) && c.Node == e.Peer && c.Peer == e.Node {
			return cause
		}
	}
	return send
}

func endsConnection(refusal string) bool {
	return label.ParseRefusal(refusal).Reason == label.NoConnection
}
