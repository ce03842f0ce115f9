package runs

import (
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace/fault"
	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
)

// Attempt is the result of a learner's own moves at a task, which is a stop that asks the learner to act.
type Attempt struct {
	Turn   *scenes.Turn
	Moves  []engine.Command
	Solved bool
	// Onward is the run in which the lesson goes on. It is nil if Step returns to the lesson's own run.
	Onward *Scripted
	// Verdict and Last are the first and the last stop that are shown in that run, as in scenes.Continuation.
	Verdict, Last int
}

// RunAttempt runs a scene with the learner's moves in place of the command that the script gives for a task.
// The run ends once the task's goal is reached or missed. The lesson is the run that the options give without the moves.
func RunAttempt(lesson *scenes.Run, o scenes.Options, task *scenes.Turn, moves []engine.Command) (*Scripted, error) {
	attempt, err := lesson.Scene.AttemptMoves(o, task, moves)
	if err != nil {
		return nil, err
	}
	r := newScripted(attempt.Run)
	r.Attempt = &Attempt{Turn: task, Moves: moves, Solved: attempt.Solved}
	r.Stops[len(r.Stops)-1].Watch = "Watch what your move does." // The caption would give the result away.
	if !attempt.Solved {
		return r, nil
	}
	// If the rest of the script cannot be played after the moves, the lesson goes on in its own run.
	if rest, err := lesson.Scene.Continue(o, lesson, task, moves); err == nil && rest != nil {
		r.Attempt.Onward, r.Attempt.Verdict, r.Attempt.Last = newScripted(rest.Run), rest.Verdict, rest.Last
	}
	return r, nil
}

// WithMove adds a move to the earlier ones, or takes back those that it ends. All moves are made at one instant, so a
// fault and its recovery together would have no effect that the learner could watch.
func WithMove(earlier []engine.Command, move engine.Command) []engine.Command {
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

// AdjustToAttempt makes a menu say what a recovery does during an attempt. It undoes a move, so a node that is
// "restarted" has never lost its memory. It cannot undo what the script does after the task has begun.
func (r *Content) AdjustToAttempt(a *protocol.Action, node string) {
	attempt, move := r.Attempt, engine.Command{Verb: a.Verb, Args: []string{node}}
	isEnded := func(made engine.Command) bool { return ends(move, made) }
	if a.Unavailable != "" {
		return
	}
	if slices.ContainsFunc(attempt.Moves, isEnded) {
		a.Label, a.Help = undoLabels[a.Verb], "play the task again without that move"
		return
	}
	stops := r.Stops
	atTask := stops[len(stops)-2].Event // The last stop reports the result.
	isScripted := func(given scenes.Action) bool {
		stopsNode := given.Command.Verb == fault.Pause || given.Command.Verb == fault.Crash
		return given.Before > int(atTask) && stopsNode && slices.Contains(given.Command.Args, node)
	}
	revives := a.Verb == fault.Resume || a.Verb == fault.Restart
	if revives && slices.ContainsFunc(r.Journal, isScripted) {
		a.Unavailable = "the lesson stops it after your moves"
	}
}
