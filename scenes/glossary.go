package scenes

import (
	_ "embed"
	"maps"
	"regexp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// Term is an entry of the glossary.
type Term struct {
	Forms   []string `json:"forms"` // the term's spellings; the first is its heading
	Meaning string   `json:"meaning"`
	Systems []string `json:"systems,omitempty"` // the systems in which the term has this meaning; empty for all
	// After restricts where a word with other meanings is recognized as this term. If it is set, the word must follow
	// one of these words, or come before "of".
	After []string `json:"after,omitempty"`
}

//go:embed glossary.txt
var glossaryText string

// beforeNoun lists words that can precede a noun but not a verb.
const beforeNoun = "a an the each every no its their own whose 's in of from with"

// Glossary returns the terms that lessons use, each explained in one sentence. A term may have one entry per system.
func Glossary() (all []Term) {
	var systems []string
	for line := range strings.Lines(glossaryText) {
		if line[0] == '[' {
			systems = strings.Fields(strings.Trim(line, "[]\r\n"))
		} else if forms, meaning, ok := strings.Cut(line, ": "); ok && line[0] != '#' {
			forms, noun := strings.CutSuffix(forms, " (noun)")
			t := Term{Forms: strings.Split(forms, ", "), Meaning: strings.TrimSpace(meaning), Systems: slices.Clone(systems)}
			if noun {
				t.After = strings.Fields(beforeNoun)
			}
			all = append(all, t)
		}
	}
	return all
}

// TermsIn returns the terms that a text of this scene uses, in alphabetical order. If two terms overlap, such as
// "full report" and "report", only the longer one counts. The page's glossary.js has the same rule.
func (s *Scene) TermsIn(text string) (used []Term) {
	terms := map[string]Term{}
	for _, t := range Glossary() {
		if len(t.Systems) == 0 || slices.Contains(t.Systems, s.System) {
			for _, form := range t.Forms {
				terms[strings.ToLower(form)] = t
			}
		}
	}
	longestFirst := sorting.SortedFunc(maps.Keys(terms), func(a, b string) int { return len(b) - len(a) })
	text = strings.ToLower(text)
	words := regexp.MustCompile(`'?[\w-]+`).FindAllStringIndex(text, -1)
	end := 0 // the offset at which the previous match ends
	for i, word := range words {
		start := word[0]
		if text[start] == '\'' {
			start++
		}
		found := slices.IndexFunc(longestFirst, func(form string) bool {
			return strings.HasPrefix(text[start:], form) && slices.ContainsFunc(words[i:],
				func(w []int) bool { return w[1] == start+len(form) })
		})
		if start < end || found < 0 {
			continue
		}
		end = start + len(longestFirst[found])
		t := terms[longestFirst[found]]
		follows := i > 0 && slices.Contains(t.After, strings.TrimSuffix(text[words[i-1][0]:start], " "))
		if len(t.After) == 0 || follows || strings.HasPrefix(text[end:], " of ") {
			used = append(used, t)
		}
	}
	sorting.SortFunc(used, func(a, b Term) int {
		return strings.Compare(strings.ToLower(a.Forms[0]), strings.ToLower(b.Forms[0]))
	})
	return slices.CompactFunc(used, func(a, b Term) bool { return a.Forms[0] == b.Forms[0] })
}
