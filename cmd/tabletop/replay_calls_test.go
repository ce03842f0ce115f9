package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/report"
)

const callsSamples = "../../replay/calls/testdata/"

// changedCalls returns the path of a sample with some of its text replaced.
func changedCalls(t *testing.T, name string, pairs ...string) string {
	text, err := os.ReadFile(callsSamples + name + ".ndjson")
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "calls.ndjson")
	require.NoError(t, os.WriteFile(path, []byte(strings.NewReplacer(pairs...).Replace(string(text))), 0o600))
	return path
}

func reportOnCalls(t *testing.T, args ...string) (r report.Report) {
	status, stdout, stderr := call(append([]string{"replay", "--json"}, args...)...)
	require.Equal(t, exitOK, status, stderr)
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	assert.NotRegexp(t, `"(summary|incidents|files|nodes|leaders|elections|pauses|restarts|findings|warnings|refs)": ?null`, stdout)
	return r
}

func TestReplayReportsOnCallsAndTheirSavedTraceKeepsThat(t *testing.T) {
	t.Parallel()
	path, saved := callsSamples+"commit-of-earlier-term.ndjson", filepath.Join(t.TempDir(), "trace.ndjson")
	r := reportOnCalls(t, path, "--trace", saved)
	assert.Equal(t, "calls", r.Files[0].Dialect)
	require.Len(t, r.Findings, 1)
	assert.Equal(t, []string{"commit-of-earlier-term", "raft-commit-rule"}, []string{r.Findings[0].Kind, r.Findings[0].Scene})
	assert.Equal(t, []report.Ref{{File: path, Line: 5}, {File: path, Line: 6}}, r.Findings[0].Refs)
	require.Len(t, r.Leaders, 2)
	assert.EqualValues(t, 2, r.Leaders[1].Term)
	again := reportOnCalls(t, saved)
	for i := range r.Findings[0].Refs { // A trace does not keep the folder.
		r.Findings[0].Refs[i].File = filepath.Base(path)
	}
	assert.Equal(t, []any{r.Findings, r.Leaders, r.TraceHash}, []any{again.Findings, again.Leaders, again.TraceHash})

	assert.Empty(t, reportOnCalls(t, callsSamples+"healthy.ndjson").Findings)
	assert.Less(t, reportOnCalls(t, path, "--until", "1970-01-01T00:00:00.1Z").Events, r.Events)
	for _, from := range []string{path, saved} {
		_, picture, _ := call("export", from, "--to", "svg", "--out", "-")
		assert.Contains(t, picture, "committed entry 1", from)
	}
}

func TestReplayOfCallsNamesBadLinesAndTakesCorrections(t *testing.T) {
	t.Parallel()
	path := changedCalls(t, "double-vote", `"crash"`, `crash`)
	for _, command := range []string{"replay", "view"} {
		status, _, stderr := call(command, path)
		assert.Equal(t, exitFail, status)
		assert.Contains(t, stderr, path+":3: expected one JSON object")
	}

	path = changedCalls(t, "double-vote", "VoteGranted", "Yes")
	status, stdout, stderr := call("replay", path)
	assert.Equal(t, exitOK, status)
	assert.Contains(t, stdout, "some rules could not be checked")
	assert.Contains(t, stderr, "not checked: double-vote, vote-for-older-log")
	_, stdout, _ = call("replay", path, "--field", "VoteGranted=Yes")
	assert.Contains(t, stdout, "s1 voted twice")
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	judged, err := judgeCalls(path, withFields(text, map[string]string{"VoteGranted": "Yes"}))
	require.NoError(t, err)
	assert.Len(t, judged.Findings, 1)

	status, _, stderr = call("replay", callsSamples)
	assert.Equal(t, exitFail, status)
	assert.Contains(t, stderr, "only one is read at a time")
}

func TestAPictureOfCallsHasTheTimeOfTheReportAndSpeaksOfNoLogFile(t *testing.T) {
	t.Parallel()
	out := filepath.Join(t.TempDir(), "picture.svg")
	status, _, stderr := call("export", callsSamples+"commit-without-majority.ndjson", "--to", "svg", "--out", out)
	require.Equal(t, exitOK, status, stderr)
	picture, err := os.ReadFile(out)
	require.NoError(t, err)
	assert.Contains(t, string(picture), "0.200 s")
	assert.Contains(t, string(picture), "no call shows an entry yet")
}
