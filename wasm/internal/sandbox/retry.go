package sandbox

import (
	"errors"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/session"
)

// retry undoes the learner's actions in a challenge, back to a point from which its step-by-step guide still leads to
// the goal. If orPresent is true and the guide works from the current position, it undoes nothing. If the challenge has
// no guide, it undoes one action.
func (s *Sandbox) retry(orPresent bool) error {
	r, ok := s.Run.(*runs.Live)
	if !ok || r.Scene.Challenge == nil {
		return errors.New("retry: no challenge is open")
	}
	if orPresent && GuideWorks(s.Session) {
		return nil
	}
	b, undone := s.Tree.Branch(), 1
	if b.Parent < 0 {
		return nil
	}
	for ; s.Tree.Branches[b.Parent].Parent >= 0; b, undone = &s.Tree.Branches[b.Parent], undone+1 {
		parent, ok := s.Tree.Branches[b.Parent].Source.(*runs.LiveBranch)
		if !ok || guideSolves(s.Session, parent, live.Cursor{Events: protocol.EventNumber(b.From), At: b.At}) {
			break
		}
	}
	s.Transport.FinishMotion()
	s.Enter(b.Parent)
	s.Transport.SeekCursor(b.From, b.At)
	s.Notice = "Went back " + trace.Counted(undone, "action") + ", to where it can still work."
	return nil
}

// GuideWorks reports whether a challenge's guide can still be followed from the place that is shown.
func GuideWorks(s *session.Session) bool {
	r, ok := s.Run.(*runs.Live)
	return ok && r.Scene.Challenge != nil && guideSolves(s, r.Branch, s.Cursor())
}

// guideSolves reports whether following the guide from a position solves the challenge. It is true if the challenge has
// no guide.
func guideSolves(s *session.Session, b *runs.LiveBranch, from live.Cursor) bool {
	running, menus := b.EngineAt(from), s.Menus()
	status := func() live.AttemptStatus { return running.AttemptStatusAt(trace.EventID(len(running.Events()))) }
	if !s.Tree.Scene.Challenge.Guided() {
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

// describeChallenge adds to a challenge why the learner's attempt has failed, and the guide's current step.
func (s *Sandbox) describeChallenge(out *protocol.Challenge) {
	r, ok := s.Run.(*runs.Live)
	if !ok || out == nil || out.Solved {
		return
	}
	status := r.Engine.AttemptStatusAt(s.Player.Cursor().Event())
	if status.Failure != "" {
		out.Failure = strings.TrimSpace(status.Failure + " " + lateRequest(s.Session))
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
