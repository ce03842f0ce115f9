// Package testsize decides how much a test does. The product never imports it. There are three levels:
//
//	go test ./...   short: the main behaviours on small inputs, in under a second a test
//	.ci/run         full: TABLETOP_TESTS=full, which is also the level of tests that are chosen with -run
//	.ci/release     release: TABLETOP_TESTS=release, with every lesson and input, and three times the seeds
//
// Prefer a smaller input to skipping. A guard of the repository's own rules that takes under two seconds runs at every
// level. The cases of a level are fixed, so a test gives the same result every time.
//
// A sweep repeats a check over many seeds or inputs. It must fail when the code under test returns an error, or returns
// nothing. A test that something bad does not happen also checks that the cluster ran, or that something was drawn.
//
// A property test calls Check. To try fresh seeds, with 50 times the usual 100 cases:
//
//	RAPID_SEED=0 RAPID_CHECKS=5000 go test -count=1 -timeout 2h ./...
//
// A failure prints its seed. Run it again with RAPID_SEED= that number, and keep the case as a test of its own.
package testsize

import (
	"crypto/sha256"
	"encoding/binary"
	"flag"
	"os"
	"path"
	"path/filepath"
	"slices"
	"testing"
)

// level returns the value of the variable. Only a running test may call it: go test's cache does not notice a variable
// that is read earlier.
func level() string {
	value := os.Getenv("TABLETOP_TESTS")
	if !slices.Contains([]string{"", "full", "release"}, value) {
		panic("TABLETOP_TESTS=" + value + ": want full or release")
	}
	return value
}

// IsShort reports whether this is a plain go test. If so, it logs that the test does less than it could. After a plain go
// test, .ci/run runs only the tests that have logged this line, at the level full.
func IsShort(t testing.TB) bool {
	t.Helper()
	chosen := flag.Lookup("test.run")
	_, isBenchmark := t.(*testing.B) // A benchmark runs only when it is asked for.
	if isBenchmark || level() != "" || chosen != nil && chosen.Value.String() != "" {
		return false
	}
	t.Log("this test does more with TABLETOP_TESTS=full")
	return true
}

// IsRelease reports whether this is the check before a release.
func IsRelease() bool { return level() == "release" }

// NeedsFull skips a test that is too slow for a plain go test.
func NeedsFull(t testing.TB) {
	t.Helper()
	if IsShort(t) {
		t.SkipNow()
	}
}

// NeedsRelease skips a test that is too slow for .ci/run.
func NeedsRelease(t testing.TB) {
	t.Helper()
	if _, isBenchmark := t.(*testing.B); !IsRelease() && !isBenchmark {
		t.Skip("a slow test: set TABLETOP_TESTS=release")
	}
}

// NeedsFullExcept is like NeedsFull, except in the subtests with the given names. They are written as go test prints them, with
// underscores for spaces. Of a name with slashes, only the last part counts.
func NeedsFullExcept(t testing.TB, names ...string) {
	t.Helper()
	if !slices.Contains(names, path.Base(t.Name())) {
		NeedsFull(t)
	}
}

// Choose returns short in a plain go test, and full in any other.
func Choose[T any](t testing.TB, short, full T) T {
	t.Helper()
	if IsShort(t) {
		return short
	}
	return full
}

// Sample returns all cases, or in a plain go test at most the given number, evenly spread and beginning with the first.
func Sample[T any](t testing.TB, cases []T, most int) []T {
	t.Helper()
	if len(cases) <= most || !IsShort(t) {
		return cases
	}
	sample := make([]T, most)
	for i := range sample {
		sample[i] = cases[i*len(cases)/most]
	}
	return sample
}

// Seeds returns how many consecutive seeds a sweep runs: the given number, and three times as many before a release. If
// the sweep has a planted fault as its negative control, the given number must be enough to catch that.
func Seeds[N int | uint64](enough N) N { return ForRelease(enough, 3*enough) }

// ForRelease returns a second value before a release. It is for an amount that is not that of a sweep, such as the runs
// that a share is estimated from.
func ForRelease[T any](usual, beforeRelease T) T {
	if IsRelease() {
		return beforeRelease
	}
	return usual
}

// Share returns the cases that a sweep [Takes]. They are paths, of which only the last element counts.
func Share(cases []string, oneIn int) []string {
	return slices.DeleteFunc(slices.Clone(cases), func(name string) bool { return !Takes(filepath.Base(name), oneIn) })
}

// Takes reports whether a sweep runs a case: each before a release, and otherwise about one in oneIn. That depends only
// on the case's name, so adding a case does not change which others are run.
func Takes(name string, oneIn int) bool {
	sum := sha256.Sum256([]byte(name))
	return IsRelease() || int(binary.BigEndian.Uint16(sum[:]))%oneIn == 0
}
