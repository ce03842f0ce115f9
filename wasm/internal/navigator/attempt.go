package navigator

import (
	"errors"
	"slices"

	"tabletop/scenes"
)

// task returns the task that Learn shows, or nil.
func (n *Navigator) task() *scenes.Turn {
	if !n.isOpen() || !n.learning() {
		return nil
	}
	return n.session.Display.Task()
}

// solvedTask is a task for which the learner has made the lesson's own move.
type solvedTask struct {
	text string
	run  *scenes.Run
	stop int // the position of the stop that shows the result
}

// solve goes on from a task like Step, and has the next stop acknowledge that the learner has made the move.
func (n *Navigator) solve(animate bool) error {
	task := n.task()
	if task == nil {
		return errors.New("solve: it is not the learner's turn")
	}
	if err := n.press(stepButton, "", animate); err != nil {
		return err
	}
	n.solved = solvedTask{text: task.Text, run: n.session.Run(), stop: n.session.Status().InSight}
	return nil
}

// forgetSolvedTask ends the acknowledgement once the learner has left its stop.
func (n *Navigator) forgetSolvedTask() {
	if n.solved.run != nil && (n.solved.run != n.session.Run() || n.solved.stop != n.session.Status().InSight) {
		n.solved = solvedTask{}
	}
}

// attempt plays what happens if the learner gives a command of their own instead of the one that a stop asks for.
func (n *Navigator) attempt(move string, animate bool) error {
	return n.keepingAnswers(animate, func() error { return n.session.BeginAttempt(move, animate) })
}

func (n *Navigator) endAttempt() error { return n.switchRun(n.session.EndAttempt) }

// showsOwnRun reports whether the stage shows a run with the learner's own moves at a task.
func (n *Navigator) showsOwnRun() bool {
	return n.isOpen() && (n.session.Attempt() != nil || n.session.Continuation() != nil)
}

// stepStaysInOwnRun reports whether the next stop is shown in the learner's own run. A talk shows it in the lesson's run,
// for which its captions were written.
func (n *Navigator) stepStaysInOwnRun() bool {
	own, here := n.session.Continuation(), n.session.Status().InSight
	if attempt := n.session.Attempt(); attempt != nil && attempt.Onward != nil {
		own, here = attempt.Onward.Continues, attempt.Onward.Continues.Verdict
	}
	if own == nil || n.partNumber() != 0 {
		return false
	}
	return slices.ContainsFunc(n.lessonPath(), func(stop int) bool { return here < stop && stop <= own.Last })
}

// stepReturnsToLesson reports whether Step leads from the learner's own run to a stop of the lesson's run.
func (n *Navigator) stepReturnsToLesson() bool {
	if !n.showsOwnRun() || n.stepStaysInOwnRun() {
		return false
	}
	return n.session.Attempt() != nil || n.session.Status().InSight < n.pathEnd()
}

func (n *Navigator) stepInOwnRun(animate bool) error {
	if n.session.Attempt() != nil {
		if err := n.switchRun(n.session.ContinueAttempt); err != nil {
			return err
		}
	}
	return n.press(stepButton, "stop", animate)
}

func (n *Navigator) backInOwnRun() error {
	if err := n.press(backButton, "stop", false); err != nil {
		return err
	}
	if n.session.Status().InSight > n.session.Continuation().Verdict {
		return nil
	}
	return n.switchRun(n.session.ReturnToVerdict)
}

// switchRun calls a method of the session that changes between the lesson's run and the learner's own.
func (n *Navigator) switchRun(change func()) error {
	return n.keepingAnswers(false, func() error {
		change()
		return nil
	})
}

// keepingAnswers changes to another run of the same lesson, in which the learner's guesses so far still hold.
func (n *Navigator) keepingAnswers(animate bool, change func() error) error {
	answers := n.answers
	err := n.changeRun(animate, change)
	n.answers = answers
	return err
}
