package navigator

import "tabletop/scenes"

// task returns the task that Learn shows, or nil.
func (n *Navigator) task() *scenes.Turn {
	if !n.isOpen() || !n.learning() {
		return nil
	}
	return n.session.Display.Task()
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
