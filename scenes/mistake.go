package scenes

import (
	"errors"
	"strings"

	"tabletop/scenes/internal/proofread"
)

// Mistake is one thing that is wrong in a scene file or a course file.
type Mistake = proofread.Mistake

// Mistakes are those of one file, in the order of their lines. As an error they are the first.
type Mistakes = proofread.Mistakes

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
		lines = append(lines, proofread.Placed(m, m.Brief()))
	}
	if first := all[0]; first.Nearest != "" && strings.Contains(first.Text, ": want ") {
		lines[0] = proofread.Placed(first, first.Text+"; did you mean "+first.Nearest+"?")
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

func (e *parseError) Error() string { return proofread.Placed(e.Mistake, e.Text) }

// unexcused returns an error unless it is known already.
func (p *parser) unexcused(err error) error {
	if e, ok := errors.AsType[*parseError](err); ok && p.excused[e.Mistake] {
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
		Parse: func(text string, excused map[Mistake]bool) *proofread.Failure {
			_, err := parse(first.file, []byte(text), first.systems, excused)
			next, _ := errors.AsType[*parseError](err)
			return next.failure()
		},
	}
	return proofread.All(language, string(plainLines([]byte(first.scene.Text))), e.failure())
}

func (e *parseError) failure() *proofread.Failure {
	if e == nil {
		return nil
	}
	p := e.parser
	return &proofread.Failure{
		Mistake: e.Mistake, Reading: p.reading, Section: p.section, Names: p.names,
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
