// Package inbox reads from a trace what waits for a paused node, and in which order the node reads it when it wakes.
package inbox

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// Kind classifies a message that waits for a node. Of several messages from one sender, the one with the highest Kind
// is shown.
type Kind uint8

// The kinds, from the least to the most important.
const (
	Handshake  Kind = iota // a connection attempt, with nothing known about what follows
	Upkeep                 // routine traffic, such as a heartbeat without news
	Message                // any message that has no other kind
	HigherTerm             // a message with a higher term than the node knows
	Leads                  // a message that shows that the sender leads in a higher term
	Request                // a request whose client still waits
)

// Item stands for all the messages that one sender has waiting at a node.
type Item struct {
	Sender trace.NodeID
	Kind   Kind
	Send   trace.EventID // the send event of the most important message
	Invoke trace.EventID // for a Request, the event that began the operation
	Term   uint64        // for HigherTerm and Leads, the higher term
	// Connects says that only a handshake waits. The sender holds its other messages back until the handshake is
	// answered.
	Connects bool
	// Discovers says that the client asks several nodes who leads, and may then take its Request to another.
	Discovers bool
}

// Inbox holds the messages that have arrived at a node and are not read yet.
type Inbox struct {
	Node  trace.NodeID
	Items []Item // in the order in which their first messages were sent
	// Blocks says that a client has sent its request to this node alone, and so cannot go on without it.
	Blocks bool
}

// At returns the inbox of a node at a cursor.
func At(c *trace.Cursor, node trace.NodeID) Inbox {
	t, in := c.Trace(), Inbox{Node: node}
	for _, f := range c.Flights() {
		e := &t.Events[f.Send]
		if e.Peer != node || e.Node == node || f.Arrive == trace.NoEvent {
			continue
		}
		item := classify(c, f.Send)
		i := slices.IndexFunc(in.Items, func(have Item) bool { return have.Sender == item.Sender })
		if i < 0 {
			i = len(in.Items)
			in.Items = append(in.Items, item)
		}
		if item.Kind >= in.Items[i].Kind {
			in.Items[i] = item
		}
		in.Blocks = in.Blocks || item.Kind == Request && IsOnlyCall(t, f.Send)
	}
	return in
}

// choices returns the waiting items that a learner might want the node to read first. Those with a higher term or a
// client's request come before the rest. Handshakes are included only if nothing else waits.
func (in Inbox) choices() []Item {
	var weighty, rest []Item
	for _, item := range in.Items {
		if item.Kind >= HigherTerm {
			weighty = append(weighty, item)
		} else if item.Kind != Handshake {
			rest = append(rest, item)
		}
	}
	if len(weighty)+len(rest) == 0 {
		return in.Items
	}
	return append(weighty, rest...)
}

// Racers returns up to two waiting items that compete to be read first when the node resumes. The first is the latest
// client request, if one waits. The others are picked by the highest Kind.
func (in Inbox) Racers() []Item {
	all := slices.Clone(in.choices())
	sorting.SortStableFunc(all, func(a, b Item) int { return int(b.Kind) - int(a.Kind) })
	if request, waits := in.Request(); waits {
		all = slices.DeleteFunc(all, func(item Item) bool { return item.Sender == request.Sender })
		all = slices.Insert(all, 0, request)
	}
	return all[:min(len(all), 2)]
}

// IsChoice reports whether the learner should choose which message the paused node reads first. That is so if a client
// waits for this node alone, and another sender's message competes with the client's request.
func (in Inbox) IsChoice() bool { return in.Blocks && len(in.Racers()) == 2 }

// Request returns the latest request that waits.
func (in Inbox) Request() (latest Item, found bool) {
	for _, item := range in.Items {
		if item.Kind == Request && (!found || item.Invoke > latest.Invoke) {
			latest, found = item, true
		}
	}
	return latest, found
}

// classify says what a message means to its receiver, given the roles and terms of both nodes at a cursor.
func classify(c *trace.Cursor, send trace.EventID) Item {
	t := c.Trace()
	e, routine := &t.Events[send], vocab.RoutineOf(t, send)
	item := Item{Sender: e.Node, Kind: Upkeep, Send: send, Invoke: operationOf(t, send)}
	item.Connects = routine == vocab.Handshake
	_, ownTerm := roleOf(c, e.Peer)
	role, term := roleOf(c, e.Node)
	ofGroup := e.Group != 0 && e.Group == t.MainGroup()
	leadsLater := role == trace.Leader && ownTerm != 0 && term > ownTerm
	isPreVote := vocab.KindOf(t, &t.Events[vocab.RequestOf(t, send)]) == vocab.PreVote // A pre-vote only proposes its term.
	updatesAsLeader := ofGroup && uint64(e.Term) == term && isUpdate(t, e)
	switch {
	case item.Invoke != trace.NoEvent && AnswerOf(t, item.Invoke, c.Event()) == trace.NoEvent:
		item.Kind = Request
		item.Discovers = discovers(t, send)
	case leadsLater && (item.Connects || updatesAsLeader):
		item.Kind, item.Term = Leads, term
	case ofGroup && uint64(e.Term) > ownTerm && !isPreVote:
		item.Kind, item.Term = HigherTerm, uint64(e.Term)
	case item.Connects:
		item.Kind = Handshake
	case routine == vocab.NotRoutine:
		item.Kind = Message
	}
	return item
}

func discovers(t *trace.Trace, send trace.EventID) bool {
	routine := vocab.RoutineOf(t, send)
	toMaster := t.Node(t.Events[send].Peer).Kind == trace.Master
	return toMaster && (routine == vocab.Handshake || routine == vocab.Discovery) && !IsOnlyCall(t, send)
}

// isUpdate reports whether a message is one that only a leader sends.
func isUpdate(t *trace.Trace, e *trace.Event) bool {
	return e.Kind == trace.Heartbeat || e.Kind == trace.Request && vocab.KindOf(t, e) == vocab.Append
}

// roleOf returns a node's role and term in the main raft group. The term is 0 for a node that is not a member.
func roleOf(c *trace.Cursor, node trace.NodeID) (role trace.Role, term uint64) {
	g := c.Node(node).In(c.Trace().MainGroup())
	if g == nil || !g.Role.Known() {
		return trace.Follower, 0
	}
	return trace.Role(g.Role.V), g.Term.V
}

// operationOf returns the Invoke event of the user's request to which a message belongs. It returns NoEvent if the
// message is from a server, or belongs to a background workload.
func operationOf(t *trace.Trace, send trace.EventID) trace.EventID {
	sender := t.Events[send].Node
	if client := t.Node(sender); client.Kind != trace.Client || client.ID == vocab.WorkloadClient {
		return trace.NoEvent
	}
	for e := send; e >= 0; e = t.Events[e].Cause {
		if t.Events[e].Kind != trace.Invoke || t.Events[e].Node != sender {
			continue
		}
		if vocab.FromWorkload(t, e) {
			return trace.NoEvent
		}
		return e
	}
	return trace.NoEvent
}

// AnswerOf returns the event that ends a request: its result, or the crash of its client. It returns NoEvent if neither
// has happened up to the event by.
func AnswerOf(t *trace.Trace, invoke, by trace.EventID) trace.EventID {
	client := t.Events[invoke].Node
	for id := invoke; id <= by; id++ {
		e := &t.Events[id]
		if e.Node == client && (e.Kind == trace.Return && e.Cause == invoke || e.Kind == trace.Crash) {
			return id
		}
	}
	return trace.NoEvent
}

// IsOnlyCall reports whether a message belongs to a request that its client has sent only to the message's receiver.
func IsOnlyCall(t *trace.Trace, send trace.EventID) bool {
	invoke := operationOf(t, send)
	return invoke != trace.NoEvent && askedAlone(t, invoke) == t.Events[send].Peer
}

// askedAlone returns the only node that a client contacted when it began a request. It returns 0 if there were several.
func askedAlone(t *trace.Trace, invoke trace.EventID) (node trace.NodeID) {
	for _, e := range t.Events[invoke+1 : t.At(t.TimeOf(invoke))+1] {
		if !e.Kind.IsSend() || e.Cause != invoke {
			continue
		}
		if node != 0 && e.Peer != node {
			return 0
		}
		node = e.Peer
	}
	return node
}

// IsPaused reports whether a node is paused at a cursor.
func IsPaused(c *trace.Cursor, node trace.NodeID) bool {
	return trace.Process(c.Node(node).Process.V) == trace.Paused
}
