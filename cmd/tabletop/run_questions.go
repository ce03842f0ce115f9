package main

import (
	"io"
	"slices"

	"tabletop/scenes"
)

// questions prints each question with the answer that came true. A run is as documented whichever that is, so only its author can tell
// that it is not the one they meant.
func questions(w io.Writer, stops []scenes.Stop) {
	if !slices.ContainsFunc(stops, func(s scenes.Stop) bool { return s.Question != nil }) {
		return
	}
	say(w, "\nQuestions\n")
	for i, stop := range stops {
		q := stop.Question
		if q == nil {
			continue
		}
		answer := "none: no option came true, or several at once"
		if q.Answer >= 0 {
			answer = q.Options[q.Answer]
		}
		say(w, "  stop %2d  %s\n   answer  %s\n", i+1, q.Text, answer)
	}
}
