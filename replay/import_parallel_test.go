package replay_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Small regions make many goroutines share each file. CI also runs this under the race detector.
func TestParallelReadingGivesTheSameReport(t *testing.T) {
	for name, logs := range recordings(t) {
		one, many := options(), options()
		one.Workers, many.Workers, many.RegionSize = 1, 8, 16<<10
		calls := 0
		many.Progress = func(int64, int64) { calls++ }
		require.Equal(t, read(t, logs, one).Report, read(t, logs, many).Report, name)
		require.Positive(t, calls)
	}
}
