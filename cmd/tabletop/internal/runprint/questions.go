package runprint

import (
	"cmp"
	"io"
	"slices"

	"tabletop/cmd/tabletop/internal/escape"
	"tabletop/scenes"
)

// writeQuestions prints each question of a lesson, with the option that came true in this run. No check fails if that
// is an option that the author did not intend, so the author has to read this list.
func writeQuestions(w io.Writer, run *scenes.Run) {
	stops := run.Stops
	if !slices.ContainsFunc(stops, func(s scenes.Stop) bool { return s.Question != nil }) {
		return
	}
	escape.Fprintf(w, "\nQuestions\n")
	for i, stop := range stops {
		q := stop.Question
		if q == nil {
			continue
		}
		answer := "none: no option came true, or several at once"
		if q.Answer >= 0 {
			answer = q.Options[q.Answer]
		}
		escape.Fprintf(w, "  stop %2s  %s\n   answer  %s\n", cmp.Or(StopNumber(run, i+1), "–"), q.Text, answer)
	}
}
