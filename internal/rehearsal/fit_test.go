package rehearsal

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/rehearsal/cure"
	"tabletop/internal/rehearsal/fit"
	"tabletop/internal/rehearsal/recorded"
	"tabletop/internal/rehearsal/remedy"
	"tabletop/internal/rehearsal/sample"
	"tabletop/internal/testkit/capturetest"
	"tabletop/internal/testkit/testsize"
	"tabletop/replay"
	"tabletop/replay/report"
	"tabletop/scenes"
)

func trueCauses(t *testing.T, name string) *replay.Import {
	return withTrueCauses(t, capturetest.Path(t, "captures/etcd-faults/"+name))
}

func assess(t *testing.T, logs *replay.Import, number int) *Assessment {
	t.Helper()
	a, err := Assess(ofLogs(t, logs, recorded.Options{Incident: number}), testsize.ForRelease(5, 10), nil)
	require.NoError(t, err)
	return a
}

// assessTrueCause assesses one incident of a recording of etcd, with the fault that was really injected as its cause.
func assessTrueCause(t *testing.T, name string, number int) *Assessment {
	t.Helper()
	read := func() *replay.Import { return trueCauses(t, name) }
	_, a := assessOnce(t, fmt.Sprint(name, " #", number), recorded.Options{Incident: number}, testsize.ForRelease(5, 10), read)
	return a
}

func assessStaleLeader(t *testing.T) *Assessment {
	t.Helper()
	_, a := assessOnce(t, staleLeader, recorded.Options{}, 100, func() *replay.Import { return logsBelow(t, staleLeader) })
	return a
}

func cureOf(t *testing.T, a *Assessment, variant string) cure.Cure {
	t.Helper()
	i := slices.IndexFunc(a.Cures, func(c cure.Cure) bool { return c.Variant == variant })
	require.GreaterOrEqual(t, i, 0, variant)
	return a.Cures[i]
}

func TestAWrongCauseFitsWorse(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	for name, plant := range map[string]func(*report.Incident){
		"slow-leader-3.7": func(n *report.Incident) { n.Cause.Kind = report.CauseCrash },
		"partial-3.4":     func(n *report.Incident) { n.Cause.Kind, n.Cause.Nodes = report.CausePartition, n.Cause.Nodes[1:] },
	} {
		logs := trueCauses(t, name)
		last := len(logs.Report.Incidents)
		right := assessTrueCause(t, name, last)
		assert.True(t, right.Fit.Good(), "%s: %v", name, right.Fit.Observations())
		assert.False(t, right.Fit.Differs(), name)
		plant(&logs.Report.Incidents[last-1])
		wrong := assess(t, logs, last)
		assert.False(t, wrong.Fit.Good(), "%s: %v", name, wrong.Fit.Observations())
		assert.Empty(t, wrong.Cures, name)
		assert.Contains(t, wrong.NoCures(), "The fit is poor")
	}
}

func TestRecordingsArePlayedWithTheirTrueFaults(t *testing.T) {
	testsize.NeedsFull(t)
	for name, want := range map[string][]string{
		"flap-3.4": {"partition"}, "partial-3.4": {"partition"}, "rejoin-3.7": {"split", "split"},
		"kill-pause-3.4":     {"crash", "pause"},
		"slow-leader-3.7":    {recorded.SlowDisk, recorded.SlowDisk},
		"slow-followers-3.7": {recorded.SlowDisk, recorded.SlowDisk}, "quiet-3.7": nil,
	} {
		logs := recording(t, capturetest.Path(t, "captures/etcd-faults/"+name))
		var got []string
		for i := range logs.Report.Incidents {
			got = append(got, ofLogs(t, logs, recorded.Options{Incident: i + 1}).Causes[0].Verb)
		}
		assert.Equal(t, want, got, name)
	}
}

func TestWhatHoldsWithoutTheFaultsIsNoEvidence(t *testing.T) {
	a := assessTrueCause(t, "slow-leader-3.7", 1) // In this incident, syncs of 500 ms did no harm.
	for _, o := range a.Fit.Observations() {
		assert.Equal(t, fit.NoEvidence, o.Verdict, o.What)
	}
	assert.Empty(t, a.Cures)
}

// preVoteDespiteTheFit simulates pre-vote against a flapping link, which an assessment does not judge. In most runs the
// member at neither end of the link is elected, which never happened in the recording.
func preVoteDespiteTheFit(t *testing.T, a *Assessment) cure.Cure {
	t.Helper()
	assert.Empty(t, a.Cures)
	assert.Contains(t, a.NoCures(), "runs are unlike the recording")
	cures, err := cure.NewTrial(a.in, a.Fit.Seeds, &sample.Progress{}).Run(a.judged)
	require.NoError(t, err)
	return cureOf(t, &Assessment{Cures: cures}, remedy.PreVote)
}

// The expected figures come from real clusters that ran with these cures, and had no election. With pre-vote, only the
// client of the member at the far end of the bad link failed, 19 or 20 times. With the longer timeout all clients
// failed, 18 or 19 times instead of 8.
func TestPredictions(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	prevote := preVoteDespiteTheFit(t, assessTrueCause(t, "flap-3.4", 1))
	assert.Equal(t, []any{cure.HelpsPartly, 0, "--pre-vote=true"}, []any{prevote.Effect, prevote.LeaderLost, prevote.Flag})
	assert.InDelta(t, 19, prevote.Failed, 6)
	fromLogs := preVoteDespiteTheFit(t, assess(t, logsAnd(t, capturetest.Path(t, "captures/etcd-faults/flap-3.4")), 1))
	assert.Contains(t, []cure.Effect{cure.Helps, cure.HelpsPartly}, fromLogs.Effect, fromLogs.Why)
	slow := assessTrueCause(t, "slow-leader-3.7", 2)
	longer := cureOf(t, slow, "longer-timeout")
	assert.Equal(t, []any{cure.Worse, 0, "--heartbeat-interval=100 --election-timeout=5000"},
		[]any{longer.Effect, longer.LeaderLost, longer.Flag})
	assert.InDelta(t, 18, longer.Failed, 4)
	assert.Zero(t, cureOf(t, slow, remedy.FasterDisk).Failed)
}

// On the real cluster, a longer timeout doubled the number of failed requests.
func TestWithoutAHistoryKeepingASlowLeaderIsNoPlainCure(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	logs := logsAnd(t, capturetest.Path(t, "captures/etcd-faults/slow-leader-3.7"))
	number := len(logs.Report.Incidents)
	a := assess(t, logs, number)
	assert.Equal(t, cure.Worse, cureOf(t, a, "longer-timeout").Effect, a.Table())
	assert.Equal(t, cure.Helps, cureOf(t, a, remedy.FasterDisk).Effect)
	var sent Assessment // The page builds its ticket from the JSON that the worker sends.
	encoded, err := json.Marshal(a)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(encoded, &sent))
	text := Ticket(&logs.Report, number-1, &sent, nil)
	assert.Contains(t, text, "| no member serves for |")
	assert.Contains(t, text, "an assumed client at each member, which waits 2 s")
}

func TestRecordedRequestsArePlayedInPlaceOfAssumedOnes(t *testing.T) {
	testsize.NeedsFull(t)
	t.Parallel()
	a := assessStaleLeader(t)
	assert.Positive(t, cureOf(t, a, remedy.AsRecorded).WrongAnswers)
	assert.Empty(t, a.Caveat)
	r, err := a.Rehearsal()
	require.NoError(t, err)
	assert.NotContains(t, r.Text, "keep-")
}

func TestTheSceneOfEtcdRunsInAllVariants(t *testing.T) {
	testsize.NeedsFull(t)
	r, scene := rehearse(t, ofLogs(t, trueCauses(t, "slow-leader-3.7"), recorded.Options{Incident: 2}), 3)
	assert.Contains(t, r.Variants, remedy.ReadIndex)
	assert.Equal(t, 3, strings.Count(r.Text, "\nworkload "))
	assert.NotContains(t, r.Text, "m3")
	for _, v := range r.Variants {
		run, err := scene.Run(scenes.Options{Variant: v})
		require.NoError(t, err)
		assert.True(t, run.AsDocumented, v)
		assert.Empty(t, run.Refused, v)
	}
}

func TestCausesThatAreNotPlayed(t *testing.T) {
	logs := trueCauses(t, "partial-3.4")
	for _, kind := range []report.CauseKind{report.CauseUnknown, report.CauseError, report.CauseSlowDisk,
		report.CauseMaintenance} {
		logs.Report.Incidents[0].Cause.Kind = kind
		_, err := recorded.OfLogs(logs, -1, recorded.Options{})
		assert.ErrorIs(t, err, recorded.ErrNothing, kind)
	}
	_, err := recorded.OfLogs(logs, -1, recorded.Options{Incident: 2})
	assert.EqualError(t, err, "there is no incident 2: the logs have 1 incident")
	_, err = recorded.OfLogs(recording(t, capturetest.Path(t, "captures/etcd-faults/teardown-3.7")), -1, recorded.Options{})
	assert.ErrorIs(t, err, recorded.ErrNothing)
}

func TestHashicorpsTimingIsNotPlayed(t *testing.T) {
	dir := capturetest.Path(t, "cases/hashicorp/isolate-consul")
	logs := logsAnd(t, dir, dir+"/s1.log", dir+"/s2.log", dir+"/s3.log")
	_, err := recorded.OfLogs(logs, -1, recorded.Options{})
	assert.ErrorIs(t, err, recorded.ErrNothing)
	assert.Contains(t, Ticket(&logs.Report, 0, nil, err),
		"This incident cannot be rehearsed, because the simulator cannot play the timing of hashicorp/raft.")
}

func TestNamesOfTheLogsStayWords(t *testing.T) {
	testsize.NeedsFull(t)
	in := ofLogs(t, trueCauses(t, "slow-leader-3.7"), recorded.Options{Incident: 2})
	in.Members[0].Was, in.Members[1].Was, in.Members[2].Was, in.Clients[0].Was = "leader", "db.1\ncrash A", "db.1 crash A", ""
	_, scene := rehearse(t, in.Named(), 1)
	assert.Equal(t, []string{"_leader", "db-1-crash-A", "_db-1-crash-A"}, scene.Nodes["members"])
	assert.Equal(t, []string{"client-_leader", "c-m2", "c-m3"}, scene.Clients)
	assert.Equal(t, "A", in.Members[0].Name, "the original stays anonymous")
}

func TestTicket(t *testing.T) {
	logs := trueCauses(t, "slow-leader-3.7")
	a, n := assessTrueCause(t, "slow-leader-3.7", 2), &logs.Report.Incidents[1]
	n.Headline = "<img src=x> [a](http://b) @all | `c`\n# d"
	n.Steps = []report.Step{{Kind: report.StepClients, Text: "*8* failed.",
		Refs: []report.Ref{{File: "a_b.log", Line: 3}}}}
	text := Ticket(&logs.Report, 1, a, nil)
	assert.True(t, strings.HasPrefix(text, "## \\<img src=x\\> \\[a\\](http\\://b) \\@all \\| \\`c\\` \\# d\n"), text)
	assert.Contains(t, text, `- \*8\* failed. (a\_b.log:3)`)
	assert.Contains(t, text, "simulated, not measured")
	assert.Regexp(t, "\\| election timeout 5 s \\| worse .* `--heartbeat-interval=100 --election-timeout=5000` \\|", text)
	assert.Contains(t, Ticket(&logs.Report, 1, nil, recorded.ErrUnknown),
		"This incident cannot be rehearsed, because the simulator cannot play an unknown cause.")
}

// The headline says that m2 took over, so the fit must count that election, although it comes long after the last fault.
func TestARehearsalHasTheElectionThatTheHeadlineNames(t *testing.T) {
	const healed, healedEarlier = "06:43:19.809928Z", "06:43:12.809928Z"
	logs := logsBelow(t, capturetest.Path(t, "trials/judged/cut-then-kill-again"), healed, healedEarlier)
	require.Contains(t, logs.Report.Incidents[0].Headline, "m2 took over")
	assert.Equal(t, 1, ofLogs(t, logs, recorded.Options{}).Recording.Elections)
}
