package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"tabletop/engine"
	"tabletop/engine/trace/fault"
	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/place"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/runs"
	"tabletop/wasm/internal/screen"
	"tabletop/wasm/internal/session"
)

// Attempt is a lesson with the learner's own faults in place of the one that a task asks for. It first shows the verdict,
// a stop that says whether the task's goal was reached. The lesson then goes on in the learner's run for as long as its
// stops fit that run.
type Attempt struct {
	Lesson // with the session of the learner's run
	// original has the session of the lesson's run. It waits at the task during the verdict, and later keeps to the same stop.
	original Lesson
	task     int // the position of the stop at which the learner made the moves
	verdict  *runs.Scripted
}

// IsAttempt reports whether a command would count as the learner's attempt to reach the goal of the current stop's
// task. Only a command that injects a fault counts. Any other, such as a client's request, takes over the cluster as it
// would at any other stop.
func IsAttempt(s *session.Session, text string) bool {
	move, err := engine.ParseCommand(text)
	if err != nil || fault.Named(move.Verb) == nil {
		return false
	}
	task := s.Display.Task()
	return s.Data().Attempt != nil || task != nil && task.HasGoal && !s.Compares()
}

// attempt adds a move to the earlier ones at the current task, and steps to their verdict.
func (l Lesson) attempt(text string, earlier []engine.Command, animate bool) (activity.Activity, error) {
	if !IsAttempt(l.Session, text) {
		return nil, errors.New("attempt: a fault is expected, at a stop whose task has a goal")
	}
	move, _ := engine.ParseCommand(text) // IsAttempt has parsed it.
	moves := runs.WithMove(earlier, move)
	if len(moves) == 0 {
		return l, nil
	}
	o := l.Tree.Options
	o.Acts = l.Tree.Branch().Acts
	run, err := runs.RunAttempt(l.run, o, l.Display.Task(), moves)
	if err != nil && len(moves) > 1 {
		// The picture shows a later instant, by which the script may have paused or crashed other nodes.
		err = fmt.Errorf("all your moves are made when the task begins, where this one is not possible: %w", err)
	}
	if err != nil {
		return nil, err
	}
	l.Display.Choice.Selected = 0
	a := Attempt{Lesson: l, original: l, task: l.Player.StopReached(), verdict: run}
	return a.enter(run, len(run.Stops), animate)
}

// attemptAt repeats the faults of a place, and goes to its stop.
func (l Lesson) attemptAt(p place.Place) (activity.Activity, error) {
	const mostFaults = 20 // Each takes a run.
	task, err := session.StopOfLink(l.run, p.Lesson.Task)
	if err != nil || len(p.Lesson.Faults) > mostFaults {
		return nil, fmt.Errorf("task: %w", cmp.Or(err, fmt.Errorf("at most %d faults are expected", mostFaults)))
	}
	var shown activity.Activity = l
	err = l.Transport.SeekPosition(task)
	for _, text := range p.Lesson.Faults {
		if err == nil {
			shown, err = shown.Handle(intent.Of(intent.Attempt{Line: intent.Line{Text: text}, Adds: true}))
		}
	}
	a, isAttempt := shown.(Attempt)
	stop, _ := session.StopOfLink(l.run, p.Seek)
	if err != nil || !isAttempt || stop <= task {
		return shown, err
	}
	if own := a.verdict.Attempt; own.Onward != nil && own.Verdict < stop && stop <= own.Last {
		return a.enter(own.Onward, stop, false)
	}
	return l, l.GoTo(p)
}

// enter goes to a stop of the verdict's run, or of the one in which the lesson goes on.
func (a Attempt) enter(run *runs.Scripted, stop int, animate bool) (activity.Activity, error) {
	if a.Run != runs.Run(run) {
		a.Session = a.original.With(run)
	}
	inLesson := stop
	if run == a.verdict {
		inLesson = a.task
	}
	return a, cmp.Or(a.original.Transport.SeekPosition(inLesson), a.Transport.PlayInto(stop, animate))
}

func (a Attempt) isAtVerdict() bool { return a.Run == runs.Run(a.verdict) }

// nextOwnStop returns the position of the next stop, or 0 if Step returns to the lesson's run for it. A talk always returns,
// because its captions were written for the lesson's run.
func (a Attempt) nextOwnStop() int {
	own, path := a.verdict.Attempt, a.Path(a.run)
	next, _ := slices.BinarySearch(path, max(own.Verdict, a.original.Player.StopReached())+1)
	if own.Onward == nil || a.Part.Number() != 0 || next == len(path) || path[next] > own.Last {
		return 0
	}
	return path[next]
}

func (a Attempt) Next(unit string) activity.Move {
	onward := a.verdict.Attempt.Onward
	if stop := a.nextOwnStop(); stop > 0 && (unit == "" || unit == "stop") {
		return activity.Move{
			Do:    func(animate bool) (activity.Activity, error) { return a.enter(onward, stop, animate) },
			Ahead: protocol.Ahead{Text: runs.CaptionOf(onward.Stops[stop-1])},
		}
	}
	m := a.original.Next(unit)
	if stop := m.Ahead.Stop; stop > 0 {
		m.Ahead = protocol.Ahead{Text: cmp.Or(a.Part.Caption(a.run, stop), runs.CaptionOf(a.run.Stops[stop-1]))}
	}
	return m
}

func (a Attempt) Previous(string) activity.Move {
	own, path := a.verdict.Attempt, a.Path(a.run)
	return activity.Move{Do: func(bool) (activity.Activity, error) {
		if a.isAtVerdict() {
			return a.original, nil
		}
		if here, _ := slices.BinarySearch(path, a.original.Player.StopReached()); here > 0 && path[here-1] > own.Verdict {
			return a.enter(own.Onward, path[here-1], false)
		}
		return a.enter(a.verdict, len(a.verdict.Stops), false)
	}}
}

func (a Attempt) Handle(r intent.Request) (activity.Activity, error) {
	switch x := r.Intent.(type) {
	case intent.Attempt:
		if x.Adds && a.isAtVerdict() {
			return a.original.attempt(x.Text, a.verdict.Attempt.Moves, r.Animate)
		}
	case intent.Back:
		if a.isAtVerdict() {
			return a.original, nil
		}
	case intent.Guess:
		err := a.original.takeGuess(x)
		a.guesses = a.original.guesses
		return a, err
	}
	if r.Effect != intent.Moves {
		return a, a.Session.Handle(r)
	}
	restore := a.original.Checkpoint() // The navigator restores only the session that is shown.
	next, err := a.original.Handle(r)
	if err != nil {
		restore()
		return nil, err
	}
	// Only Step says beforehand that it leads back to the lesson's run.
	if !a.isAtVerdict() && slices.Contains([]screen.Kind{screen.Stop, screen.Live}, next.Stage().Screen) {
		a.Notice = cmp.Or(a.Notice, "This is the lesson's run again, without your move.")
	}
	return next, nil
}

func (a Attempt) Place() place.Place {
	p := a.original.Place()
	p.Open.Show, p.Lesson.Task = a.Display.Choice.Diagram(), session.LinkToStop(a.run, a.task)
	for _, move := range a.verdict.Attempt.Moves {
		p.Lesson.Faults = append(p.Lesson.Faults, move.String())
	}
	return p
}

// Stage is only for Learn. Details would show the learner's run as a lesson of its own, with other stops and an early end.
func (a Attempt) Stage() activity.Stage {
	stage := a.StageOf(screen.Stop)
	stage.OnlyLearn = true
	return stage
}

func (a Attempt) State(out *protocol.State) {
	if own := a.verdict.Attempt; a.isAtVerdict() {
		out.Attempt = &protocol.Attempt{Solved: own.Solved, Task: own.Turn.Text, Moves: len(own.Moves)}
	}
}

func (a Attempt) View(out *protocol.View) {
	a.original.View(out)
	if a.isAtVerdict() || a.Transport.Moving() { // The lesson's own player is at rest, and would ask too early.
		out.Prompt, out.Decision = nil, nil
	}
	out.Returns = a.nextOwnStop() == 0 && (a.isAtVerdict() || a.Player.StopInSight() < a.PathEnd(a.run))
}

func (a Attempt) Work() activity.Work { return a.original.Work() }
