package scenes_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// Each scene restates the test or rule that its line "source" names. Package kudutest does the same for Kudu.
func TestTheOwnTestsOfCassandraAndEtcd(t *testing.T) {
	seeds := testsize.Seeds(testsize.Choose[uint64](t, 2, 17))
	files, err := filepath.Glob("testdata/upstream/*.scene")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			scene, err := scenes.Parse(file, text)
			require.NoError(t, err)
			for _, variant := range scene.Variants {
				for seed := uint64(1); seed <= seeds; seed++ {
					run, err := scene.Run(scenes.Options{Variant: variant.ID, Seed: seed, Details: seed == 1})
					require.NoError(t, err)
					require.True(t, run.AsDocumented, "%s: %s", run.Heading(), run.Deviations())
					require.Empty(t, run.Refused, run.Heading())
					require.NotEmpty(t, run.Stops)
				}
			}
		})
	}
}
