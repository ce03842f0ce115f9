package session

import (
	"errors"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// retry undoes the learner's actions in a challenge, back to a point from which its step-by-step guide still leads to
// the goal. If orPresent is true and the guide works from the current position, it undoes nothing. If the challenge has
// no guide, it undoes one action.
func (s *Session) retry(orPresent bool) error {
	r, ok := s.run.(*runs.Live)
	if !ok || r.Scene.Challenge == nil {
		return errors.New("retry: no challenge is open")
	}
	if orPresent && s.GuideWorks() {
		return nil
	}
	b, undone := s.tree.Branch(), 1
	if b.Parent < 0 {
		return nil
	}
	for ; s.tree.Branches[b.Parent].Parent >= 0; b, undone = &s.tree.Branches[b.Parent], undone+1 {
		parent, ok := s.tree.Branches[b.Parent].Source.(*runs.LiveBranch)
		if !ok || s.guideSolves(parent, live.Cursor{Events: protocol.EventNumber(b.From), At: b.At}) {
			break
		}
	}
	s.FinishMotion()
	s.enter(b.Parent)
	seekCursor(s.player, b.From, b.At)
	s.notice = "Went back " + trace.Counted(undone, "action") + ", to where it can still work."
	return nil
}

// GuideWorks reports whether a challenge's guide can still be followed from the place that is shown.
func (s *Session) GuideWorks() bool {
	r, ok := s.run.(*runs.Live)
	return ok && r.Scene.Challenge != nil && s.guideSolves(r.Branch, s.cursor())
}

// guideSolves reports whether following the guide from a position solves the challenge. It is true if the challenge has
// no guide.
func (s *Session) guideSolves(b *runs.LiveBranch, from live.Cursor) bool {
	running, menus := b.EngineAt(from), s.Menus()
	status := func() live.AttemptStatus { return running.AttemptStatusAt(trace.EventID(len(running.Events()))) }
	if !s.tree.Scene.Challenge.Guided() {
		return true
	}
	for now := status(); running.Solved == nil; now = status() {
		switch {
		case now.Advice == nil || now.Overdue || running.Stopped() != nil:
			return false
		case now.Advice.Verb == "":
			running.Until(engine.Position{At: live.MaxTime}, func() bool { return running.Solved != nil || status() != now })
			continue
		}
		menus.Cursor = running.Trace().Cursor()
		menus.Cursor.Seek(trace.EventID(len(running.Events()) - 1))
		shortcut, ok := menus.Advised(*now.Advice)
		command, err := engine.ParseCommand(shortcut.Command)
		if !ok || err != nil {
			return false
		}
		if err := running.Do(command); err != nil {
			return false
		}
	}
	return true
}

// describeAttempt adds to a challenge why the learner's attempt has failed, and the guide's current step.
func (s *Session) describeAttempt(out *protocol.Challenge) {
	r, ok := s.run.(*runs.Live)
	if !ok || out == nil || out.Solved {
		return
	}
	status := r.Engine.AttemptStatusAt(s.player.Cursor().Event())
	if status.Failure != "" {
		out.Failure = strings.TrimSpace(status.Failure + " " + s.lateRequest())
	}
	if status.Advice == nil {
		return
	}
	out.Guide = &protocol.Guide{Text: status.Advice.Text, Overdue: status.Overdue}
	if status.Advice.Verb == "" {
		return
	}
	if shortcut, ok := s.Menus().Advised(*status.Advice); ok {
		out.Guide.Command = shortcut.Command
	} else {
		out.Guide.Overdue = true
	}
}
