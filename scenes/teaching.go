package scenes

import (
	"errors"
	"slices"
	"strings"
)

// Lead is an open problem at the end of a lesson, which another lesson takes up.
type Lead struct {
	Scene string // the id of the other lesson
	Text  string
}

// leadsTo reads "ID : TEXT".
func (p *parser) leadsTo(value string) error {
	id, text := cutAtColon(value)
	id = strings.TrimSpace(id)
	if text == "" || len(strings.Fields(id)) != 1 {
		return errors.New("want the id of a lesson, a colon and a sentence")
	}
	p.scene.LeadsTo = append(p.scene.LeadsTo, Lead{Scene: id, Text: text})
	return nil
}

// completeTeaching checks the lines "opens" and "cure", which name variants.
func (p *parser) completeTeaching() error {
	s := p.scene
	isOther := func(id string) bool {
		return slices.ContainsFunc(s.Variants[1:], func(v Variant) bool { return v.ID == id })
	}
	switch {
	case s.Opens != "" && (!isOther(s.Opens) || s.decision != nil || s.Knob != nil):
		return p.errorf(p.lines["opens"],
			"opens %q: want a variant other than the first, in a scene without a decision or a knob", s.Opens)
	case s.cure != "" && (!isOther(s.cure) || s.cure == s.Opens):
		return p.errorf(p.lines["cure"], "cure %q: want a variant other than the one that the lesson opens with", s.cure)
	}
	return nil
}

// withOpening returns a copy of the scene in which the variant named by the line "opens" is the default. It returns nil
// if there is no such line, or if that variant is the default already.
func (s *Scene) withOpening() *Scene {
	i := slices.IndexFunc(s.Variants, func(v Variant) bool { return v.ID == s.Opens })
	if i < 1 {
		return nil
	}
	taught := *s
	taught.DefaultVariant = s.Opens
	taught.Variants = slices.Concat(s.Variants[i:i+1], s.Variants[:i], s.Variants[i+1:])
	return &taught
}

// AsTaught returns the scene as the course opens it: Opens is the default variant, and the other variants are compared
// with it. Without a line "opens", AsTaught returns the scene itself.
func (s *Scene) AsTaught() *Scene {
	if s.taught == nil {
		return s
	}
	return s.taught
}

// Cure returns the id of the variant that the button Step leads to after the lesson. It returns "" if the learner
// chooses among all variants.
func (s *Scene) Cure() string {
	// The line "cure" names a fix for the variant in the line "opens", so it applies only while that is the default.
	if s.Opens != "" && s.Opens != s.DefaultVariant {
		return ""
	}
	return s.cure
}

// ComparesChanges reports whether Step shows all the changes together before it goes on to the Cure. Two are not worth
// a screen.
func (s *Scene) ComparesChanges() bool { return len(s.Changes()) > 2 }

// KnobIsOnPath reports whether a learner who keeps pressing Step reaches the scene's knob. Step skips the knob if the
// lesson ends with one fixed variant (see Cure) and the knob's runs already use one of the lesson's fixes.
func (s *Scene) KnobIsOnPath() bool {
	return s.Knob != nil && (s.Cure() == "" || !s.KnobFollowsChanges())
}

// DecisiveStop returns the position of the stop whose picture represents the lesson. That is the last stop in Path that
// has a reason, or else the last stop in Path.
func (r *Run) DecisiveStop() int {
	for _, stop := range slices.Backward(r.Path()) {
		if r.Stops[stop-1].Reason != "" {
			return stop
		}
	}
	return r.PathEnd()
}
