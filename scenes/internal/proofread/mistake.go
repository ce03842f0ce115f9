package proofread

import (
	"fmt"
	"strings"
)

// Mistake is one thing that is wrong in a scene file or a course file.
type Mistake struct {
	File    string
	Line    int
	Text    string // what is wrong, and what was expected
	Nearest string // the valid word that was probably meant, empty for none
}

// Brief says what is wrong. The nearest valid word stands in the place of the list of them all.
func (m Mistake) Brief() string {
	if m.Nearest == "" {
		return m.Text
	}
	what, _, _ := strings.Cut(m.Text, ": want ")
	return what + ": did you mean " + m.Nearest + "?"
}

// Placed puts the file and the line of a mistake before a text.
func Placed(m Mistake, text string) string { return fmt.Sprintf("%s:%d: %s", m.File, m.Line, text) }

// Mistakes are those of one file, in the order of their lines. As an error they are the first.
type Mistakes []Mistake

func (all Mistakes) Error() string { return Placed(all[0], all[0].Text) }

// MostMistakes is how many are listed: a file with more is of another kind.
const MostMistakes = 30

// Limited ends a list that is too long with a line that says so.
func Limited(all Mistakes) Mistakes {
	if len(all) <= MostMistakes {
		return all
	}
	next := all[MostMistakes]
	return append(all[:MostMistakes], Mistake{File: next.File, Line: next.Line, Text: "there are more mistakes from here on: correct those above first"})
}
