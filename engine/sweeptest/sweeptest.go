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

// Whole reports whether sweeps run whole.
func Whole() bool { return os.Getenv("TABLETOP_LONG") == "all" }

// SkipInShortRun leaves a sweep to the runs with TABLETOP_LONG. It is for one that takes seconds even as a sample.
func SkipInShortRun(t testing.TB) {
	t.Helper()
	if growth() == 1 {
		t.Skip("a slow sweep: set TABLETOP_LONG=1")
	}
}

// growth is how many times as large as in the short run a sample is.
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

// Takes reports whether a case is in the sample, which in the short run has about one case in so many.
// It goes by the case's name, so a new case moves no other in or out.
func Takes(name string, oneIn int) bool {
	sum := sha256.Sum256([]byte(name))
	return Whole() || int(binary.BigEndian.Uint16(sum[:]))%oneIn < growth()
}
