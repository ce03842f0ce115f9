package screen

import "slices"

// CheckOrder returns the stop numbers of a drill's checks, in the order in which Step visits them. A check is one
// observation that the learner can make to diagnose the fault. Those already made come first, and then the others.
func (a Answers) CheckOrder(checks int) []int {
	order := slices.Clone(a.Checks)
	for stop := 1; stop <= checks; stop++ {
		if !slices.Contains(order, stop) {
			order = append(order, stop)
		}
	}
	return order
}

// checksReached returns the position of the drill's current check in CheckOrder, from 1. It is 0 at the drill's
// opening, which only describes the symptom.
func (o Outline) checksReached() int {
	return slices.Index(o.Answers.CheckOrder(o.Run.Stops), o.Run.InSight) + 1
}

func stepInChecks(o Outline) Move {
	order, reached := o.Answers.CheckOrder(o.Run.Stops), o.checksReached()
	switch {
	case o.Layout.Details && !o.atLastStop():
		return stepInRun(o)
	case o.Layout.Details || reached == len(order):
		return show(Screen{Kind: DrillCause})
	}
	return Move{Action: GoToCheck, Stop: order[reached]}
}

func backInChecks(o Outline) Move {
	reached := o.checksReached()
	if o.Layout.Details || reached == 0 {
		return backInRun(o)
	}
	fromComplaint := append([]int{0}, o.Answers.CheckOrder(o.Run.Stops)...)
	return Move{Action: GoToCheck, Stop: fromComplaint[reached-1]}
}
