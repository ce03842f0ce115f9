//go:build e2e

package e2e

import (
	"flag"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// oneWalk is for subtests that repeat one walk with several devices or lessons. The chosen ones run in .ci/run, and the
// others only in the release's check. Tests choose different devices, so that each device is used in every run.
func oneWalk(t *testing.T, isChosen bool) {
	t.Helper()
	if !isChosen {
		testsize.NeedsRelease(t)
	}
}

// checkedNatively leaves a test to the release's check, because the named tests of the navigator check the same behaviour
// without a browser. It fails if one of them has been removed.
func checkedNatively(t *testing.T, tests ...string) {
	t.Helper()
	files, err := filepath.Glob(root + "/wasm/internal/navigator/*_test.go")
	require.NoError(t, err)
	for _, test := range tests {
		declares := func(file string) bool { return strings.Contains(readText(t, file), "func "+test+"(") }
		require.True(t, slices.ContainsFunc(files, declares), "package navigator no longer has %s", test)
	}
	leftToRelease(t)
}

// leftToRelease leaves a slow test to the release's check, because another browser test takes the main way through its
// feature. A test that is chosen with -run is not skipped.
func leftToRelease(t *testing.T) {
	t.Helper()
	testsize.NeedsFull(t)
	if isChosen := flag.Lookup("test.run").Value.String() != ""; !isChosen {
		testsize.NeedsRelease(t)
	}
}
