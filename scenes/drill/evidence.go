package drill

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/engine/trace"
)

// Evidence is what an operator's diagnostic checks find in a drill of the set Faults. Every incident of a system gets
// the same checks, so the choice of checks gives nothing away.
type Evidence struct {
	Leader        trace.NodeID // the leader before the complaint
	Before, After []trace.Operation
	Called        trace.EventID // the event that ended the last of the client's calls to the nodes
	Replies       []Reply       // each node's reaction to those calls
	Traffic       []Traffic     // the messages that each node sent to the others
}

// Manner is how a node reacts to a call.
type Manner uint8

// The manners.
const (
	Silent Manner = iota
	Refuses
	Answers
)

// Reply is how a node reacted to the client's call.
type Reply struct {
	Node   trace.NodeID
	Manner Manner
	Send   trace.EventID // the event that sent the reply; for a silent node, the event that sent the call
}

// Traffic counts the messages that one server sent to the others, from the complaint until the event Until.
type Traffic struct {
	Node  trace.NodeID
	Until trace.EventID
	To    []Flow
}

// Flow counts the messages to one server.
type Flow struct {
	Peer       trace.NodeID
	Sent, Read int
	Last       trace.EventID // the event that sent the last message, or NoEvent if there was none
}

// Look performs the checks on the trace of an incident's Scene. It reads only the events that Observe keeps.
func Look(t *trace.Trace) (Evidence, error) {
	var ev Evidence
	ops := trace.Operations(t)
	n := len(ops) / 3
	if n == 0 || slices.ContainsFunc(ops, trace.Operation.Open) {
		return ev, fmt.Errorf("drill: the run has %d requests: three rounds that have ended are expected", len(ops))
	}
	ev.Before, ev.After, ev.Called = ops[:n], ops[n:2*n], lastEnd(ops[2*n:])
	for _, e := range t.Events[:lastEnd(ev.Before)] {
		if e.Kind == trace.Elected {
			ev.Leader = e.Node
		}
	}
	calls, read := ops[2*n], readMessages(t.Events)
	for i, id := range nodes() {
		node, until := t.Lookup(id), t.At(calls.Call+callTime+trace.Time(i+1)*turnTime)
		ev.Replies = append(ev.Replies, replyOf(t, node, calls.Client, calls.Invoke, ev.Called))
		ev.Traffic = append(ev.Traffic, trafficOf(t, read, node, others(id), ev.After[0].Invoke, until))
	}
	return ev, nil
}

func lastEnd(ops []trace.Operation) (end trace.EventID) {
	for _, o := range ops {
		end = max(end, o.End)
	}
	return end
}

func replyOf(t *trace.Trace, node, client trace.NodeID, from, to trace.EventID) Reply {
	r := Reply{Node: node, Send: trace.NoEvent}
	for id := from; id <= to; id++ {
		switch e := t.Events[id]; {
		case !e.Kind.IsSend():
		case e.Node == client && e.Peer == node && r.Manner == Silent:
			r.Send = id
		case e.Node != node || e.Peer != client:
		case closes(t, id):
			r.Manner, r.Send = Refuses, id
		default:
			r.Manner, r.Send = Answers, id
		}
	}
	return r
}

// closes reports whether an event refuses or resets a connection, as a machine does when the process is not running.
func closes(t *trace.Trace, id trace.EventID) bool {
	return t.Events[id].Kind == trace.Refusal && strings.HasPrefix(t.Text(t.Events[id].Text), "connection ")
}

// trafficOf counts the messages from a node to its peers that were sent, and arrived or were lost, between two events.
func trafficOf(t *trace.Trace, read []bool, node trace.NodeID, peers []string, from, until trace.EventID) Traffic {
	traffic := Traffic{Node: node, Until: until}
	for _, peer := range peers {
		flow := Flow{Peer: t.Lookup(peer), Last: trace.NoEvent}
		for id := from; id <= until; id++ {
			e := t.Events[id]
			if e.Node != node || e.Peer != flow.Peer || !e.Kind.IsSend() || closes(t, id) {
				continue
			}
			if end := t.Arrival(id); end != trace.NoEvent && end <= until {
				flow.Sent, flow.Last = flow.Sent+1, id
				if read[id] {
					flow.Read++
				}
			}
		}
		traffic.To = append(traffic.To, flow)
	}
	return traffic
}
