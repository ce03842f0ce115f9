package viewmodel

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
)

// Topic is a category of events that History indexes, so that a frame can look up earlier events quickly.
type Topic uint8

// The topics.
const (
	Calls       Topic = iota // A client begins or ends an operation.
	UserCalls                // Like Calls, but without the operations of workloads.
	FullReports              // A master reads a tablet server's registration or full report.
	Lifecycle                // A process starts or crashes.
	Elections                // A node campaigns, votes, wins, loses, steps down or learns who leads.
	Wipes                    // A node loses its disk.
	RowCalls                 // A client sends a request to a tablet server.
	topics
)

// History lists each node's events by topic, so that no frame has to search the trace. The zero value is ready.
type History struct {
	trace  *trace.Trace
	read   int
	events [][topics][]trace.EventID // indexed by node ID, then by topic

	annotations int // annotations counts the trace's annotations that have been read.
	writers     []*writerHistory
	requests    service.Log // requests is read only when a frame asks for it, which no frame of imported logs does.

	// Altered says that a client alters a table anywhere in the trace, other than in a workload.
	Altered bool
	created []string // created lists the tables that clients create, other than in a workload.
}

// Follow indexes the events that were added since the last call. It starts over if the trace is not a continuation of
// the previous one.
func (h *History) Follow(t *trace.Trace) {
	if !t.Extends(h.trace) {
		*h = History{}
	}
	h.trace = t
	for len(h.events) <= len(t.Nodes()) {
		h.events = append(h.events, [topics][]trace.EventID{})
	}
	for _, a := range t.Annotations()[h.annotations:] {
		h.readEvents(int(a.Event) + 1)
		h.annotateWriters(a)
	}
	h.annotations = len(t.Annotations())
	h.readEvents(len(t.Events))
}

// readEvents indexes events until the first count events of the trace are done.
func (h *History) readEvents(count int) {
	t := h.trace
	for ; h.read < min(count, len(t.Events)); h.read++ {
		id, e := trace.EventID(h.read), &t.Events[h.read]
		topic, listed := topicOf(t, e)
		if !listed {
			continue
		}
		h.events[e.Node][topic] = append(h.events[e.Node][topic], id)
		h.followWriters(id, e)
		if topic != Calls || vocab.FromWorkload(t, id) {
			continue
		}
		h.events[e.Node][UserCalls] = append(h.events[e.Node][UserCalls], id)
		if e.Kind == trace.Invoke && !h.Altered {
			verb := label.OperationOf(t, id).Verb
			h.Altered = verb == label.Alter || verb == label.Rename
		}
		if table, creates := label.OperationOf(t, id).CreatedTable(); creates && e.Kind == trace.Invoke {
			h.created = append(h.created, table)
		}
	}
}

// FollowedTable returns the table that the run is about, which is the last of several to be created, or "".
func (h *History) FollowedTable() string {
	if len(h.created) < 2 || h.created[0] == h.created[len(h.created)-1] {
		return ""
	}
	return h.created[len(h.created)-1]
}

// RebuildsMemory reports whether a message is a tablet server's registration or its full report.
func RebuildsMemory(t *trace.Trace, send trace.EventID) bool {
	kind := vocab.KindOf(t, &t.Events[send])
	return kind == vocab.Register || kind == vocab.FullReport
}

func topicOf(t *trace.Trace, e *trace.Event) (topic Topic, listed bool) {
	if e.Node == 0 {
		return 0, false
	}
	switch e.Kind {
	case trace.Invoke:
		return Calls, true
	case trace.Return:
		return Calls, e.Cause >= 0
	case trace.Start, trace.Crash:
		return Lifecycle, true
	case trace.Receive:
		return FullReports, e.Cause >= 0 && t.Node(e.Node).Kind == trace.Master && RebuildsMemory(t, e.Cause)
	case trace.Wipe:
		return Wipes, true
	case trace.PreCampaign, trace.Campaign, trace.Elected, trace.ElectionLost, trace.StepDown, trace.Vote, trace.VoteDenied:
		return Elections, true
	case trace.LeaderKnown:
		return Elections, e.Peer != 0
	case trace.Request:
		return RowCalls, e.Peer != 0 && t.Node(e.Node).Kind == trace.Client && t.Node(e.Peer).Kind == trace.TabletServer
	case trace.Answer:
		return Elections, e.Term != 0 && t.Node(e.Node).Kind == trace.Master && (GrantsPreVote(t, e) || GrantsVote(t, e))
	case trace.Note:
		if t.Text(e.Text) == vocab.NewUUIDNote {
			return Wipes, true
		}
		// A note with a peer and a term comes from a log line about another voter, so it belongs to an election.
		return Elections, e.Peer != 0 && e.Term != 0
	}
	return 0, false
}

// GrantsPreVote reports whether an event shows that e.Node granted a pre-vote to e.Peer.
func GrantsPreVote(t *trace.Trace, e *trace.Event) bool {
	if e.Kind == trace.Note {
		return vocab.IsPreVoteNote(t.Text(e.Text))
	}
	return e.Kind == trace.Answer && vocab.KindOf(t, e) == vocab.PreVote
}

// GrantsVote reports whether an event shows that e.Node voted for e.Peer. An answer to a vote request counts too,
// because a node that voted for the same peer in the previous term may leave no Vote event.
func GrantsVote(t *trace.Trace, e *trace.Event) bool {
	return e.Kind == trace.Vote || e.Kind == trace.Answer && vocab.KindOf(t, e) == vocab.Vote
}

// UpTo returns a node's events of one topic, in order, up to and including the event last. The caller must not modify
// the result.
func (h *History) UpTo(n trace.NodeID, topic Topic, last trace.EventID) []trace.EventID {
	all := h.events[n][topic]
	end, _ := slices.BinarySearch(all, last+1)
	return all[:end]
}

// Between is like UpTo, but returns only the events later than the event after.
func (h *History) Between(n trace.NodeID, topic Topic, after, last trace.EventID) []trace.EventID {
	all := h.UpTo(n, topic, last)
	start, _ := slices.BinarySearch(all, after+1)
	return all[start:]
}

// WipedWhileDown returns the nodes that have lost their disk and not started since, as of an event.
func (h *History) WipedWhileDown(last trace.EventID) (all []trace.NodeID) {
	for i := range h.trace.Nodes() {
		n := trace.NodeID(i + 1)
		wipe := h.Last(n, Wipes, last)
		if wipe > h.Last(n, Lifecycle, last) && h.trace.Events[wipe].Kind == trace.Wipe {
			all = append(all, n)
		}
	}
	return all
}

// Last returns a node's latest event of one topic at or before the event last, or NoEvent.
func (h *History) Last(n trace.NodeID, topic Topic, last trace.EventID) trace.EventID {
	all := h.UpTo(n, topic, last)
	if len(all) == 0 {
		return trace.NoEvent
	}
	return all[len(all)-1]
}
