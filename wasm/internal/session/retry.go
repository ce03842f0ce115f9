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

// retry goes back to the last of the learner's actions before which the challenge's guide still solves it. With orPresent the
// present counts too, for who is about to follow the guide. Without a guide it goes back one action.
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
	s.player.Stop()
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

// guideSolves reports whether following the guide from a place solves the challenge. Without a guide nothing says that it cannot.
func (s *Session) guideSolves(b *runs.LiveBranch, from live.Cursor) bool {
	running, menus := b.EngineAt(from), s.Menus()
	standing := func() live.Standing { return running.StandingAt(trace.EventID(len(running.Events()))) }
	if !s.tree.Scene.Challenge.Guided() {
		return true
	}
	for now := standing(); running.Solved == nil; now = standing() {
		switch {
		case now.Advice == nil || now.Overdue || running.Stopped() != nil:
			return false
		case now.Advice.Verb == "":
			running.Until(engine.Position{At: live.MaxTime}, func() bool { return running.Solved != nil || standing() != now })
			continue
		}
		menus.Cursor = running.Trace().Cursor()
		menus.Cursor.Seek(trace.EventID(len(running.Events()) - 1))
		shortcut, ok := menus.Advised(*now.Advice)
		if command, err := engine.ParseCommand(shortcut.Command); !ok || err != nil || running.Do(command) != nil {
			return false
		}
	}
	return true
}

// describeAttempt adds to a challenge what has not worked, and what its guide says now.
func (s *Session) describeAttempt(out *protocol.Challenge) {
	r, ok := s.run.(*runs.Live)
	if !ok || out == nil || out.Solved {
		return
	}
	standing := r.Engine.StandingAt(s.player.Cursor().Event())
	if standing.Failure != "" {
		out.Failure = strings.TrimSpace(standing.Failure + " " + s.lateRequest())
	}
	if standing.Advice == nil {
		return
	}
	out.Guide = &protocol.Guide{Text: standing.Advice.Text, Overdue: standing.Overdue}
	if standing.Advice.Verb == "" {
		return
	}
	if shortcut, ok := s.Menus().Advised(*standing.Advice); ok {
		out.Guide.Command = shortcut.Command
	} else {
		out.Guide.Overdue = true
	}
}
