// Package proofread finds all mistakes in a file, using a parser that stops at the first mistake. It also suggests
// corrections for misspelt words.
package proofread

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// Language describes a parser to the proofreader. Its lists of words are separated by spaces.
type Language struct {
	// Keywords are valid words to suggest for a typo, besides the commands and the words that error messages list.
	Keywords string
	// Forms has more valid words to suggest for a typo: those of the arguments of lines "point".
	Forms     string
	BelowStop string // the keywords of the lines that belong to a stop or knob above them
	// Parse parses a text and returns its first mistake, or nil. It reads past the mistakes in excused where it can.
	Parse func(text string, excused map[Mistake]bool) *Failure
}

// Failure is the mistake at which a parser has stopped, with the parser's state at that point.
type Failure struct {
	Mistake
	Reading               int    // the line at which the parser noticed the mistake
	Section               string // the section that contains the line Reading; empty between sections
	HasStop, HasChallenge bool
	Names                 func() []string // returns the names that the file has defined so far
}

// proofreader finds all mistakes in a scene file, using a parser that stops at the first. It replaces each suspect word
// of the failing line by a similar valid word, and parses again. If a replacement gets the parser further, it is
// reported as the intended word and kept, so that the typo causes no further mistakes. Otherwise the parser is told to
// skip the line. So the parser's own rules need no error recovery.
type proofreader struct {
	Language
	lines     []string // the file's lines, with the corrections so far
	excused   map[Mistake]bool
	skipped   map[int]string // the section of each line that could not be corrected, by line number
	lostNames []string       // the names that the skipped lines would have defined
	parses    int
}

const (
	mostParses      = 400 // per file; limits the time for a long file with many mistakes
	mostSuspects    = 40  // how many words of a line are checked for typos; later words are taken for prose
	mostCorrections = 5   // how many corrections are tried for the quoted words, and how many for the whole line
)

var (
	wordPattern   = regexp.MustCompile(`[\pL\pN_][\pL\pN_-]*`)
	quotedPattern = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
)

func wordsOf(text string) []string { return wordPattern.FindAllString(text, -1) }

// blamed returns the words of the first quotation in the mistake's text. Parsers quote the input that they could not
// use.
func (e *Failure) blamed() []string {
	problem, _, _ := e.split()
	return wordsOf(quotedPattern.FindString(problem))
}

// All returns all mistakes in a text, given the first mistake that the parser has found.
func All(language Language, text string, e *Failure) (all Mistakes) {
	r := &proofreader{
		Language: language, lines: strings.Split(text, "\n"),
		excused: map[Mistake]bool{}, skipped: map[int]string{},
	}
	// Stop if the parser returns a mistake that it was told to skip, because that means that it cannot get past it.
	for e != nil && !r.excused[e.Mistake] && len(all) <= MostMistakes {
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
			if !r.isFollowOnMistake(e) {
				all = append(all, e.Mistake)
			}
		}
		r.skip(e)
		e = r.parse()
	}
	sorting.SortStableFunc(all, func(a, b Mistake) int { return cmp.Compare(a.Line, b.Line) })
	return Limited(slices.Compact(all))
}

// parse parses the text with the corrections so far, and returns the first mistake that is not being skipped, or nil.
func (r *proofreader) parse() *Failure {
	r.parses++
	return r.Parse(strings.Join(r.lines, "\n"), r.excused)
}

// correct looks for a typo in the line that a mistake names, and in the line at which the parser noticed it. These can
// differ: a misspelt "caption" is reported as a stop without a caption. It returns the mistake with the intended word,
// and the parser's next failure.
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
		// Try the quoted words first, because an unrelated word of a caption may be nearer to a valid word.
		for _, suspects := range [][]string{e.blamed(), wordsOf(line)} {
			isKnown := func(word string) bool { return slices.Contains(known, word) }
			suspects = slices.DeleteFunc(suspects[:min(len(suspects), mostSuspects)], isKnown)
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
			next = r.parse()
			if gotFurther(e, next, c) {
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

// gotFurther reports whether a correction has let the parser get past the line, or past the blamed word to another
// mistake in the same line.
func gotFurther(before, after *Failure, c correction) bool {
	if after == nil || after.Reading > before.Reading {
		return true
	}
	if after.Reading < before.Reading || after.Text == before.Text || slices.Contains(after.blamed(), c.right) {
		return false
	}
	return slices.Contains(before.blamed(), c.wrong) || before.Line < after.Line
}

// fields returns the words of a line, without its leading list of variants. It appends two empty words, so that callers
// can always index the first two.
func (r *proofreader) fields(at int) (words []string) {
	if at >= 1 && at <= len(r.lines) {
		words = strings.Fields(r.lines[at-1])
	}
	if len(words) > 0 && strings.HasPrefix(words[0], "[") {
		words = words[1:]
	}
	return append(wordsOf(strings.Join(words, " ")), "", "")
}

// skip tells the parser to read past a mistake from now on, and records the names that its line would have defined.
func (r *proofreader) skip(e *Failure) {
	r.excused[e.Mistake] = true
	section, words := e.Section, r.fields(e.Line)
	if e.Line != e.Reading || section == "" { // The mistake is that something is missing, so no line is skipped.
		return
	}
	r.skipped[e.Line] = section
	switch {
	case section == "cluster":
		r.lostNames = append(r.lostNames, words[1:]...)
	case section == "variants" || section == "settings":
		r.lostNames = append(r.lostNames, words[0])
	case words[0] == "let" || words[0] == "mark":
		r.lostNames = append(r.lostNames, words[1])
	}
}

// missesLostName reports whether a mistake is about a name that a skipped line would have defined.
func (r *proofreader) missesLostName(e *Failure) bool {
	blamed := slices.DeleteFunc(e.blamed(), func(word string) bool { return word == "since" })
	return len(blamed) > 0 && slices.Contains(r.lostNames, blamed[0])
}

// isFollowOnMistake reports whether a mistake may exist only because an earlier line was skipped.
func (r *proofreader) isFollowOnMistake(e *Failure) bool {
	skipped := func(from, to int, sections ...string) bool {
		for at, section := range r.skipped {
			if from <= at && at <= to && slices.Contains(sections, section) {
				return true
			}
		}
		return false
	}
	belongsAbove := func(at int) bool { return slices.Contains(strings.Fields(r.BelowStop), r.fields(at)[0]) }
	switch reading := e.Reading; {
	case e.Line < reading && e.HasStop: // A stop or its question lacks a line.
		return skipped(e.Line+1, reading-1, "script")
	case e.Section == "" || e.Line < reading: // The file lacks something, or its cluster is invalid.
		return skipped(1, reading, "scene", "cluster")
	case e.Section == "challenge" && !e.HasChallenge: // The challenge could not begin, so each of its lines is refused.
		return skipped(1, reading, "scene", "challenge")
	case len(e.blamed()) > 0: // A word of the line itself is wrong.
	case e.Section == "cluster": // Each line of this section checks the whole cluster.
		return skipped(1, reading, "cluster")
	case !e.HasStop && slices.Contains([]string{"your-turn", "knob"}, r.fields(e.Line)[0]):
		return skipped(1, reading, "script")
	case belongsAbove(e.Line): // The line may lack the stop or knob that it belongs to.
		isBlankOrComment := func(at int) bool {
			return r.fields(at)[0] == "" || strings.HasPrefix(strings.TrimSpace(r.lines[at-1]), "#")
		}
		head := e.Line
		for head > 1 && (belongsAbove(head) || isBlankOrComment(head)) {
			head--
		}
		return skipped(head, e.Line-1, "script")
	}
	return false
}
