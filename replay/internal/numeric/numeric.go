// Package numeric has helpers on numbers that the dialects and the stages of an import share.
package numeric

import "slices"

// Bit returns 1 for true.
func Bit(b bool) int {
	if b {
		return 1
	}
	return 0
}

// Median sorts some numbers, of which there is at least one, and returns their median.
func Median(all []int64) int64 {
	slices.Sort(all)
	return (all[(len(all)-1)/2] + all[len(all)/2]) / 2
}
