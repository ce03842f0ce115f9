// Package spelling finds what a user may have meant by a mistyped word.
package spelling

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tabletop/assets/sorting"
)

// Index returns the index of an id among the valid ones, or -1. Letter case matters only between two valid ids.
func Index(valid []string, id string) int {
	if i := slices.Index(valid, id); i >= 0 {
		return i
	}
	return slices.IndexFunc(valid, func(v string) bool { return strings.EqualFold(v, id) })
}

// UnknownScene returns the one line that answers an unknown id, with the nearest three of the valid ones.
func UnknownScene(id string, valid []string) string {
	const longestID, offered = 64, 3
	typed := []rune(id)
	typed = typed[:min(len(typed), longestID)]
	nearest := byNearness(strings.ToLower(string(typed)), valid)
	return fmt.Sprintf("unknown scene %q; the nearest are %s", string(typed), strings.Join(nearest[:min(offered, len(nearest))], ", "))
}

// byNearness sorts ids by how well some part of each matches the typed word, so that "3266" finds "kudu-3266". Of two
// that match equally well, the one that is nearer as a whole comes first.
func byNearness(typed string, ids []string) []string {
	word := []rune(typed)
	partEdits, wholeEdits := map[string]int{}, map[string]int{}
	for _, id := range ids {
		letters := []rune(strings.ToLower(id))
		wholeEdits[id] = Edits(word, letters)
		partEdits[id] = wholeEdits[id]
		for start := range len(letters) - len(word) + 1 {
			partEdits[id] = min(partEdits[id], Edits(word, letters[start:start+len(word)]))
		}
	}
	return sorting.SortedStableFunc(slices.Values(ids), func(a, b string) int {
		return cmp.Or(partEdits[a]-partEdits[b], wholeEdits[a]-wholeEdits[b])
	})
}

// Edits returns the optimal string alignment distance between two words: the number of insertions, deletions,
// replacements and swaps of neighbouring letters.
func Edits(a, b []rune) int {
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
