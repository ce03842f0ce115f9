package scenes

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
)

// A lesson's closing sentences must hold beyond its own run. Each test here shows a sentence's claim, and the exception that
// its wording allows for.

// moralTrial is a script for a lesson's cluster and settings.
type moralTrial struct {
	lesson, script string
	options        Options
}

func (m moralTrial) with(settings ...string) moralTrial {
	m.options.Settings = set(settings...)
	return m
}

// always checks that a condition holds at the end of the script, with every seed.
func (m moralTrial) always(t *testing.T, conditions ...string) {
	t.Helper()
	script := m.script
	for i, condition := range conditions {
		script += fmt.Sprintf("\ncount %s : condition %d", condition, i)
	}
	seeds := testsize.Seeds[uint64](3)
	tally := hunt(t, lessonWithScript(t, statedCause{lesson: m.lesson}, script), m.options, seeds)
	assert.Zero(t, tally.Refusing, m.script)
	for i, condition := range conditions {
		assert.EqualValues(t, seeds, tally.Counts[i].Runs, "%s, after:\n%s", condition, m.script)
	}
}

func TestKudu1034OnlyALeaderThatStaysSilentCostsATimeout(t *testing.T) {
	after := func(fault string) moralTrial {
		const writing = ordersAtM1 + "workload orders every=500ms\nwait 2s\nlet first = leader of orders #1\nmark fault\n"
		return moralTrial{lesson: "kudu-1034", script: writing + fault + "\nwait 12s"}.with("timeout-marks-failed", "true")
	}
	const timedOut = "answered write orders TimedOut since fault"
	after("pause first").always(t, timedOut)
	after("crash first").always(t, "not "+timedOut)

	after("pause first\nwait 3s\nresume first").always(t, "not "+timedOut)
	after("pause first-follower of orders #1").always(t, "not "+timedOut)
	after("isolate first\ncrash first").always(t, timedOut) // A machine that loses power closes no connection.
}

func TestKudu422MastersTwoStillServeNewClientsIfTheFollowerCrashes(t *testing.T) {
	without := func(master string) moralTrial {
		return moralTrial{lesson: "kudu-422-masters", script: "lead M1\nwait 2s\ncreate-table orders by=alice\nwait 3s\n" +
			"restart M2\nadd-master M2\nwait 5s\ncrash " + master + "\nwait 9s\n" +
			"write-row orders by=bob within=10s\ncreate-table users by=alice within=10s\nwait 11s"}
	}
	without("M1").always(t, "answered write orders TimedOut to bob", "not answered create users OK")
	without("M2").always(t, "answered write orders OK to bob", "not answered create users OK", "role M1 leader")
}

// The lesson challenge-stale-answer ends with the same claim.
func TestKudu3266ALeaseCuresOnlyWhileTheClockRuns(t *testing.T) {
	const stale = "answered open t NotFound"
	paused := moralTrial{lesson: "kudu-3266", script: staleAnswer}
	paused.with("read", "clock-lease").always(t, "not "+stale)

	suspended := moralTrial{lesson: "kudu-3266", script: strings.Replace(staleAnswer, "pause A", "suspend A", 1)}
	suspended.with("read", "clock-lease").always(t, stale)
	suspended.with("read", "read-index").always(t, "not "+stale)
}

func TestKudu3266ALeaderGivesItsVoteOnlyInAHandover(t *testing.T) {
	after := func(command string) moralTrial {
		const withoutC = "lead A\nwait 3s\ncrash C\nmark asked\n" // B then needs A's vote.
		return moralTrial{lesson: "kudu-3266", script: withoutC + command + "\nwait 100ms"}.with("prevote", "false", "machine", "idle")
	}
	const asked = "received A vote from B since asked"
	after("campaign B").always(t, asked, "not role B leader")
	after("transfer-leadership B").always(t, asked, "role B leader")
}

func TestKudu1374OnlyAnAlterWaitsForAReport(t *testing.T) {
	interrupted := func(request, later string) moralTrial {
		return moralTrial{lesson: "kudu-1374", script: ordersAtM1 + "partition M1 ts-1\npartition M1 ts-2\npartition M1 ts-3\n" +
			request + " within=60s\nwait 500ms\ncrash M1\nheal\nwait 10s\n" + later + "\nwait 51s"}
	}
	const alter = "alter-table orders add-column note STRING"
	interrupted(alter, "").always(t, "answered alter orders TimedOut")
	interrupted(alter, "").with("full-report", "new-leader").always(t, "answered alter orders OK")

	// The report need not be a full one: a tablet that elects another leader is reported with its version.
	interrupted(alter, "lead first-follower of orders #1").always(t, "answered alter orders OK")
	// A leader finds an unfinished create in its catalog.
	interrupted("create-table users", "").always(t, "answered create users OK")
}

func TestChallengeStuckAlterOnlyStateThatIsClearedAndNeededMustBeRebuilt(t *testing.T) {
	again := moralTrial{lesson: "challenge-stuck-alter",
		script: ordersAtM1 + "lead M2\nwait 5s\nlead M1\nwait 5s\nalter-table orders rename-to sales within=15s\nwait 16s"}
	again.always(t, "answered rename orders sales TimedOut")
	again.with("full-report", "new-leader").always(t, "answered rename orders sales OK")

	again.with("tserver-heartbeats", "all-read").always(t, "answered rename orders sales OK") // The map is not cleared.
	again.with("tablet-leader", "rows").always(t, "answered rename orders sales OK")          // The map is not needed.
}

// The lesson challenge-both-writes ends with the same claim.
func TestCassandraTwoRingsQuorumsOfDifferentReplicasMayStillShareANode(t *testing.T) {
	// The newest node is a replica of row 0. If node1 forgets it, node1 takes itself for a replica instead.
	doubleSales := func(replicas int, forgets bool) int {
		nodes := strings.Fields("node1 node2 node3 node4 node5")[:replicas+1]
		script := "wait 10ms\npartition NEWEST node2\npartition node1 node3\ninsert 0 alice at=NEWEST commit=one\nwait 1s\n" +
			"expect answered insert 0 applied : alice buys\ninsert 0 bob at=node1 commit=one\nwait 6s\n"
		if forgets {
			script = strings.Replace(script, "\n", "\nforget node1 NEWEST\n", 1)
		}
		s, err := Parse("rings", fmt.Appendf(nil, "-- scene --\nid rings\ntitle Rings\nsystem cassandra\n"+
			"-- cluster --\nnodes %s\nclients client\n"+
			"-- variants --\ndefault clean linearizable paxos=v1 gossip=off replication-factor=%d Two sales.\n-- script --\n%s",
			strings.Join(nodes, " "), replicas, strings.ReplaceAll(script, "NEWEST", nodes[replicas])))
		require.NoError(t, err)
		tally := hunt(t, s, Options{}, 3)
		assert.Zero(t, tally.Refusing)
		assert.Zero(t, tally.ExpectationsFailed)
		return tally.Anomalies
	}
	assert.Zero(t, doubleSales(3, false))
	assert.Equal(t, 3, doubleSales(3, true))
	assert.Zero(t, doubleSales(4, true), "two quorums of three among five nodes share one")
}

func TestCassandraEchoRaceCostsATimeoutOnlyWithNode3CutOff(t *testing.T) {
	lost := func(cut string) moralTrial {
		return moralTrial{lesson: "cassandra-echo-race", script: "wait 2ms\nforget node1 node4\n" +
			"filter node4 node2 prepare,propose,commit\ninsert 0 alice at=node4 by=alice commit=one\nwait 50ms\n" +
			cut + "\nmark asked\ninsert 0 bob at=node1 by=bob commit=one\nwait 6s"}.with("echo", "late")
	}
	const leftOut = "not sent node1 prepare to node4 since asked"
	lost("filter node1 node3 prepare,propose,commit").always(t, leftOut, "answered insert 0 *Timeout* to bob", "not wrong-answer")
	lost("").always(t, leftOut, "answered insert 0 not applied: alice to bob")
}
