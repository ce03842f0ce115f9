package session

import (
	"errors"

	"tabletop/engine"
	"tabletop/engine/trace/fault"
	"tabletop/render/player"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// An attempt is a learner's own move at a task. Its run is shown in place of the lesson's until the learner goes on or
// tries again. It is no branch, and no link leads to it.

// Attempt returns the attempt that is shown, or nil.
func (s *Session) Attempt() *runs.Attempt {
	if r, ok := s.run.(*runs.Scripted); ok {
		return r.Attempt
	}
	return nil
}

// IsAttempt reports whether a command would count as an attempt at a task's goal. Only a fault does. With a request the
// learner takes over the cluster, as at any other stop.
func (s *Session) IsAttempt(text string) bool {
	move, err := engine.ParseCommand(text)
	if err != nil || fault.Named(move.Verb) == nil {
		return false
	}
	task := s.Display.Task()
	hasGoal := task != nil && task.HasGoal
	return s.Attempt() != nil || hasGoal && !s.Display.Compares()
}

// BeginAttempt plays a move in the place of the task's command, up to the stop that says whether it reached the goal.
func (s *Session) BeginAttempt(text string, animate bool) error {
	if !s.IsAttempt(text) {
		return errors.New("attempt: a fault is expected, at a stop whose task has a goal")
	}
	move, err := engine.ParseCommand(text)
	if err != nil {
		return err
	}
	o := s.tree.Options
	o.Acts = s.tree.Branch().Acts
	run, err := runs.RunAttempt(s.tree.Scene, o, s.Display.Task(), move)
	if err != nil {
		return err
	}
	run.Attempt.Task = s.player.StopNumber()
	s.enterWith(s.tree.Current, run)
	s.player.SeekStop(len(run.Stops) - 1)
	s.Display.Follow()
	return s.Step(player.UnitStop.String(), animate)
}

// EndAttempt returns to the task in the lesson's own run.
func (s *Session) EndAttempt() {
	task := s.Attempt().Task
	s.Stop()
	s.enter(s.tree.Current)
	s.player.SeekStop(task)
}

func (s *Session) describeOwnMove() *protocol.Attempt {
	attempt := s.Attempt()
	if attempt == nil {
		return nil
	}
	return &protocol.Attempt{Solved: attempt.Solved}
}
