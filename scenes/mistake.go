package scenes

import (
	"errors"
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

func (m Mistake) placed(text string) string { return fmt.Sprintf("%s:%d: %s", m.File, m.Line, text) }

// Mistakes are those of one file, in the order of their lines. As an error they are the first.
type Mistakes []Mistake

func (all Mistakes) Error() string { return all[0].placed(all[0].Text) }

// mostMistakes is how many are listed: a file with more is of another kind.
const mostMistakes = 30

// limited ends a list that is too long with a line that says so.
func (all Mistakes) limited() Mistakes {
	if len(all) <= mostMistakes {
		return all
	}
	next := all[mostMistakes]
	return append(all[:mostMistakes], Mistake{File: next.File, Line: next.Line, Text: "there are more mistakes from here on: correct those above first"})
}

// MistakesOf returns all mistakes of the file that an error of Parse or ParseCourse is about, and nil for any other error. Of a scene
// file that takes many times as long as Parse.
func MistakesOf(err error) Mistakes {
	if first, ok := errors.AsType[*parseError](err); ok {
		return proofread(first)
	}
	all, _ := errors.AsType[Mistakes](err)
	return all
}

// ErrorLines returns a line for each mistake that an error stands for, or else its text. The first line has all that was expected.
func ErrorLines(err error) (lines []string) {
	all := MistakesOf(err)
	if len(all) == 0 || !strings.HasPrefix(err.Error(), all[0].File+":") { // else the context that was added to it would be lost
		return []string{err.Error()}
	}
	for _, m := range all {
		lines = append(lines, m.placed(m.Brief()))
	}
	if first := all[0]; first.Nearest != "" && strings.Contains(first.Text, ": want ") {
		lines[0] = first.placed(first.Text + "; did you mean " + first.Nearest + "?")
	}
	return lines
}

// IDOf returns the id of the scene that an error of Parse is about, empty if the file has none above its first mistake.
func IDOf(err error) string {
	if first, ok := errors.AsType[*parseError](err); ok {
		return first.parser.scene.ID
	}
	return ""
}

// parseError is the mistake at which a parser has stopped.
type parseError struct {
	Mistake
	parser *parser
}

func (e *parseError) Error() string { return e.placed(e.Text) }

// unexcused returns an error unless it is known already.
func (p *parser) unexcused(err error) error {
	if e, ok := errors.AsType[*parseError](err); ok && p.excused[e.Mistake] {
		return nil
	}
	return err
}
