package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/scenes"
)

func TestASceneListsBothNumbersOfEachStop(t *testing.T) {
	status, stdout, _ := call("scenes", "Raft-Replication", "kudu-1353")
	require.Zero(t, status)
	assert.Regexp(t, `\n +9 +at=7 +C campaigns`, stdout)
	assert.Regexp(t, `\n +3 +at=stored `, stdout)
	assert.Regexp(t, `\n +2\+ +at=4 `, stdout)
	assert.Equal(t, 1, strings.Count(stdout, "replaced by"))
	assert.Contains(t, stdout, "replaced by kudu-1353-stuck-alter")
}

func TestATerminalGetsTheReplacedLessonsInOneLine(t *testing.T) {
	var terminal, pipe strings.Builder
	printChapters(&terminal, scenes.Outlines(), true)
	printChapters(&pipe, scenes.Outlines(), false)
	assert.Regexp(t, `\nReplaced: why-replicate, .*cassandra-17461\n`, terminal.String())
	assert.NotContains(t, terminal.String(), "\n  kudu-1353 ")
	for _, sc := range scenes.Outlines() {
		assert.Equal(t, 1, strings.Count(pipe.String(), "\n  "+sc.ID+" "), sc.ID)
	}
}

func TestExportTakesItsFormFromTheExtension(t *testing.T) {
	out := filepath.Join(t.TempDir(), "stop.SVG")
	status, _, stderr := call("export", "Keeping-Copies", "--out", out)
	require.Zero(t, status, stderr)
	written, err := os.ReadFile(out)
	require.NoError(t, err)
	assert.Contains(t, string(written), "<svg")
}
