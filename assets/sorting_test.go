package assets_test

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"tabletop/assets/sorting"
	"tabletop/internal/testkit/testsize"
)

// Elements that compare as equal must get the same order too, because the hashes of traces depend on it.
func TestSortingGivesTheOrderOfPackageSlices(t *testing.T) {
	byTens := func(a, b int) int { return cmp.Compare(a/10, b/10) }
	testsize.Check(t, func(t *rapid.T) {
		length := rapid.IntRange(0, 300).Draw(t, "length")
		numbers := slices.Values(rapid.SliceOfN(rapid.IntRange(0, 200), length, length).Draw(t, "numbers"))
		assert.Equal(t, slices.Sorted(numbers), sorting.Sorted(numbers))
		assert.Equal(t, slices.SortedFunc(numbers, byTens), sorting.SortedFunc(numbers, byTens))
		assert.Equal(t, slices.SortedStableFunc(numbers, byTens), sorting.SortedStableFunc(numbers, byTens))
	})
}
