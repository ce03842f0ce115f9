package session

import (
	"errors"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// retry goes back to the last of the learner's actions before which the challenge's guide still solves it. With On the present counts
// too, for who is about to follow the guide. Without a guide it goes back one action.
func (s *Session) retry(x protocol.Intent) error {
	r, ok := s.run.(*liveRun)
	if !ok || r.Scene.Challenge == nil {
		return errors.New("retry: no challenge is open")
	}
	if x.On && s.GuideWorks() {
		return nil
	}
	b, undone := s.tree.branch(), 1
	if b.parent < 0 {
		return nil
	}
	for ; s.tree.branches[b.parent].parent >= 0; b, undone = &s.tree.branches[b.parent], undone+1 {
		if parent, ok := s.tree.branches[b.parent].source.(*liveBranch); !ok || s.guideSolves(parent, live.Cursor{Events: ordinal(b.from), At: b.at}) {
			break
		}
	}
	s.player.Stop()
	s.enter(b.parent)
	seekCursor(s.player, b.from, b.at)
	s.notice = "Went back " + trace.Counted(undone, "action") + ", to where it can still work."
	return nil
}

// GuideWorks reports whether a challenge's guide can still be followed from the place that is shown.
func (s *Session) GuideWorks() bool {
	r, ok := s.run.(*liveRun)
	event, at := s.player.Position()
	return ok && r.Scene.Challenge != nil && s.guideSolves(r.branch, live.Cursor{Events: ordinal(event), At: at})
}

// guideSolves reports whether following the guide from a place solves the challenge. Without a guide nothing says that it cannot.
func (s *Session) guideSolves(b *liveBranch, from live.Cursor) bool {
	running, menus := newLiveBranch(b.script, b.journal, from).replayTo(from), s.Menus()
	standing := func() live.Standing { return running.StandingAt(trace.EventID(len(running.Events()))) }
	if !b.script.Scene.Challenge.Guided() {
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
	r, ok := s.run.(*liveRun)
	if !ok || out == nil || out.Solved {
		return
	}
	standing := r.engine.StandingAt(s.player.Cursor().Event())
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
