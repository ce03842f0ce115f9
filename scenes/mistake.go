package scenes

import (
	"errors"
	"fmt"
	"strings"

	"tabletop/engine"
	"tabletop/scenes/internal/proofread"
)

// Mistake is one thing that is wrong in a scene file or a course file.
type Mistake proofread.Mistake

// Brief says what is wrong. The nearest valid word stands in the place of the list of them all.
func (m Mistake) Brief() string {
	if m.Nearest == "" {
		return m.Text
	}
	what, _, _ := strings.Cut(m.Text, ": want ")
	return what + ": did you mean " + m.Nearest + "?"
}

// whole is Brief, followed by all that was expected.
func (m Mistake) whole() string {
	_, expected, hasList := strings.Cut(m.Text, ": want ")
	if m.Nearest == "" || !hasList {
		return m.Brief()
	}
	return m.Brief() + " (want " + expected + ")"
}

func (m Mistake) placed(text string) string { return fmt.Sprintf("%s:%d: %s", m.File, m.Line, text) }

// Mistakes are those of one file, in the order of their lines. As an error they are the first.
type Mistakes []Mistake

func (all Mistakes) Error() string { return all[0].placed(all[0].Text) }

func mistakes(found proofread.Mistakes) (all Mistakes) {
	for _, m := range found {
		all = append(all, Mistake(m))
	}
	return all
}

// MistakesOf returns all mistakes of the file that an error of Parse or ParseCourse is about, and nil for any other error. Of a scene
// file that takes many times as long as Parse.
func MistakesOf(err error) Mistakes {
	if first, ok := errors.AsType[*parseError](err); ok {
		return first.proofread()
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
	lines[0] = all[0].placed(all[0].whole())
	return lines
}

// WithNearestVerb refuses a mistyped command with the verb that was probably meant, in place of the list of them all.
// It leaves other errors alone.
func WithNearestVerb(err error) error {
	unknown, ok := errors.AsType[*engine.UnknownVerbError](err)
	if !ok {
		return err
	}
	nearest := proofread.Nearest(unknown.Verb, unknown.Known)
	if nearest == "" {
		return err
	}
	return errors.New(Mistake{Text: err.Error(), Nearest: nearest}.Brief())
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
	if e, ok := errors.AsType[*parseError](err); ok && p.excused[proofread.Mistake(e.Mistake)] {
		return nil
	}
	return err
}

// proofread returns the mistakes of the file in which a parser has found this one.
func (e *parseError) proofread() Mistakes {
	first := e.parser
	language := proofread.Language{
		Keywords:  scriptWords,
		Forms:     pointForms,
		BelowStop: belowStop + " with real",
		Parse: func(text string, excused map[proofread.Mistake]bool) *proofread.Failure {
			_, err := parse(first.file, []byte(text), first.systems, excused)
			next, _ := errors.AsType[*parseError](err)
			return next.failure()
		},
	}
	return mistakes(proofread.All(language, string(plainLines([]byte(first.scene.Text))), e.failure()))
}

func (e *parseError) failure() *proofread.Failure {
	if e == nil {
		return nil
	}
	p := e.parser
	return &proofread.Failure{
		Mistake: proofread.Mistake(e.Mistake), Reading: p.reading, Section: p.section, Names: p.names,
		HasStop: p.last != nil, HasChallenge: p.scene.Challenge != nil,
	}
}

// names returns those that the file has given so far.
func (p *parser) names() []string {
	all := nodeIDs(p.scene.system(), p.scene.cluster())
	for _, v := range p.scene.Variants {
		all = append(all, v.ID)
	}
	for _, s := range p.scene.Settings {
		all = append(all, s.Key)
	}
	for _, l := range p.scene.script {
		if l.let != nil {
			all = append(all, l.let.name)
		} else if l.mark != "" {
			all = append(all, l.mark)
		}
	}
	return all
}
