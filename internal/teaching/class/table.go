package class

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/engine/trace"
)

const noName = "(no name)"

// Summary says how many learners there are, how many readable links were left out, and what is self-reported.
func (r Report) Summary() string {
	text := trace.Counted(len(r.Learners), "learner") + ". "
	if r.Replaced > 0 {
		text += "Replaced by a later link of the same learner: " + trace.Counted(r.Replaced, "link") + ". "
	}
	if r.Repeated > 0 {
		text += "Left out as repeated: " + trace.Counted(r.Repeated, "link") + ". "
	}
	return text + r.Trust
}

// Rows returns the learners as a table with a heading.
func (r Report) Rows() [][]string {
	rows := [][]string{{"name", "lessons done", "got as far as", "first guesses right", "challenges solved",
		"drills right", "notes"}}
	for _, l := range r.Learners {
		rows = append(rows, []string{
			cmp.Or(l.Name, noName), strconv.Itoa(len(l.Lessons)), l.Furthest, share(l.Right, l.Guesses),
			strconv.Itoa(len(l.Solved)), share(l.Named, l.Drills), strings.Join(l.Notes, "; "),
		})
	}
	return rows
}

// QuestionRows returns the questions that somebody got wrong, as a table with a heading.
func (r Report) QuestionRows() [][]string {
	rows := [][]string{{"wrong", "lesson", "question", "commonest wrong guess", "answer", "missed by"}}
	for _, q := range r.Questions {
		if q.Wrong > 0 {
			rows = append(rows, []string{
				share(q.Wrong, q.Guesses), q.askedIn(q.Title), q.Text, q.Mistake, q.Answer, strings.Join(q.MissedBy, ", "),
			})
		}
	}
	return rows
}

// askedIn adds the question's stop to the name of its lesson, unless only an earlier release asked the question.
func (q Question) askedIn(lesson string) string {
	if q.Stop == 0 {
		return lesson
	}
	return lesson + ", stop " + strconv.Itoa(q.Stop)
}

// numberRows returns numeric columns for a spreadsheet, with one row for each row of Rows. The cell of a question that
// a learner did not answer stays empty, so that the column's mean is the share of right guesses.
func (r Report) numberRows() [][]string {
	questions := sorting.SortedFunc(slices.Values(r.Questions), func(a, b Question) int {
		return cmp.Or(a.place-b.place, cmp.Compare(a.Scene, b.Scene), a.order-b.order, cmp.Compare(a.id, b.id))
	})
	heading := []string{"questions answered", "questions right", "drills answered", "drills solved"}
	for _, q := range questions {
		heading = append(heading, q.askedIn(q.Scene)+": "+q.Text)
	}
	rows := [][]string{heading}
	for _, l := range r.Learners {
		row := []string{strconv.Itoa(l.Guesses), strconv.Itoa(l.Right), strconv.Itoa(l.Drills), strconv.Itoa(l.Named)}
		for _, q := range questions {
			cell := ""
			if grade, guessed := l.grades[questionKey{scene: q.Scene, id: q.id}]; guessed {
				cell = "0"
				if grade.Right() {
					cell = "1"
				}
			}
			row = append(row, cell)
		}
		rows = append(rows, row)
	}
	return rows
}

func share(part, all int) string {
	if all == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d", part, all)
}

// formulaStart matches the start of a spreadsheet formula. It also matches after a semicolon, because spreadsheets in
// many locales begin a new cell there.
var formulaStart = regexp.MustCompile(`(^|;)([\s"]*[=+\-@＝＋－＠])`)

// WriteCSV writes one row for each learner: the columns of Rows, the counts as plain numbers, and a column for each
// question. It puts an apostrophe before any text that a spreadsheet could take for a formula.
func (r Report) WriteCSV(w io.Writer) error {
	rows := r.Rows()
	for i, numbers := range r.numberRows() {
		rows[i] = append(rows[i], numbers...)
	}
	for _, row := range rows {
		for i, cell := range row {
			row[i] = formulaStart.ReplaceAllString(cell, "${1}'${2}")
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
