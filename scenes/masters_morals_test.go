package scenes

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/engine/trace"
	"tabletop/internal/testkit/testsize"
)

// These tests are like those of morals_test.go, for the lessons on what a master knows.

// waitForInvoices returns how long after the pause the shop of the lesson failover gets its table.
func waitForInvoices(t *testing.T, o Options) trace.Time {
	r := run(t, find(t, "failover"), o)
	tries := trace.Operations(r.Trace)[1:]
	last := tries[len(tries)-1]
	assert.Equal(t, "OK", last.Result)
	return last.Return - tries[0].Call
}

func TestFailoverCostsHalfAMinuteInKudu07AndSecondsToday(t *testing.T) {
	const second = 1_000_000
	for seed := range testsize.Seeds[uint64](3) {
		then := waitForInvoices(t, Options{Seed: seed + 1})
		assert.Greater(t, then, trace.Time(30*second))
		today := waitForInvoices(t, Options{Seed: seed + 1, Variant: "today"})
		assert.Less(t, today, trace.Time(10*second))
	}
}

// The model makes a new client for each create, so this opens a table.
func TestFailoverAClientThatStaysConnectedFirstWaitsTenSeconds(t *testing.T) {
	const script = ordersAtM1 + "open-table orders\nwait 1s\nmark paused\npause M1\nopen-table orders\nwait 9900ms"
	const answered = "answered open orders OK since paused"
	fresh := moralTrial{lesson: "failover", script: script, options: Options{Variant: "today"}}
	fresh.always(t, answered)
	connected := fresh.with("client", "connected")
	connected.always(t, "not "+answered)
	connected.script += "\nwait 2s"
	connected.always(t, answered)
}

func TestFailoverTheNextLeaderKnowsTheServersOnlyIfItGetsHeartbeats(t *testing.T) {
	follower := moralTrial{lesson: "failover", script: "lead M1\nwait 3s"}
	follower.always(t, "cell M2 memory server/* absent")
	follower.with("tserver-heartbeats", "all").always(t, "cell M2 memory server/ts-1 *", "role M2 follower")

	// A master that has led before still knows the servers, so it has the soft state that it needs.
	again := moralTrial{lesson: "failover", script: "lead M2\nwait 3s\nlead M1\nwait 3s\nlead M2\nwait 200ms\ncreate-table t\nwait 5s"}
	again.always(t, "answered create t OK")
}

func TestSoftStateIsLostInACrashAndKeptInAPause(t *testing.T) {
	after := func(fault string) moralTrial {
		return moralTrial{lesson: "soft-state", script: ordersAtM1 + "isolate M1\n" + fault + "\nwait 10ms"}
	}
	after("crash M1\nrestart M1").always(t, "cell M1 disk table/orders *", "cell M1 memory server/* absent")
	after("pause M1\nwait 1s\nresume M1").always(t, "cell M1 disk table/orders *", "cell M1 memory server/ts-1 *")
}

func TestKudu1353TheMapIsRebuiltByFullReportsOnly(t *testing.T) {
	again := moralTrial{lesson: "kudu-1353-stuck-alter", script: ordersAtM1 + "lead M2\nwait 5s\nlead M1\nwait 30s"}
	again.always(t, "cell M1 memory replicas/* unknown")
	again.with("tserver-heartbeats", "all").always(t, "cell M1 memory replicas/* unknown")
	again.with("full-report", "new-leader").always(t, "cell M1 memory replicas/* ts-*")

	again.script += "\nalter-table orders rename-to sales\nwait 5s"
	again.with("version", "0.10").always(t, "answered rename orders sales OK")
}

func TestKudu3266TestAPreVoteDeposesNobodyAndARealTermDoes(t *testing.T) {
	const stale = "lead A\nwait 1s\ncampaign B\nwait 1s\ncampaign C\nwait 2s\nmark cut\nisolate A\nwait for ready leader since cut within 20s\nlet next = leader\n" +
		"let other = other-follower\ncrash next\nwait 100ms\nmark healed\n"
	// The other master reaches A, but none of its heartbeats gets through to be answered.
	asked := moralTrial{lesson: "kudu-3266-test", script: stale + "heal\ncut A other\nwait 8s"}
	asked.always(t, "received A pre-vote since healed", "role A leader")

	told := moralTrial{lesson: "kudu-3266-test", script: stale + "heal\nwait 3s"}
	told.always(t, "steps-down A since healed")
}
