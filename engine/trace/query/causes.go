package query

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Causes returns an event and the nearest events that led to it, nearest first. It leaves out ordinary disk syncs, and
// the sending and reading of messages that have no recorded explanation, but it still follows their causes.
func Causes(t *trace.Trace, id trace.EventID) (found []trace.EventID) {
	const mostShown, mostVisited = 10, 80
	queue := []trace.EventID{id}
	for i := 0; i < min(len(queue), mostVisited) && len(found) < mostShown; i++ {
		at := queue[i]
		kind := t.Events[at].Kind
		isMessage := kind.IsSend() || kind == trace.Receive
		if i == 0 || !ordinarySync(t, at) && (t.Reason(at).Rule != "" || !isMessage) {
			found = append(found, at)
		}
		for _, cause := range parents(t, at) {
			if cause >= 0 && !slices.Contains(queue, cause) {
				queue = append(queue, cause)
			}
		}
	}
	return found
}

// ordinarySync reports whether an event notes the start or the end of a disk sync that was not slow.
func ordinarySync(t *trace.Trace, id trace.EventID) bool {
	text := t.Text(t.Events[id].Text)
	return t.Events[id].Kind == trace.Note && (vocab.SyncBegins.Begins(text) || vocab.SyncEnds.Begins(text)) &&
		!Noteworthy(t, id)
}

const (
	lastMoment = 10_000    // A retry this close to a client's deadline does not explain why the client waited.
	recent     = 5_000_000 // A lost message can explain a timeout that happens up to this much later.
)

func parents(t *trace.Trace, id trace.EventID) []trace.EventID {
	e, recorded := t.Events[id], t.Reason(id).Causes
	switch {
	case e.Kind == trace.Timer || (e.Kind == trace.PreCampaign || e.Kind == trace.Campaign) && e.Cause < 0:
		// The timer's recorded cause is the last update that the node read from a leader.
		if len(recorded) > 0 && recorded[0] >= 0 {
			update := t.Events[recorded[0]].Cause
			return []trace.EventID{lastSilencingFault(t, id, t.Events[update].Node, e.Node, update)}
		}
		return nil
	case e.Kind == trace.Drop && len(recorded) > 0:
		return recorded // The reason for sending a message does not explain its loss.
	case e.Kind == trace.Ready:
		electsNode := func(o trace.Event) bool { return o.Kind == trace.Elected && o.Node == e.Node }
		return []trace.EventID{latestEvent(t, id, 0, electsNode)}
	case e.Kind == trace.Return && e.Peer == 0 && e.Cause >= 0:
		// The client got no answer, so look for what happened to its last request.
		last := latestEvent(t, id, e.Cause, func(o trace.Event) bool {
			endsClientsMessage := (o.Kind == trace.Receive || o.Kind == trace.Drop) && o.Peer == e.Node
			return endsClientsMessage && o.At < e.At-lastMoment && descends(t, o, e.Cause)
		})
		return slices.Concat([]trace.EventID{last, e.Cause}, recorded)
	case e.Kind == trace.StepDown && e.Cause < 0: // A step-down without a cause comes from check-quorum.
		return []trace.EventID{latestEvent(t, id, t.At(e.At-recent), func(o trace.Event) bool {
			return o.Kind == trace.Drop && (o.Node == e.Node || o.Peer == e.Node)
		}), pendingSlowSync(t, id, func(n trace.NodeID) bool { return n != e.Node })}
	case e.Kind == trace.Request:
		// An election or a campaign is not recorded as the cause of the requests that it sends. It only has the same
		// cause as they do, so find it by that cause and add it.
		return []trace.EventID{e.Cause, latestEvent(t, id, t.At(e.At-1)+1, func(o trace.Event) bool {
			changesRole := o.Kind == trace.PreCampaign || o.Kind == trace.Campaign || o.Kind == trace.Elected
			return changesRole && o.Node == e.Node && o.Cause == e.Cause
		})}
	case e.Kind == trace.Heartbeat:
		return nil // Only a timer causes a heartbeat.
	}
	return append(slices.Clone(recorded), e.Cause)
}

func descends(t *trace.Trace, e trace.Event, from trace.EventID) bool {
	for e.Cause > from {
		e = t.Events[e.Cause]
	}
	return e.Cause == from
}

// lastSilencingFault returns the last fault that could have stopped the messages from one node to another: a lost
// message, a pause, a crash, a step-down or a slow sync. It searches from the event before back to the event since.
func lastSilencingFault(t *trace.Trace, before trace.EventID, from, to trace.NodeID, since trace.EventID) trace.EventID {
	fault := latestEvent(t, before, since, func(e trace.Event) bool {
		atEitherNode := e.Node == from || e.Node == to
		// A lost reply counts too, because a leader sends nothing while it waits for one.
		lost := e.Kind == trace.Drop && (e.Peer == from || e.Peer == to)
		stops := e.Kind == trace.Pause || e.Kind == trace.Crash || e.Kind == trace.StepDown
		return atEitherNode && (lost || stops)
	})
	return max(fault, pendingSlowSync(t, before, func(n trace.NodeID) bool { return n == from }))
}

// pendingSlowSync returns the event that began the latest slow sync which was still under way at the event at, or
// NoEvent. It considers only the nodes for which the function of returns true.
func pendingSlowSync(t *trace.Trace, at trace.EventID, of func(trace.NodeID) bool) trace.EventID {
	const longest = 60_000_000
	for id := at - 1; vocab.TraitsOf(t).Disks && id >= 0 && t.TimeOf(at)-t.TimeOf(id) < longest; id-- {
		if w, slow := SlowSync(t, id); slow && of(t.Events[id].Node) && t.TimeOf(id)+w.Takes >= t.TimeOf(at) {
			return id
		}
	}
	return trace.NoEvent
}

// latestEvent returns the last matching event in the range [since, before), or NoEvent.
func latestEvent(t *trace.Trace, before, since trace.EventID, matches func(trace.Event) bool) trace.EventID {
	for id := before - 1; id >= max(since, 0); id-- {
		if matches(t.Events[id]) {
			return id
		}
	}
	return trace.NoEvent
}

// DecidingRule returns the nearest recorded rule of the node that decided an event. For a client's result, that node is
// the server that answered. The result is empty if there is no such rule, as in a trace without details.
func DecidingRule(t *trace.Trace, id trace.EventID) string {
	e := t.Events[id]
	node := e.Node
	if e.Kind == trace.Return && e.Peer != 0 {
		node = e.Peer
	}
	for _, cause := range Causes(t, id) {
		c := t.Events[cause]
		mayBeEarlier := e.Kind == trace.Return || e.Kind == trace.Ready
		if rule := t.Reason(cause).Rule; rule != "" && c.Node == node && (c.At == e.At || mayBeEarlier) {
			return rule
		}
	}
	return t.Reason(id).Rule
}

// Missed explains a wrong answer by returning the events that the answering server did not know about. They are an
// operation that was acknowledged earlier, the election of the leader that acknowledged it, and the fault that kept the
// server from hearing of both. The parameter evidence lists the events that the checker cited for the wrong answer.
func Missed(t *trace.Trace, id trace.EventID, evidence []trace.EventID) (events []trace.EventID) {
	for _, other := range evidence {
		done := t.Events[other]
		if done.Kind != trace.Return || other >= id {
			continue
		}
		elected := latestEvent(t, other, 0,
			func(e trace.Event) bool { return e.Kind == trace.Elected && e.Node == done.Peer })
		events = append(events, other, elected,
			pendingSlowSync(t, id, func(n trace.NodeID) bool { return n == t.Events[id].Peer }))
		fault := lastSilencingFault(t, id, done.Peer, t.Events[id].Peer, 0)
		if fault >= 0 && t.Events[fault].Kind == trace.Drop {
			events = append(events, t.Reason(fault).Causes...)
		} else {
			pausesServer := func(e trace.Event) bool { return e.Kind == trace.Pause && e.Node == t.Events[id].Peer }
			events = append(events, latestEvent(t, elected, 0, pausesServer))
		}
	}
	return slices.DeleteFunc(events, func(e trace.EventID) bool { return e < 0 })
}

// FaultsDuring returns the latest pauses, crashes, slow syncs and link faults that were in force at some time between two events.
func FaultsDuring(t *trace.Trace, from, to trace.EventID) (faults []trace.EventID) {
	const most = 4
	stopped := func(id trace.EventID) bool {
		e := t.Events[id]
		_, slow := SlowSync(t, id)
		return slow || e.Kind == trace.Pause || e.Kind == trace.Crash && !Absent(t, trace.Crashed, e.At)
	}
	cursor := t.Cursor()
	cursor.Seek(from)
	for i, n := range t.Nodes() {
		if since := cursor.Node(trace.NodeID(i + 1)).Process.Source; n.Kind != trace.Client && since >= 0 && stopped(since) {
			faults = append(faults, since)
		}
		isNode := func(of trace.NodeID) bool { return of == trace.NodeID(i+1) }
		if sync := pendingSlowSync(t, from, isNode); sync != trace.NoEvent {
			faults = append(faults, sync)
		}
	}
	for id := from; id < to; id++ {
		if stopped(id) {
			faults = append(faults, id)
		} else if id == from || t.Events[id].Kind == trace.Command {
			for _, f := range LinkFaults(t, id) {
				faults = append(faults, f.Since)
			}
		}
	}
	sorting.Sort(faults)
	faults = slices.Compact(faults)
	return faults[max(0, len(faults)-most):]
}
