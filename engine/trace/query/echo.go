package query

import (
	"tabletop/engine/trace"
	"tabletop/engine/trace/vocab"
)

// EchoRace is a race between two threads of a Cassandra coordinator that has learned of a new node, Peer, in the middle
// of a Paxos round. The request's thread chooses the replicas for the next ballot (Chosen). Meanwhile gossip pings the
// new node with an echo message, and marks it alive on the reply (Alive). Chosen and Alive may be later than the
// cursor, and are NoEvent if the trace lacks them.
type EchoRace struct {
	Peer                   trace.NodeID
	Learned, Chosen, Alive trace.EventID
}

// EchoRace returns the race between marking a newly learned node alive and choosing the next ballot's replicas, in the
// current or last request that n coordinates. It returns false if that request had no such race.
func (s State) EchoRace(n trace.NodeID) (EchoRace, bool) {
	const reach = 2000 // The search is limited to this many events in each direction, because it runs in every frame.
	t, race := s.Trace(), EchoRace{Learned: trace.NoEvent, Chosen: trace.NoEvent, Alive: trace.NoEvent}
	for id := s.Event(); id >= max(0, s.Event()-reach) && race.Learned == trace.NoEvent; id-- {
		e := &t.Events[id]
		if e.Kind == trace.Invoke {
			break
		}
		if e.Node != n || e.Peer == 0 {
			continue
		}
		marksDown := s.writtenText(id, n, vocab.Sees.Key(t.Node(e.Peer).Name)) == string(vocab.PeerDown)
		if marksDown && (s.Logged() || s.readsBallot(e.Cause)) {
			race.Peer, race.Learned = e.Peer, id
		}
	}
	if race.Learned == trace.NoEvent {
		return race, false
	}
	round, sees := vocab.Rounds.Key(s.Ring(n, "", 0).Key), vocab.Sees.Key(t.Node(race.Peer).Name)
	for id := race.Learned + 1; int(id) < min(len(t.Events), int(race.Learned)+reach); id++ {
		if race.Chosen == trace.NoEvent && s.writtenText(id, n, round) != "" {
			race.Chosen = id
		}
		if race.Alive == trace.NoEvent && s.writtenText(id, n, sees) == string(vocab.PeerUp) {
			race.Alive = id
		}
	}
	// Logs do not show when the replicas were chosen, only the prepare that followed. So report a race only if the node
	// was marked alive after that prepare, and thus certainly after the choice.
	if s.Logged() {
		race.Chosen = s.nextPrepare(n, race.Learned, reach)
		return race, race.Chosen != trace.NoEvent && race.Alive > race.Chosen
	}
	return race, true
}

// nextPrepare returns the event at which a node begins another ballot for the request that it is coordinating at the
// given event, or NoEvent.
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
	end := min(trace.EventID(len(t.Events)), at+reach)
	for id := at; ballot != 0 && id < end && t.Events[id].Kind != trace.Invoke; id++ {
		if e := &t.Events[id]; prepares(e) && e.Term > ballot {
			return id
		}
	}
	return trace.NoEvent
}

// writtenText returns the text that an event writes into one of a node's cells, or "" if it does not write that cell.
func (s State) writtenText(id trace.EventID, n trace.NodeID, key string) string {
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

// InTime reports whether the coordinator marked the new node alive before it chose the next ballot's replicas. Events
// later than by do not count.
func (r EchoRace) InTime(by trace.EventID) bool {
	return r.Alive != trace.NoEvent && r.Alive <= by && (r.Chosen == trace.NoEvent || r.Alive < r.Chosen)
}

// TooLate reports whether the coordinator chose the next ballot's replicas before it marked the new node alive. Events
// later than by do not count.
func (r EchoRace) TooLate(by trace.EventID) bool {
	return r.Chosen != trace.NoEvent && r.Chosen <= by && (r.Alive == trace.NoEvent || r.Chosen < r.Alive)
}
