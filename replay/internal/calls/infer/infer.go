// Package infer builds a trace from a file of calls. Messages, crashes and cuts are marked as logged. Roles, terms,
// votes, logs and commits are deduced from the calls, and are marked as inferred. They serve only the picture: package
// rules does not use them as proof.
package infer

import (
	"cmp"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
	"tabletop/engine/trace/label"
	"tabletop/engine/trace/vocab"
	"tabletop/replay/internal/calls/callfile"
)

// Traced is a trace, together with the links between its events and the file of calls.
type Traced struct {
	Trace *trace.Trace
	Lines []int32 // Lines gives, for each event, the line of the file that it comes from.
	// Sends maps each call to the two events in which its messages are sent: the request's at index callfile.Sent, and
	// the reply's at index callfile.Handled.
	Sends map[*callfile.Call]*[2]trace.EventID
	// Processes maps the line of each start and crash to its event.
	Processes map[int]trace.EventID
	// Began and Ended are Note events that mark the start and the end of a test that failed or hung. They lie before
	// its first call and after its last. For any other file both are NoEvent.
	Began, Ended trace.EventID
}

// Losses holds the calls which prove that a server has lost an entry or its term. The picture shows such a loss only
// where a call proves it.
type Losses struct {
	Entry *callfile.Call // Entry is a call that was refused although its receiver had acknowledged the previous entry.
	Term  *callfile.Call // Term is a call that shows Node in a lower term than it had reached before.
	Node  int
}

type builder struct {
	Traced
	*trace.Builder
	file    *callfile.File
	group   trace.GroupID
	servers []server
	origin  int64
	now     trace.Time
	line    int
	cause   trace.EventID // cause becomes the Cause of the next inferred event.
	events  []callfile.Event
	cut     map[[2]int]bool
	lost    []loss
	chain   map[callfile.EntryID]chained
	latency trace.Time
	losses  Losses
}

// loss is a message that never arrived. The time of the loss is not known, so the message is drawn as travelling for
// the usual latency.
type loss struct {
	at   trace.Time
	send trace.EventID
}

// Trace builds the trace of a file. The moments must be those of f.Moments.
func Trace(f *callfile.File, moments []callfile.Moment, losses Losses) Traced {
	b := &builder{file: f, losses: losses, events: f.Events, servers: make([]server, len(f.Nodes)), cut: map[[2]int]bool{},
		latency: usualLatency(f), chain: chainOf(f)}
	b.Sends = make(map[*callfile.Call]*[2]trace.EventID, len(f.Calls))
	b.Processes = map[int]trace.EventID{}
	b.origin = callfile.Never
	if len(moments) > 0 {
		b.origin = moments[0].At
	}
	if len(f.Events) > 0 {
		b.origin = min(b.origin, f.Events[0].At)
	}
	if b.origin == callfile.Never {
		b.origin = 0
	}
	b.Builder = trace.NewBuilder(trace.Header{Producer: "tabletop", System: trace.SystemOfCalls,
		Traits: &trace.Traits{Raft: true},
		Origin: trace.Origin{Known: true, ZoneKnown: true}})
	b.group = b.Group("")
	for i, name := range f.Nodes {
		b.servers[i] = server{id: b.AddNode(trace.Node{ID: name, Name: name, Kind: trace.Member}),
			offered: map[callfile.EntryID]bool{}}
	}
	// Emit the initial starts first, so that the picture at the opening note shows the servers.
	if len(moments) > 0 {
		b.advance(moments[0].At)
	}
	b.Began = b.noteOfTest("the test begins")
	for _, m := range moments {
		b.advance(m.At)
		switch c := m.Call; m.Phase {
		case callfile.Sent:
			b.send(c)
		case callfile.Handled:
			b.handle(c)
		case callfile.Returned:
			b.line = c.ReplyLine
			b.receive(b.Sends[c][callfile.Handled])
			b.observeTerm(&b.servers[c.From], c.ReplyTerm, c.Kind != callfile.PreVote || c.Outcome == callfile.Refused)
		}
	}
	if n := len(b.events); n > 0 && len(moments) == 0 {
		b.advance(b.events[n-1].At)
	}
	b.Ended = b.noteOfTest("the last call of the test")
	if n := len(b.events); n > 0 {
		b.advance(b.events[n-1].At)
	}
	b.Traced.Trace = b.Builder.Trace()
	return b.Traced
}

func (b *builder) noteOfTest(text string) trace.EventID {
	if !b.file.Test.Is(callfile.Failed, callfile.Hung) {
		return trace.NoEvent
	}
	b.line = max(1, b.line)
	return b.emit(trace.Event{Kind: trace.Note, Cause: trace.NoEvent, Prov: trace.Inferred}, text)
}

func usualLatency(f *callfile.File) trace.Time {
	const sample = 1000
	var all []int64
	for i := 0; i < len(f.Calls) && len(all) < sample; i++ {
		if c := f.Calls[i]; c.Handled != callfile.Never {
			all = append(all, c.Handled-c.Sent)
		}
	}
	sorting.Sort(all)
	if len(all) == 0 {
		return 1000
	}
	return trace.Time(max(1, all[len(all)/2]))
}

func (b *builder) emit(e trace.Event, text string) trace.EventID {
	e.At, b.Lines = b.now, append(b.Lines, int32(b.line))
	return b.EmitText(e, text)
}

// advance emits the lost messages and the file's starts, crashes, cuts and heals up to a time.
func (b *builder) advance(to int64) {
	for {
		until := trace.Time(to - b.origin)
		if len(b.events) > 0 {
			until = min(until, trace.Time(b.events[0].At-b.origin))
		}
		for ; len(b.lost) > 0 && b.lost[0].at <= until; b.lost = b.lost[1:] {
			send := b.lost[0].send
			e := b.Events()[send]
			b.now, b.line = b.lost[0].at, int(b.Lines[send])
			b.emit(trace.Event{Kind: trace.Drop, Node: e.Peer, Peer: e.Node,
				Group: e.Group, Term: e.Term, Cause: send, Prov: trace.Inferred}, b.Text(e.Text))
		}
		b.now = until
		if len(b.events) == 0 || b.events[0].At > to {
			return
		}
		b.event(b.events[0])
		b.events = b.events[1:]
	}
}

func (b *builder) event(e callfile.Event) {
	s := &b.servers[e.Node]
	b.line = e.Line
	command := func(verb vocab.LinkVerb, from, to int) {
		b.emit(trace.Event{Kind: trace.Command, Cause: trace.NoEvent, Prov: trace.Logged},
			vocab.LinkCommand{Verb: verb, Nodes: []string{b.file.Nodes[from], b.file.Nodes[to]}}.String())
	}
	switch link := [2]int{e.Node, e.Peer}; {
	case e.Kind == callfile.Crash:
		crash := trace.Event{Kind: trace.Crash, Node: s.id, Cause: trace.NoEvent, Prov: trace.Logged}
		b.Processes[e.Line] = b.emit(crash, "")
		b.SetProcess(s.id, trace.Crashed)
		b.LoseMemory(s.id)
		s.process, s.role, s.commit, s.leader = trace.Crashed, trace.Follower, 0, 0
		s.seen, s.restarts = true, b.restarts(e.Node)
	case e.Kind == callfile.Start:
		b.start(s, trace.Logged)
		b.Processes[e.Line] = trace.EventID(len(b.Events()) - 1)
	case e.Node == e.Peer || b.cut[link] == (e.Kind == callfile.Cut):
	case e.Kind == callfile.Cut:
		b.cut[link] = true
		command(vocab.Cut, e.Node, e.Peer)
	default:
		b.cut[link] = false
		command(vocab.HealLink, e.Node, e.Peer)
		// The trace's HealLink heals both directions, but the file healed only one. So cut the opposite direction again
		// if it is still cut in the file.
		if b.cut[[2]int{e.Peer, e.Node}] {
			command(vocab.Cut, e.Peer, e.Node)
		}
	}
}

// restarts reports whether the file records a later start of a node.
func (b *builder) restarts(node int) bool {
	_, found := b.file.FirstEvent(node, b.events[0].At, callfile.Never, callfile.Start)
	return found
}

func (b *builder) send(c *callfile.Call) {
	b.line, b.cause = c.Line, trace.NoEvent
	s := &b.servers[c.From]
	runs := b.runs(s, c.Handled != callfile.Never)
	if runs {
		b.forgetTerm(c.From, c)
		b.asSender(s, c)
	}
	if c.Outcome != callfile.Refused && !c.Blocked {
		for _, e := range c.Entries {
			if to := &b.servers[c.To]; to.entry(e.Index) != e.EntryID {
				to.offered[e.EntryID] = true
			}
		}
	}
	kind, label, index := trace.Request, "", c.End().Index
	switch {
	case c.Kind == callfile.Vote:
		label = vocab.Vote.String()
	case c.Kind == callfile.PreVote:
		label = vocab.PreVote.String()
	case c.Kind == callfile.Snapshot:
		label = "snapshot " + name(c.Last)
	case len(c.Entries) > 0:
		label = vocab.Append.With(name(c.End()))
	case c.IndexesUnknown:
		label = c.Kind.String()
	default:
		kind, label, index = trace.Heartbeat, "heartbeat", c.Commit
	}
	event := trace.Event{Kind: kind, Term: uint32(c.Term), Index: uint64(index), Cause: b.cause}
	b.Sends[c] = &[2]trace.EventID{b.message(event, c.From, c.To, label, c.Handled), trace.NoEvent}
}

func name(e callfile.EntryID) string {
	return vocab.EntryID{Term: uint64(e.Term), Index: uint64(e.Index)}.String()
}

// message emits the sending of a message. A message from a node to itself has no link to travel on, so it becomes a
// note.
func (b *builder) message(e trace.Event, from, to int, label string, arrives int64) trace.EventID {
	e.Node, e.Peer, e.Group, e.Prov = b.servers[from].id, b.servers[to].id, b.group, trace.Logged
	if from == to {
		e.Kind, e.Peer, label = trace.Note, 0, "to itself: "+label
	}
	send := b.emit(e, label)
	if arrives == callfile.Never && from != to {
		b.lost = append(b.lost, loss{b.now + b.latency, send})
	}
	return send
}

func (b *builder) receive(send trace.EventID) {
	if e := b.Events()[send]; e.Kind.IsSend() {
		send = b.emit(trace.Event{Kind: trace.Receive, Node: e.Peer, Peer: e.Node,
			Group: e.Group, Term: e.Term, Index: e.Index, Cause: send, Prov: trace.Logged}, b.Text(e.Text))
	}
	b.cause = send
}

func (b *builder) handle(c *callfile.Call) {
	b.line, b.cause = c.ReplyLine, trace.NoEvent
	s := &b.servers[c.To]
	runs := b.runs(s, true)
	b.receive(b.Sends[c][callfile.Sent])
	if runs {
		b.forgetTerm(c.To, c)
		b.asReceiver(s, c)
	}
	kind, label := trace.Answer, "ok"
	switch vote := c.Kind == callfile.Vote || c.Kind == callfile.PreVote; {
	case c.Outcome != callfile.Accepted && c.ReplyTerm > c.Term:
		kind, label = trace.Refusal, termIs(c.ReplyTerm)
	case c.Outcome == callfile.Refused && vote:
		kind, label = trace.Refusal, "vote denied"
	case c.Outcome == callfile.Refused:
		kind, label = trace.Refusal, "refused"
	case c.Outcome == callfile.Unknown:
		label = "reply"
	case vote:
		label = b.Text(b.Events()[b.Sends[c][callfile.Sent]].Text)
	}
	term := cmp.Or(c.ReplyTerm, c.Term)
	// A receiver that accepts a call has at least the call's term. Its reply may still show a lower one, because some
	// implementations fill in the reply before they adopt the new term.
	if c.Outcome == callfile.Accepted {
		term = max(term, c.Term)
	}
	reply := trace.Event{Kind: kind, Term: uint32(term), Cause: b.cause}
	b.Sends[c][callfile.Handled] = b.message(reply, c.To, c.From, label, c.Returned)
}

func termIs(term int64) string { return label.TermIs(uint64(term)).String() }
