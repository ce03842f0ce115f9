package kudutest

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/engine/trace/service"
	"tabletop/engine/trace/vocab"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

const second = 1_000_000

// outagesByTablet returns the outages that the workload's writers saw in a run.
func outagesByTablet(run *scenes.Run) map[int][]service.Outage {
	var log service.Log
	log.Read(run.Trace)
	end := service.Instant{Event: trace.EventID(len(run.Trace.Events) - 1), At: run.Trace.End()}
	all := map[int][]service.Outage{}
	for _, series := range log.Series {
		if series.Tablet != 0 {
			all[series.Tablet] = series.OutagesAt(end)
		}
	}
	return all
}

func TestACrashCostsAnElectionAndAFreezeATimeoutOrMinutes(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	lesson, err := scenes.Find("kudu-1034")
	require.NoError(t, err)
	for seed := uint64(1); seed <= max(9, seeds(t)); seed++ {
		outages := outagesByTablet(runAsDocumented(t, lesson, scenes.Options{Seed: seed, Details: true}))
		require.Len(t, outages[1], 3, "seed %d", seed)
		crash, unfixed, fixed := outages[1][0], outages[1][1], outages[1][2]

		assert.Zero(t, crash.Failed, "seed %d", seed)
		assert.Less(t, crash.Stopped, trace.Time(4*second), "seed %d", seed)
		assert.InDelta(t, 295*second, float64(unfixed.Stopped), 10*second, "seed %d", seed)
		assert.Contains(t, []int{1, 2}, fixed.Failed, "seed %d: only a split vote costs a second timeout", seed)
		assert.GreaterOrEqual(t, fixed.Stopped, trace.Time(5*second), "seed %d", seed)
		assert.True(t, crash.Over && unfixed.Over && fixed.Over, "seed %d", seed)
		assert.Empty(t, outages[2], "seed %d", seed)
		assert.Empty(t, outages[3], "seed %d", seed)
	}
}

// This is the control for the test above. It shows that the upgrade ends the last outage, and not some other line of
// the script.
func TestWithoutTheUpgradeTheSecondFreezeLastsToo(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	lesson, err := scenes.Find("kudu-1034")
	require.NoError(t, err)
	require.Contains(t, lesson.Text, "\nupgrade-client\n")
	twin, err := scenes.Parse("twin.scene", []byte(strings.Replace(lesson.Text, "\nupgrade-client\n", "\n", 1)))
	require.NoError(t, err)
	for seed := uint64(1); seed <= 3; seed++ {
		outages := outagesByTablet(runAsDocumented(t, twin, scenes.Options{Seed: seed, Details: true}))[1]
		require.Len(t, outages, 3, "seed %d", seed)
		assert.False(t, outages[2].Over, "seed %d", seed)
	}
}

// The five minutes count from the client's last look-up, so the lesson shows the worst case.
func TestAFreezeLateInTheLifeOfTheCacheCostsOnlySeconds(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile("../../testdata/late-freeze.scene")
	require.NoError(t, err)
	late, err := scenes.Parse("late-freeze.scene", source)
	require.NoError(t, err)
	outages := outagesByTablet(runAsDocumented(t, late, scenes.Options{Details: true}))[1]
	require.Len(t, outages, 1)
	assert.True(t, outages[0].Over)
	assert.Less(t, outages[0].Stopped, trace.Time(20*second))
}

func TestNoRowPassesThroughTheMaster(t *testing.T) {
	lesson, err := scenes.Find("kudu-tablets")
	require.NoError(t, err)
	withScan := strings.Replace(lesson.Text, "\n-- notes --", "read-rows orders\nwait 1s\n-- notes --", 1)
	lesson, err = scenes.Parse("with-scan.scene", []byte(withScan))
	require.NoError(t, err)
	for seed := uint64(1); seed <= max(9, seeds(t)); seed++ {
		tr := runAsDocumented(t, lesson, scenes.Options{Seed: seed, Details: true}).Trace
		master, rows := tr.Lookup("M1"), 0
		for id, e := range tr.Events {
			if !e.Kind.IsSend() {
				continue
			}
			carried := vocab.ContentOf(tr, trace.EventID(id)).Rows
			assert.False(t, carried > 0 && (e.Node == master || e.Peer == master), "seed %d, event %d", seed, id)
			rows += carried
		}
		assert.GreaterOrEqual(t, rows, 20, "seed %d: ten rows are written and read", seed)
	}
}
