package session

import (
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
)

// Waking describes a live run's race at a paused node: the waiting messages while the learner decides, and then the
// order in which the node has read them. It is nil at other times.
func (s *Session) Waking() *protocol.Waking {
	out := &protocol.Waking{Racers: []string{}}
	if w, shown := s.shownWaking(); shown {
		for _, racer := range w.Racers() {
			out.Racers = append(out.Racers, inspect.ItemText(s.Display.State(), racer.Item))
		}
		if winner, found := s.raceOf(w).Winner(); found {
			out.First = &winner
		}
		return out
	}
	in, asked := s.askedInbox()
	if !asked {
		return nil
	}
	for _, item := range in.Racers() {
		out.Racers = append(out.Racers, inspect.ItemText(s.Display.State(), item))
	}
	t := s.Trace()
	out.Question, out.First = inspect.InboxQuestion(t, in), s.pacing.first
	if _, waits := in.Request(); !waits {
		out.Ask = s.readCommand(t.Node(in.Node).ID)
	}
	return out
}

// WakingRace returns the race at the node that the learner's last action has resumed. It returns false unless that race
// has a winner.
func (s *Session) WakingRace() (query.Race, bool) {
	w, shown := s.shownWaking()
	if !shown {
		return query.Race{}, false
	}
	race := s.raceOf(w)
	_, hasWinner := race.Winner()
	return race, hasWinner
}

func (s *Session) raceOf(w inbox.Waking) query.Race {
	return inspect.Waking(s.Display.State(), w, s.run.Data().Illegal)
}

// Event returns the last event that the player has passed.
func (s *Session) Event() trace.EventID { return s.player.Cursor().Event() }

// shownWaking returns the waking that the learner's last action has begun, until the run plays on. The result covers
// the whole waking, even if the player is still in the middle of it.
func (s *Session) shownWaking() (inbox.Waking, bool) {
	w, wakes := s.lastWaking()
	if !wakes {
		return w, false
	}
	t := s.Trace()
	end := t.TimeOf(w.Resume) + longestWaking
	if s.player.Playing() || s.player.At() > end {
		return w, false
	}
	return inbox.Wake(t, w.Resume, t.At(end)), true
}

func (s *Session) inChallenge() bool { return s.tree.Scene.Challenge != nil }

// wantsRace reports whether the run may stop for the order in which a paused node reads. In a challenge that order is part
// of the task. Anywhere else the user has to ask for it.
func (s *Session) wantsRace() bool { return s.inChallenge() || s.pacing.asks }

// askedInbox returns the inbox that the learner is asked about. Time must be stopped, and either the learner has opened
// the inbox or a challenge's client waits there.
func (s *Session) askedInbox() (inbox.Inbox, bool) {
	if s.player.Playing() || !s.wantsRace() {
		return inbox.Inbox{}, false
	}
	in, found := s.shownInbox()
	return in, found && (in.Blocks || s.pacing.asks)
}

// AwaitsOrder reports whether the learner is asked which of two messages a paused node reads first, and whether they
// have answered.
func (s *Session) AwaitsOrder() (awaits, ordered bool) {
	in, asked := s.askedInbox()
	awaits = asked && len(in.Racers()) == 2
	ordered = awaits && s.pacing.first != nil
	// Outside a challenge the question is optional, so Step goes on without an answer.
	return ordered || awaits && s.inChallenge(), ordered
}

// PutFirst makes the racer with the index lane, in the result of Waking, come first.
func (s *Session) PutFirst(lane int, animate bool) error {
	if w, shown := s.shownWaking(); shown {
		return s.reorder(w.Racers()[lane].Sender, animate)
	}
	return s.hold(&lane)
}

// Wake resumes the node whose order the learner has set.
func (s *Session) Wake(animate bool) error {
	in, _ := s.askedInbox()
	first := in.Racers()[*s.pacing.first].Sender
	s.player.Stop()
	return s.actAt(s.cursor(), resumeCommand(s.Trace(), in.Node, first), animate)
}

func resumeCommand(t *trace.Trace, node, first trace.NodeID) engine.Command {
	return engine.Command{Verb: fault.Resume, Args: []string{t.Node(node).ID, "first=" + t.Node(first).ID}}
}

// firstChoice returns the first arrival, after one event and up to another, that gives the learner a choice at a paused
// node.
func firstChoice(t *trace.Trace, after, upTo trace.EventID) (trace.EventID, bool) {
	c := t.Cursor()
	for id := after + 1; id <= upTo; id++ {
		e := &t.Events[id]
		if e.Kind != trace.Arrive {
			continue
		}
		c.Seek(id)
		if inbox.IsPaused(c, e.Node) && inbox.At(c, e.Node).IsChoice() {
			return id, true
		}
	}
	return trace.NoEvent, false
}
