package session

import (
	"errors"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/protocol"
)

// command re-executes the script with one more command at the current place, as a branch named by it. A live run has no script.
func (s *Session) command(x protocol.Intent) error {
	if _, scripted := s.run.(*scriptedRun); !scripted {
		return s.act(x)
	}
	c, err := engine.ParseCommand(x.Text)
	if err != nil {
		return err
	}
	playing := s.player.Playing()
	s.player.Stop()
	if err = s.fork(engine.Act{After: s.player.Cursor().Event(), Command: c}); err != nil && playing {
		s.player.Play()
	}
	return err
}

// fork adds a scripted branch that has one more command and none behind it, and goes to where that took effect.
func (s *Session) fork(a engine.Act) error {
	parent := s.Trace()
	kept := slices.DeleteFunc(slices.Clone(s.tree.branch().acts), func(have engine.Act) bool { return have.After > a.After })
	n, err := s.tree.addScripted(append(kept, a), parent.TimeOf(a.After))
	if err != nil {
		return err
	}
	s.enter(n)
	if next := differs(parent, s.Trace(), a.After+1); int(next) < len(s.Trace().Events) {
		s.player.SeekEvent(next)
	}
	return nil
}

// act carries out a command at the cursor, in a new live branch. A script stops there.
func (s *Session) act(x protocol.Intent) error {
	if !s.player.Playing() {
		s.player.Stop() // completes a step under way
	}
	event, at := s.player.Position()
	return s.actAt(live.Cursor{Events: ordinal(event), At: at}, x)
}

func (s *Session) actAt(cursor live.Cursor, x protocol.Intent) error {
	sim, err := s.run.simulation()
	if err != nil {
		return err
	}
	command, err := engine.ParseCommand(x.Text)
	if err != nil {
		return err
	}
	if err := sim.script().breaksChallenge(cursor, command); err != nil {
		return err
	}
	next, running := sim.continueAt(cursor)
	if err := running.Do(command); err != nil {
		return err
	}
	n := s.tree.addLive(s.tree.current, next, running, numbered(cursor.Events))
	s.enterWith(n, newLiveRun(next, running))
	s.player.SeekTime(s.Trace().End())
	s.paceAction(trace.EventID(cursor.Events), x.Animate)
	return nil
}

// branch goes on in another branch at the same instant.
func (s *Session) branch(x protocol.Intent) error {
	n, err := s.tree.find(text(x.ID))
	if err == nil {
		s.enter(n)
	}
	return err
}

// backToLesson returns to where the script was left. The live branches are kept.
func (s *Session) backToLesson(protocol.Intent) error {
	r, ok := s.run.(*liveRun)
	if !ok || r.Scene.Sandbox {
		return errors.New("no lesson was taken over")
	}
	s.player.Stop()
	s.enter(slices.IndexFunc(s.tree.branches, func(b branch) bool { return b.source == r.script() }))
	seekCursor(s.player, numbered(r.branch.from.Events), r.branch.from.At)
	return nil
}

// undo returns to the branch point in the branch that was left; the branch is kept. Where a change of variant, seed or setting has
// led to, it takes that back.
func (s *Session) undo(protocol.Intent) error {
	b := s.tree.branch()
	if last := len(s.earlier) - 1; last >= 0 && (b.parent < 0 || s.tree.current == s.earlier[last].became) {
		stop := s.player.StopNumber()
		s.tree, s.earlier = s.earlier[last].tree, s.earlier[:last]
		s.player.Stop()
		s.enter(s.tree.current)
		s.resume(s.player, stop)
		return nil
	}
	if b.parent < 0 {
		return errors.New("nothing to undo: this is the original run")
	}
	s.enter(b.parent)
	seekCursor(s.player, b.from, b.at)
	return nil
}
