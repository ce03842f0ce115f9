package scenes

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
)

// Term is an entry of the glossary.
type Term struct {
	Forms   []string `json:"forms"` // the first is its heading
	Meaning string   `json:"meaning"`
}

//go:embed glossary.txt
var glossary string

// Glossary returns the words that lessons use, each with one sentence.
func Glossary() (all []Term) {
	for line := range strings.Lines(glossary) {
		if forms, meaning, ok := strings.Cut(line, ": "); ok && line[0] != '#' {
			all = append(all, Term{strings.Split(forms, ", "), strings.TrimSpace(meaning)})
		}
	}
	return all
}

// TermsIn returns the part of the glossary that a text uses.
func TermsIn(text string) []Term {
	words := " " + regexp.MustCompile(`[^\w-]+`).ReplaceAllString(strings.ToLower(text), " ") + " "
	return slices.DeleteFunc(Glossary(), func(t Term) bool {
		return !slices.ContainsFunc(t.Forms, func(form string) bool { return strings.Contains(words, " "+strings.ToLower(form)+" ") })
	})
}
