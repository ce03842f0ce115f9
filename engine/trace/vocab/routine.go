package vocab

import (
	"strings"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
)

// These are the labels of requests that only prepare the real request, for example by opening a connection or by
// finding the leader.
const (
	HandshakeLabel = "negotiate"
	IdentityLabel  = "who are you?" // The answer to this request is a uuid.
	DiscoveryLabel = "who leads?"
	LeaderLabel    = "LEADER"   // a master's answer to a client that asks who leads, if it believes that it does
	FollowerLabel  = "FOLLOWER" // the answer if it does not
)

// NotYetLabel is the label of the answer that tells a polling client that its change is not done.
const NotYetLabel = "not yet"

// Routine classifies the messages that only keep a cluster running. An answer has the same class as its request.
type Routine uint8

// These are the classes of routine messages. NotRoutine stands for every other message.
const (
	NotRoutine Routine = iota
	Handshake
	Discovery
	Keepalive // The message is a heartbeat without news.
	Polling   // A client asks whether its change is done.
	Closing   // A connection is reset or refused.
)

// RoutineOf classifies the message that an event sends.
func RoutineOf(t *trace.Trace, send trace.EventID) Routine {
	e := &t.Events[send]
	request := &t.Events[RequestOf(t, send)]
	if request.Kind == trace.Heartbeat {
		if e.Kind == trace.Refusal && endsConnection(t.Text(e.Text)) {
			return Closing
		}
		// A refusal with a higher term deposes the leader.
		if e.Kind == trace.Refusal && e.Term > request.Term {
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
	// Only the clients and masters of a system with a catalog use the labels below.
	if !TraitsOf(t).Catalog {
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

// RequestOf returns the request that an answer or a refusal responds to. For any other message, or if the trace does
// not show the request, it returns send.
func RequestOf(t *trace.Trace, send trace.EventID) trace.EventID {
	const steps = 3 // Between a request and its answer are its receipt, and perhaps a vote or a write to disk.
	e := &t.Events[send]
	if e.Kind != trace.Answer && e.Kind != trace.Refusal {
		return send
	}
	for cause, n := e.Cause, 0; cause >= 0 && n < steps; cause, n = t.Events[cause].Cause, n+1 {
		c := &t.Events[cause]
		isRequest := c.Kind == trace.Request || c.Kind == trace.Heartbeat
		if isRequest && c.Node == e.Peer && c.Peer == e.Node {
			return cause
		}
	}
	return send
}

func endsConnection(refusal string) bool {
	return label.ParseRefusal(refusal).Reason == label.NoConnection
}

// These are texts of events that are no messages.
const (
	LateResume        = "late"                // a Resume after which the process gets a processor only after a delay
	HeartbeatTimedOut = "heartbeat timed out" // the Timer of a tablet server whose heartbeat has got no answer
)
