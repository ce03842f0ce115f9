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

// split splits the mistake's text if it has the form "PROBLEM: want EXPECTED". Otherwise it returns the whole text as
// the problem.
//
// The parts have to come from the text. The parser passes on plain errors from the systems that other modules supply.
func (m Mistake) split() (problem, expected string, hasExpected bool) {
	return strings.Cut(m.Text, ": want ")
}

// Brief returns the mistake's text. If a likely correction is known, "did you mean …?" replaces the list of valid
// words.
func (m Mistake) Brief() string {
	if m.Nearest == "" {
		return m.Text
	}
	problem, _, _ := m.split()
	return problem + ": did you mean " + m.Nearest + "?"
}

// Parts splits Brief into the problem and the description of what was expected. The second is empty if Brief has none.
func (m Mistake) Parts() (problem, expected string) {
	problem, expected, _ = Mistake{Text: m.Brief()}.split()
	return problem, expected
}

// Detailed returns Brief, followed by the list of valid words that Brief has left out.
func (m Mistake) Detailed() string {
	_, expected, hasList := m.split()
	if m.Nearest == "" || !hasList {
		return m.Brief()
	}
	return m.Brief() + " (want " + expected + ")"
}

// WithPosition puts the file and the line of the mistake before a text.
func (m Mistake) WithPosition(text string) string {
	return fmt.Sprintf("%s:%d: %s", m.File, m.Line, text)
}

// Mistakes lists the mistakes of one file, in the order of their lines.
type Mistakes []Mistake

func (all Mistakes) Error() string { return all[0].WithPosition(all[0].Text) }

// MostMistakes is the maximum number of mistakes that are listed. A file with more is probably not in the expected
// format at all.
const MostMistakes = 30

// Limited cuts a list down to MostMistakes, and then appends a mistake that says that there are more.
func Limited(all Mistakes) Mistakes {
	if len(all) <= MostMistakes {
		return all
	}
	next := all[MostMistakes]
	return append(all[:MostMistakes], Mistake{File: next.File, Line: next.Line,
		Text: "there are more mistakes from here on: correct those above first"})
}
