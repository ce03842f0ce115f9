package live

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

// AttemptStatus is the status of an attempt at a challenge, from Event until the next status.
type AttemptStatus struct {
	Event   trace.EventID
	Advice  *scenes.Advice // the guide's current step; nil without a guide, or after its last step
	Failure string         // why the attempt has failed; kept until the next action
	Overdue bool           // whether the event that the guide waits for has not come in time
}

// followAttempt records a new status if the last step or command has changed the status of the attempt.
func (r *Run) followAttempt(commanded bool) {
	if r.goal == nil || r.Solved != nil {
		return
	}
	was := r.AttemptStatusAt(trace.EventID(r.events()))
	now := AttemptStatus{Event: trace.EventID(r.events() - 1), Failure: r.goal.Follow(), Overdue: r.goal.Overdue()}
	if now.Failure == "" && !commanded {
		now.Failure = was.Failure
	}
	if advice, ok := r.goal.Advice(); ok {
		now.Advice = &advice
	}
	bothAdvise := now.Advice != nil && was.Advice != nil
	sameAdvice := now.Advice == was.Advice || bothAdvise && *now.Advice == *was.Advice
	if !sameAdvice || now.Failure != was.Failure || now.Overdue != was.Overdue {
		r.statuses = append(r.statuses, now)
	}
}

// AttemptStatusAt returns the status that the attempt had at an event.
func (r *Run) AttemptStatusAt(e trace.EventID) AttemptStatus {
	for _, s := range slices.Backward(r.statuses) {
		if s.Event <= e {
			return s
		}
	}
	return AttemptStatus{}
}

// observe updates the challenge's status after a step or a command, if that has produced any event.
func (r *Run) observe(commanded bool) {
	if r.seen == r.events() {
		return
	}
	r.checkGoal()
	r.followAttempt(commanded)
	r.lastStep, r.seen = r.seen, r.events()
}

// checkGoal notes whether the last step has solved the challenge.
func (r *Run) checkGoal() {
	if r.goal == nil || r.Solved != nil {
		return
	}
	if text, ok := r.goal.Reached(); ok {
		r.Solved = &Solved{Event: trace.EventID(r.events() - 1), Text: text}
	}
}
