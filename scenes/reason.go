package scenes

import (
	"errors"
	"slices"
	"strings"

	"tabletop/scenes/internal/condition"
)

// reason is a stop's sentence on why a run ends as it does. It is told only of a run that meets its conditions, and the stop.
type reason struct {
	variants []string
	instead  bool // it is told of a run that misses the stop
	expect
}

// reason reads "[CONDITION :] TEXT" behind the word reason or instead.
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

// explain gives a stop the first of its reasons that holds now, and returns what the stop is about. One that was missed is then drawn
// where the run did the other thing, without the author's words at its subjects: those tell what did not happen.
func (r *runner) explain(s *stop, out *Stop) []aim {
	i := slices.IndexFunc(s.reasons, func(why reason) bool {
		return (line{variants: why.variants}).in(r.variant.ID) && why.instead != out.Occurred && r.meets(why.conditions)
	})
	if i >= 0 {
		out.Reason = s.reasons[i].text
	}
	if i < 0 || out.Occurred {
		return s.aims(r.variant.ID, r.resolve)
	}
	other := stop{conditions: s.reasons[i].conditions}
	out.shown.drawn = r.judge.MetBy(other.conditions)
	wordless := slices.DeleteFunc(s.aims(r.variant.ID, r.resolve), func(a aim) bool { return a.words != "" || a.of != nil })
	return append(wordless, other.aims(r.variant.ID, r.resolve)...)
}

// Reason returns why the run ends as it does, and the number of the first stop that says so. It is 0 if none does.
func (r *Run) Reason() (stop int, text string) {
	i := slices.IndexFunc(r.Stops, func(s Stop) bool { return s.Reason != "" })
	if i < 0 {
		return 0, ""
	}
	return i + 1, r.Stops[i].Reason
}

// SameStop reports whether two runs of a scene both met, or both missed, the same conditions at a stop, which is counted from 1.
func (r *Run) SameStop(other *Run, n int) bool {
	if n > len(r.Stops) || n > len(other.Stops) {
		return false
	}
	a, b := r.Stops[n-1], other.Stops[n-1]
	return a.Occurred == b.Occurred && slices.Equal(r.Scene.conditionsAt(a.Line), other.Scene.conditionsAt(b.Line))
}

func (s *Scene) conditionsAt(number int) []condition.Condition {
	if i := slices.IndexFunc(s.script, func(l line) bool { return l.at == number }); i >= 0 {
		return s.script[i].conditions()
	}
	return nil
}
