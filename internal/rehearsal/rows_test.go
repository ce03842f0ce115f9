package rehearsal

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/rehearsal/cure"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
)

func effectsOf(cures []cure.Cure) (all []string) {
	for _, c := range cures {
		all = append(all, c.Change+": "+string(c.Effect))
	}
	return all
}

func TestTheTableFillsByRowsAndEndsWithTheSameEffects(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	recordings := []string{"slow-leader-3.7", "rejoin-3.7", "partial-3.4", "kill-pause-3.4"}
	for _, name := range recordings[:testsize.ForRelease(1, len(recordings))] {
		in := ofLogs(t, logsAnd(t, capturetest.Path(t, "captures/etcd-faults/"+name)), recorded.Options{})
		whole, err := Assess(in, 10, nil)
		require.NoError(t, err)
		var tables [][]cure.Cure
		var done, all int
		byRows, err := AssessByRows(in, 10, func(d, a int) { done, all = d, a }, func(soFar *Assessment) {
			tables = append(tables, soFar.Cures)
		})
		require.NoError(t, err)

		assert.Equal(t, effectsOf(whole.Cures), effectsOf(byRows.Cures), name)
		assert.Equal(t, all, done, name)
		require.Len(t, tables, len(byRows.Cures), name)
		for i, table := range tables {
			assert.Len(t, table, i+1, name)
			assert.Subset(t, byRows.Cures, table, "a row that was shown stays as it is")
		}
		if name == recordings[0] {
			assert.Equal(t, cure.Helps, tables[1][1].Effect, "the likeliest cure comes first")
			assert.Equal(t, []int{10, 6}, []int{whole.Cures[1].Runs, byRows.Cures[1].Runs})
		}
	}
}
