package replay_test

import (
	"bytes"
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/replay/report"
)

// This file compares the reports on the recordings of a ring with what was done to it, and with what its clients saw.

// quorumOutage returns when the first and the last request were sent that found too few replicas. Both are zero if no
// request was ever refused for that reason.
func quorumOutage(t *testing.T, truth []byte) (first, last time.Time) {
	for line := range bytes.Lines(truth) {
		var request struct {
			TS     time.Time
			Result string
		}
		require.NoError(t, json.Unmarshal(line, &request))
		if first.IsZero() && request.Result == "WriteTimeoutException" {
			first = request.TS
		}
		if request.Result == "UnavailableException" {
			last = request.TS
		}
	}
	if last.IsZero() {
		return last, last
	}
	return first, last
}

var awayAtOnce = regexp.MustCompile(`2 nodes were away at once for at least ([\d.]+) s`)

// judgeOutage checks that one incident tells of an outage if the clients had one, and that it does not overstate it.
func judgeOutage(t *testing.T, r *report.Report, first, last time.Time) {
	if first.IsZero() {
		for _, n := range r.Incidents {
			assert.NotContains(t, n.Headline, "at once")
		}
		return
	}
	require.Len(t, r.Incidents, 1)
	m := awayAtOnce.FindStringSubmatch(r.Incidents[0].Headline)
	require.NotNil(t, m, r.Incidents[0].Headline)
	stated, err := time.ParseDuration(m[1] + "s")
	require.NoError(t, err)
	const requestsApart = time.Second
	assert.LessOrEqual(t, stated, last.Sub(first)+2*requestsApart)
	assert.Greater(t, stated, last.Sub(first)/2)
}

// judgeBlame checks that exactly the nodes that had a fault are drawn with one, apart from those whose faults the logs
// cannot show.
func judgeBlame(t *testing.T, r *report.Report, faulty, unseen []string) {
	var drawn []string
	for _, node := range r.States[0].Nodes {
		hasFault := func(i report.StateInterval) bool {
			isWell := slices.Contains([]report.NodeState{report.StateServing, report.StateUnknown, report.StateStarting}, i.State)
			return !isWell || i.Trouble != ""
		}
		if slices.ContainsFunc(node.Intervals, hasFault) {
			drawn = append(drawn, node.Name)
		}
	}
	want := slices.DeleteFunc(slices.Clone(faulty), func(name string) bool { return slices.Contains(unseen, name) })
	assert.ElementsMatch(t, want, drawn)
	for _, n := range r.Incidents {
		assert.Subset(t, faulty, n.Cause.Nodes, n.Headline)
	}
}

func TestARingsRecordingsAreToldAsTheyHappened(t *testing.T) {
	const n1, n2, n3, n4 = "10.77.0.1", "10.77.0.2", "10.77.0.3", "10.77.0.4"
	for _, c := range []struct {
		recording string
		faulty    []string
		// unseenWithout lists the faulty nodes of which the other logs prove nothing, by the node whose log is left out.
		unseenWithout map[string][]string
	}{
		{recording: "pause", faulty: []string{n3}},
		{recording: "brief-pause", faulty: []string{n2}, unseenWithout: map[string][]string{n2: {n2}}},
		{recording: "fast-restart", faulty: []string{n3}},
		{recording: "two-down", faulty: []string{n2, n3}},
		{recording: "join-paused", faulty: []string{n3, n4}},
		{recording: "rolling", faulty: []string{n1, n2, n3}},
		{recording: "link", faulty: []string{n1, n3}, unseenWithout: map[string][]string{n1: {n1, n3}, n3: {n1, n3}}},
		{recording: "read-repair", faulty: []string{n1, n3}},
	} {
		name := "trials/cassandra/" + c.recording
		for _, without := range append([]string{"nobody"}, c.faulty...) {
			t.Run(c.recording+" without "+without, func(t *testing.T) {
				testsize.NeedsFullExcept(t, "two-down without "+n3, "join-paused without nobody")
				t.Parallel()
				truth, err := os.ReadFile(recordingFolder(name) + "/truth.ndjson")
				require.NoError(t, err)
				files := slices.DeleteFunc(slices.Clone(recordedInput(t, name).files), func(f captured) bool {
					return strings.HasSuffix(f.name, ".ndjson") || strings.Contains(f.name, without)
				})
				r := read(t, files, userOptions()).Report

				judge := proofJudge{t: t, Report: r, truth: readTruth(t, truth), names: map[string]string{}}
				for _, n := range r.Nodes {
					judge.names[n.ID] = n.Name
				}
				judge.judge(without == "nobody")
				judgeBlame(t, &r, c.faulty, c.unseenWithout[without])
				first, last := quorumOutage(t, truth)
				judgeOutage(t, &r, first, last)
				for i := range r.Incidents {
					step := r.Account(i).NextStep
					require.NotNil(t, step, r.Incidents[i].Headline)
					assert.Contains(t, step.Text, "`nodetool status")
				}
			})
		}
	}
}

// statesOf returns the states through which a node went, in order.
func statesOf(r *report.Report, name string) (all []report.NodeState) {
	for _, node := range r.States[0].Nodes {
		for _, i := range node.Intervals {
			if node.Name == name {
				all = append(all, i.State)
			}
		}
	}
	return slices.Compact(all)
}

func TestANodeWithoutALogOnlyDoesNotAnswerAsTheBriefSays(t *testing.T) {
	files := slices.DeleteFunc(slices.Clone(recordedInput(t, "trials/cassandra/join-paused").files), func(f captured) bool {
		return strings.HasSuffix(f.name, ".ndjson") || strings.Contains(f.name, "10.77.0.4")
	})
	r := read(t, files, userOptions()).Report
	assert.Equal(t, []report.NodeState{report.StateUnknown, report.StateSilent}, statesOf(&r, "10.77.0.4"))
	assert.Contains(t, r.AtEnd[0].State, "10.77.0.4 does not answer")
}

func TestANodeThatNeverCameUpIsNotDrawnAsWell(t *testing.T) {
	start := gossiped(0, "main", "CassandraDaemon.java", "JVM vendor/version: OpenJDK 64-Bit Server VM/11.0.2")
	fatal := gossiped(5_000, "main", "CassandraDaemon.java", "Fatal configuration error")
	last := gossiped(9_000, "StorageServiceShutdownHook", "HintsService.java", "Paused hints dispatch")
	for _, log := range []string{start + fatal + last, start + last} {
		r := read(t, []captured{{"192.0.2.7/system.log", []byte(log)}}, userOptions()).Report
		require.NotEmpty(t, statesOf(&r, "192.0.2.7"))
		assert.NotContains(t, statesOf(&r, "192.0.2.7"), report.StateServing)
	}
}
