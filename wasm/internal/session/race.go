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

// Waking describes the messages that compete to be read first by a paused node in a live run. While the learner
// chooses, it lists the messages. Just after the node has resumed, it also says which was read first. At other times it
// returns nil.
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

// WakingRace returns the two messages that competed to be read first at the node which the learner's last action
// resumed. It returns false if there is no such race to show, or if it is still undecided.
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

// shownWaking returns how a node read its waiting messages after the learner's last action resumed it. The result is
// complete even if the player has not shown all of it yet. It returns false while the run plays, and once the player is
// more than longestWaking past the resume.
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

// wantsRace reports whether the run may stop so that the learner can choose which message a paused node reads first. A
// challenge always allows that, because the choice is part of solving it. Elsewhere the learner has to ask for it.
func (s *Session) wantsRace() bool { return s.inChallenge() || s.pacing.asks }

// askedInbox returns the waiting messages of the paused node about which the learner is asked what it reads first. The
// question is asked only while time is stopped, and only if the learner has requested it or, in a challenge, a client
// is waiting for that node.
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

// PutFirst chooses the message that a paused node reads first; lane is its index in the Racers that Waking returns. If
// the node has just resumed, the resume is repeated in that order.
func (s *Session) PutFirst(lane int, animate bool) error {
	if w, shown := s.shownWaking(); shown {
		return s.reorder(w.Racers()[lane].Sender, animate)
	}
	return s.hold(&lane)
}

// Wake resumes the paused node, which first reads the message that the learner has chosen.
func (s *Session) Wake(animate bool) error {
	in, _ := s.askedInbox()
	first := in.Racers()[*s.pacing.first].Sender
	s.FinishMotion()
	return s.actAt(s.cursor(), resumeCommand(s.Trace(), in.Node, first), animate)
}

func resumeCommand(t *trace.Trace, node, first trace.NodeID) engine.Command {
	return engine.Command{Verb: fault.Resume, Args: []string{t.Node(node).ID, "first=" + t.Node(first).ID}}
}

// firstChoice returns the first event in (after, upTo] at which a message reaches a paused node and leaves the learner
// a choice: the node could read either a waiting client's request or another message first.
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
