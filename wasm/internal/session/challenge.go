package session

import (
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// breaksChallenge returns why a challenge does not allow commands at a cursor, nil if it does or the scene is none. A link is held to
// the same rules as a click, so that what a trainer is sent is a solution.
func (s *Session) breaksChallenge(at live.Cursor, commands ...engine.Command) error {
	if s.scene.Challenge == nil {
		return nil
	}
	if script := s.liveBranch().script; at.At < script.End.At || at.Events < len(script.Trace.Events) {
		return errors.New("the challenge has not begun at this moment: press Reset to go to its start")
	}
	for _, c := range commands {
		if err := s.scene.Challenge.Refuses(c); err != nil {
			return err
		}
	}
	return nil
}

// allowed leaves out the offers that a challenge does not allow.
func (s *Session) allowed(offers []engine.Offer) []engine.Offer {
	return slices.DeleteFunc(offers, func(o engine.Offer) bool { return s.scene.Challenge.Refuses(engine.Command{Verb: o.Name}) != nil })
}

// restartChallenge goes to where the learner takes over. What they did stays in its branches.
func (s *Session) restartChallenge() {
	s.player.Stop()
	s.load(0, nil)
	script := s.liveBranch().script
	s.seekCursor(numbered(len(script.Trace.Events)), script.End.At)
}

func (s *Session) describeChallenge() *protocol.Challenge {
	c := s.scene.Challenge
	if c == nil || s.engine == nil {
		return nil
	}
	out := &protocol.Challenge{Goal: c.Goal, Allowed: c.Verbs, Hints: append([]string{}, c.Hints...)}
	if solved := s.engine.Solved; solved != nil && solved.Event <= s.player.Cursor().Event() {
		out.Solved, out.Solution = true, solved.Text
	}
	return out
}
