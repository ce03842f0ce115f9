package sandbox

import (
	"errors"
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/wasm/internal/inspect"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/session"
)

// shownInbox returns the inbox of a paused node that the learner can resume now. It prefers the selected node, then a
// node that a client waits for, and then the node that was paused last.
func shownInbox(s *session.Session) (shown inbox.Inbox, found bool) {
	c := s.Player.Cursor()
	if !s.Data().Growing() || s.Tree.Scene.Challenge.Refuses(engine.Command{Verb: fault.Resume}) != nil {
		return shown, false
	}
	for i := range s.Trace().Nodes() {
		node := trace.NodeID(i + 1)
		if !inbox.IsPaused(c, node) {
			continue
		}
		in := inbox.At(c, node)
		if node == s.Display.Choice.Selected {
			return in, true
		}
		pausedLater := !found || c.Node(node).Process.Source > c.Node(shown.Node).Process.Source
		if in.Blocks || pausedLater && !shown.Blocks {
			shown, found = in, true
		}
	}
	return shown, found
}

// holdForRequest stops the run where a request reaches a paused node, so that the request does not time out while the
// learner decides. It does so, and returns true, only if the last action sent the request or paused the node.
func (s *Sandbox) holdForRequest(action trace.EventID) bool {
	t, c := s.Trace(), s.Player.Cursor()
	flights := c.Flights()
	i := slices.IndexFunc(flights, func(f trace.Flight) bool {
		e := &t.Events[f.Send]
		isNew := f.Send >= action || c.Node(e.Peer).Process.Source >= action
		return isNew && inbox.IsPaused(c, e.Peer) && inbox.IsOnlyCall(t, f.Send)
	})
	if i < 0 {
		return false
	}
	send := flights[i].Send
	s.Grow(func(r *runs.Live) bool {
		r.RunUntil(func() bool { return r.Engine.Trace().Arrival(send) != trace.NoEvent })
		return true
	})
	t = s.Trace()
	if end := t.Arrival(send); end == trace.NoEvent || t.Events[end].Kind == trace.Drop {
		return false
	}
	if s.Display.Choice.Selected != t.Events[send].Peer {
		s.Display.Choice.Selected = 0
	}
	s.Transport.StepTo(protocol.EventID(len(t.Events)), 0)
	return true
}

// play lets time run. If unlessHeld is true, it leaves time stopped while the learner has to choose, or is watching,
// which message a paused node reads first.
func (s *Sandbox) play(unlessHeld bool) {
	in, _ := shownInbox(s.Session)
	isHeld := in.Blocks && s.InChallenge() || s.pacing.held
	if unlessHeld && isHeld {
		s.pacing.wasPlaying = true
		s.pacing.held = true
		return
	}
	s.pacing = pacing{}
	s.Player.Play()
}

// hold stops the run until the learner's next action, and asks which of two waiting messages a paused node is to read
// first. The parameter first is the learner's answer, 0 or 1, or nil if they have not answered yet.
func (s *Sandbox) hold(first *int) error {
	if first != nil && *first != 0 && *first != 1 {
		return errors.New("option is the racer that is to come first: 0 or 1")
	}
	s.pacing = pacing{held: true, asks: true, first: first, wasPlaying: s.Player.Playing() || s.pacing.wasPlaying}
	s.Transport.FinishMotion()
	return nil
}

// askedNode returns the paused node for which the learner has asked to choose the message that it reads first. It
// returns 0 if they have not asked.
func (s *Sandbox) askedNode() trace.NodeID {
	if !s.pacing.asks {
		return 0
	}
	in, _ := shownInbox(s.Session)
	return in.Node
}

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
		out.Ask = s.Menus().ReadAt(t.Node(in.Node).ID)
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
