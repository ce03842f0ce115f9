package kudutest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func seeds() uint64 {
	if os.Getenv("TABLETOP_LONG") != "" {
		return 50
	}
	return 3
}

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
				for seed := uint64(1); seed <= seeds(); seed++ {
					// The page runs with details, which makes the engine explain every step.
					run := runAsDocumented(t, scene, scenes.Options{Variant: variant.ID, Seed: seed, Details: seed == 1})
					require.NotEmpty(t, run.Expectations)
				}
			}
		})
	}
}
