package navigator

import (
	"errors"
	"fmt"
	"maps"

	"tabletop/scenes"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/screen"
)

// decide carries out the learner's choice at the stop where a lesson asks how the run should go on. It switches to the
// chosen variant, and goes to that stop. With goOn it also takes the next step.
func (n *Navigator) decide(variant string, goOn, animate bool) error {
	d, stop := n.session.Run().Decision()
	switch {
	case d == nil || n.shown.Kind != screen.Stop:
		return errors.New("decide: there is nothing to decide here")
	case !d.Has(variant):
		return fmt.Errorf("decide: there is no way %.40q", variant)
	}
	guesses := maps.Clone(n.answers.Guesses) // All variants ask the same questions before the decision.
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

// asksDecision reports whether the lesson asks the viewer to choose how the run goes on. If the choice is the order of
// two racing events, and the viewer will get a slider for that order after the last stop, it is not asked: the viewer
// might choose the harmless order and miss the failure. A talk can ask for it all the same.
func (n *Navigator) asksDecision() bool {
	d, stop := n.lessonRun().Decision()
	if d == nil || !n.mayAsk(stop) {
		return false
	}
	dragsLater := n.scene().KnobIsOnPath() && n.chosenStops() == nil
	return !d.Race || !dragsLater || n.showsOnlyChosen()
}

// describeDecision describes the lesson's decision. It returns nil until the learner has reached one that is asked.
func (n *Navigator) describeDecision() *protocol.Decision {
	run, status := n.session.Run(), n.session.Status()
	d, stop := run.Decision()
	if d == nil || n.shown.Kind != screen.Stop || !n.learning() {
		return nil
	}
	hasArrived := status.Stop >= stop && !status.Moving
	if !hasArrived || !n.asksDecision() {
		return nil
	}
	out := &protocol.Decision{Text: d.Text, Race: d.Race, Open: status.InSight == stop}
	for _, way := range d.Ways {
		out.Ways = append(out.Ways, protocol.Way{Variant: way.Variant, Text: way.Text, Chosen: way.Variant == run.Variant.ID})
	}
	return out
}

// hasChosenOrder reports whether the audience of a talk has chosen which of two racing events comes first, in the
// lesson that is being shown.
func (n *Navigator) hasChosenOrder() bool {
	d, _ := n.lessonRun().Decision()
	_, answered := n.takenWays[n.partNumber()]
	isRace, answeredInTalk := d != nil && d.Race, answered && n.partNumber() > 0
	return isRace && answeredInTalk && n.asksDecision()
}

// takesHarmlessWay reports whether a talk's audience has put two racing events in an order in which nothing goes wrong,
// while the lesson's default order fails.
func (n *Navigator) takesHarmlessWay() bool {
	isOtherWay := n.shown.Kind == screen.Stop && n.takesOtherWay() && n.hasChosenOrder()
	return isOtherWay && !n.session.Run().Bad && n.goesWrong(n.scene().DefaultVariant)
}

// takeHarmfulWay shows the failure to an audience that chose the harmless order of two racing events. It goes back to
// the stop where they chose, and plays the default variant from there.
func (n *Navigator) takeHarmfulWay(animate bool) error {
	err := n.decide(n.scene().DefaultVariant, true, animate)
	n.replayed = n.session.Run()
	return err
}

// replaysHarmfulWay reports whether the stage shows the failing run that takeHarmfulWay started, and the player has
// left the stop where the audience chose.
func (n *Navigator) replaysHarmfulWay() bool {
	run, status := n.session.Run(), n.session.Status()
	_, stop := run.Decision()
	hasLeft := status.InSight > stop || status.Stop == stop && status.Moving
	return n.shown.Kind == screen.Stop && n.replayed == run && hasLeft
}

// order makes one of two competing events come first, and racer is that event's index, 0 or 1. The events are either
// two messages that wait at a paused node of a live run, or those whose order a lesson asks the learner to choose.
func (n *Navigator) order(racer *int, animate bool) error {
	d, stop := n.session.Run().Decision()
	isRace := d != nil && d.Race
	atDecision := n.shown.Kind == screen.Stop && isRace && n.session.Status().Stop >= stop
	atWaking := n.shown.Kind == screen.Live && n.hasTwoRacers()
	switch {
	case !atDecision && !atWaking:
		return errors.New("order: there is no race here whose order can be set")
	case racer == nil || *racer != 0 && *racer != 1:
		return errors.New("order: option is expected, the racer that is to come first: 0 or 1")
	case atWaking && n.showsWaking: // The diagram shows the whole new order at once.
		return n.changeRun(false, func() error {
			err := n.session.PutFirst(*racer, true)
			n.session.FinishMotion()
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

// waysByWinner returns the two variants of a decision about the order of two racing events. Element i is the variant in
// which event i comes first.
func (n *Navigator) waysByWinner(d *scenes.Decision) [2]string {
	secondWins := func(variant string) bool {
		run, err := n.scene().Run(n.optionsWith(variant, 0))
		if err != nil { // The error is reported when the learner picks that variant.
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
