package navigator

import (
	"errors"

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

func (n *Navigator) endAttempt() error {
	return n.keepingAnswers(false, func() error {
		n.session.EndAttempt()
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
