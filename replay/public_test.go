package replay_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/formats"
	"tabletop/replay/report"
)

// reportOf reads files as the command does, and requires that nothing is withheld.
func reportOf(t *testing.T, files []captured) report.Report {
	t.Helper()
	r := read(t, files, formats.All()).Report
	require.Empty(t, r.Withheld)
	return r
}

// The logs in testdata/public are made up after public ones that were told wrongly.
func TestLogsLikePublicOnes(t *testing.T) {
	for folder, c := range map[string]struct{ causes, summary []string }{
		"split-count": {[]string{"slow-disk stated m1"}, []string{"5 syncs within 3 min 1 s took up to 20 s"}},
		"misquote":    {[]string{"unknown inferred m1"}, []string{"(120.5ms) to execute. (m1.log:12)", "4 requests timed out"}},
		"election-untold": {
			[]string{"slow-disk stated m2 m3", "slow-disk stated m1", "slow-disk stated m1"},
			[]string{"m1 lost its place as leader to m2 at 10:02:40 UTC, because the disk of the leader m1 took 1.7 s"},
		},
		"start-boundary": {
			[]string{"shutdown stated 192.0.2.1", "shutdown stated 192.0.2.1", "error stated 192.0.2.1"},
			[]string{
				"At 12:31:03", "failed to start twice, the last time at 12:40:03", "down from 12:30:00 until 15:00:00",
				"At 10:10:00 192.0.2.1 was shut down in order and was down for 2 h", "!100 ms",
			},
		},
		"restart-as-cut": {
			[]string{"unknown inferred oak"},
			[]string{"The leader oak went away", "another address", "a restart", "!partition", "!messages"},
		},
		"newer-term": {
			[]string{"error stated 192.0.2.2"},
			[]string{"the peer that it had just added, 192.0.2.9, had a newer term", "(elm.log:6)", "!no cause"},
		},
		"nobody-won": {
			[]string{"unknown inferred m1"},
			[]string{"without winning; B won term 5", "to B by 10:00:33", "logs of B and C", "!nobody won"},
		},
		"cause-after-effect": {[]string{"unknown inferred m1"}, []string{"m1 knew of no leader from 10:00:10 UTC on, because messages", "!10:00:15"}},
		"split-cluster": {
			[]string{"unknown inferred oak"},
			[]string{
				"The leader oak could not reach a majority (ash, elm, fir.example and yew.example did not answer)",
				"ash and elm began elections", "is not in the logs", "!Cluster", "!one error",
			},
		},
		"name-conflict": {
			[]string{"error stated oak"},
			[]string{"another server had the same name", "no leader for at least 1 min 52 s", "(oak.log:4)"},
		},
		"refusal-as-unreachable": {
			[]string{"error stated birch"},
			[]string{"reached oak:7051, which refused", "re-register with a different host/port", "!could not reach", "!1.12"},
		},
		"panic-other-tag":      {[]string{"error stated m2"}, []string{"m2 exited", "Was the raft log corrupted, truncated, or lost?"}},
		"added-before-started": {[]string{"maintenance inferred m2"}, []string{"m2 was added as a voter 9.2 s before", "m1 had no majority"}},
		"deposed-untold-kudu": {
			[]string{"unknown inferred T1 T3"},
			[]string{"leader of term 6", "outside its configuration and lost", "no later leader", "!No incident"},
		},
		"deposed-untold-hashicorp": {
			[]string{"unknown inferred 192.0.2.1 192.0.2.3"},
			[]string{"192.0.2.1 stepped down as leader on the newer term of 192.0.2.3"},
		},
		"cause-cut-out": {
			[]string{"error stated this master"},
			[]string{"master failed to start", "on-disk master list", "provided master list", "#migrate_to_multi_master", "!…"},
		},
		"gap-as-pause": {
			[]string{"unknown inferred oak.example.test", "unknown inferred birch.example.test oak.example.test"},
			[]string{"no leader from 10:40:00", "!paused"},
		},
		"step-down-wrong-reason": {
			[]string{"unknown inferred 192.0.2.1"},
			[]string{"no leader from 10:00:05", "stepped down because it could not reach a majority", "!newer term of"},
		},
		"leader-and-no-leader": {
			[]string{"unknown inferred oak.example.test", "unknown inferred birch.example.test oak.example.test"},
			[]string{"oak.example.test knew of no leader from 10:16:00", "!There was no leader", "!paused"},
		},
		"refused-peers-no-cause": {
			[]string{"error stated m1"},
			[]string{"refused its connections to 192.0.2.2:2380 and 192.0.2.3:2380", "!do not show the cause"},
		},
		"wrapped-lines":         {[]string{"error stated A"}, []string{"could not reach 192.0.2.12, which refused"}},
		"handover-then-unknown": {[]string{"shutdown inferred m1"}, []string{"probably stopped on purpose", "!would fit"}},
		"host-prefix-merged":    {[]string{"unknown inferred 192.0.2.1"}, []string{`birch logged "raft: Failed to make RequestVote`}},
		"reason-in-line-before": {[]string{"error stated birch"}, []string{"failed to start", "/srv/disk4/kudu/instance"}},
		"late-heartbeats":       {[]string{"slow-disk stated m1"}, []string{"m1 was leader and late", "4 times within 8 s, by up to 411 ms"}},
		"start-pause-doubted":   {nil, []string{"show no fault", "!a pause"}},
		"yaml-as-member":        {nil, []string{"No incident: m1 led throughout", "!core"}},
		"exit-not-fatal":        {[]string{"error stated 192.0.2.7"}, []string{"failed to start", "lb-12-big-Data.db"}},
		"peer-shutdown-as-loss": {[]string{"shutdown stated 192.0.2.8"}, []string{"192.0.2.8 was shut down in order", "!were lost"}},
		"masters-join":          {nil, []string{"m2 was added", "m3 was added", "!shut down"}},
		"wrong-uuid":            {[]string{"error stated birch"}, []string{"a UUID that is not its own", "wiped or replaced", "!caller_term"}},
		"failed-as-slow":        {[]string{"unknown inferred m1"}, []string{"12 requests timed out", "!slow"}},
		"harmless-as-incident":  {nil, []string{"No incident: m1 led throughout", "12 slow requests", "138 ms"}},
		"dse-drops":             {[]string{"unknown inferred 192.0.2.7"}, []string{"160 MUTATION messages were dropped"}},
		"count-over-threshold":  {[]string{"pause stated 192.0.2.7"}, []string{"it logged 4 collections"}},
		"peer-join-untold":      {[]string{"pause stated this node"}, []string{"192.0.2.9 was bootstrapping", "!system was"}},
		"start-before-raft":     {[]string{"error stated s2"}, []string{"failed to start", "bind: cannot assign requested address"}},
		"manager-form":          {[]string{"error stated oak"}, []string{"failed to start, as its clock is not synchronized", "#ntp"}},
		"join-untold":           {nil, []string{"show no fault", "ash was added", "has a vote now", "!refused"}},
		"drops-untold":          {[]string{"pause stated 192.0.2.1"}, []string{"garbage collection", "dropped 400 writes"}},
		"failed-configuration":  {[]string{"error stated 192.0.2.1"}, []string{"failed to start", "!Cluster", "!No incident"}},
	} {
		t.Run(folder, func(t *testing.T) {
			r := reportOf(t, logsOf(t, "testdata/public/"+folder))
			assert.Equal(t, 1, r.Clusters)
			assert.Equal(t, c.causes, causes(r))
			assertSays(t, strings.Join(r.Summary, "\n"), c.summary)
		})
	}
}

func TestEachStepQuotesItsLine(t *testing.T) {
	r := reportOf(t, logsOf(t, "testdata/public/election-untold"))
	var quotes []report.Quote
	for _, s := range r.Incidents[r.MainIncident(0)].Timeline() {
		if s.Quote != nil && (s.Kind == report.StepCause || strings.Contains(s.Text, "is elected")) {
			quotes = append(quotes, *s.Quote)
		}
	}
	assert.Equal(t, []report.Quote{
		{Ref: report.Ref{File: "m1.log", Line: 9}, Stamp: "10:02:40.300000", Text: "slow fdatasync took=1.7s expected-duration=1s"},
		{Ref: report.Ref{File: "m2.log", Line: 10}, Stamp: "10:02:40.340000", Text: "b2b2b2b2b2b2b2b2 became leader at term 5"},
	}, quotes)
}

func TestALeaderThatIsLostWithoutItsLogIsAnIncident(t *testing.T) {
	all := logsOf(t, "testdata/public/election-untold")
	r := reportOf(t, slices.DeleteFunc(all, func(c captured) bool { return c.name != "m2.log" }))
	assert.NotContains(t, strings.Join(r.Summary, "\n"), "No incident")
	lost := slices.IndexFunc(r.Incidents, func(n report.Incident) bool { return strings.Contains(n.Headline, "m2 took over from A") })
	require.GreaterOrEqual(t, lost, 0)
	assert.Equal(t, report.CauseUnknown, r.Incidents[lost].Cause.Kind)
	require.NotNil(t, r.Incidents[lost].Missing)
	assert.Contains(t, r.Incidents[lost].Missing.Text, "add the full log of A from")
}

func TestLogsThatWereFilteredForAWordRuleNothingOut(t *testing.T) {
	whole := withoutHistory(logsOf(t, capturetest.Path(t, "captures/etcd-faults/teardown-3.7")))
	assert.Contains(t, reportOf(t, whole).Summary[0], "No incident")

	var filtered []captured
	for _, c := range whole {
		lines := slices.DeleteFunc(slices.Collect(bytes.Lines(c.data)), func(line []byte) bool {
			return !bytes.Contains(bytes.ToLower(line), []byte("leader"))
		})
		filtered = append(filtered, captured{c.name, bytes.Join(lines, nil)})
	}
	assertSays(t, strings.Join(reportOf(t, filtered).Summary, "\n"), []string{"tell nothing else", "To settle it", "!No incident"})
}

func TestAKilledLeaderDoesNotLeadOnInTheTable(t *testing.T) {
	const killed = "2026-12-26T16:57:27.649"
	r := reportOf(t, logsOf(t, capturetest.Path(t, "cases/hashicorp/kill-consul")))
	assert.Less(t, *r.Leaders[0].Until(), killed)
	assert.Equal(t, report.OrEarlier, r.Incidents[0].Cause.Spans[0].FromBound)
}

// A text that begins with ! must not be in the report.
func TestRecordingsWithOneLogLeftOut(t *testing.T) {
	for _, c := range []struct {
		folder, without string
		says            []string
	}{
		{"cases/hashicorp/kill-consul", "s2.log", []string{"s1 lost its place as leader to s2 by 16:57:43"}},
		{"cases/hashicorp/stop-vault", "s1.log", []string{"s2 was elected at 17:00:34", "!No finding"}},
		{"cases/hashicorp/pause-vault", "s3.log", []string{"These logs show no running leader", "!s1 knew of no leader"}},
		{"captures/etcd-faults/flap-3.4", "m1.log", []string{"!remained leader"}},
		{"captures/etcd-faults/flap-3.4", "m2.log", []string{"without winning", "!believed it was leader"}},
		{"captures/etcd-faults/kill-pause-3.4", "m1.log", []string{"lost its place as leader to m3 at 09:30:33", "!At 09:30:34"}},
	} {
		t.Run(c.folder+" without "+c.without, func(t *testing.T) {
			logs := withoutHistory(logsOf(t, capturetest.Path(t, c.folder)))
			r := reportOf(t, slices.DeleteFunc(logs, func(l captured) bool { return l.name == c.without }))
			assertSays(t, strings.Join(r.Summary, "\n"), c.says)
		})
	}
}

func TestALoneCassandraNodeWithTheSameTokensAtAnotherAddressIsOneNode(t *testing.T) {
	start := func(minute, address string) string {
		head := "INFO  [main] 2031-04-08 09:" + minute
		return head + ":00,000 YamlConfigurationLoader.java:101 - Configuration location: file:/etc/cassandra.yaml\n" +
			head + ":01,000 Config.java:1286 - Node configuration:[a=b; listen_address=" + address + "; storage_port=7000]\n" +
			head + ":02,000 CassandraDaemon.java:609 - JVM vendor/version: OpenJDK 64-Bit Server VM/17.0.15\n" +
			head + ":05,000 StorageService.java:1100 - Using saved tokens [-12, 34]\n"
	}
	r := reportOf(t, []captured{{"system.log", []byte(start("00", "192.0.2.1") + start("30", "192.0.2.9"))}})
	assert.Len(t, r.Nodes, 1)
	assert.Len(t, r.Restarts, 1)
}
