package proofread

import "strings"

// Mistake is one thing that is wrong in a scene file or a course file.
type Mistake struct {
	File    string
	Line    int
	Text    string // what is wrong, and what was expected
	Nearest string // the valid word that was probably meant, empty for none
}

// Parts splits the mistake's text if it has the form "PROBLEM: want EXPECTED". Otherwise it returns the whole text as
// the problem.
//
// The parts have to come from the text. The parser passes on plain errors from the systems that other modules supply,
// and scenes.Mistake, which callers may create themselves, has no field for the parts.
func (m Mistake) Parts() (problem, expected string, hasExpected bool) {
	return strings.Cut(m.Text, ": want ")
}

// Mistakes lists the mistakes of one file, in the order of their lines.
type Mistakes []Mistake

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
