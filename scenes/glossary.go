package scenes

import "tabletop/scenes/internal/glossary"

// Term is an entry of the glossary.
type Term glossary.Term

// Glossary returns the words that lessons use, each with one sentence. A word may have an entry for each system.
func Glossary() []Term { return terms(glossary.All()) }

// TermsIn returns the terms that a text of this scene uses, in alphabetical order.
func (s *Scene) TermsIn(text string) []Term { return terms(glossary.InSystem(s.System, text)) }

// TermsIn returns the entries, of any system, whose forms occur in a text. [Scene.TermsIn] leaves out those that mean something else there.
func TermsIn(text string) []Term { return terms(glossary.InAnySystem(text)) }

func terms(entries []glossary.Term) (all []Term) {
	for _, t := range entries {
		all = append(all, Term(t))
	}
	return all
}
