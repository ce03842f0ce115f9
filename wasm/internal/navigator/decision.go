package navigator

import (
	"errors"
	"fmt"
	"maps"

	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// decide takes the way of the lesson's decision that a variant names, and stands at its stop. With goOn it goes on from there.
func (n *Navigator) decide(variant string, goOn, animate bool) error {
	d, stop := n.session.Run().Decision()
	switch {
	case d == nil || n.shown.Kind != screen.Stop:
		return errors.New("decide: there is nothing to decide here")
	case !d.Has(variant):
		return fmt.Errorf("decide: there is no way %.40q", variant)
	}
	guesses := maps.Clone(n.answers.Guesses) // up to here all ways ask the same
	maps.DeleteFunc(guesses, func(asked, _ int) bool { return asked >= stop })
	if err := n.setVariant(variant); err != nil {
		return err
	}
	n.answers.Guesses = guesses
	n.takenWays[n.partNumber()] = variant
	if err := n.playInto(stop, false); err != nil || !goOn {
		return err
	}
	return n.press(stepButton, "", animate)
}

// asksDecision reports whether the viewer chooses a way at the lesson's decision. The order of a race is not asked of somebody
// who will drag it after the last stop, since they would miss the failure. A talk can ask for it all the same.
func (n *Navigator) asksDecision() bool {
	d, stop := n.lessonRun().Decision()
	if d == nil || !n.mayAsk(stop) {
		return false
	}
	dragsLater := n.scene().KnobIsOnPath() && n.chosenStops() == nil
	return !d.Race || !dragsLater || n.showsOnlyChosen()
}

// describeDecision returns nil until the learner has come to a decision that is asked.
func (n *Navigator) describeDecision() *protocol.Decision {
	run, status := n.session.Run(), n.session.Status()
	d, stop := run.Decision()
	if d == nil || n.shown.Kind != screen.Stop || !n.learning() || status.Stop < stop || status.Moving || !n.asksDecision() {
		return nil
	}
	out := &protocol.Decision{Text: d.Text, Race: d.Race, Open: status.InSight == stop}
	for _, way := range d.Ways {
		out.Ways = append(out.Ways, protocol.Way{Variant: way.Variant, Text: way.Text, Chosen: way.Variant == run.Variant.ID})
	}
	return out
}

// hasChosenOrder reports whether the order of a race was asked in this part of a talk, and answered.
func (n *Navigator) hasChosenOrder() bool {
	d, _ := n.lessonRun().Decision()
	_, answered := n.takenWays[n.partNumber()]
	return d != nil && d.Race && answered && n.partNumber() > 0 && n.asksDecision()
}

// takesHarmlessWay reports whether a room has chosen an order in which nothing goes wrong, although it does in the documented one.
func (n *Navigator) takesHarmlessWay() bool {
	isOtherWay := n.shown.Kind == screen.Stop && n.takesOtherWay() && n.hasChosenOrder()
	return isOtherWay && !n.session.Run().Bad && n.goesWrong(n.scene().DefaultVariant)
}

// takeHarmfulWay goes back to the decision, and plays the documented order from there.
func (n *Navigator) takeHarmfulWay(animate bool) error {
	err := n.decide(n.scene().DefaultVariant, true, animate)
	n.replayed = n.session.Run()
	return err
}

// replaysHarmfulWay reports whether the lesson has gone on from its decision by takeHarmfulWay.
func (n *Navigator) replaysHarmfulWay() bool {
	run, status := n.session.Run(), n.session.Status()
	_, stop := run.Decision()
	hasLeft := status.InSight > stop || status.Stop == stop && status.Moving
	return n.shown.Kind == screen.Stop && n.replayed == run && hasLeft
}

// order has one of two racers, 0 or 1, come first: at a paused node of a live run, or at a lesson's decision.
func (n *Navigator) order(racer *int, animate bool) error {
	d, stop := n.session.Run().Decision()
	atDecision := n.shown.Kind == screen.Stop && d != nil && d.Race && n.session.Status().Stop >= stop
	atWaking := n.shown.Kind == screen.Live && n.hasTwoRacers()
	switch {
	case !atDecision && !atWaking:
		return errors.New("order: there is no race here whose order can be set")
	case racer == nil || *racer != 0 && *racer != 1:
		return errors.New("order: option is expected, the racer that is to come first: 0 or 1")
	case atWaking && n.showsWaking: // the diagram shows the whole of the new order at once
		return n.changeRun(false, func() error {
			err := n.session.PutFirst(*racer, true)
			n.session.FinishWaking()
			return err
		})
	case atWaking:
		return n.changeRun(animate, func() error { return n.session.PutFirst(*racer, animate) })
	}
	hasBegun := n.session.Status().InSight > stop
	return n.decide(n.waysByWinner(d)[*racer], hasBegun, false)
}

func (n *Navigator) hasTwoRacers() bool {
	waking := n.session.Waking()
	return waking != nil && len(waking.Racers) == 2
}

// waysByWinner returns the variants of an order's two ways, with that in which the first racer wins before the other.
func (n *Navigator) waysByWinner(d *scenes.Decision) [2]string {
	secondWins := func(variant string) bool {
		run, err := n.scene().Run(n.optionsWith(variant, 0))
		if err != nil { // it is told when the learner takes that way
			return false
		}
		race, _ := run.Race()
		winner, _ := race.Winner()
		return winner == 1
	}
	first, second := d.Ways[0].Variant, d.Ways[1].Variant
	if secondWins(first) && !secondWins(second) {
		return [2]string{second, first}
	}
	return [2]string{first, second}
}
