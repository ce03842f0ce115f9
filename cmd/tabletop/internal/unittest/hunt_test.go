package unittest

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/hunt"
	"tabletop/scenes"
)

func TestAllRunsEachSeedOnce(t *testing.T) {
	sc, err := scenes.Find("kudu-3266")
	require.NoError(t, err)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(3))
	for _, seeds := range []uint64{1, 3, 20} { // Fewer than the workers, as many, and a number that they do not divide.
		job := hunt.Job{From: 5, Seeds: seeds}
		want, err := hunt.InProcess(sc, job, func(int) {})
		require.NoError(t, err)
		got, err := hunt.All(sc, job, nil)
		require.NoError(t, err)
		assert.EqualValues(t, seeds, got.Runs)
		assert.Equal(t, want.AnomalySeeds, got.AnomalySeeds)
		assert.Equal(t, want.TimedOutOperations, got.TimedOutOperations)
	}
}
