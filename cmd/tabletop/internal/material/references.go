package material

import (
	"fmt"
	"slices"
	"strings"

	"tabletop/internal/export/storyboard"
	"tabletop/render/reference"
	"tabletop/scenes"
)

// ReferenceWarnings returns a warning for each reference of a lesson that its reader cannot follow: the stop's text
// lacks the words, or the picture lacks the thing.
func ReferenceWarnings(lesson *storyboard.Lesson) (all []scenes.Warning) {
	for i, stop := range lesson.Run.Stops {
		if !stop.Occurred {
			continue
		}
		warn := func(format, phrase string) {
			if w := (scenes.Warning{Line: stop.Line, Text: fmt.Sprintf(format, phrase)}); !slices.Contains(all, w) {
				all = append(all, w)
			}
		}
		focus, text := stop.Focus(), strings.Join([]string{stop.Caption, stop.Watch, stop.Note}, "\n")
		for _, s := range slices.Concat(focus.Subjects, focus.Played) {
			if s.Phrase != "" && !reference.In(text, s.Phrase) {
				warn("a `point` of this stop quotes “%s”, but its caption, watch and note lack these words", s.Phrase)
			}
		}
		for _, phrase := range lesson.Story.Undrawn(i + 1) {
			warn("the words “%s” of this stop refer to something that is not drawn", phrase)
		}
	}
	return all
}
