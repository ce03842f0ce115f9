package sandbox

import (
	"errors"
	"fmt"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/wasm/internal/inbox"
	"tabletop/wasm/internal/live"
	"tabletop/wasm/internal/menu"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// act carries out a command at the cursor, in a new live branch. The rest of any script is dropped. The text may also
// be one of package menu's moves, which each stand for several commands.
func (s *Sandbox) act(text string, animate bool) error {
	command, err := engine.ParseCommand(text)
	if err == nil && !s.Player.Playing() {
		s.Transport.FinishMotion()
	}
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
	return s.actAt(s.Cursor(), command, animate)
}

func (s *Sandbox) actAt(cursor live.Cursor, command engine.Command, animate bool) error {
	err := s.ActAt(cursor, command)
	if err == nil {
		s.paceAction(trace.EventID(cursor.Events), animate)
	}
	return err
}

// healPartition heals all links that were cut together with the link between two nodes.
func (s *Sandbox) healPartition(a, b string, animate bool) error {
	commands := s.Menus().Healing(a, b)
	if len(commands) == 0 {
		return fmt.Errorf("no partition lies between %s and %s", a, b)
	}
	return s.actAtOnce(commands, animate)
}

// contend makes a client send two writes that compete for one key.
func (s *Sandbox) contend(client string, animate bool) error {
	commands := s.Menus().ContendingWrites(client)
	if len(commands) == 0 {
		return fmt.Errorf("%s: want a running client of a ring in which two nodes run", menu.ContendMove)
	}
	return s.actAtOnce(commands, animate)
}

// actAtOnce carries out several commands at the same instant, as one action for Undo.
func (s *Sandbox) actAtOnce(commands []engine.Command, animate bool) error {
	for i, command := range commands {
		if err := s.actAt(s.Cursor(), command, animate); err != nil {
			return err
		}
		if i > 0 {
			s.Tree.JoinWithParent()
		}
	}
	return nil
}

// repair carries out the commands that end a trouble, as one action for Undo. It waits for the answer to each request.
func (s *Sandbox) repair(commands []string, animate bool) error {
	if len(commands) == 0 {
		return errors.New("repair: list is missing: the commands of a trouble are expected")
	}
	wasPlaying := s.Player.Playing() || s.pacing.wasPlaying
	for i, text := range commands {
		if err := s.act(text, false); err != nil {
			return err
		}
		if i > 0 {
			s.Tree.JoinWithParent()
		}
		journal := s.Data().Journal
		if done := journal[len(journal)-1]; done.After > done.Before && s.Trace().Events[done.Before].Kind == trace.Invoke {
			s.awaitAnswer(trace.EventID(done.Before))
		}
	}
	if wasPlaying || animate && s.faultsStartClock() {
		s.Player.Play()
	}
	return nil
}

// askMaster makes the client open a table at one master. A paused master then resumes, and reads that request first.
func (s *Sandbox) askMaster(id, table string, animate bool) error {
	menus, master := s.Menus(), s.Trace().Lookup(id)
	creation := menus.CreationOf(table)
	if creation == trace.NoEvent || master == 0 || s.Trace().Node(master).Kind != trace.Master {
		return fmt.Errorf("%s: want a master and a table that you have created", menu.AskMove)
	}
	wasPlaying := s.Player.Playing() || s.pacing.wasPlaying
	// An answer can only be stale if the question comes after the client was told that the table exists.
	if waited := s.awaitAnswer(creation); waited >= 1_000_000 {
		s.Notice = fmt.Sprintf("Skipped %.0f s, to the end of the request to create %s.", float64(waited)/1e6, table)
	}
	s.pacing = pacing{wasPlaying: wasPlaying}
	paused := inbox.IsPaused(s.Player.Cursor(), master)
	if err := s.actAt(s.Cursor(), menus.OpenAt(id, table), animate && !paused); err != nil || !paused {
		return err
	}
	actions := s.Cursor().Before(s.Data().Journal)
	request := trace.EventID(actions[len(actions)-1].Before)
	s.holdForRequest(request)
	s.Transport.FinishMotion()
	s.pacing = pacing{wasPlaying: wasPlaying}
	client := s.Trace().Events[request].Node
	if err := s.actAt(s.Cursor(), resumeCommand(s.Trace(), master, client), animate); err != nil {
		return err
	}
	s.Tree.JoinWithParent()
	return nil
}

// awaitAnswer runs on until just after a request has ended, and returns how much time it skipped.
func (s *Sandbox) awaitAnswer(invoke trace.EventID) trace.Time {
	const stride, margin = 100_000, 1000 // µs
	answer := func() trace.EventID {
		return inbox.AnswerOf(s.Trace(), invoke, protocol.EventID(len(s.Trace().Events)))
	}
	runTo := func(at trace.Time) bool {
		return s.Grow(func(r *runs.Live) bool { return r.Engine.Stopped() == nil && r.RunToTime(at) })
	}
	// A paused client never ends its request, so the wait has a limit.
	const longestWait = 31_000_000
	began := s.Player.At()
	for goesOn := true; goesOn && answer() == trace.NoEvent && s.Trace().End() < began+longestWait; {
		goesOn = runTo(s.Trace().End() + stride)
	}
	if after := s.Trace().TimeOf(answer()) + margin; after > began {
		runTo(after)
		// Move the player to the end of the run. A command there needs no replay of the whole run.
		s.Player.SeekTime(min(after+stride, s.Trace().End()))
	}
	return s.Player.At() - began
}
