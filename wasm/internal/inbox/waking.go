package inbox

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/engine/trace/query"
	"tabletop/engine/trace/vocab"
)

// Reading is an inbox item, with the event in which the node read it.
type Reading struct {
	Item
	Event trace.EventID
	// Deposes says that the item made the node stop leading.
	Deposes bool
}

// Waking is what a node has done with its inbox since a resume.
type Waking struct {
	Inbox  // the inbox as it was at the resume
	Resume trace.EventID
	Leads  bool          // whether the node believed at the resume that it led
	First  trace.NodeID  // the sender that the resume command put first; 0 if the order was left to chance
	Read   []Reading     // what the node has read, in order, with one entry for each sender
	Invoke trace.EventID // the request that waited, or else the first one that came later; NoEvent for none
	Answer trace.EventID // the event that ended that request; NoEvent for none

	// Checked is when a leader read a client's request, and began to ask its followers whether it still leads. That
	// request may be an earlier one than Invoke, such as a workload's. It is NoEvent if the node has not asked.
	Checked trace.EventID

	askedWhoLeads trace.EventID // when the node first read a client's "who leads?"; NoEvent if it has not
}

// Wake follows a node from its resume up to an event, or to its next pause or crash.
func Wake(t *trace.Trace, resume, by trace.EventID) Waking {
	c := t.Cursor()
	c.Seek(resume)
	w := Waking{Inbox: At(c, t.Events[resume].Node), Resume: resume, First: t.Events[resume].Peer}
	w.Invoke, w.Answer, w.Checked, w.askedWhoLeads = trace.NoEvent, trace.NoEvent, trace.NoEvent, trace.NoEvent
	role, _ := roleOf(c, w.Node)
	w.Leads = role == trace.Leader
	if request, waits := w.Request(); waits {
		w.Invoke = request.Invoke
	}
	for id := resume + 1; id <= by; id++ {
		e := &t.Events[id]
		if e.Node != w.Node {
			continue
		}
		if e.Kind == trace.Pause || e.Kind == trace.Crash {
			break
		}
		switch {
		case e.Kind == trace.StepDown && e.Group == t.MainGroup():
			w.noteStepDown(c, id)
		case e.Kind == trace.Heartbeat && w.Checked == trace.NoEvent && readsClient(t, e.Cause):
			w.Checked = e.Cause
		case e.Kind != trace.Receive || vocab.RoutineOf(t, e.Cause) == vocab.Handshake:
		case t.Node(e.Peer).Kind == trace.Client:
			w.noteRequest(c, id)
		default:
			w.noteMessage(c, id)
		}
	}
	if w.Invoke != trace.NoEvent {
		w.Answer = AnswerOf(t, w.Invoke, by)
	}
	return w
}

func readsClient(t *trace.Trace, id trace.EventID) bool {
	return id != trace.NoEvent && t.Events[id].Kind == trace.Receive && t.Node(t.Events[id].Peer).Kind == trace.Client
}

func (w Waking) hasRead(sender trace.NodeID) bool {
	return slices.ContainsFunc(w.Read, func(r Reading) bool { return r.Sender == sender })
}

// noteMessage records that the resumed node has read a sender's item of the inbox. An item stands for all of that
// sender's waiting messages. It counts as read at the first message whose Kind is at least the item's.
func (w *Waking) noteMessage(atResume *trace.Cursor, read trace.EventID) {
	t := atResume.Trace()
	send := t.Events[read].Cause
	i := slices.IndexFunc(w.Items, func(item Item) bool { return item.Sender == t.Events[send].Node })
	if i < 0 || w.hasRead(w.Items[i].Sender) {
		return
	}
	if item := classify(atResume, send); item.Kind >= w.Items[i].Kind {
		w.Read = append(w.Read, Reading{Item: item, Event: read})
	}
}

// noteRequest records that the node has read a client's request. A client that first asks who leads never sends the
// request to a node that does not lead, so in that case the question counts as the request.
func (w *Waking) noteRequest(atResume *trace.Cursor, read trace.EventID) {
	t := atResume.Trace()
	send := t.Events[read].Cause
	invoke := operationOf(t, send)
	if w.askedWhoLeads == trace.NoEvent && invoke != trace.NoEvent && vocab.RoutineOf(t, send) == vocab.Discovery {
		w.askedWhoLeads = read
	}
	if w.Invoke == trace.NoEvent && invoke > w.Resume {
		w.Invoke = invoke
	}
	waited := slices.ContainsFunc(w.Items, func(item Item) bool { return item.Kind == Request && item.Invoke == invoke })
	if invoke == trace.NoEvent || invoke != w.Invoke && !waited {
		w.noteLeftOver(read, send)
		return
	}
	role, _ := roleOf(atResume, w.Node)
	_, deposed := w.News()
	item := Item{Sender: t.Events[send].Node, Kind: Request, Send: send, Invoke: invoke, Discovers: discovers(t, send)}
	asksWhoLeads := vocab.RoutineOf(t, send) == vocab.Discovery
	requestFollows := asksWhoLeads && role == trace.Leader && !deposed
	if requestFollows && !item.Discovers {
		return
	}
	same := func(r Reading) bool { return r.Kind == Request && r.Invoke == invoke }
	if before, known := w.find(same); !known || before.Discovers && !asksWhoLeads {
		w.Read = append(slices.DeleteFunc(w.Read, same), Reading{Item: item, Event: read})
	}
}

// noteLeftOver records that the resumed node has read a client's message which is not part of the request being
// followed. It does nothing unless that message is an item of the inbox.
func (w *Waking) noteLeftOver(read, send trace.EventID) {
	if i := slices.IndexFunc(w.Items, func(item Item) bool { return item.Send == send }); i >= 0 {
		w.Read = append(w.Read, Reading{Item: w.Items[i], Event: read})
	}
}

// noteStepDown records the message whose higher term made the resumed node step down. In w.Read, that message replaces
// any earlier one from the same sender.
func (w *Waking) noteStepDown(atResume *trace.Cursor, stepDown trace.EventID) {
	t := atResume.Trace()
	send := query.MessageOf(t, stepDown)
	if _, known := w.News(); known || send == trace.NoEvent || t.Events[send].Term <= t.Events[stepDown].Term {
		return
	}
	news := Reading{Item: classify(atResume, send), Event: stepDown, Deposes: true}
	if news.Kind != Leads {
		news.Kind, news.Term = HigherTerm, uint64(t.Events[send].Term)
	}
	w.Read = append(slices.DeleteFunc(w.Read, func(r Reading) bool { return r.Sender == news.Sender }), news)
}

func (w Waking) find(wanted func(Reading) bool) (Reading, bool) {
	if i := slices.IndexFunc(w.Read, wanted); i >= 0 {
		return w.Read[i], true
	}
	return Reading{}, false
}

// News returns the reading that made the node stop leading.
func (w Waking) News() (Reading, bool) { return w.find(func(r Reading) bool { return r.Deposes }) }

// Question returns the reading of the client's request.
func (w Waking) Question() (Reading, bool) {
	return w.find(func(r Reading) bool { return r.Kind == Request && r.Invoke == w.Invoke })
}

// Rival returns the message that competed with the client's request to be read first. That is the message that made the
// node step down, or else the first other one that it read and that Matters. In the second case, Rival returns false
// while a message with a higher term is still unread.
func (w Waking) Rival() (Reading, bool) {
	if news, ok := w.News(); ok {
		return news, true
	}
	if slices.ContainsFunc(w.Unread(), func(item Item) bool { return item.Term != 0 }) {
		return Reading{}, false
	}
	return w.find(func(r Reading) bool { return r.Invoke != w.Invoke && w.Matters(r.Item) })
}

// Racers returns up to two messages that competed to be read first at the resume, each with the event that read it, or
// NoEvent. If there are two, one is the message that made the node step down or, failing that, the one that the resume
// command put first.
func (w Waking) Racers() []Reading {
	var all []Reading
	for _, item := range w.Inbox.Racers() {
		all = append(all, w.readingOf(item))
	}
	decisive, found := w.News()
	if i := slices.IndexFunc(w.Items, func(item Item) bool { return item.Sender == w.First }); !found && i >= 0 {
		decisive, found = w.readingOf(w.Items[i]), true
	}
	if found && len(all) == 2 && all[0].Sender != decisive.Sender {
		all[1] = decisive
	}
	return all
}

func (w Waking) readingOf(item Item) Reading {
	read, found := w.find(func(r Reading) bool { return r.Sender == item.Sender })
	switch {
	case item.Discovers: // The item is the client's "who leads?", and not any later message of that client.
		return Reading{Item: item, Event: w.askedWhoLeads}
	case found:
		return Reading{Item: item, Event: read.Event}
	}
	return Reading{Item: item, Event: trace.NoEvent}
}

// Unread returns the inbox items that the node has not read yet. It leaves out bare handshakes, because their senders
// might never send a message.
func (w Waking) Unread() []Item {
	return slices.DeleteFunc(slices.Clone(w.Items), func(item Item) bool {
		return item.Kind == Handshake || w.hasRead(item.Sender)
	})
}

// Matters reports whether an inbox item is worth a learner's attention. Usually every item is. But if both a request
// and a higher term waited, only requests, higher terms and the item that the learner put first are.
func (w Waking) Matters(item Item) bool {
	_, asked := w.Request()
	newsWaits := slices.ContainsFunc(w.Items, func(item Item) bool { return item.Term != 0 })
	return !asked || !newsWaits || item.Kind >= HigherTerm || item.Sender == w.First
}

// Decided reports whether the race is over: the waiting request has been answered or, if none waited, every item has
// been read.
func (w Waking) Decided() bool {
	if _, waited := w.Request(); waited {
		return w.Answer != trace.NoEvent
	}
	return len(w.Read) > 0 && len(w.Unread()) == 0
}

// ChangedBy reports whether a later event could change w, so that Wake must be called again.
func (w Waking) ChangedBy(e trace.Event) bool {
	if e.Kind == trace.Receive {
		return e.Node == w.Node && !w.hasRead(e.Peer)
	}
	return e.Kind == trace.Return || e.Kind == trace.StepDown
}

// Other returns the sender to put first in order to try a different order, or 0 if there is none. It is the most
// important sender that did not come first.
func (w Waking) Other() trace.NodeID {
	cameFirst := w.First
	if cameFirst == 0 && len(w.Read) > 0 {
		cameFirst = w.Read[0].Sender
	}
	var best Item
	for _, item := range w.Items {
		if item.Sender != cameFirst && item.Kind > best.Kind {
			best = item
		}
	}
	return best.Sender
}
