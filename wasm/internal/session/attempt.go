package session

import (
	"errors"

	"tabletop/engine"
	"tabletop/engine/trace/fault"
	"tabletop/render/player"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// A task is a stop that asks the learner to act, and an attempt is a command of the learner's own choosing there. The
// attempt's run is shown in place of the lesson's until the learner goes on or tries again. It is not added to the tree
// of branches, and no link leads to it.

// Attempt returns the attempt that is shown, or nil.
func (s *Session) Attempt() *runs.Attempt {
	if r, ok := s.run.(*runs.Scripted); ok {
		return r.Attempt
	}
	return nil
}

// IsAttempt reports whether a command would count as the learner's attempt to reach the goal of the current stop's
// task. Only a command that injects a fault counts. Any other, such as a client's request, takes over the cluster as it
// would at any other stop.
func (s *Session) IsAttempt(text string) bool {
	move, err := engine.ParseCommand(text)
	if err != nil || fault.Named(move.Verb) == nil {
		return false
	}
	task := s.Display.Task()
	hasGoal := task != nil && task.HasGoal
	return s.Attempt() != nil || hasGoal && !s.Display.Compares()
}

// BeginAttempt runs the lesson with the learner's command in place of the one that the script gives for the current
// task. It then steps to the stop that says whether the task's goal was reached.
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
