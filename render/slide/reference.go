package slide

import (
	"slices"

	"tabletop/engine/trace/query"
	"tabletop/render/view"
)

// References returns how the words look that refer to things in the picture of the stop at a position, from 1.
func (s *Story) References(position int) []view.Reference {
	c := stageCamera(s)
	c.Player.SeekStop(position)
	c.look(c.Player)
	layout, _ := c.model.Fit(c.size)
	return c.model.References(layout)
}

// Undrawn returns the phrases of the stop at a position that refer to nothing that the viewer gets to see, either in
// the stop's picture or, for a subject that is only played, during the step to it.
func (s *Story) Undrawn(position int) (phrases []string) {
	focus := s.Shown[position-1]
	note := func(subjects []query.Subject, drawn []view.Reference) {
		for _, subject := range subjects {
			isDrawn := slices.ContainsFunc(drawn, func(r view.Reference) bool { return r.Words == subject.Phrase })
			if subject.Phrase != "" && !isDrawn && !slices.Contains(phrases, subject.Phrase) {
				phrases = append(phrases, subject.Phrase)
			}
		}
	}
	note(focus.Subjects, s.References(position))
	if len(focus.Played) > 0 {
		note(focus.Played, stageCamera(s).stepTo(position).References())
	}
	return phrases
}
