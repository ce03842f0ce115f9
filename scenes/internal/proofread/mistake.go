package proofread

// Mistake is one thing that is wrong in a scene file or a course file.
type Mistake struct {
	File    string
	Line    int
	Text    string // what is wrong, and what was expected
	Nearest string // the valid word that was probably meant, empty for none
}

// Mistakes are those of one file, in the order of their lines.
type Mistakes []Mistake

// MostMistakes is how many are listed: a file with more is of another kind.
const MostMistakes = 30

// Limited ends a list that is too long with a line that says so.
func Limited(all Mistakes) Mistakes {
	if len(all) <= MostMistakes {
		return all
	}
	next := all[MostMistakes]
	return append(all[:MostMistakes], Mistake{File: next.File, Line: next.Line,
		Text: "there are more mistakes from here on: correct those above first"})
}
