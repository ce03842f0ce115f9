// Package shortrun keeps a plain go test quick. The product never imports it.
//
// The short run is a plain go test. It checks the main behaviours on small inputs, and aims at five seconds a package.
// What this package samples or skips runs whole in .ci/run, which sets TABLETOP_FULL. Tests that are chosen with -run
// also get their full amounts, and so do the long runs of package sweeptest.
//
// Prefer a smaller input to skipping. Skip a test that needs its amount, such as a calibration or an unsafe twin.
package shortrun

import (
	"flag"
	"os"
	"path"
	"slices"
	"testing"
)

// Is reports whether this is the short run. Call it only from a running test: go test's cache does not notice an
// environment variable that is read earlier.
func Is() bool {
	chosen := flag.Lookup("test.run")
	areChosen := chosen != nil && chosen.Value.String() != ""
	return !areChosen && os.Getenv("TABLETOP_FULL") == "" && os.Getenv("TABLETOP_LONG") == ""
}

// Skip skips a test that is too slow for the short run. It never skips a benchmark.
func Skip(t testing.TB) {
	t.Helper()
	if _, isBenchmark := t.(*testing.B); !isBenchmark && Is() {
		t.Skip("too slow for a plain go test; .ci/run runs it, and so does TABLETOP_FULL=1")
	}
}

// Only skips a subtest in the short run, unless it has one of the given names. They are written as go test prints
// them, with underscores for spaces. Of a name with slashes, only the last part counts.
func Only(t testing.TB, names ...string) {
	t.Helper()
	if !slices.Contains(names, path.Base(t.Name())) {
		Skip(t)
	}
}

// Choose returns short in the short run, and full in any other.
func Choose[T any](short, full T) T {
	if Is() {
		return short
	}
	return full
}

// Sample returns all cases, or in the short run at most the given number, evenly spread and beginning with the first.
func Sample[T any](cases []T, most int) []T {
	if !Is() || len(cases) <= most {
		return cases
	}
	sample := make([]T, most)
	for i := range sample {
		sample[i] = cases[i*len(cases)/most]
	}
	return sample
}
