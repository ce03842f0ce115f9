package sandbox

import (
	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/inspect"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/session"
)

// waking describes the messages that compete to be read first by a paused node in a live run. While the learner
// chooses, it lists the messages. Just after the node has resumed, it also says which was read first. At other times it
// returns nil.
func (s *Sandbox) waking() *protocol.Waking {
	out := &protocol.Waking{Racers: []string{}}
	if w, shown := shownWaking(s.Session); shown {
		for _, racer := range w.Racers() {
			out.Racers = append(out.Racers, inspect.ItemText(s.Display.State(), racer.Item))
		}
		if winner, found := raceOf(s.Session, w).Winner(); found {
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

// wakingRace returns the two messages that competed to be read first at the node which the learner's last action
// resumed. It returns false if there is no such race to show, or if it is still undecided.
func (s *Sandbox) wakingRace() (query.Race, bool) {
	w, shown := shownWaking(s.Session)
	if !shown {
		return query.Race{}, false
	}
	race := raceOf(s.Session, w)
	_, hasWinner := race.Winner()
	return race, hasWinner
}

func raceOf(s *session.Session, w inbox.Waking) query.Race {
	return inspect.Waking(s.Display.State(), w, s.Data().Illegal)
}

// shownWaking returns how a node read its waiting messages after the learner's last action resumed it. The result is
// complete even if the player has not shown all of it yet. It returns false while the run plays, and once the player is
// more than longestWaking past the resume.
func shownWaking(s *session.Session) (inbox.Waking, bool) {
	w, wakes := lastWaking(s)
	if !wakes {
		return w, false
	}
	t := s.Trace()
	end := t.TimeOf(w.Resume) + longestWaking
	if s.Player.Playing() || s.Player.At() > end {
		return w, false
	}
	return inbox.Wake(t, w.Resume, t.At(end)), true
}

// wantsRace reports whether the run may stop so that the learner can choose which message a paused node reads first. A
// challenge always allows that, because the choice is part of solving it. Elsewhere the learner has to ask for it.
func (s *Sandbox) wantsRace() bool { return s.InChallenge() || s.pacing.asks }

// askedInbox returns the waiting messages of the paused node about which the learner is asked what it reads first. The
// question is asked only while time is stopped, and only if the learner has requested it or, in a challenge, a client
// is waiting for that node.
func (s *Sandbox) askedInbox() (inbox.Inbox, bool) {
	if s.Player.Playing() || !s.wantsRace() {
		return inbox.Inbox{}, false
	}
	in, found := shownInbox(s.Session)
	return in, found && (in.Blocks || s.pacing.asks)
}

// awaitsOrder reports whether the learner is asked which of two messages a paused node reads first, and whether they
// have answered.
func (s *Sandbox) awaitsOrder() (awaits, ordered bool) {
	in, asked := s.askedInbox()
	awaits = asked && len(in.Racers()) == 2
	ordered = awaits && s.pacing.first != nil
	// Outside a challenge the question is optional, so Step goes on without an answer.
	return ordered || awaits && s.InChallenge(), ordered
}

// wake resumes the paused node, which first reads the message that the learner has chosen.
func (s *Sandbox) wake(animate bool) error {
	in, _ := s.askedInbox()
	first := in.Racers()[*s.pacing.first].Sender
	s.Transport.FinishMotion()
	return s.actAt(s.Cursor(), resumeCommand(s.Trace(), in.Node, first), animate)
}

func resumeCommand(t *trace.Trace, node, first trace.NodeID) engine.Command {
	return engine.Command{Verb: fault.Resume, Args: []string{t.Node(node).ID, "first=" + t.Node(first).ID}}
}
