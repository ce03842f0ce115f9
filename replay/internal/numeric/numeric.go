// Package numeric has two helpers on numbers that the stages of an import share.
package numeric

import (
	"slices"
)

// AnyBetween reports whether one of some moments lies behind a first one and not behind a second.
func AnyBetween[T ~int64](moments []T, from, to T) bool {
	i, _ := slices.BinarySearch(moments, from+1)
	return i < len(moments) && moments[i] <= to
}

func Bit(b bool) int {
	if b {
		return 1
	}
	return 0
}
