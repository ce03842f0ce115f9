package kudutest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
)

// measuredCluster is the cluster on which real clients were measured; calibration.md has the method.
const measuredCluster = `-- scene --
id      measured
title   A client works through a fault
system  kudu
-- cluster --
masters  M1 M2 M3
servers  ts-1 ts-2 ts-3 ts-4
clients  client
-- variants --
default  clean  linearizable  The C++ client.
java     clean  linearizable  timeout-marks-failed=false  A timeout changes no cache.
-- settings --
machine idle
-- script --
lead M1
wait 3s
create-table orders hash=3 on=ts-1,ts-2,ts-4 on=ts-2,ts-3,ts-4 on=ts-3,ts-1,ts-4
lead ts-1 of orders #1
lead ts-2 of orders #2
lead ts-3 of orders #3
wait 4s
`

func runScript(t *testing.T, script string, options scenes.Options) *scenes.Run {
	t.Helper()
	scene, err := scenes.Parse("measured.scene", []byte(measuredCluster+script+"\n"))
	require.NoError(t, err)
	return runAsDocumented(t, scene, options)
}

// opens identifies the workload's thread that opens the table. The other threads are identified by their tablet
// numbers.
const opens = 0

// felt returns a thread's longest time without a success in seconds, and how many of its operations failed.
func felt(t *testing.T, run *scenes.Run, thread int) (gap float64, failed int) {
	t.Helper()
	var successes []trace.Time
	for _, op := range run.Report().Operations {
		switch {
		case op.Op == "create", op.Tablet != thread, op.ReturnUS == nil:
		case op.Result == "OK":
			successes = append(successes, *op.ReturnUS)
		default:
			failed++
		}
	}
	require.NotEmpty(t, successes)
	successes = append(successes, run.Trace.End())
	for i := 1; i < len(successes); i++ {
		gap = max(gap, float64(successes[i]-successes[i-1])/1e6)
	}
	return gap, failed
}

// With -v this prints the model's figures for calibration.md.
func TestTheWorkloadFeelsWhatRealClientsFelt(t *testing.T) {
	testsize.NeedsFull(t)
	const frozenLeader = "pause ts-1\nwait 20s\nresume ts-1"
	const precision = 0.1 // the precision of the measured figures, in seconds
	for _, c := range []struct {
		name, variant, fault string
		thread               int     // the thread that the fault affects
		shortest, longest    float64 // the range of the measured gaps
		failures             int     // the usual count
	}{
		{"leader killed", "default", "crash ts-1\nwait 15s\nrestart ts-1", 1, 1.6, 3.4, 0},
		{"leader frozen", "default", frozenLeader, 1, 5.5, 5.5, 1},
		{"leader frozen, Java", "java", frozenLeader, 1, 20.1, 20.3, 3},
		{"follower killed", "default", "crash ts-4\nwait 15s\nrestart ts-4", 1, 0.3, 0.3, 0},
		{"leading master killed", "default", "crash M1\nwait 15s\nrestart M1", opens, 1.4, 2.4, 0},
		{"leading master frozen", "default", "pause M1\nwait 20s\nresume M1", opens, 11, 11, 0},
		{"all masters killed", "default", "crash M1 M2 M3\nwait 15s\nrestart M1 M2 M3", opens, 16.6, 17.4, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			var gaps []float64
			var failures []int
			for seed := uint64(1); seed <= max(9, seeds(t)); seed++ {
				script := "workload orders\nwait 3s to 4s\n" + c.fault + "\nwait 10s"
				run := runScript(t, script, scenes.Options{Variant: c.variant, Seed: seed})
				for thread, normalGap := range []float64{1, 0.25, 0.25, 0.25} {
					gap, failed := felt(t, run, thread)
					if thread == c.thread {
						gaps, failures = append(gaps, gap), append(failures, failed)
						continue
					}
					assert.InDelta(t, normalGap, gap, precision, "seed %d: thread %d should notice nothing", seed, thread)
					assert.Zero(t, failed)
				}
			}
			slices.Sort(gaps)
			slices.Sort(failures)
			t.Logf("gaps %.1f, failures %d", gaps, failures)
			median := len(gaps) / 2
			assert.GreaterOrEqual(t, gaps[median], c.shortest-precision)
			assert.LessOrEqual(t, gaps[median], c.longest+precision)
			assert.Equal(t, c.failures, failures[median])
		})
	}
}

// The real Java client left after 295 s and 56 failures.
func TestWithoutTheMarkAClientLeavesAFrozenLeaderOnlyWhenItsLocationsExpire(t *testing.T) {
	run := runScript(t, "workload orders\nwait 8s\npause ts-1\nwait 310s", scenes.Options{Variant: "java"})
	gap, failed := felt(t, run, 1)
	assert.InDelta(t, 295, gap, 5)
	assert.InDelta(t, 56, failed, 1)
}

func TestAWriteThatTimedOutCanStillLand(t *testing.T) {
	runScript(t, `pause ts-2 ts-4
may-time-out write-row orders within=1s
wait for answered write orders TimedOut
expect cell ts-1 of orders #1 replica/* *, 0 rows : The row is not committed.
resume ts-2 ts-4
wait 5s
read-rows orders
wait for answered scan orders 1 rows`, scenes.Options{})
}

func TestAClientThatHasNoReplicaLeftToTryNeedsAMaster(t *testing.T) {
	run := runScript(t, "workload orders\nwait 3s\ncrash M1 M2 M3 ts-1\nwait 15s\nrestart M1 M2 M3\nwait 10s", scenes.Options{})
	gap, _ := felt(t, run, 1)
	assert.InDelta(t, 18, gap, 3, "the tablet has a new leader much earlier")
	gap, _ = felt(t, run, 2)
	assert.Less(t, gap, 0.3)
}

func TestEachWriteOfTheWorkloadAddsARowToItsTablet(t *testing.T) {
	run := runScript(t, `create-table events hash=2 range=-500:0 range=100:900
wait for answered create events OK
workload events every=100ms
wait 950ms
stop-workload
wait 1s
expect cell leader of events #1 replica/* *, 10 rows and cell leader of events #4 replica/* *, 10 rows : Each tablet has its rows.
read-rows events
wait for answered scan events 40 rows`, scenes.Options{})
	writes := map[int]int{}
	for _, op := range run.Report().Operations {
		if op.Op == "write" {
			writes[op.Tablet]++
		}
	}
	assert.Equal(t, map[int]int{1: 10, 2: 10, 3: 10, 4: 10}, writes)
}

func TestAStopWaitsForTheWorkloadsNextAnswers(t *testing.T) {
	runScript(t, `workload orders
wait 2s
mark paused
pause leader of orders #1
wait for answered write orders TimedOut
stop-workload
wait 1s
mark stopped
wait 3s
expect answered write orders TimedOut since paused and not answered open orders TimedOut since paused : Only a write failed.
expect not answered write orders since stopped : The workload has ended.`, scenes.Options{})
}
