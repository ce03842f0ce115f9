package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
)

// Each case checks an answer against the behaviour or the source code of the real system.
func TestKnownCasesGetTheirRightAnswers(t *testing.T) {
	testsize.NeedsFull(t)
	for _, c := range []struct {
		command   string // The command's second word names a test case.
		says, not string // The output must match the pattern says, and must not match the pattern not.
	}{
		{"export advice/etcd-slow-profile --to ticket --out -", "`--heartbeat-interval=250 --election-timeout=1250`",
			"`--election-timeout"},
		{"run advice/etcd-restart-alone.scene", `get x serializable .* 3 s +TimedOut`, `serializable +A`},
		{"run advice/etcd-write-in-handover.scene", `put x +A .* µs +ProposalDropped`, "TimedOut"},
		{"run advice/found-false-cure.scene --variant check-quorum",
			`That was one run\. Of seeds 1 to 200, [1-9]\d have a wrong answer with check-quorum`, "cures"},
		{"run advice/found-false-cure.scene --variant read-index", `, 0 have a wrong answer with read-index, ` +
			`and [1-9]\d with default`, "anomaly"},
		{"run advice/v2-forgets-all.scene", `red .* applied\n.*blue .* applied`, "Unavailable"},
		{"run advice/v2-forgets-all.scene --set paxos=v1", `red .* applied\n.*blue .* UnavailableException: 2 required`,
			", outcome anomaly"},
		{"run advice/v2-two-stale.scene", `red .* applied\n.*blue .* applied`, "linearizable yes"},
		{"replay advice/jepsen-store --full", "linearizable: no", "timeline.html|disagrees"},
		{"replay advice/maelstrom-store --full", "(?s)linearizable: no.*started absent", "could not be read|disagrees"},
		{"export clock/kudu-states-a-clock-difference --to ticket --out -", "master-b logged 3 times .* a clock is off", "8000"},
		{"replay clock/kudu-states-a-clock-difference --full", "0000-04-08 09:00:00.250000 +clock-difference: master-b", "8000"},
	} {
		args := strings.Fields(c.command)
		if strings.HasPrefix(args[1], "advice/") {
			args[1] = capturetest.Path(t, "cases/"+args[1])
		} else {
			args[1] = capturetest.CaseLogs(t, args[1])
		}
		_, stdout, stderr := call(args...)
		assert.Regexp(t, c.says, stdout, c.command)
		assert.NotRegexp(t, c.not, stdout+stderr, c.command)
	}
}

func TestASettingThatSparesOneRunIsCountedOverMany(t *testing.T) {
	testsize.NeedsFull(t)
	_, stdout, _ := call("run", "kudu-3266", "--set", "client-delay=5ms")
	assert.Regexp(t, `(?s)outcome clean.*[1-9]\d* have a wrong answer with these settings, `+
		`and [1-9]\d* with the scene's own`, stdout)
}

func TestASearchThatFindsNothingUnderPaxosV2NamesItsLimit(t *testing.T) {
	_, stdout, _ := call("explore", "cassandra-live", "--runs", "5")
	assert.Regexp(t, "(?s)^Not found.*v2 gives wrong answers too if a node forgets all others, or two miss the same third", stdout)
}
