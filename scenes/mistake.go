package scenes

import (
	"errors"
	"strings"

	"tabletop/engine"
	"tabletop/scenes/internal/stopsubject"
	"tabletop/scenes/proofread"
)

// Mistake is one thing that is wrong in a scene file or a course file. It has the fields File, Line and Text, and in
// Nearest the valid word that was probably meant.
type Mistake = proofread.Mistake

// Mistakes lists the mistakes of one file, in the order of their lines. Its Error method describes only the first.
type Mistakes = proofread.Mistakes

// MistakesOf returns all mistakes in the file that caused an error of Parse, and nil for any other
// error. For a scene file it is much slower than Parse, because it parses the file many times.
func MistakesOf(err error) Mistakes {
	if first, ok := errors.AsType[*parseError](err); ok {
		return first.proofread()
	}
	all, _ := errors.AsType[Mistakes](err)
	return all
}

// ErrorLines returns one line for each mistake in the file that caused an error. Only the first line lists the valid
// words next to a suggested correction. For any other error, ErrorLines returns the error's text.
func ErrorLines(err error) (lines []string) {
	all := MistakesOf(err)
	// If a caller has wrapped the error, keep its whole text, so that the added context is not lost.
	if len(all) == 0 || !strings.HasPrefix(err.Error(), all[0].File+":") {
		return []string{err.Error()}
	}
	for _, m := range all {
		lines = append(lines, m.WithPosition(m.Brief()))
	}
	lines[0] = all[0].WithPosition(all[0].Detailed())
	return lines
}

// WithNearestVerb rewrites the error for a mistyped command, so that it suggests the nearest verb instead of listing
// all verbs. It returns other errors unchanged.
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

// IDOf returns the id of the scene that caused an error of Parse, or "" if the file has no id above its first mistake.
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

func (e *parseError) Error() string { return e.WithPosition(e.Text) }

// unexcused returns nil if err is a mistake that an earlier parse of the same file has reported, and otherwise err.
// This lets the parser read on and find the file's next mistake.
func (p *parser) unexcused(err error) error {
	if e, ok := errors.AsType[*parseError](err); ok && p.excused[e.Mistake] {
		return nil
	}
	return err
}

// proofread returns all mistakes of the file in which the parser found e.
func (e *parseError) proofread() Mistakes {
	first := e.parser
	language := proofread.Language{
		Keywords:  scriptWords,
		Forms:     stopsubject.Forms,
		BelowStop: belowStop + " with real",
		Parse: func(text string, excused map[proofread.Mistake]bool) *proofread.Failure {
			_, err := parse(first.file, []byte(text), first.systems, excused)
			next, _ := errors.AsType[*parseError](err)
			return next.failure()
		},
	}
	return proofread.All(language, string(proofread.PlainLines([]byte(first.scene.Text))), e.failure())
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

// names returns the names that the file has defined so far: nodes, variants, settings, lets and marks.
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
