package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// EchoRace is what follows when a coordinator learns of a node in the middle of a round: one thread chooses the replicas of the
// next ballot, while another waits for an echo to mark the new node alive. Chosen and Alive may lie behind the cursor, and are
// NoEvent if the trace does not have them.
type EchoRace struct {
	Peer                   trace.NodeID
	Learned, Chosen, Alive trace.EventID
}

// EchoRace returns the race of a node's current or last request, false if that had none.
func (s State) EchoRace(n trace.NodeID) (EchoRace, bool) {
	const reach = 2000 // events that a frame may search each way
	t, race := s.Trace(), EchoRace{Learned: trace.NoEvent, Chosen: trace.NoEvent, Alive: trace.NoEvent}
	for id := s.Event(); id >= max(0, s.Event()-reach) && race.Learned == trace.NoEvent; id-- {
		e := &t.Events[id]
		if e.Kind == trace.Invoke {
			break
		}
		if e.Node == n && e.Peer != 0 && s.sets(id, n, vocab.Sees.Key(t.Node(e.Peer).Name)) == string(vocab.PeerDown) &&
			(s.Logged() || s.readsBallot(e.Cause)) {
			race.Peer, race.Learned = e.Peer, id
		}
	}
	if race.Learned == trace.NoEvent {
		return race, false
	}
	round, sees := vocab.Rounds.Key(s.Ring(n, "", 0).Key), vocab.Sees.Key(t.Node(race.Peer).Name)
	for id := race.Learned + 1; int(id) < min(len(t.Events), int(race.Learned)+reach); id++ {
		if race.Chosen == trace.NoEvent && s.sets(id, n, round) != "" {
			race.Chosen = id
		}
		if race.Alive == trace.NoEvent && s.sets(id, n, sees) == string(vocab.PeerUp) {
			race.Alive = id
		}
	}
	if s.Logged() { // the choice precedes the prepare by an unknown time, so logs can prove only that the echo was late
		race.Chosen = s.nextPrepare(n, race.Learned, reach)
		return race, race.Chosen != trace.NoEvent && race.Alive > race.Chosen
	}
	return race, true
}

// nextPrepare returns where a node begins another ballot for the request that it coordinates at an event, NoEvent if it does not.
func (s State) nextPrepare(n trace.NodeID, at, reach trace.EventID) trace.EventID {
	t, ballot := s.Trace(), uint32(0)
	prepares := func(e *trace.Event) bool {
		return e.Node == n && e.Kind == trace.Request && t.Text(e.Text) == vocab.PrepareLabel
	}
	for id := at; id >= max(0, at-reach) && ballot == 0 && t.Events[id].Kind != trace.Invoke; id-- {
		if e := &t.Events[id]; prepares(e) {
			ballot = e.Term
		}
	}
	for id := at; ballot != 0 && id < min(trace.EventID(len(t.Events)), at+reach) && t.Events[id].Kind != trace.Invoke; id++ {
		if e := &t.Events[id]; prepares(e) && e.Term > ballot {
			return id
		}
	}
	return trace.NoEvent
}

// sets returns the text that an event writes into a node's cell, "" for none.
func (s State) sets(id trace.EventID, n trace.NodeID, key string) string {
	t := s.Trace()
	for _, c := range t.Changes(id) {
		if c.Field == trace.FieldCell && c.Node == n && t.Text(c.Key) == key {
			return t.Text(trace.StringID(c.Value))
		}
	}
	return ""
}

// readsBallot reports whether an event reads the answer to a step of Paxos.
func (s State) readsBallot(id trace.EventID) bool {
	events := s.Trace().Events
	if id < 0 || events[id].Kind != trace.Receive || events[id].Cause < 0 {
		return false
	}
	sent := &events[events[id].Cause]
	return sent.Term != 0 && sent.Kind != trace.Request
}

// InTime reports whether the coordinator has read the echo's reply by an event, and had not chosen before.
func (r EchoRace) InTime(by trace.EventID) bool {
	return r.Alive != trace.NoEvent && r.Alive <= by && (r.Chosen == trace.NoEvent || r.Alive < r.Chosen)
}

// TooLate reports whether the coordinator has chosen by an event, and had not read the echo's reply before.
func (r EchoRace) TooLate(by trace.EventID) bool {
	return r.Chosen != trace.NoEvent && r.Chosen <= by && (r.Alive == trace.NoEvent || r.Chosen < r.Alive)
}
