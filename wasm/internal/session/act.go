package session

import (
	"errors"
	"slices"
	"strings"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/menu"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// command reruns the script with one more command at the current position, in a new branch. It calls act instead, which
// continues without the script, if the run is not a scripted one or the command is menu.HealMove.
func (s *Session) command(text string, animate bool) error {
	if _, scripted := s.run.(*runs.Scripted); !scripted || strings.HasPrefix(text, menu.HealMove) {
		return s.act(text, animate)
	}
	c, err := engine.ParseCommand(text)
	if err != nil {
		return err
	}
	playing := s.player.Playing()
	s.player.Stop()
	err = s.fork(engine.Act{After: s.player.Cursor().Event(), Command: c})
	if err != nil && playing {
		s.player.Play()
	}
	return err
}

// fork adds a scripted branch with one more command, drops any later commands, and goes to where the new command takes
// effect.
func (s *Session) fork(a engine.Act) error {
	parent := s.Trace()
	isLater := func(have engine.Act) bool { return have.After > a.After }
	kept := slices.DeleteFunc(slices.Clone(s.tree.Branch().Acts), isLater)
	n, err := s.tree.AddScripted(append(kept, a), parent.TimeOf(a.After))
	if err != nil {
		return err
	}
	s.enter(n)
	if next := runs.FirstDifference(parent, s.Trace(), a.After+1); int(next) < len(s.Trace().Events) {
		s.player.SeekEvent(next)
	}
	return nil
}

// act carries out a command at the cursor, in a new live branch. The rest of any script is dropped. The text may also
// be one of package menu's moves, which each stand for several commands.
func (s *Session) act(text string, animate bool) error {
	if !s.player.Playing() {
		s.FinishMotion()
	}
	command, err := engine.ParseCommand(text)
	switch {
	case err != nil:
		return err
	case command.Verb == menu.AskMove && len(command.Args) == 2:
		return s.askMaster(command.Args[0], command.Args[1], animate)
	case command.Verb == menu.HealMove && len(command.Args) == 2:
		return s.healPartition(command.Args[0], command.Args[1], animate)
	case command.Verb == menu.ContendMove && len(command.Args) == 1:
		return s.contend(command.Args[0], animate)
	}
	return s.actAt(s.cursor(), command, animate)
}

func (s *Session) actAt(cursor live.Cursor, command engine.Command, animate bool) error {
	sim, err := s.run.Simulation()
	if err != nil {
		return err
	}
	if err := sim.Script().BreaksChallenge(cursor, command); err != nil {
		return err
	}
	if cursor.At == s.Trace().End() { // The engine that is on its way to the present can take the command.
		s.finishReplay()
	}
	next, running := sim.ContinueAt(cursor)
	if err := running.Do(command); err != nil {
		return err
	}
	n := s.tree.AddLive(s.tree.Current, next, running, protocol.EventID(cursor.Events))
	s.enterWith(n, runs.NewLive(next, running))
	s.player.SeekTime(s.Trace().End())
	s.paceAction(trace.EventID(cursor.Events), animate)
	return nil
}

// enterBranch switches to another branch at the same instant.
func (s *Session) enterBranch(id string) error {
	n, err := s.tree.Find(id)
	if err == nil {
		s.enter(n)
	}
	return err
}

// BackToLesson returns to where the user took over the lesson. The live branches are kept.
func (s *Session) BackToLesson() error {
	r, ok := s.run.(*runs.Live)
	if !ok || r.Scene.Sandbox {
		return errors.New("no lesson was taken over")
	}
	s.player.Stop()
	s.enter(slices.IndexFunc(s.tree.Branches, func(b runs.Branch) bool { return b.Source == r.Script() }))
	seekCursor(s.player, protocol.EventID(r.From().Events), r.From().At)
	return nil
}

// undo returns to the parent branch, at the point where the current branch left it. The current branch is kept. If the
// last thing that the user did was to change the variant, the seed or a setting, undo takes that change back instead.
func (s *Session) undo() error {
	b := s.tree.Branch()
	if last := len(s.earlier) - 1; last >= 0 && (b.Parent < 0 || s.tree.Current == s.earlier[last].replacedBy) {
		stop, was := s.player.StopReached(), s.earlier[last]
		if was.cursor != nil {
			s.reenter(was)
			return nil
		}
		s.tree, s.earlier = was.tree, was.earlier
		s.player.Stop()
		s.enter(s.tree.Current)
		s.resume(s.player, stop)
		return nil
	}
	if b.Parent < 0 {
		return errors.New("nothing to undo: this is the original run")
	}
	s.enter(b.Parent)
	seekCursor(s.player, b.From, b.At)
	return nil
}
