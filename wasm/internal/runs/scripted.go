package runs

import (
	"errors"

	"tabletop/engine"
	"tabletop/render/slide"
	"tabletop/scenes"
	"tabletop/wasm/internal/live"
)

// Scripted is a scene's script, with any commands given by hand, computed to its end before it is shown.
type Scripted struct {
	Content
	// Attempt is set if this run uses a learner's own command in place of the one that a task asks for.
	Attempt *Attempt
	// Continues is set if this run goes on with the lesson after such an attempt.
	Continues *Continuation
}

// Continuation says which stops of a lesson are shown in the learner's own run.
type Continuation struct {
	From          *Scripted // the run of the attempt
	Verdict, Last int       // as in scenes.Continuation
}

// Attempt is the result of a learner's own moves at a task, which is a stop that asks the learner to act.
type Attempt struct {
	Task   int // the position of the stop at which the learner made the moves
	Turn   *scenes.Turn
	Moves  []engine.Command
	Solved bool
	// Onward is the run in which the lesson goes on. It is nil if Step returns to the lesson's own run.
	Onward *Scripted
}

// RunScript runs a scene to its end.
func RunScript(sc *scenes.Scene, o scenes.Options) (*Scripted, error) {
	run, err := sc.Run(o)
	if err != nil {
		return nil, err
	}
	return newScripted(run), nil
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
	if !attempt.Solved {
		return r, nil
	}
	// If the rest of the script cannot be played after the moves, the lesson goes on in its own run.
	if rest, err := lesson.Scene.Continue(o, lesson, task, moves); err == nil && rest != nil {
		r.Attempt.Onward = newScripted(rest.Run)
		r.Attempt.Onward.Continues = &Continuation{From: r, Verdict: rest.Verdict, Last: rest.Last}
	}
	return r, nil
}

func newScripted(run *scenes.Run) *Scripted {
	r := &Scripted{Content: newContent(run)}
	r.HidesEnd = true
	for _, stop := range r.Stops {
		r.Grounds = append(r.Grounds, slide.Grounds{Lines: stop.Quotes()})
	}
	return r
}

func (r *Scripted) Open() Run { return r }

func (r *Scripted) Simulation() (Simulation, error) { return r, nil }

func (r *Scripted) Script() *Scripted { return r }

func (r *Scripted) ContinueAt(at live.Cursor) (*LiveBranch, *live.Run) {
	b := newLiveBranch(r, r.Journal, at)
	return b, b.replayTo(at)
}

// BreaksChallenge returns an error if the scene is a challenge that does not allow the commands at a cursor. Links are
// checked like clicks, so that a solution which a learner sends to a trainer is valid.
func (r *Scripted) BreaksChallenge(at live.Cursor, commands ...engine.Command) error {
	if r.Scene.Challenge == nil {
		return nil
	}
	if at.At < r.End.At || at.Events < len(r.Trace.Events) {
		return errors.New("the challenge has not begun at this moment: press Reset to go to its start")
	}
	for _, c := range commands {
		if err := r.Scene.Challenge.Refuses(c); err != nil {
			return err
		}
	}
	return nil
}
