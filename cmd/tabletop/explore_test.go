package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes"
	"tabletop/scenes/explore"
)

func TestExploreSavesTheSameFindOnAnyNumberOfProcessors(t *testing.T) {
	testsize.NeedsFull(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	file := filepath.Join(t.TempDir(), "found.scene")
	args := []string{"explore", "sandbox", "--set", "machine=loaded", "--faults", "pause", "--json", "--out", file}
	status, one, stderr := call(args...)
	require.Equal(t, exitOK, status, stderr)
	runtime.GOMAXPROCS(4)
	_, four, _ := call(args...)
	assert.Equal(t, one, four)

	var r exploreReport
	require.NoError(t, json.Unmarshal([]byte(one), &r))
	assert.True(t, r.Found)
	assert.Equal(t, r.Seed, r.Runs)
	assert.LessOrEqual(t, len(r.Commands), 6)
	assert.Equal(t, 100, r.Reproduces.Seeds)
	status, stdout, _ := call("run", file)
	assert.Equal(t, exitOK, status)
	assert.Contains(t, stdout, "outcome anomaly")
}

func TestExploreThatFindsNothingSaysWhatItTried(t *testing.T) {
	file := filepath.Join(t.TempDir(), "found.scene")
	args := []string{"explore", "sandbox", "--set", "read=read-index", "--faults", "pause,split", "--runs", "20", "--out", file}
	status, stdout, _ := call(args...)
	assert.Equal(t, exitOK, status)
	assert.Contains(t, stdout, "20 runs with the faults pause, split")
	assert.Contains(t, stdout, "no proof")
	assert.NoFileExists(t, file)
	_, stdout, _ = call(append(args, "--json")...)
	assert.JSONEq(t, `{"found": false, "runs": 20, "commands": [], "reproduces": {"seeds": 0, "failing": 0},
		"find": "wrong-answer", "faults": ["pause", "split"], "aborted": 0, "interrupted": false}`, stdout)
}

func TestExploreThatIsInterruptedSaysWhereToGoOn(t *testing.T) {
	sc, err := scenes.Find("sandbox")
	require.NoError(t, err)
	search, err := explore.New(sc, explore.Options{})
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	f := exploreFlags{runs: 100, from: 7}
	report, story, err := runSearch(ctx, search, f, io.Discard)
	require.NoError(t, err)
	assert.Nil(t, story)
	var out bytes.Buffer
	summarizeSearch(&out, report, f)
	assert.Regexp(t, "^Interrupted .* --from 7 goes on", out.String())
}

func TestExploreRefusesWrongUsage(t *testing.T) {
	for _, args := range [][]string{{}, {"none"}, {"kudu-3266-log"}, {"sandbox", "--runs", "0"},
		{"sandbox", "--from", "0"}, {"sandbox", "--faults", ""},
		{"sandbox", "--faults", "power-off"}, {"sandbox", "--find", "trouble"}, {"sandbox", "--find", ""},
		{"sandbox", "--set", "read=fast"},
		{"sandbox", "--variant", "none"}, {"sandbox", "--out", "-"}, {"cassandra-live", "--find", "no-leader"}} {
		status, stdout, stderr := call(append([]string{"explore"}, args...)...)
		assert.Equal(t, exitUsage, status, args)
		assert.Empty(t, stdout)
		assert.NotEmpty(t, stderr)
	}
}

func TestExploreSaysWhatIsExpectedToHoldAndItsAdviceFindsAFailure(t *testing.T) {
	testsize.NeedsFull(t)
	// Nothing is promised of a scene whose script may have done harm, so the sandbox loses its workload.
	sandbox, err := scenes.Find("cassandra-live")
	require.NoError(t, err)
	quiet := strings.NewReplacer("cassandra-live", "own", "may-time-out workload 1\n", "").Replace(sandbox.Text)
	ring := filepath.Join(t.TempDir(), "own.scene")
	require.NoError(t, os.WriteFile(ring, []byte(quiet), 0o600))
	status, _, stderr := call("explore", ring, "--runs", "1")
	require.Equal(t, exitOK, status)
	advice := regexp.MustCompile(`^These settings are expected to hold against wrong-answer\. .*\n` +
		`  To weaken them: (.*?)  `).FindStringSubmatch(stderr)
	require.NotNil(t, advice, stderr)
	_, stdout, stderr := call(append([]string{"explore", ring}, strings.Fields(advice[1])...)...)
	assert.NotContains(t, stderr, "expected to hold")
	assert.Regexp(t, `\nWhy: Earlier, .* its ring lacked .*\n`+
		`This is a stale ring, as in the lesson cassandra-two-rings\.\n`, stdout)
}
