package class

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
)

// Rows returns the learners as a table with a heading.
func (r Report) Rows() [][]string {
	rows := [][]string{{"name", "lessons done", "got as far as", "first guesses right", "challenges solved", "drills right", "notes"}}
	for _, l := range r.Learners {
		rows = append(rows, []string{cmp.Or(l.Name, "(no name)"), strconv.Itoa(len(l.Lessons)), l.Furthest, share(l.Right, l.Guesses), strconv.Itoa(len(l.Solved)),
			share(l.Named, l.Drills), strings.Join(l.Notes, "; ")})
	}
	return rows
}

// QuestionRows returns the questions that somebody got wrong, as a table with a heading.
func (r Report) QuestionRows() [][]string {
	rows := [][]string{{"wrong", "lesson", "question", "commonest wrong guess", "answer"}}
	for _, q := range r.Questions {
		if q.Wrong > 0 {
			rows = append(rows, []string{share(q.Wrong, q.Guesses), fmt.Sprintf("%s, stop %d", q.Title, q.Stop), q.Text, q.Mistake, q.Answer})
		}
	}
	return rows
}

func share(part, all int) string {
	if all == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d", part, all)
}

// formulaStart also looks behind a semicolon, at which the spreadsheets of many countries begin a new cell.
var formulaStart = regexp.MustCompile(`(^|;)([\s"]*[=+\-@＝＋－＠])`)

// WriteCSV writes the learners. Whatever a spreadsheet could take for a formula gets an apostrophe before it.
func (r Report) WriteCSV(w io.Writer) error {
	rows := r.Rows()
	for _, row := range rows {
		for i, cell := range row {
			row[i] = formulaStart.ReplaceAllString(cell, "${1}'${2}")
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}
