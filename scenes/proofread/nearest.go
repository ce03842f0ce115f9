package proofread

import (
	"cmp"
	"slices"
	"strings"

	"tabletop/assets/sorting"
	"tabletop/assets/spelling"
)

// correction pairs a misspelt word with a valid word that may have been meant.
type correction struct {
	wrong, right string
	edits        int
}

// corrections returns the valid words that are near any of the wrong words, the nearest first. Near means at most one
// edit per three letters, and at most three edits in all. Letter case is ignored.
func corrections(wrong, valid []string) (all []correction) {
	const mostEdits, longestWord = 3, 64
	for _, w := range wrong {
		a := []rune(strings.ToLower(w))
		most := min(len(a)/3, mostEdits)
		for _, v := range valid {
			b := []rune(strings.ToLower(v))
			if v == w || len(a) > longestWord || max(len(a)-len(b), len(b)-len(a)) > most {
				continue
			}
			if c := (correction{w, v, spelling.Edits(a, b)}); c.edits <= most && !slices.Contains(all, c) {
				all = append(all, c)
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b correction) int { return cmp.Compare(a.edits, b.edits) })
	return all
}

// Nearest returns the valid word that is nearest to a wrong one, empty if none is near.
func Nearest(wrong string, valid []string) string {
	if all := corrections([]string{wrong}, valid); len(all) > 0 {
		return all[0].right
	}
	return ""
}
