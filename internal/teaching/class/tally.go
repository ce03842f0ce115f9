package class

import (
	"cmp"
	"slices"

	"tabletop/assets/sorting"
)

// tally counts the learners' guesses at each question, and orders the questions by falling share of wrong guesses.
func (c *Class) tally(learners []Learner) []Question {
	byKey := map[questionKey]*Question{}
	for _, l := range learners {
		for key, grade := range l.grades {
			if byKey[key] == nil {
				byKey[key] = c.newQuestion(key, grade)
			}
			byKey[key].vote(l.label, grade)
		}
	}
	questions := []Question{}
	for _, q := range byKey {
		q.Mistake = q.commonestMistake()
		questions = append(questions, *q)
	}
	sorting.SortFunc(questions, func(a, b Question) int {
		return cmp.Or(b.Wrong*a.Guesses-a.Wrong*b.Guesses, b.Wrong-a.Wrong,
			cmp.Compare(a.Scene, b.Scene), a.order-b.order, cmp.Compare(a.id, b.id))
	})
	return questions
}

func (c *Class) newQuestion(key questionKey, grade Grade) *Question {
	sc, asked := c.graders[key.scene].Lesson, grade.Question
	return &Question{
		Scene:    sc.ID,
		Title:    sc.Title,
		Stop:     grade.Stop,
		Text:     asked.Text,
		Answer:   asked.Options[asked.Answer],
		MissedBy: []string{},

		id:    key.id,
		order: grade.order,
		place: c.place(sc.ID),
		asked: asked,
		votes: make([]int, len(asked.Options)),
	}
}

func (q *Question) vote(learner string, grade Grade) {
	// Look the guessed option up by its text, because an earlier release may have listed the options in another order.
	q.votes[slices.Index(q.asked.Options, grade.Question.Options[grade.Option])]++
	q.Guesses++
	if !grade.Right() {
		q.Wrong++
		q.MissedBy = append(q.MissedBy, learner)
	}
}

func (q Question) commonestMistake() (text string) {
	most := 0
	for option, votes := range q.votes {
		if option != q.asked.Answer && votes > most {
			text, most = q.asked.Options[option], votes
		}
	}
	return text
}
