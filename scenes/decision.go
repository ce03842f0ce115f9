package scenes

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Decision is a stop at which the learner chooses how the lesson continues. Each choice is a variant that has the same
// script up to that stop, so the engine decides what follows from the choice.
type Decision struct {
	Text string
	// Race is true if the choices are two events that both happen, and the learner only picks which comes first.
	Race bool
	Ways []Way // the first way is the default variant
}

// Way is one choice of a Decision.
type Way struct{ Variant, Text string }

// decision is a Decision with its place in the scene file.
type decision struct {
	Decision
	at   int // line number
	stop *stop
}

// Has reports whether a variant is one of the decision's choices.
func (d *Decision) Has(variant string) bool {
	return slices.ContainsFunc(d.Ways, func(w Way) bool { return w.Variant == variant })
}

// Decision returns the run's decision and the position of its stop, or nil and 0 if the run has none.
func (r *Run) Decision() (d *Decision, stop int) {
	for i := range r.Stops {
		if r.Stops[i].Decision != nil {
			return r.Stops[i].Decision, i + 1
		}
	}
	return nil, 0
}

// HasDecision reports whether the lesson lets the learner choose how it continues.
func (s *Scene) HasDecision() bool { return s.decision != nil }

// decide parses the rest of a line "decide", which is "[order :] TEXT".
func (p *parser) decide(l line, text string) error {
	text, race := strings.CutPrefix(text, "order :")
	text = strings.TrimSpace(text)
	switch {
	case p.last == nil || p.recorded() || p.scene.Sandbox:
		return errors.New("want it below a stop of a simulated lesson")
	case p.scene.decision != nil:
		return fmt.Errorf("line %d has one: want at most one in a scene", p.scene.decision.at)
	case text == "" || len(l.variants) > 0:
		return errors.New("want [order :] TEXT, without brackets: the lines way name the variants")
	}
	p.scene.decision = &decision{Decision: Decision{Text: text, Race: race}, at: l.at, stop: p.last}
	return nil
}

// way parses the rest of a line "way", which offers one choice of a decision: "VARIANT : TEXT".
func (p *parser) way(text string) error {
	id, words := cutAtColon(text)
	id = strings.TrimSpace(id)
	d := p.scene.decision
	i := slices.IndexFunc(p.scene.Variants, func(v Variant) bool { return v.ID == id })
	switch {
	case d == nil || d.stop != p.last:
		return errors.New("there is no line decide above it, below the same stop")
	case words == "":
		return errors.New("want VARIANT : TEXT")
	case i < 0:
		return fmt.Errorf("there is no variant %q", id)
	case d.Has(id):
		return fmt.Errorf("%s stands twice", id)
	case len(d.Ways) == 0 && i != 0:
		return fmt.Errorf("want the default variant first: %s", p.scene.DefaultVariant)
	}
	for _, above := range p.scene.script {
		if above.race != nil { // Lines about a race only observe the run, so they may differ between the variants.
			continue
		}
		if above.in(id) != above.in(p.scene.DefaultVariant) || above.stop == d.stop && !above.in(id) {
			return fmt.Errorf("line %d is not for both %s and the default variant: want the same script up to here", above.at, id)
		}
	}
	d.Ways = append(d.Ways, Way{Variant: id, Text: words})
	p.scene.Variants[i].Aside = i > 0
	return nil
}

// completeDecision returns an error if the scene's decision has too few or too many ways, or is at a skipped stop.
func (p *parser) completeDecision() error {
	switch d := p.scene.decision; {
	case d == nil:
	case d.Race && len(d.Ways) != 2:
		return p.errorf(d.at, "decide: want two lines way below an order")
	case len(d.Ways) < fewestOptions || len(d.Ways) > mostOptions:
		return p.errorf(d.at, "decide: want %d to %d lines way below it", fewestOptions, mostOptions)
	case len(d.stop.skips) > 0:
		return p.errorf(d.at, "decide: its stop is skipped, so nobody would be asked")
	}
	return nil
}

// decisionAt returns a copy of the decision at a stop, or nil if the variant has no decision there.
func (s *Scene) decisionAt(at *stop, variant string) *Decision {
	if s.decision == nil || s.decision.stop != at || !s.decision.Has(variant) {
		return nil
	}
	d := s.decision.Decision
	d.Ways = slices.Clone(d.Ways)
	return &d
}
