// Package sweeptest decides which cases a sweep or a property test runs. They are fixed, so a test gives the same result
// every time. A sweep's sample is small by default, larger with TABLETOP_LONG=1, and everything with TABLETOP_LONG=all.
//
// It is for this module's tests only; the product never imports it.
package sweeptest

import (
	"crypto/sha256"
	"encoding/binary"
	"os"
	"testing"
)

// Whole reports whether sweeps should run all their cases, and not just a sample.
func Whole() bool { return os.Getenv("TABLETOP_LONG") == "all" }

// SkipInShortRun skips the test unless TABLETOP_LONG is set. It is meant for a sweep whose sample alone takes seconds.
func SkipInShortRun(t testing.TB) {
	t.Helper()
	if growth() == 1 {
		t.Skip("a slow sweep: set TABLETOP_LONG=1")
	}
}

// growth returns the factor by which a sample is larger than in the short run.
func growth() int {
	if os.Getenv("TABLETOP_LONG") == "" {
		return 1
	}
	return 2
}

// Size returns how many seeds to run, given the numbers for the short run and for the whole sweep.
func Size[N int | uint64](short, whole N) N {
	if Whole() {
		return whole
	}
	return min(short*N(growth()), whole)
}

// Takes reports whether a case is in the sample. In the short run, about one case in oneIn is. The decision depends
// only on the case's name, so adding a case does not change which others are run.
func Takes(name string, oneIn int) bool {
	sum := sha256.Sum256([]byte(name))
	return Whole() || int(binary.BigEndian.Uint16(sum[:]))%oneIn < growth()
}
