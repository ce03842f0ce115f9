package scenes

import (
	"errors"
	"slices"
	"strings"

	"tabletop/scenes/internal/condition"
	"tabletop/scenes/internal/stopsubject"
)

// reason is a sentence at a stop that explains why a run ends as it does. It is shown only if its own conditions hold
// at the stop.
type reason struct {
	variants []string
	// instead is true if the sentence is for a run that misses the stop, false if it is for a run that meets the stop.
	instead bool
	expect
}

// reason parses the rest of a line "reason" or "instead": "[CONDITION :] TEXT".
func (p *parser) reason(l line, key, text string) (err error) {
	r := reason{l.variants, key == "instead", expect{text: text}}
	if before, words, ok := strings.Cut(text, " : "); ok {
		if r.conditions, err = p.conditions(before); err != nil {
			return err
		}
		r.text = strings.TrimSpace(words)
	}
	if p.last == nil || p.recorded() || r.text == "" {
		return errors.New("want [CONDITION :] TEXT below a stop of a simulation")
	}
	if r.instead && r.conditions == nil {
		return errors.New("want CONDITION : TEXT")
	}
	p.last.reasons = append(p.last.reasons, r)
	return nil
}

// explain sets out.Reason to the first of the stop's explanations whose conditions hold now, and returns what the
// stop's picture should point at.
//
// If the run missed the stop and an explanation holds, the picture shows the event that met the explanation's
// conditions, and points at what they match. Of the stop's own lines "point", only those without a label are kept then,
// because a label would describe something that did not happen.
func (r *runner) explain(s *stop, out *Stop) []stopsubject.Resolved {
	i := slices.IndexFunc(s.reasons, func(why reason) bool {
		return (line{variants: why.variants}).in(r.variant.ID) && why.instead != out.Occurred && r.meets(why.conditions)
	})
	if i >= 0 {
		out.Reason = s.reasons[i].text
	}
	if i < 0 || out.Occurred {
		return s.resolvePoints(r.variant.ID, r.resolve)
	}
	other := stop{conditions: s.reasons[i].conditions}
	out.shown.drawn = r.judge.MetBy(other.conditions)
	describesMissedStop := func(p stopsubject.Resolved) bool { return p.Label != "" || p.Condition != nil || p.Passes }
	kept := slices.DeleteFunc(s.resolvePoints(r.variant.ID, r.resolve), describesMissedStop)
	return append(kept, other.resolvePoints(r.variant.ID, r.resolve)...)
}

// Reason returns the position of the first stop that explains why the run ends as it does, and that explanation. The
// position is 0 if no stop has one.
func (r *Run) Reason() (stop int, text string) {
	i := slices.IndexFunc(r.Stops, func(s Stop) bool { return s.Reason != "" })
	if i < 0 {
		return 0, ""
	}
	return i + 1, r.Stops[i].Reason
}

// SameStop reports whether two stops of runs of the scene have the same conditions, and either both occurred or both were
// missed.
func (s *Scene) SameStop(a, b Stop) bool {
	return a.Occurred == b.Occurred && slices.Equal(s.conditionsAt(a.Line), s.conditionsAt(b.Line))
}

func (s *Scene) conditionsAt(number int) []condition.Condition {
	if i := slices.IndexFunc(s.script, func(l line) bool { return l.at == number }); i >= 0 {
		return s.script[i].conditions()
	}
	return nil
}
