package scenes

import (
	"errors"
	"slices"
	"strings"
)

// Lead is a problem that a lesson leaves to another one.
type Lead struct {
	Scene string // the id of that lesson
	Text  string
}

// leadsTo reads "ID : TEXT".
func (p *parser) leadsTo(value string) error {
	id, text := claim(value)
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
		return p.errorf(p.lines["opens"], "opens %q: want a variant other than the first, in a scene without a decision or a knob", s.Opens)
	case s.cure != "" && (!isOther(s.cure) || s.cure == s.Opens):
		return p.errorf(p.lines["cure"], "cure %q: want a variant other than the one that the lesson opens with", s.cure)
	}
	return nil
}

// withOpening returns a copy of the scene in which the variant that the course opens is the default one.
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

// AsTaught returns the scene as the course opens it: its changes are set against the variant Opens. That is the scene
// itself if it has no such line.
func (s *Scene) AsTaught() *Scene {
	if s.taught == nil {
		return s
	}
	return s.taught
}

// Cure returns the one change that Step leads to, empty if the learner chooses among all.
func (s *Scene) Cure() string {
	if s.Opens != "" && s.Opens != s.DefaultVariant { // it cures another run
		return ""
	}
	return s.cure
}

// KnobIsOnPath reports whether Step leads to a knob. One whose runs have a change is left out where the lesson ends with its Cure.
func (s *Scene) KnobIsOnPath() bool {
	return s.Knob != nil && (s.Cure() == "" || !s.KnobFollowsChanges())
}

// DecisiveStop returns the stop whose picture stands for the lesson: the last on its path that says why the run ends as
// it does, or else the last of all.
func (r *Run) DecisiveStop() int {
	for _, stop := range slices.Backward(r.Path()) {
		if r.Stops[stop-1].Reason != "" {
			return stop
		}
	}
	return r.PathEnd()
}
