package kudutest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

func seeds(t testing.TB) uint64 { return testsize.Seeds(testsize.Choose[uint64](t, 1, 3)) }

// runAsDocumented runs a scene, and fails unless every line of it has done what it says.
func runAsDocumented(t *testing.T, scene *scenes.Scene, options scenes.Options) *scenes.Run {
	t.Helper()
	run, err := scene.Run(options)
	require.NoError(t, err)
	require.True(t, run.AsDocumented, "%s: %s", run.Heading(), run.Deviations())
	require.Empty(t, run.Refused, run.Heading())
	require.Empty(t, run.Warnings, run.Heading())
	return run
}

func TestKudusOwnTests(t *testing.T) {
	files, err := filepath.Glob("testdata/*.scene")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".scene"), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			scene, err := scenes.Parse(file, text)
			require.NoError(t, err)
			for _, variant := range scene.Variants {
				for seed := uint64(1); seed <= seeds(t); seed++ {
					// The page runs with details, which makes the engine explain every step.
					run := runAsDocumented(t, scene, scenes.Options{Variant: variant.ID, Seed: seed, Details: seed == 1})
					require.NotEmpty(t, run.Expectations)
				}
			}
		})
	}
}

// In etcd's raft, a removal needs a majority of the old voters. Kudu counts only those that remain.
func TestRealKuduCanRemoveTheDeadOneOfTwoMastersButTheModelCannot(t *testing.T) {
	const file = "testdata/differences/remove-dead-of-two.scene"
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	scene, err := scenes.Parse(file, text)
	require.NoError(t, err)
	run, err := scene.Run(scenes.Options{})
	require.NoError(t, err)
	require.False(t, run.AsDocumented)
	results := map[string]string{}
	for _, operation := range trace.Operations(run.Trace) {
		results[operation.Op] = operation.Result
	}
	require.Equal(t, "TimedOut", results["remove-master M2"])

	// The same scene passes while the follower runs, so its death is the only obstacle.
	twin, err := scenes.Parse(file, []byte(strings.Replace(string(text), "crash M2\n", "", 1)))
	require.NoError(t, err)
	runAsDocumented(t, twin, scenes.Options{})
}
