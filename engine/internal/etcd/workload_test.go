package etcd_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/trace"
)

func TestOnlyASteadyWorkloadSendsWhileItsRequestsAreOpen(t *testing.T) {
	const outage = " every=200ms\nwait 2950ms\nstop-workload\nwait 1s"
	waiting := trace.Operations(run(t, "", led+"pause B C\nworkload x"+outage).Trace)
	assert.Len(t, waiting, 1)

	steady := trace.Operations(run(t, "", led+"pause B C\nworkload x steady"+outage).Trace)
	require.Len(t, steady, 30)
	for i, o := range steady {
		assert.Equal(t, []string{"put", "get"}[i%2], o.Verb)
		assert.InDelta(t, i*100_000, int64(o.Call-steady[0].Call), 5_000, "the client's own work takes a little time")
		assert.True(t, o.Open())
	}
}

func TestTheManyOpenRequestsOfASteadyWorkloadGetAVerdict(t *testing.T) {
	const outage = led + "workload x steady\nwait 1s\npause B C\nwait 6s\nresume B C\nwait 5s\n"
	for script, want := range map[string]bool{
		outage: true,
		outage + steps("split C", "wait 4s", "get x serializable at=C by=b"): false,
	} {
		assert.Equal(t, &want, run(t, "", script).Report().Linearizable)
	}
}

// The real figures are those in calibration.md.
func TestASteadyWorkloadFailsAsOftenAsClientV3(t *testing.T) {
	for fault, realPercent := range map[string]float64{"pause B": 33, "pause A": 35, "crash A": 2} {
		operations := trace.Operations(run(t, "", led+"workload x steady within=5s\n"+fault+"\nwait 30s\nstop-workload\nwait 6s").Trace)
		failed := 0
		for _, o := range operations {
			if o.Result == "TimedOut" || o.Result == "Unavailable" {
				failed++
			}
		}
		t.Logf("%s: %d of %d", fault, failed, len(operations))
		assert.InDelta(t, realPercent, 100*float64(failed)/float64(len(operations)), 10, fault)
	}
}
