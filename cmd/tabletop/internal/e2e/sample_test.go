//go:build e2e

package e2e

import (
	"testing"

	"tabletop/engine/sweeptest"
)

// onlyForRelease skips a test unless sweeps run whole, as they do in the release's check.
func onlyForRelease(t *testing.T) {
	t.Helper()
	if !sweeptest.Whole() {
		t.Skip("part of the release's check: set TABLETOP_LONG=all")
	}
}

// oneWalk is for subtests that repeat one walk with several devices or lessons. The chosen ones run in .ci/run, and the
// others only in the release's check. Tests choose different devices, so that each device is used in every run.
func oneWalk(t *testing.T, isChosen bool) {
	t.Helper()
	if !isChosen {
		onlyForRelease(t)
	}
}
