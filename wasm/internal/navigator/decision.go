package navigator

import (
	"errors"
	"fmt"
	"maps"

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

// describeDecision returns nil until the learner has come to the lesson's decision.
func (n *Navigator) describeDecision() *protocol.Decision {
	run, status := n.session.Run(), n.session.Status()
	d, stop := run.Decision()
	if d == nil || n.shown.Kind != screen.Stop || !n.learning() || status.Stop < stop || status.Moving || !n.mayAsk(stop) {
		return nil
	}
	out := &protocol.Decision{Text: d.Text, Race: d.Race, Open: status.InSight == stop}
	for _, way := range d.Ways {
		out.Ways = append(out.Ways, protocol.Way{Variant: way.Variant, Text: way.Text, Chosen: way.Variant == run.Variant.ID})
	}
	return out
}
