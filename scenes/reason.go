package scenes

import (
	"errors"
	"slices"
	"strings"
)

// reason is a stop's sentence on why a run ends as it does. It is told only of a run that meets the stop and its own conditions.
type reason struct {
	variants []string
	expect
}

// reason reads "[CONDITION :] TEXT".
func (p *parser) reason(l line, text string) (err error) {
	r := reason{l.variants, expect{text: text}}
	if before, words, ok := strings.Cut(text, " : "); ok {
		if r.conditions, err = p.conditions(before); err != nil {
			return err
		}
		r.text = strings.TrimSpace(words)
	}
	if p.last == nil || p.recorded() || r.text == "" {
		return errors.New("want [CONDITION :] TEXT below a stop of a simulation")
	}
	p.last.reasons = append(p.last.reasons, r)
	return nil
}

// reasonOf returns the first of a stop's reasons that holds now, empty for none.
func (r *runner) reasonOf(s *stop) string {
	for _, why := range s.reasons {
		if (line{variants: why.variants}).in(r.variant.ID) && r.judgeAll(why.conditions) == met {
			return why.text
		}
	}
	return ""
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

func (s *Scene) conditionsAt(number int) []condition {
	if i := slices.IndexFunc(s.script, func(l line) bool { return l.at == number }); i >= 0 {
		return s.script[i].conditions()
	}
	return nil
}
