package navigator

import (
	"errors"
	"fmt"
	"slices"

	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// check records that the learner has made one of a drill's diagnostic checks, and goes to the stop that shows its
// result.
func (n *Navigator) check(stop int) error {
	if err := n.noteCheck(stop); err != nil {
		return err
	}
	return n.leave(intent.Stop(stop), false)
}

func (n *Navigator) noteCheck(stop int) error {
	if !n.scene().IsDrill() {
		return errors.New("only the drill has checks")
	}
	if checks := n.scene().Steps(); stop < 1 || stop > checks {
		return fmt.Errorf("there is no check %d; valid: 1 to %d", stop, checks)
	}
	if !slices.Contains(n.answers.Checks, stop) {
		n.answers.Checks = append(slices.Clip(n.answers.Checks), stop)
	}
	return nil
}

// notePassedChecks handles a viewer who reached a drill's diagnostic check without picking it, as happens when Details,
// a script or a link moves through the run in time order. It records all checks up to the shown one as made.
func (n *Navigator) notePassedChecks() {
	if n.shown.Kind != screen.Check {
		return
	}
	if stop := n.session.Status().Stop; stop > 0 && !slices.Contains(n.answers.Checks, stop) {
		n.answers.Checks = n.answers.CheckOrder(stop)
	}
}

// goToCheck shows a check. Stop 0 is the complaint that opens the drill.
func (n *Navigator) goToCheck(stop int) error {
	if stop > 0 {
		return n.check(stop)
	}
	return n.goToStop(stop)
}

// lastCheck returns the stop of the check that was made last, 0 for none.
func (n *Navigator) lastCheck() int {
	if made := n.answers.Checks; len(made) > 0 {
		return made[len(made)-1]
	}
	return 0
}

// describeChecks returns a drill's checks in the order in which Step leads through them. Other scenes have none.
func (n *Navigator) describeChecks() []protocol.DrillCheck {
	all := []protocol.DrillCheck{}
	if !n.scene().IsDrill() {
		return all
	}
	titles := n.scene().DrillSet().CheckTitles()
	for _, stop := range n.answers.CheckOrder(len(titles)) {
		made := slices.Contains(n.answers.Checks, stop)
		all = append(all, protocol.DrillCheck{Stop: stop, Title: titles[stop-1], Made: made})
	}
	return all
}
