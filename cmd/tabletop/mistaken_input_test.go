package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPostMortemIsNotReadAsALog(t *testing.T) {
	const logs = "../../scenes/recorded/kudu-3266-recorded"
	file := filepath.Join(t.TempDir(), "incident.html")
	// An incident of Cassandra has no cures to simulate, so its post-mortem is quick to write.
	status, _, stderr := call("export", "../../scenes/recorded/example-cassandra-node", "--to", "handout", "--out", file)
	require.Equal(t, exitOK, status, stderr)
	for _, command := range []string{"replay", "run"} {
		status, stdout, stderr := call(command, file)
		assert.Equal(t, exitFail, status)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, "a post-mortem: ")
	}
	status, stdout, stderr := call("replay", logs, file, "--brief")
	assert.Equal(t, exitOK, status)
	assert.Contains(t, stdout, "Clients got 12 wrong answers")
	assert.Contains(t, stderr, "incident.html: is a post-mortem")
}

func TestATraceThatLostItsEndGetsNoVerdict(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trace.ndjson")
	status, _, stderr := call("run", "kudu-3266", "--trace", file)
	require.Equal(t, exitOK, status, stderr)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, []byte(strings.Join(strings.SplitAfter(string(text), "\n")[:100], "")), 0o600))
	for _, command := range []string{"replay", "run"} {
		status, stdout, stderr := call(command, file)
		assert.Equal(t, exitFail, status)
		assert.NotContains(t, stdout, "clean")
		assert.Contains(t, stderr, "trace.ndjson:100: the file ends after 99 of the ")
	}
}
