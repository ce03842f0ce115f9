package sandbox

import (
	"errors"
	"slices"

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

// readCommandCache remembers the command that sends a client's read to a node. Building that command scans the whole
// trace, so it is reused until the run changes.
type readCommandCache struct {
	run           *runs.Content
	actions       int
	node, command string
}

func (s *Sandbox) readCommand(node string) string {
	now := readCommandCache{run: s.Data(), actions: len(s.ActionsSoFar()), node: node, command: s.readCache.command}
	if now != *s.readCache {
		now.command = s.Menus().ReadAt(node)
		*s.readCache = now
	}
	return now.command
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
