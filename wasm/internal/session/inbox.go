package session

import (
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// shownInbox returns the inbox of a node that the learner can wake now. Of several that is the selected one, else one
// that a client waits for, else the one that was paused last.
func (s *Session) shownInbox() (shown inbox.Inbox, found bool) {
	c := s.player.Cursor()
	if !s.run.Data().Growing() || s.tree.Scene.Challenge.Refuses(engine.Command{Verb: fault.Resume}) != nil {
		return shown, false
	}
	for i := range s.Trace().Nodes() {
		node := trace.NodeID(i + 1)
		if !inbox.IsPaused(c, node) {
			continue
		}
		in := inbox.At(c, node)
		if node == s.Display.Selected() {
			return in, true
		}
		pausedLater := !found || c.Node(node).Process.Source > c.Node(shown.Node).Process.Source
		if in.Blocks || pausedLater && !shown.Blocks {
			shown, found = in, true
		}
	}
	return shown, found
}

// asking keeps a command for as long as the run is the same, because making it reads the whole trace.
type asking struct {
	version, actions int
	node, command    string
}

func (s *Session) askingCommand(node string) string {
	now := asking{version: s.version, actions: len(s.actionsSoFar()), node: node, command: s.asking.command}
	if now != s.asking {
		now.command = s.Menus().ReadAt(node)
		s.asking = now
	}
	return now.command
}

// holdForRequest stops the run where a request reaches a paused node, so that it does not time out while the learner
// decides. It reports whether the last action has brought that about, by the request or by the pause.
func (s *Session) holdForRequest(action trace.EventID) bool {
	t, c := s.Trace(), s.player.Cursor()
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
	s.grow(func(r *runs.Live) bool {
		r.RunUntil(func() bool { return r.Engine.Trace().Arrival(send) != trace.NoEvent })
		return true
	})
	t = s.Trace()
	if end := t.Arrival(send); end == trace.NoEvent || t.Events[end].Kind == trace.Drop {
		return false
	}
	if s.Display.Selected() != t.Events[send].Peer {
		s.Display.Deselect()
	}
	s.player.StepTo(protocol.EventID(len(t.Events)))
	return true
}

// play lets time run. With unlessHeld it does not where the learner has a waking to decide on, or to watch.
func (s *Session) play(unlessHeld bool) {
	if in, _ := s.shownInbox(); unlessHeld && (in.Blocks && s.inChallenge() || s.pacing.held) {
		s.pacing.wasPlaying = true
		s.pacing.held = true
		return
	}
	s.pacing = pacing{}
	s.player.Play()
}

// hold stops the run until the learner's next action, and asks what a paused node is to read first. First is their
// answer: the lane that is to come first.
func (s *Session) hold(first *int) error {
	if first != nil && *first != 0 && *first != 1 {
		return errors.New("hold: option is the lane that is to come first: 0 or 1")
	}
	s.pacing = pacing{held: true, asks: true, first: first, wasPlaying: s.player.Playing() || s.pacing.wasPlaying}
	s.player.Stop()
	return nil
}

// askedNode returns the paused node whose order of reading the learner has asked to set, 0 for none.
func (s *Session) askedNode() trace.NodeID {
	if !s.pacing.asks {
		return 0
	}
	in, _ := s.shownInbox()
	return in.Node
}
