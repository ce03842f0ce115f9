package live

import (
	"slices"

	"tabletop/engine/trace"
	"tabletop/scenes"
)

// Standing is how an attempt at a challenge stands from an event on.
type Standing struct {
	Event   trace.EventID
	Advice  *scenes.Advice // nil without a guide, and behind its end
	Failure string         // why the attempt has not worked, until the next action
	Overdue bool           // the guide has waited in vain
}

// followAttempt notes a change of the standing in the last step or command.
func (r *Run) followAttempt(commanded bool) {
	if r.goal == nil || r.Solved != nil {
		return
	}
	was := r.StandingAt(trace.EventID(r.events()))
	now := Standing{Event: trace.EventID(r.events() - 1), Failure: r.goal.Follow(), Overdue: r.goal.Overdue()}
	if now.Failure == "" && !commanded {
		now.Failure = was.Failure
	}
	if advice, ok := r.goal.Advice(); ok {
		now.Advice = &advice
	}
	sameAdvice := now.Advice == was.Advice || now.Advice != nil && was.Advice != nil && *now.Advice == *was.Advice
	if !sameAdvice || now.Failure != was.Failure || now.Overdue != was.Overdue {
		r.standings = append(r.standings, now)
	}
}

// StandingAt returns how the attempt stood at an event.
func (r *Run) StandingAt(e trace.EventID) Standing {
	for _, s := range slices.Backward(r.standings) {
		if s.Event <= e {
			return s
		}
	}
	return Standing{}
}

// observe looks at the last step or command, if that has made any event.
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
