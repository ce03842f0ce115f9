package scenes

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"tabletop/assets/sorting"
)

// ID identifies a question by its text, its options and its right answer. The id stays the same when the question moves
// to another stop or its options are reordered. Result links store the id, so a new way to compute it needs a new
// prefix.
func (q *Question) ID() string {
	answer := ""
	if q.Answer >= 0 {
		answer = q.Options[q.Answer]
	}
	options := sorting.Sorted(slices.Values(q.Options))
	return "q1-" + digest(append([]string{q.Text, answer}, options...)...)
}

// OptionID identifies one of the question's options, counted from 0, by its text.
func (q *Question) OptionID(option int) string { return digest(q.Options[option]) }

// QuestionIDs returns the id of the question at each stop, empty where there is none. If a lesson asks the same
// question again, the ids of the repetitions are numbered.
func (r *Run) QuestionIDs() []string {
	ids := make([]string, len(r.Stops))
	asked := map[string]int{}
	for i, stop := range r.Stops {
		if stop.Question == nil {
			continue
		}
		id := stop.Question.ID()
		asked[id]++
		if asked[id] > 1 {
			id = fmt.Sprintf("%s-%d", id, asked[id])
		}
		ids[i] = id
	}
	return ids
}

// digest returns a short hash of some texts. Four bytes are enough to tell the texts of one lesson apart.
func digest(texts ...string) string {
	sum := sha256.New()
	for _, text := range texts {
		fmt.Fprintln(sum, text)
	}
	return fmt.Sprintf("%.4x", sum.Sum(nil))
}
