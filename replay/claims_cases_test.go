package replay_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

// account is all that a report tells in words: its summary, its incidents, and the rest.
func account(r report.Report) string {
	all := []string{gist(r)}
	for _, n := range r.Incidents {
		for _, s := range n.Steps {
			all = append(all, s.Text)
		}
		all = append(all, n.Headline, n.Harm, n.Because, fmt.Sprint("open ", n.Cause.Spans[len(n.Cause.Spans)-1].Open))
	}
	return strings.Join(all, "\n")
}

// caseRow is what must be told of a folder. Summary must be in the summary, and words anywhere; one that begins with ! must be nowhere.
type caseRow struct {
	causes, summary, words []string
}

func (c caseRow) check(t *testing.T, files []captured) report.Report {
	t.Helper()
	r := read(t, files, options()).Report
	requireSoundIncidents(t, r)
	assert.Equal(t, c.causes, causes(r))
	for _, words := range c.summary {
		assert.Contains(t, strings.Join(r.Summary, "\n"), words)
	}
	assertSays(t, account(r), c.words)
	return r
}

func TestOnlyWhatTheLinesShowIsClaimed(t *testing.T) {
	for folder, c := range map[string]caseRow{
		"planned-stop": {[]string{"shutdown inferred oak"}, []string{"oak was probably stopped on purpose", "oak handed its place as leader to elm at 09:10:00"},
			[]string{"!crash", "!could not reach"}},
		"stated-cause/defragment": {[]string{"maintenance stated oak"}, []string{"oak served nobody for 2.4 s, because oak defragmented its database (a planned operation)"},
			[]string{"12 slow requests", "!no cause was recognised"}},
		"stated-cause/failed-start": {[]string{"error stated A"}, []string{"failed to start 3 times", "snitch's data center (north) differs from previous data center (south)",
			"Usual next step", "https://cassandra.apache.org/"}, []string{"!crashed"}},
		"stated-cause/heartbeat": {[]string{"error stated tserver"}, []string{"heartbeats to a master that does not lead", "master is no longer the leader"}, []string{"!healthy"}},
		"open-outage/all-die": {[]string{"error stated elm fir oak"}, []string{"there was no leader from 09:08:31 on (the logs show no end)", "elm, fir and oak exited with an error"},
			[]string{"open true", "!800 ms", "!crash"}},
		"open-outage/two-members": {[]string{"unknown inferred B"}, []string{"because others lost their connections to B", "for at least 7.3 s (the logs show no end)"},
			[]string{"!09:00:39", "!stopped running"}},
		"pause-dropped":      {[]string{"pause stated A B C"}, []string{"A, B and C were paused for about 10 min"}, []string{"!no finding explains"}},
		"never-ran/learner":  {[]string{"unknown inferred A"}, []string{"added as a learner at 09:01:40 and never answered"}, []string{"!stopped running", "!crash"}},
		"never-ran/sidecar":  {nil, []string{"No incident"}, []string{"3 nodes in 1 clusters"}},
		"client-count/cas":   {nil, []string{"All 5 client operations got an answer"}, []string{"!failed"}},
		"client-count/stale": {[]string{"unknown inferred"}, []string{"3 wrong answers"}, []string{`!answered "3"`}},
		"warning-sample":     {nil, []string{"9 warnings of one kind", "shop.carts"}, []string{"!7f3a"}},
		"export-panic":       {[]string{"error stated master-b"}, []string{"master-b says 3 times within 2 s that a clock is off"}, nil},
	} {
		t.Run(folder, func(t *testing.T) { c.check(t, logsOf(t, capturetest.Path(t, "cases/claims/"+folder))) })
	}
}

func TestWhatOperatorsMeet(t *testing.T) {
	for folder, c := range map[string]caseRow{
		"defrag-3.5": {[]string{"maintenance stated m1"}, []string{"m1 served nobody for 6.59 s, because m1 defragmented its database"}, []string{"!healthy", "!paused"}},
		"kill-two-3.5": {[]string{"crash inferred m1 m3"}, []string{"The cluster lost its quorum, and there was no leader for at least 8.7 s", "m1 crashed", "the leader m3 crashed"},
			nil},
		"loss-3.6":  {[]string{"partition inferred m2"}, []string{"The network between the leader m2 and the others failed"}, []string{"!paused", "!lost its quorum"}},
		"quota-3.5": {[]string{"error stated m1"}, []string{"reached its quota", "the cluster still refuses writes"}, []string{"open true"}},
		"rolling-3.6": {[]string{"shutdown stated m1", "shutdown stated m2", "shutdown stated m3"}, []string{"shut down in order and restarted, one after the other"},
			[]string{"!nothing failed"}},
	} {
		all := logsOf(t, capturetest.Path(t, "cases/field/"+folder))
		for with, files := range map[string][]captured{"with clients": all, "logs": withoutHistory(all)} {
			t.Run(folder+" "+with, func(t *testing.T) {
				r := c.check(t, files)
				failed, gaveUp := 0, 0
				for _, n := range r.Incidents {
					failed += n.FailedOperations
				}
				for _, o := range r.Operations {
					if o.GaveUp != nil {
						gaveUp++
					}
				}
				assert.Equal(t, gaveUp, failed, "each failed operation is in an incident")
				if folder == "rolling-3.6" {
					assert.NotRegexp(t, "Two leaders|Stale leader|warning", strings.Join(r.Summary, "\n"))
					assert.Equal(t, with == "logs", strings.Contains(strings.Join(r.Summary, "\n"), "what clients saw is unknown"))
				}
			})
		}
	}
}

func TestAnAlarmLastsUntilItIsDisarmed(t *testing.T) {
	files := withoutHistory(logsOf(t, capturetest.Path(t, "cases/field/quota-3.5")))
	files[0].data = fmt.Appendln(files[0].data, `{"level":"warn","ts":"2026-12-26T16:31:25.000000Z","msg":"alarm disarmed","alarm":"NOSPACE"}`)
	r := read(t, files, options()).Report
	require.Len(t, r.Incidents, 1)
	assert.False(t, r.Incidents[0].Cause.Spans[0].Open)
	assert.Contains(t, r.Summary[0], "the cluster refused writes for 59.52 s")
}

// A line that no rule knows is quoted if it is new around the incident, and not if the log has it all the time.
func TestUnusualLines(t *testing.T) {
	const s = 1_000_000
	log := func(usual bool) []captured {
		text := zap(0, member(0)+" became leader at term 2")
		for at := int64(s); at < 600*s; at += s {
			if at == 300*s || usual {
				text += zap(at, fmt.Sprintf("rebalancing shard %d", at/s))
			}
			text += zap(at+1, "saved snapshot")
			if 300*s < at && at < 315*s {
				text += zapAt("warn", at+2, "apply request took too long", `,"took":"3s"`)
			}
		}
		return []captured{{"m.log", []byte(text)}}
	}
	r := read(t, log(false), options()).Report
	require.Len(t, r.Incidents, 1)
	require.NotEmpty(t, r.Incidents[0].Unusual)
	assert.Equal(t, "rebalancing shard 300", r.Incidents[0].Unusual[0].Text)
	assert.Equal(t, []report.Ref{{File: "m.log", Line: 301}}, r.Incidents[0].Unusual[0].Refs)
	assert.Contains(t, r.Summary[2], `logged "rebalancing shard 300"`)
	assert.NotContains(t, fmt.Sprint(r.Incidents[0].Unusual), "snapshot")
	assert.NotContains(t, fmt.Sprint(read(t, log(true), options()).Report.Incidents), "rebalancing")
}

// These are the kinds of false statements that public logs brought to light.
func TestOddLogs(t *testing.T) {
	const s = 1_000_000
	starts := func(at int64) string {
		return zap(at, "starting an etcd server", `,"name":"m0"`) + zap(at+1, member(0)+" became follower at term 2")
	}
	panics := func(at int64) string { return starts(at) + zapAt("panic", at+s, "unexpected removal") }
	unpublished := func(at int64) string {
		return zapAt("warn", at, "failed to publish local member to cluster through raft", `,"error":"etcdserver: request timed out"`)
	}
	published := zap(20*s, "published local member to cluster through raft", fmt.Sprintf(`,"local-member-id":%q,"local-member-attributes":"{Name:m0 ClientURLs:[]}"`, member(0)))
	pasted := cassandraNode(0) + busy(second, 5*second)
	for name, c := range map[string]struct {
		log string
		caseRow
	}{
		"a line before the next start": {panics(0) + zap(60*s-27, "server has been already initialized") + zap(60*s-1, "Running: ") + panics(60*s),
			caseRow{[]string{"error stated m0"}, []string{"failed to start twice"}, []string{"restarted 59 s later", "!µs"}}},
		"a log that was pasted twice": {pasted + pasted, caseRow{nil, []string{"show no fault"}, []string{"0 restarts"}}},
		"one attempt to join":         {starts(0) + unpublished(7*s) + published, caseRow{nil, nil, []string{"!could not join"}}},
		"several attempts": {starts(0) + unpublished(7*s) + unpublished(14*s) + published,
			caseRow{[]string{"unknown inferred m0"}, []string{"served no client until 12:00:20"}, []string{"open false"}}},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, []captured{{"a.log", []byte(c.log)}}) })
	}
}

// Whoever is on call collects the logs while the outage goes on.
func TestLogsThatEndOrBeginInAnOutage(t *testing.T) {
	all := withoutHistory(logsOf(t, capturetest.Path(t, "cases/field/kill-two-3.5")))
	between := func(from, to int) (part []captured) {
		at := func(second int) time.Time { return time.Date(2026, 12, 26, 16, 28, second, 0, time.UTC) }
		for _, c := range all {
			part = append(part, linesBetween(c, at(from), at(to)))
		}
		return part
	}
	caseRow{[]string{"crash inferred m1 m3"}, []string{"The cluster lost its quorum", "the logs show no end"}, []string{"!No incident"}}.check(t, between(0, 60))
	assert.NotContains(t, account(read(t, between(55, 120), options()).Report), "No incident")
	caseRow{[]string{"crash inferred m1 m3"}, []string{"m1 crashed or was killed and was down for at least 12 s", "m3 crashed or was killed and was down for at most"},
		nil}.check(t, []captured{all[0], all[2]})

	o := options()
	o.Since = new(time.Date(2026, 12, 27, 0, 0, 0, 0, time.UTC).UnixMicro())
	assert.NotContains(t, read(t, all, o).Report.Summary[0], "led throughout", "after the last line")
}
