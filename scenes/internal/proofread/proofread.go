// Package proofread finds all mistakes of a file with a parser that stops at the first, and the words that were meant.
package proofread

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Language is what the proofreader needs of a parser. Its lists of words are separated by spaces.
type Language struct {
	Keywords  string // that are no command, and that no error lists
	Forms     string // further valid words
	BelowStop string // the first words of lines that belong to a line above
	// Parse returns the first mistake that is not excused, nil for none.
	Parse func(text string, excused map[Mistake]bool) *Failure
}

// Failure is the mistake at which a parser has stopped, and how far it had come.
type Failure struct {
	Mistake
	Reading               int    // the line at which it noticed the mistake
	Section               string // of that line, empty between sections
	HasStop, HasChallenge bool
	Names                 func() []string // that the file has given so far
}

// proofreader finds all mistakes of a scene file with a parser that stops at the first. It puts a near valid word in the place of each
// word of the line and parses again: one that gets the parser further is what was meant, and stays, so that nothing follows from the
// typo. Where none does, the parser is told to read past the line. So no rule of the parser has to know of either.
type proofreader struct {
	Language
	lines   []string // with the corrections so far
	excused map[Mistake]bool
	passed  map[int]string // the section of each line that could not be corrected
	lost    []string       // the names that those lines would have given
	parses  int
}

const (
	mostParses      = 400 // of one file, which bounds the time that a long file with many mistakes takes
	mostSuspects    = 40  // words of a line; beyond them it is prose
	mostCorrections = 5   // that are tried of a line, and of its quoted part
)

var (
	wordPattern   = regexp.MustCompile(`[\pL\pN_][\pL\pN_-]*`)
	quotedPattern = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
)

func wordsOf(text string) []string { return wordPattern.FindAllString(text, -1) }

// blamed returns the words of the first quotation in a mistake's text, which is what the parser could not use.
func (e *Failure) blamed() []string {
	what, _, _ := strings.Cut(e.Text, ": want ")
	return wordsOf(quotedPattern.FindString(what))
}

// All returns the mistakes of a text in which a parser has found one.
func All(language Language, text string, e *Failure) (all Mistakes) {
	r := &proofreader{Language: language, lines: strings.Split(text, "\n"), excused: map[Mistake]bool{}, passed: map[int]string{}}
	for e != nil && !r.excused[e.Mistake] && len(all) <= MostMistakes { // an excused one comes again where the parser cannot go on
		if r.parses >= mostParses {
			all = append(all, Mistake{File: e.File, Line: e.Reading,
				Text: "the file was not checked from here on: correct the mistakes above first"})
			break
		}
		if !r.missesLostName(e) {
			if m, next, ok := r.correct(e); ok {
				all, e = append(all, m), next
				continue
			}
			if !r.follows(e) {
				all = append(all, e.Mistake)
			}
		}
		r.pass(e)
		e = r.parse()
	}
	slices.SortStableFunc(all, func(a, b Mistake) int { return cmp.Compare(a.Line, b.Line) })
	return Limited(slices.Compact(all))
}

// parse returns the first mistake that is left, nil for none.
func (r *proofreader) parse() *Failure {
	r.parses++
	return r.Parse(strings.Join(r.lines, "\n"), r.excused)
}

// correct looks for a typo in the line that a mistake names, and in the one at which it was noticed: a misspelt "caption" is noticed as
// a stop without one. It returns the mistake with the word that was meant, and the next one.
func (r *proofreader) correct(e *Failure) (m Mistake, next *Failure, ok bool) {
	_, wanted, _ := strings.Cut(e.Text, "want ")
	known := append(e.Names(), wordsOf(r.Keywords)...)
	valid := slices.Concat(wordsOf(wanted), known, wordsOf(r.Forms))
	for _, at := range slices.Compact([]int{e.Line, e.Reading}) {
		if at < 1 || at > len(r.lines) {
			continue
		}
		line := r.lines[at-1]
		var tries []correction
		for _, suspects := range [][]string{e.blamed(), wordsOf(line)} { // in this order: a word of a caption may be nearer to a valid one
			suspects = slices.DeleteFunc(suspects[:min(len(suspects), mostSuspects)], func(word string) bool { return slices.Contains(known, word) })
			near := corrections(suspects, valid)
			tries = append(tries, near[:min(len(near), mostCorrections)]...)
		}
		for i, c := range tries {
			r.lines[at-1] = wordPattern.ReplaceAllStringFunc(line, func(word string) string {
				if word == c.wrong {
					return c.right
				}
				return word
			})
			if r.lines[at-1] == line || slices.Contains(tries[:i], c) {
				continue
			}
			if next = r.parse(); gotFurther(e, next, c) {
				m = Mistake{File: e.File, Line: at, Text: e.Text, Nearest: c.right}
				if at != e.Line || !slices.Contains(e.blamed(), c.wrong) {
					m.Text = fmt.Sprintf("unknown word %q", c.wrong)
				}
				return m, next, true
			}
		}
		r.lines[at-1] = line
	}
	return m, nil, false
}

// gotFurther reports whether a correction has taken the parser past a line, or past the word that it blamed to another mistake in it.
func gotFurther(before, after *Failure, c correction) bool {
	if after == nil || after.Reading > before.Reading {
		return true
	}
	if after.Reading < before.Reading || after.Text == before.Text || slices.Contains(after.blamed(), c.right) {
		return false
	}
	return slices.Contains(before.blamed(), c.wrong) || before.Line < after.Line
}

// fields returns the words of a line, without the variants in front of them. It has at least two, which may be empty.
func (r *proofreader) fields(at int) (words []string) {
	if at >= 1 && at <= len(r.lines) {
		words = strings.Fields(r.lines[at-1])
	}
	if len(words) > 0 && strings.HasPrefix(words[0], "[") {
		words = words[1:]
	}
	return append(wordsOf(strings.Join(words, " ")), "", "")
}

// pass has the parser read past a mistake from now on.
func (r *proofreader) pass(e *Failure) {
	r.excused[e.Mistake] = true
	section, words := e.Section, r.fields(e.Line)
	if e.Line != e.Reading || section == "" { // something is missing, and no line is passed over
		return
	}
	switch r.passed[e.Line] = section; {
	case section == "cluster":
		r.lost = append(r.lost, words[1:]...)
	case section == "variants" || section == "settings":
		r.lost = append(r.lost, words[0])
	case words[0] == "let" || words[0] == "mark":
		r.lost = append(r.lost, words[1])
	}
}

// missesLostName reports whether a mistake is about a name that a line which was passed over would have given.
func (r *proofreader) missesLostName(e *Failure) bool {
	blamed := slices.DeleteFunc(e.blamed(), func(word string) bool { return word == "since" })
	return len(blamed) > 0 && slices.Contains(r.lost, blamed[0])
}

// follows reports whether a mistake may be there only because a line was passed over.
func (r *proofreader) follows(e *Failure) bool {
	passed := func(from, to int, sections ...string) bool {
		for at, section := range r.passed {
			if from <= at && at <= to && slices.Contains(sections, section) {
				return true
			}
		}
		return false
	}
	belongsAbove := func(at int) bool { return slices.Contains(strings.Fields(r.BelowStop), r.fields(at)[0]) }
	switch reading := e.Reading; {
	case e.Line < reading && e.HasStop: // a stop or its question lacks a line
		return passed(e.Line+1, reading-1, "script")
	case e.Section == "" || e.Line < reading: // the file lacks something, or its cluster cannot be made
		return passed(1, reading, "scene", "cluster")
	case e.Section == "challenge" && !e.HasChallenge: // each of its lines says that it cannot stand here
		return passed(1, reading, "scene", "challenge")
	case len(e.blamed()) > 0: // a word of its own is wrong
	case e.Section == "cluster": // each line checks the whole cluster
		return passed(1, reading, "cluster")
	case !e.HasStop && slices.Contains([]string{"your-turn", "knob"}, r.fields(e.Line)[0]):
		return passed(1, reading, "script")
	case belongsAbove(e.Line): // it is out of place
		head := e.Line
		for head > 1 && (belongsAbove(head) || r.fields(head)[0] == "" || strings.HasPrefix(strings.TrimSpace(r.lines[head-1]), "#")) {
			head--
		}
		return passed(head, e.Line-1, "script")
	}
	return false
}
