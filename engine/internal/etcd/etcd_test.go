package etcd_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/engine/trace"
	"tabletop/scenes"
)

const led = "lead A\nwait 100ms\n"

func results(r *scenes.Run) (all []string) {
	for _, o := range trace.Operations(r.Trace) {
		all = append(all, o.Result)
	}
	return all
}

// steps returns a script that waits 50 ms after each command.
func steps(commands ...string) string {
	return strings.Join(commands, "\nwait 50ms\n") + "\nwait 50ms\n"
}

func TestWhatClientsAreTold(t *testing.T) {
	for _, c := range []struct {
		name, settings, script string
		want                   []string
		outcome                check.Outcome
	}{
		{"every operation at a follower", "", steps("get x at=B", "put x 1 at=B", "get x at=C", "cas x 2 3 at=B",
			"cas x 1 2 at=C", "get x serializable at=B",
			"delete x at=B", "delete x at=C", "cas x NotFound 5 at=B", "get x"),
			[]string{"NotFound", "OK", "1", "not applied", "applied", "2", "OK", "NotFound", "applied", "5"}, check.Clean},
		{"values that a history would take for absent or for a time-out", "",
			steps("put x null", "get x", "put x timeout", "get x", "put x 1.0", "get x"),
			[]string{"OK", "null", "OK", "timeout", "OK", "1.0"}, check.Clean},
		{"a member that is cut off", "", steps("put x 1", "split C", "put x 2", "get x serializable at=C",
			"get x at=C") + "wait 8s",
			[]string{"OK", "OK", "1", "TimedOut"}, check.Anomaly},
		{"a crashed member", "", steps("crash B", "put x 1 at=B") + "wait 8s", []string{"Unavailable"}, check.Timeout},
		{"requests wait for a member that comes back, and are carried out once", "",
			steps("put x 1 at=B", "crash B\ncas x 1 2 at=B\nput y 1 at=B", "wait 3s", "restart B", "wait 3s", "get x"),
			[]string{"OK", "applied", "OK", "2"}, check.Clean},
		{"a write that the member may have read is not repeated", "",
			steps("pause B", "put x 1 at=B", "crash B", "restart B", "wait 3s", "get x"),
			[]string{"Unavailable", "NotFound"}, check.Timeout},
		{"a request without a member goes to one that comes back", "",
			steps("crash A B C", "get x", "restart B C", "wait 6s"), []string{"NotFound"}, check.Clean},
		{"a request waits for the next leader", "", "crash A\nwait 10ms\nget x at=B\nwait 3s\nput x 1\nwait 1s",
			[]string{"NotFound", "OK"}, check.Clean},
		{"a restarted member has its keys again", "",
			steps("put x 1", "power-off B", "restart B", "get x serializable at=B") + "wait 200ms",
			[]string{"OK", "1"}, check.Clean},
		{"a restarted member catches up before it serves", "",
			steps("put x 1", "crash B", "put x 2", "restart B\nget x serializable at=B") + "wait 300ms",
			[]string{"OK", "OK", "2"}, check.Clean},
		{"a member that restarts alone serves nobody", "", steps("put x 1", "crash A\ncrash B\ncrash C", "restart A",
			"wait 8s\nget x serializable at=A within=20s") + "wait 21s",
			[]string{"OK", "TimedOut"}, check.Timeout},
		{"it answers once a second member runs", "", steps("put x 1", "crash A\ncrash B\ncrash C", "restart A",
			"get x serializable at=A", "restart B") + "wait 5s",
			[]string{"OK", "1"}, check.Clean},
		{"a member that kept running serves alone", "",
			steps("put x 1", "crash B\ncrash C", "wait 8s\nget x serializable at=A"), []string{"OK", "1"}, check.Clean},
		{"a leader that hands over refuses writes at once", "",
			steps("partition A B\ntransfer-leadership B", "put x 1 at=A", "cas x NotFound 2 at=A", "delete x at=A",
				"wait 2s\nget x at=A"),
			[]string{"ProposalDropped", "ProposalDropped", "ProposalDropped", "NotFound"}, check.Clean},
		{"all lose power", "", steps("put x 1", "power-off A\npower-off B\npower-off C",
			"restart A\nrestart B\nrestart C", "get x") + "wait 4s",
			[]string{"OK", "1"}, check.Clean},
		{"all lose power, with the planted fault", "sync=after-ack", steps("put x 1",
			"power-off A\npower-off B\npower-off C", "restart A\nrestart B\nrestart C", "get x") + "wait 4s",
			[]string{"OK", "NotFound"}, check.Anomaly},
		{"all crash, with the planted fault", "sync=after-ack",
			steps("put x 1", "crash A\ncrash B\ncrash C", "restart A\nrestart B\nrestart C", "get x") + "wait 4s",
			[]string{"OK", "1"}, check.Clean},
		{"a name of the script in at=", "", "let f = first-follower\nisolate A\n" + steps("get x serializable at=f"),
			[]string{"NotFound"}, check.Clean},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := run(t, c.settings, led+c.script)
			assert.Equal(t, c.want, results(r))
			assert.Equal(t, c.outcome, r.Outcome)
			assert.Equal(t, c.outcome != check.Anomaly, *r.Linearizable)
		})
	}
}

func TestAMemberGivesUpAfterFiveSecondsAndTwoElectionTimeouts(t *testing.T) {
	o := trace.Operations(run(t, "election-timeout=2s", led+"split B\nput x 1 at=B\nwait 11s").Trace)[0]
	assert.Equal(t, "TimedOut", o.Result)
	assert.EqualValues(t, 2, o.Server)
	assert.InDelta(t, 9_000_000, int(o.Return-o.Call), 5_000)
}

// sends returns the times at which a node sent messages whose labels begin with label. The first 100 ms are skipped,
// and the times count from then.
func sends(t *trace.Trace, node, label string) (at []trace.Time) {
	for _, e := range t.Events {
		if e.Kind.IsSend() && e.Node == t.Lookup(node) && e.At >= 100_000 && strings.HasPrefix(t.Text(e.Text), label) {
			at = append(at, e.At-100_000)
		}
	}
	return at
}

func TestALeaderSendsBeforeItSavesAndThenNothing(t *testing.T) {
	r := run(t, "", led+"stall-disk A 700ms\nput x 1\nwait 1s")
	require.Len(t, sends(r.Trace, "A", "append"), 2)
	assert.Less(t, sends(r.Trace, "A", "append")[1], trace.Time(5_000))
	for _, at := range sends(r.Trace, "A", "") {
		assert.False(t, at > 5_000 && at < 700_000, "sent at %d", at)
	}
	assert.Equal(t, []string{"OK"}, results(r))
}

func TestAFollowerSavesBeforeItAnswersAndDoesNotCampaignMeanwhile(t *testing.T) {
	r := run(t, "", led+"stall-disk B 4s\nput x 1\nwait 5s")
	assert.Less(t, trace.Operations(r.Trace)[0].Return, trace.Time(110_000), "the other follower makes the majority")
	assert.Greater(t, sends(r.Trace, "B", "")[0], trace.Time(4_000_000))
	assert.Empty(t, sends(r.Trace, "B", "pre-vote"))
}

func TestOnlyAPowerCutLosesAPendingWrite(t *testing.T) {
	for end, want := range map[string]string{"crash B": "1.2", "power-off B": "1.1", "pause B\nwait 1s\npower-off B": "1.2"} {
		script := led + "slow-disk B 1s\nput x 1\nwait 100ms\nexpect cell B memory pending* entry 2, takes 1s : pending\n" +
			end + "\nexpect cell B disk log " + want + " : kept"
		r := run(t, "", script)
		assert.True(t, r.Expectations[0].OK && r.Expectations[1].OK, end)
		assert.Empty(t, check.Invariants(r.Trace), end)
	}
}

func TestAFastClockCampaignsAgainstASlowLeader(t *testing.T) {
	const script = "mark m\nwait 10s\ncount elections 1 since m : elected"
	assert.Zero(t, hunt(t, parse(t, "prevote=false", led+"clock-rate A 50\n"+script), 20).Counts[0].Runs)
	assert.Equal(t, 20, hunt(t, parse(t, "prevote=false", led+"clock-rate A 4\n"+script), 20).Counts[0].Runs,
		"a heartbeat every 2.5 s")
}

func TestMistakesAreToldWithFileAndLine(t *testing.T) {
	for line, want := range map[string]string{
		"put x":                "want put KEY VALUE",
		"put x=1":              "want put KEY VALUE",
		"put <b> 1":            `"<b>" is not a key: want at most 40 letters`,
		"put x NotFound":       "it is a result",
		"get x fast":           `"fast": want serializable`,
		"get x at=Z":           `unknown node "Z": want one of A, B, C`,
		"get x at=a":           "a is not a member",
		"get x by=A":           `there is no client "A": want one of a, b, c`,
		"get x within=soon":    `"soon" is not a duration`,
		"workload x every=1us": "want every=DURATION, from 10ms on",
		"slow-disk A 5":        `"5" is not a duration`,
		"stall-disk A -1s":     `"-1s" is not a duration`,
		"slow-disk a 1s":       "a is not a member",
		"clock-rate A 0":       `"0" is not a rate: want a whole percentage from 1 to 1000`,
		"clock-rate A 1.5":     `"1.5" is not a rate`,
		"clock-rate A":         "want clock-rate NODE PERCENT",
		"stop answered open x": `unknown operation "open": want put, get, cas, delete`,
		"stop role a leader":   "a is a client and has no role: want a member",
	} {
		_, err := scenes.Parse("test.scene", []byte(sceneText("A B C", "", line)))
		assert.ErrorContains(t, err, "test.scene:11: ", line)
		assert.ErrorContains(t, err, want, line)
	}
	_, err := scenes.Parse("test.scene", []byte(sceneText("A B C", "election-timeout=300ms", "wait 1s")))
	assert.ErrorContains(t, err,
		"test.scene:9: setting election-timeout: 300ms is too short: want at least five times the heartbeat-interval")
}
