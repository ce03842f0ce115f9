package session

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace"
	"tabletop/engine/trace/fault"
	"tabletop/render/player"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
)

// A task is a stop that asks the learner to act, and an attempt consists of the learner's own moves there. The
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
// task. It then steps to the stop that says whether the task's goal was reached. If an attempt is shown already,
// the command is added to its moves.
func (s *Session) BeginAttempt(text string, animate bool) error {
	if !s.IsAttempt(text) {
		return errors.New("attempt: a fault is expected, at a stop whose task has a goal")
	}
	move, err := engine.ParseCommand(text)
	if err != nil {
		return err
	}
	soFar := s.Attempt()
	if soFar == nil {
		soFar = &runs.Attempt{Task: s.player.StopReached(), Turn: s.Display.Task()}
	}
	moves := withMove(soFar.Moves, move)
	if len(moves) == 0 {
		s.EndAttempt()
		return nil
	}
	o := s.tree.Options
	o.Acts = s.tree.Branch().Acts
	run, err := runs.RunAttempt(s.tree.Branch().Source.Open().Data().Run, o, soFar.Turn, moves)
	if err != nil && len(moves) > 1 {
		// The picture shows a later instant, by which the script may have paused or crashed other nodes.
		return fmt.Errorf("all your moves are made when the task begins, where this one is not possible: %w", err)
	}
	if err != nil {
		return err
	}
	run.Attempt.Task = soFar.Task
	run.Stops[len(run.Stops)-1].Watch = "Watch what your move does." // The caption would give the result away.
	s.Display.Deselect()
	s.enterWith(s.tree.Current, run)
	s.player.SeekStop(len(run.Stops) - 1)
	s.Display.Follow()
	return s.Step(player.UnitStop.String(), animate)
}

// withMove adds a move to the earlier ones, or takes back those that it ends. All moves are made at one instant, so a
// fault and its recovery together would have no effect that the learner could watch.
func withMove(earlier []engine.Command, move engine.Command) []engine.Command {
	left := slices.DeleteFunc(slices.Clone(earlier), func(made engine.Command) bool { return ends(move, made) })
	if len(left) < len(earlier) {
		return left
	}
	return append(left, move)
}

// ends reports whether a move is the recovery from a fault that was made before.
func ends(move, made engine.Command) bool {
	verb := fault.Named(made.Verb)
	switch move.Verb {
	case fault.Resume, fault.Restart:
		return verb.Target == fault.Process && verb.Recovery != "" && slices.Equal(move.Args, made.Args)
	case fault.Heal:
		return verb.Target == fault.Network && !verb.Ends
	}
	return false
}

var undoLabels = map[string]string{
	fault.Resume: "Undo your pause", fault.Restart: "Undo your crash", fault.Heal: "Undo your cuts",
}

// adjustToAttempt makes a menu say what a recovery does during an attempt. It undoes a move, so a node that is
// "restarted" has never lost its memory. It cannot undo what the script does after the task has begun.
func (s *Session) adjustToAttempt(a *protocol.Action, node string) {
	attempt, move := s.Attempt(), engine.Command{Verb: a.Verb, Args: []string{node}}
	isEnded := func(made engine.Command) bool { return ends(move, made) }
	if a.Unavailable != "" {
		return
	}
	if slices.ContainsFunc(attempt.Moves, isEnded) {
		a.Label, a.Help = undoLabels[a.Verb], "play the task again without that move"
		return
	}
	stops := s.run.Data().Stops
	atTask := stops[len(stops)-2].Event // The last stop reports the result.
	isScripted := func(given scenes.Action) bool {
		stopsNode := given.Command.Verb == fault.Pause || given.Command.Verb == fault.Crash
		return given.Before > int(atTask) && stopsNode && slices.Contains(given.Command.Args, node)
	}
	revives := a.Verb == fault.Resume || a.Verb == fault.Restart
	if revives && slices.ContainsFunc(s.run.Data().Run.Journal, isScripted) {
		a.Unavailable = "the lesson stops it after your moves"
	}
}

// Continuation returns which stops are shown in the learner's own run, if the lesson goes on in that run. Otherwise it
// returns nil.
func (s *Session) Continuation() *runs.Continuation {
	if r, ok := s.run.(*runs.Scripted); ok {
		return r.Continues
	}
	return nil
}

// ContinueAttempt goes to the same stop in the run in which the lesson goes on after the attempt.
func (s *Session) ContinueAttempt() {
	onward := s.Attempt().Onward
	s.enterAt(onward, onward.Continues.Verdict)
}

// ReturnToVerdict undoes ContinueAttempt.
func (s *Session) ReturnToVerdict() {
	attempt := s.Continuation().From
	s.enterAt(attempt, len(attempt.Stops))
}

// EndAttempt returns to the lesson's own run: to the task, or to the present stop if the lesson has gone on since.
func (s *Session) EndAttempt() {
	stop := s.player.StopInSight()
	if attempt := s.Attempt(); attempt != nil {
		stop = attempt.Task
	}
	s.enterAt(s.tree.Branch().Source.Open(), stop)
}

func (s *Session) enterAt(run runs.Run, stop int) {
	s.Stop()
	s.Display.Deselect()
	s.enterWith(s.tree.Current, run)
	s.player.SeekStop(stop)
}

// KeptAttempt is an attempt that was shown, with the learner's place in it.
type KeptAttempt struct {
	run      runs.Run
	stop     int
	selected trace.NodeID
	// The page reloads its copy of the run when these counters change, so they are restored too.
	version, revision int
}

// KeepAttempt returns what ResumeAttempt needs to undo a later EndAttempt.
func (s *Session) KeepAttempt() KeptAttempt {
	return KeptAttempt{
		run: s.run, stop: s.player.StopReached(), selected: s.Display.Selected(), version: s.version, revision: s.revision,
	}
}

// ResumeAttempt shows a kept attempt again.
func (s *Session) ResumeAttempt(kept KeptAttempt) {
	s.enterWith(s.tree.Current, kept.run)
	s.version, s.revision = kept.version, kept.revision
	s.player.SeekStop(kept.stop)
	s.Display.Reselect(kept.selected)
	s.Display.FollowAtOnce()
}

func (s *Session) describeOwnMove() *protocol.Attempt {
	attempt := s.Attempt()
	if attempt == nil {
		return nil
	}
	return &protocol.Attempt{Solved: attempt.Solved, Task: attempt.Turn.Text, Moves: len(attempt.Moves)}
}
