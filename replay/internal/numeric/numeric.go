// Package numeric has small numeric helpers that the log parsers and the later stages of an import share.
package numeric

import (
	"tabletop/assets/sorting"
)

// Bit returns 1 for true and 0 for false.
func Bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

// Median returns the median of a non-empty slice. It sorts the slice in place.
func Median(all []int64) int64 {
	sorting.Sort(all)
	return (all[(len(all)-1)/2] + all[len(all)/2]) / 2
}
