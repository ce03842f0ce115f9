package session

import (
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/protocol"
)

// shownInbox returns the inbox of a node that the learner can wake now. Of several that is the selected one, else one
// that a client waits for, else the one that was paused last.
func (s *Session) shownInbox() (shown inbox.Inbox, found bool) {
	c := s.player.Cursor()
	if !s.run.data().growing() || s.tree.scene.Challenge.Refuses(engine.Command{Verb: fault.Resume}) != nil {
		return shown, false
	}
	for i := range s.Trace().Nodes() {
		node := trace.NodeID(i + 1)
		if !isPaused(c, node) {
			continue
		}
		in := inbox.At(c, node)
		if node == s.Display.model.Selected {
			return in, true
		}
		pausedLater := !found || c.Node(node).Process.Source > c.Node(shown.Node).Process.Source
		if in.Blocks || pausedLater && !shown.Blocks {
			shown, found = in, true
		}
	}
	return shown, found
}

func isPaused(c *trace.Cursor, node trace.NodeID) bool {
	return trace.Process(c.Node(node).Process.V) == trace.Paused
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
		return isNew && isPaused(c, e.Peer) && inbox.IsOnlyCall(t, f.Send)
	})
	if i < 0 {
		return false
	}
	send := flights[i].Send
	s.grow(func(r *liveRun) bool {
		r.runUntil(func() bool { return r.engine.Trace().Arrival(send) != trace.NoEvent })
		return true
	})
	t = s.Trace()
	if end := t.Arrival(send); end == trace.NoEvent || t.Events[end].Kind == trace.Drop {
		return false
	}
	if s.Display.model.Selected != t.Events[send].Peer {
		s.Display.model.Selected = 0
	}
	s.player.StepTo(numbered(len(t.Events)))
	return true
}

// play lets time run. With On it does not where the learner has a waking to decide on, or to watch.
func (s *Session) play(x protocol.Intent) error {
	if in, _ := s.shownInbox(); x.On && (in.Blocks || s.pacing.held) {
		s.pacing.wasPlaying = true
		s.pacing.held = true
		return nil
	}
	s.pacing = pacing{}
	s.player.Play()
	return nil
}

// hold stops the run until the learner's next action, and asks what a paused node is to read first. Option is their
// answer: the lane that is to come first.
func (s *Session) hold(x protocol.Intent) error {
	if x.Option != nil && *x.Option != 0 && *x.Option != 1 {
		return errors.New("hold: option is the lane that is to come first: 0 or 1")
	}
	s.pacing = pacing{held: true, asks: true, first: x.Option, wasPlaying: s.player.Playing() || s.pacing.wasPlaying}
	s.player.Stop()
	return nil
}
