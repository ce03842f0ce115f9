package lesson

import (
	"errors"
	"fmt"
	"maps"

	"tabletop/wasm/internal/activity"
	"tabletop/wasm/internal/intent"
	"tabletop/wasm/internal/protocol"
	"tabletop/wasm/internal/session"
)

// decide carries out the learner's choice at the stop where a lesson asks how the run should go on. It switches to the
// chosen variant, and goes to that stop.
func (l Lesson) decide(x intent.Decide, animate bool) (activity.Activity, error) {
	d, stop := l.run.Decision()
	switch reached := l.Player.StopReached(); {
	case d == nil:
		return nil, errors.New("decide: there is nothing to decide here")
	case !d.Has(x.Variant):
		return nil, fmt.Errorf("decide: the decision has no variant %.40q", x.Variant)
	case x.Variant != l.run.Variant.ID && l.run.Bad && reached >= l.run.DecisiveStop():
		l.answers.SawFailure = session.LinkToStop(l.run, reached)
	}
	if err := l.takeWay(x.Variant); err != nil {
		return nil, err
	}
	return l.goOnFrom(stop, x.GoesOn, animate)
}

// takeWay switches to one of the variants that the decision offers. It keeps the guesses from before the decision, because
// the variants do not differ until then.
func (l *Lesson) takeWay(variant string) error {
	_, stop := l.run.Decision()
	guesses := maps.Clone(l.guesses)
	maps.DeleteFunc(guesses, func(asked, _ int) bool { return asked >= stop })
	if l.run.Variant.ID != variant {
		if err := l.SetVariant(variant); err != nil {
			return err
		}
	}
	l.follow()
	if l.Tree.Current == 0 {
		l.home = l.run
	}
	l.guesses, l.answers.Decided = guesses, variant
	return nil
}

// goOnFrom goes to the stop at a position, and with steps also takes the next step.
func (l Lesson) goOnFrom(stop int, steps, animate bool) (activity.Activity, error) {
	if err := l.Transport.SeekPosition(stop); err != nil || !steps {
		return l, err
	}
	if m := l.Next(""); m.Do != nil {
		return m.Do(animate)
	}
	return l, nil
}

// order makes one of the two racing events of the decision come first.
func (l Lesson) order(racer int) (activity.Activity, error) {
	d, stop := l.run.Decision()
	switch {
	case d == nil || !d.Race || l.Player.StopReached() < stop:
		return nil, errors.New("order: there is no race here whose order can be set")
	case racer != 0 && racer != 1:
		return nil, errors.New("order: option is the racer that is to come first: 0 or 1")
	case l.winnerIn(d.Ways[0].Variant) == 2 && l.winnerIn(d.Ways[1].Variant) != 2:
		racer = 1 - racer
	}
	return l.decide(intent.Decide{Variant: d.Ways[racer].Variant, GoesOn: l.Player.StopInSight() > stop}, false)
}

// asksDecision reports whether the lesson asks the viewer to choose how the run goes on. It asks for the order of two
// racing events only if each way really has another winner, which may not be so with another seed or other settings.
func (l Lesson) asksDecision() bool {
	d, stop := l.run.Decision()
	if d == nil || !l.Part.MayAsk(l.run, stop) {
		return false
	}
	if !d.Race || len(l.run.Racers) != 2 {
		return true
	}
	first, second := l.winnerIn(d.Ways[0].Variant), l.winnerIn(d.Ways[1].Variant)
	return first > 0 && second > 0 && first != second
}

// winnerIn returns the number of the racer that comes first in a variant, or 0 if none does.
func (l Lesson) winnerIn(variant string) int {
	key, run := [2]string{variant, l.setup}, l.run
	if winner, known := l.known.winners[key]; known {
		return winner
	}
	if run.Variant.ID != variant {
		var err error
		if run, err = l.Scene().Run(l.trials().Options(variant, 0)); err != nil {
			return 0 // The error is reported when the learner picks that variant.
		}
	}
	l.known.winners[key] = 0
	if race, found := run.Race(); found {
		if winner, happened := race.Winner(); happened {
			l.known.winners[key] = winner + 1
		}
	}
	return l.known.winners[key]
}

// stopWithRacers returns the stop at which a click on a racer decides the lesson's race, or 0. Finding that out takes
// another run, so it waits until the learner is on the way to that stop.
func (l Lesson) stopWithRacers() int {
	d, stop := l.run.Decision()
	if d == nil || !d.Race || l.Layout.Details || l.NeedsDetails() || l.Player.StopInSight() < stop || !l.asksDecision() {
		return 0
	}
	return stop
}

// hasChosenOrder reports whether the audience of a talk has chosen which of two racing events comes first.
func (l Lesson) hasChosenOrder() bool {
	d, _ := l.run.Decision()
	return d != nil && d.Race && l.answers.Decided != "" && l.Part.Number() > 0 && l.asksDecision()
}

// takesHarmlessWay reports whether the viewer has put two racing events in an order in which nothing goes wrong, although
// the lesson's default order fails.
func (l Lesson) takesHarmlessWay() bool {
	d, _ := l.run.Decision()
	return d != nil && d.Race && l.avoidsFailure()
}

// avoidsFailure reports whether the viewer's decision has led to a run without the lesson's failure. A talk may also name
// such a run itself, and then it stays with it.
func (l Lesson) avoidsFailure() bool {
	d, _ := l.run.Decision()
	usual := l.Scene().DefaultVariant
	if d == nil || l.run.Variant.ID == usual || !d.Has(l.run.Variant.ID) || l.run.Bad {
		return false
	}
	hasChosen := l.answers.Decided != "" && l.Part.Number() > 0 || l.Part.Number() == 0 && l.Part.Stops(l.run) == nil
	return hasChosen && l.asksDecision() && l.goesWrong(usual)
}

// toHarmfulWay returns the move from the end of the harmless order of two racing events to the failing run. A viewer who
// has seen the failure goes on from where they left it. Any other goes back to the stop where they chose.
func (l Lesson) toHarmfulWay() activity.Move {
	d, stop := l.run.Decision()
	harmless, usual := l.run.Variant.ID, l.Scene().DefaultVariant
	m := activity.Move{Do: func(animate bool) (activity.Activity, error) {
		if err := l.takeWay(usual); err != nil {
			return nil, err
		}
		l.answers.Decided = harmless
		left, _ := session.StopOfLink(l.run, l.answers.SawFailure)
		return l.goOnFrom(max(stop, left), true, animate)
	}}
	for _, way := range d.Ways {
		if way.Variant == usual {
			m.Ahead.Text = "The other order. First: " + way.Text
		}
	}
	return m
}

// replaysHarmfulWay reports whether toHarmfulWay has led to this run, and the player has left the stop of the decision.
func (l Lesson) replaysHarmfulWay() bool {
	_, stop := l.run.Decision()
	hasLeft := l.Player.StopInSight() > stop || l.Player.StopReached() == stop && l.Transport.Moving()
	return l.answers.Decided != "" && l.answers.Decided != l.run.Variant.ID && hasLeft
}

// describeDecision describes the lesson's decision. It returns nil until the learner has reached one that is asked.
func (l Lesson) describeDecision() *protocol.Decision {
	d, stop := l.run.Decision()
	reached := l.Player.StopReached()
	if d == nil || !l.Learning() || reached < stop || l.Transport.Moving() || !l.asksDecision() {
		return nil
	}
	out := &protocol.Decision{Text: d.Text, Race: d.Race, Open: l.Player.StopInSight() == stop}
	out.Invites = reached >= l.PathEnd(l.run) && l.takesHarmlessWay() && l.answers.SawFailure == nil
	for _, way := range d.Ways {
		described := protocol.Way{Variant: way.Variant, Text: way.Text, Chosen: way.Variant == l.run.Variant.ID}
		if d.Race {
			described.Racer = l.winnerIn(way.Variant)
		}
		out.Ways = append(out.Ways, described)
	}
	return out
}

// unaskedStops returns the stops whose questions a talk leaves out, or in whose place Learn asks for a decision.
func (l Lesson) unaskedStops() []int {
	all := []int{}
	for i, stop := range l.run.Stops {
		_, isGuessed := l.guesses[i+1]
		mayDecide := stop.Decision != nil && l.Learning() && !isGuessed && l.Player.StopInSight() > i
		if stop.Question != nil && (!l.Part.MayAsk(l.run, i+1) || mayDecide && l.asksDecision()) {
			all = append(all, i+1)
		}
	}
	return all
}

// describePrompt returns what the viewer is asked at this stop, nil for nothing. The presenter window shows the same.
func (l Lesson) describePrompt(d *protocol.Decision) *protocol.Prompt {
	if d != nil && d.Open {
		out := &protocol.Prompt{Text: d.Text}
		for _, way := range d.Ways {
			if d.Race {
				way.Text = "First: " + way.Text
			}
			out.Choices = append(out.Choices, protocol.Offer{Text: way.Text, Variant: way.Variant})
		}
		return out
	}
	stops, stop := l.Data().Stops, l.Player.StopReached()
	if stop < 1 || l.Transport.Moving() || stops[stop-1].Question == nil || !l.Part.MayAsk(l.run, stop) {
		return nil
	}
	if l.Learning() && stops[stop-1].Decision != nil && l.asksDecision() {
		return nil
	}
	question := stops[stop-1].Question
	isAnswered := question.Decided <= stops[min(max(l.PathEnd(l.run), stop), len(stops))-1].Event
	// Skip a question whose answer would come only after the last stop that is shown.
	if l.Learning() && !isAnswered && !l.Part.AsksOnlyChosen() {
		return nil
	}
	guess, guessed := l.guesses[stop]
	out := &protocol.Prompt{Text: question.Text, Stop: stop}
	for i, option := range question.Options {
		out.Choices = append(out.Choices, protocol.Offer{Text: option, Chosen: guessed && guess == i})
	}
	return out
}
