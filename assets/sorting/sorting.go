// Package sorting has the sorting functions of package slices, and gives the same order as those.
//
// The compiler makes a copy of the whole algorithm of slices for each type of element, in each package that sorts. These
// functions share the one copy in package sort, which makes the build shorter and the page smaller. They allocate, and
// swap by reflection. If a benchmark shows that this matters somewhere, use slices there, and exempt the file in
// TestSortingSharesOneAlgorithm.
package sorting

import (
	"cmp"
	"iter"
	"slices"
	"sort"
)

// Sort is like [slices.Sort].
func Sort[S ~[]E, E cmp.Ordered](x S) { SortFunc(x, cmp.Compare[E]) }

// SortFunc is like [slices.SortFunc].
func SortFunc[S ~[]E, E any](x S, compare func(a, b E) int) {
	if len(x) > 1 {
		sort.Slice(x, func(i, j int) bool { return compare(x[i], x[j]) < 0 })
	}
}

// SortStableFunc is like [slices.SortStableFunc].
func SortStableFunc[S ~[]E, E any](x S, compare func(a, b E) int) {
	if len(x) > 1 {
		sort.SliceStable(x, func(i, j int) bool { return compare(x[i], x[j]) < 0 })
	}
}

// Sorted is like [slices.Sorted].
func Sorted[E cmp.Ordered](seq iter.Seq[E]) []E { return SortedFunc(seq, cmp.Compare[E]) }

// SortedFunc is like [slices.SortedFunc].
func SortedFunc[E any](seq iter.Seq[E], compare func(a, b E) int) []E {
	all := slices.Collect(seq)
	SortFunc(all, compare)
	return all
}

// SortedStableFunc is like [slices.SortedStableFunc].
func SortedStableFunc[E any](seq iter.Seq[E], compare func(a, b E) int) []E {
	all := slices.Collect(seq)
	SortStableFunc(all, compare)
	return all
}
