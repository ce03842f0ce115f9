package proofread

import (
	"cmp"
	"slices"
	"strings"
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
			if c := (correction{w, v, edits(a, b)}); c.edits <= most && !slices.Contains(all, c) {
				all = append(all, c)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b correction) int { return cmp.Compare(a.edits, b.edits) })
	return all
}

// Nearest returns the valid word that is nearest to a wrong one, empty if none is near.
func Nearest(wrong string, valid []string) string {
	if all := corrections([]string{wrong}, valid); len(all) > 0 {
		return all[0].right
	}
	return ""
}

// edits returns the optimal string alignment distance between two words: the number of insertions, deletions,
// replacements and swaps of neighbouring letters.
func edits(a, b []rune) int {
	d := make([][]int, len(a)+1)
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for k := range d[i] {
			switch {
			case i == 0 || k == 0:
				d[i][k] = i + k
			case a[i-1] == b[k-1]:
				d[i][k] = d[i-1][k-1]
			default:
				d[i][k] = 1 + min(d[i-1][k], d[i][k-1], d[i-1][k-1])
				if i > 1 && k > 1 && a[i-1] == b[k-2] && a[i-2] == b[k-1] {
					d[i][k] = min(d[i][k], 1+d[i-2][k-2])
				}
			}
		}
	}
	return d[len(a)][len(b)]
}
