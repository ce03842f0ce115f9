package class

import (
	"slices"

	"tabletop/assets/sorting"
	"tabletop/internal/teaching/archive"
	"tabletop/scenes"
)

// Choice is a learner's guess as the page stores it, with the ids of the question and of the chosen option. The ids
// stay valid when the lesson is edited, whereas the stop and option numbers in Guess may not. Releases up to 4c574812
// wrote no ids.
type Choice struct {
	Guess
	QuestionID string `json:"question_id,omitempty"`
	OptionID   string `json:"option_id,omitempty"`
}

// Grade is a guess with the question that it answers.
type Grade struct {
	Question   *scenes.Question
	QuestionID string
	Stop       int // the number of the question's stop in Grader.Lesson; 0 if it has none there
	Option     int // the guessed option, as an index into Question.Options

	order int // sorts the questions of one lesson, also those whose Stop is 0
}

// Right reports whether the guess was the right answer.
func (g Grade) Right() bool { return g.Option == g.Question.Answer }

// Grades is how one learner did in one lesson.
type Grades struct {
	Graded  []Grade // the first guess at each question that has a right answer in the lesson's run, ordered by stop
	Changed int     // how many guesses are not graded because their question has changed or been removed
	// Unverified is true if some guesses had no ids and the lesson is not built in. They were matched by stop number,
	// so their grades are wrong if the lesson has been edited.
	Unverified bool
}

// Grader grades the guesses in one lesson. The learner's page and the report of a class both use it.
type Grader struct {
	// Lesson is the lesson whose title and id stand beside the grades. It comes from the archive if it was retired.
	Lesson *scenes.Scene

	// asked has the lesson's questions, and then those of its editions in the archive.
	asked []askedQuestion
	// positional has the questions that a guess without ids can mean.
	positional []askedQuestion
	builtIn    bool
}

type askedQuestion struct {
	*scenes.Question
	id   string
	stop int
	// earlierStop is the number that a guess without ids has for the question.
	earlierStop int
}

// NewGrader returns the grader for the guesses that name a lesson's id. Current is the lesson that has that id now, if any
// has. The result is nil if no lesson ever had it.
func NewGrader(id string, current *scenes.Scene) *Grader {
	earlier := archive.Editions(id)
	if current == nil && earlier == nil {
		return nil
	}
	g := &Grader{Lesson: current, builtIn: true}
	if current == nil {
		g.Lesson, earlier = earlier[0], earlier[1:]
	} else {
		original, err := scenes.Find(id)
		hasSameText := func(sc *scenes.Scene) bool { return sc.Text == current.Text }
		g.builtIn = err == nil && hasSameText(original) || slices.ContainsFunc(earlier, hasSameText)
	}
	g.asked = questionsOf(g.Lesson)
	if !g.builtIn {
		g.positional = g.asked
		return g
	}
	for _, sc := range earlier {
		for _, q := range questionsOf(sc) {
			q.stop = 0
			g.asked = append(g.asked, q)
		}
	}
	for _, q := range releasedQuestions()[id] {
		if i := slices.IndexFunc(g.asked, func(same askedQuestion) bool { return same.id == q.id }); i >= 0 {
			q.stop = g.asked[i].stop
		}
		g.positional = append(g.positional, q)
	}
	return g
}

// questionsOf runs a lesson to find its questions, or looks them up if it is recorded. A lesson that fails to run has none.
func questionsOf(sc *scenes.Scene) []askedQuestion {
	if sc.Kind == scenes.Recorded {
		return slices.Clone(recordedQuestions()[sc.ID])
	}
	run, err := sc.Run(scenes.Options{})
	if err != nil {
		return nil
	}
	return questionsIn(run)
}

func questionsIn(run *scenes.Run) (all []askedQuestion) {
	earlierOrder := archive.EarlierOrder(run.Scene.ListStops())
	for i, id := range run.QuestionIDs() {
		if stop := run.Stops[i]; id != "" {
			earlier := 1 + slices.IndexFunc(earlierOrder, func(s scenes.ListedStop) bool { return s.Line == stop.Line })
			all = append(all, askedQuestion{Question: stop.Question, id: id, stop: run.Number(i + 1), earlierStop: earlier})
		}
	}
	return all
}

// Grade grades a learner's guesses in the lesson, given in the order in which they were made.
func (g *Grader) Grade(choices []Choice) Grades {
	var out Grades
	// Guesses without a question id are matched by their position. If one of them matches no question, the lesson has
	// been edited, so the positions of the others cannot be trusted either.
	positionsMoved := slices.ContainsFunc(choices, func(c Choice) bool {
		_, found := byEarlierStop(g.positional, c.Guess)
		return c.QuestionID == "" && !found
	})
	for _, c := range choices {
		switch {
		case c.QuestionID != "":
			grade, found := byID(g.asked, c)
			if found {
				out.add(grade)
			} else {
				out.Changed++
			}
		case g.builtIn:
			grade, found := byEarlierStop(g.positional, c.Guess)
			if found {
				out.add(grade)
			}
		case positionsMoved:
			out.Changed++
		default:
			grade, _ := byEarlierStop(g.positional, c.Guess)
			out.add(grade)
			out.Unverified = true
		}
	}
	sorting.SortStableFunc(out.Graded, func(a, b Grade) int { return a.order - b.order })
	return out
}

func (g *Grades) add(grade Grade) {
	decided := grade.Question.Answer >= 0
	repeated := slices.ContainsFunc(g.Graded, func(other Grade) bool { return other.QuestionID == grade.QuestionID })
	if decided && !repeated {
		g.Graded = append(g.Graded, grade)
	}
}

func byID(questions []askedQuestion, c Choice) (Grade, bool) {
	for _, q := range questions {
		for option := range q.Options {
			if q.id == c.QuestionID && q.OptionID(option) == c.OptionID {
				return q.grade(option), true
			}
		}
	}
	return Grade{}, false
}

func byEarlierStop(questions []askedQuestion, g Guess) (Grade, bool) {
	for _, q := range questions {
		if q.earlierStop == g.Stop && 0 <= g.Option && g.Option < len(q.Options) {
			return q.grade(g.Option), true
		}
	}
	return Grade{}, false
}

func (q askedQuestion) grade(option int) Grade {
	return Grade{Question: q.Question, QuestionID: q.id, Stop: q.stop, Option: option, order: q.earlierStop}
}

// ByLesson groups guesses by the id of their lesson.
func ByLesson(choices []Choice) map[string][]Choice {
	groups := map[string][]Choice{}
	for _, c := range choices {
		groups[c.Scene] = append(groups[c.Scene], c)
	}
	return groups
}
