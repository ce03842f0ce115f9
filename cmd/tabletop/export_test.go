package main

import (
	"bytes"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/internal/testkit/testsize"
	"tabletop/scenes/recorded"
)

// TestExportTellsItsInputsApart: a scene, a scene file, a trace, a log and a folder of logs are each what they are by content.
func TestExportTellsItsInputsApart(t *testing.T) {
	dir := t.TempDir()
	in := func(name string) string { return filepath.Join(dir, name) }
	scene, err := os.ReadFile("../../scenes/lessons/failover.scene")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(in("mine"), scene, 0o600))
	status, _, stderr := call("run", "failover", "--trace", in("trace"))
	require.Equal(t, exitOK, status, stderr)
	written, err := os.ReadFile(in("trace"))
	require.NoError(t, err)
	_, exported, _ := call("export", "failover", "--to", "ndjson", "--out", "-")
	require.Equal(t, string(written), exported, "what --trace writes")
	require.NoError(t, os.Mkdir(in("logs"), 0o755))
	for _, f := range recorded.Files("kudu-3266-log") {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "logs", filepath.Base(f.Name)), f.Bytes, 0o600))
	}
	for _, c := range []struct{ input, says string }{
		{"failover", "Unattended failover · KUDU-422"}, {in("mine"), "Unattended failover · KUDU-422"},
		{in("trace"), ">trace<"}, {in("trace"), ">M1<"}, {in("logs"), ">logs · from logs"}, {in("logs/ticket.log"), " · from logs"},
		{"kudu-3266-recorded", "A real cluster, the same failure · KUDU-3266"},
	} {
		status, stdout, stderr := call("export", c.input, "--to", "svg", "--out", "-")
		require.Equal(t, exitOK, status, stderr)
		if strings.HasPrefix(c.input, in("logs")) {
			assert.Contains(t, stderr, holdsPictures)
		} else {
			assert.Empty(t, stderr)
		}
		assert.True(t, strings.HasPrefix(stdout, "<svg "))
		assert.Contains(t, stdout, c.says, c.input)
	}
}

func TestExportOfARecordedSceneHasAllItsClusters(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trace.ndjson")
	require.Equal(t, exitOK, first(call("run", "kudu-3266-log", "--trace", file)))
	written, err := os.ReadFile(file)
	require.NoError(t, err)
	_, exported, _ := call("export", "kudu-3266-log", "--to", "ndjson", "--out", "-")
	require.Equal(t, string(written), exported)
}

// TestExportSparesWhatItReads: neither an input nor what stood in a file before is lost to an export that fails.
func TestExportSparesWhatItReads(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "trace.ndjson")
	require.Equal(t, exitOK, first(call("run", "failover", "--trace", file)))
	before, err := os.ReadFile(file)
	require.NoError(t, err)
	for _, input := range [][]string{{file}, {dir}, {file, dir}} {
		status, stdout, stderr := call(append([]string{"export", "--to", "png", "--out", file}, input...)...)
		assert.Equal(t, exitUsage, status)
		assert.Empty(t, stdout)
		assert.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
		assert.Contains(t, stderr, "--out")
	}
	after, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.True(t, bytes.Equal(before, after))

	status, _, stderr := call("export", "failover", "--to", "png", "--out", filepath.Join(dir, "none", "x.png"))
	assert.Equal(t, exitFail, status)
	assert.Equal(t, 1, strings.Count(stderr, "\n"), stderr)
}

func TestExportOfASheetNeedsStops(t *testing.T) {
	status, stdout, stderr := call("export", "sandbox", "--to", "sheet", "--out", "-")
	assert.Equal(t, exitUsage, status)
	assert.Empty(t, stdout)
	assert.Contains(t, stderr, "a sheet shows the stops of a scene")
}

func first(status int, _, _ string) int { return status }

func TestExportWritesAPicture(t *testing.T) {
	file := filepath.Join(t.TempDir(), "x.png")
	status, stdout, stderr := call("export", "kudu-3266", "--to", "png", "--out", file, "--at", "9.5s", "--theme", "light")
	require.Equal(t, exitOK, status, stderr)
	assert.Empty(t, stdout+stderr)
	in, err := os.Open(file)
	require.NoError(t, err)
	defer in.Close()
	picture, err := png.Decode(in)
	require.NoError(t, err)
	assert.Equal(t, 1920, picture.Bounds().Dx())
}

// Forms that hold a whole run take a place and say that it changes nothing.
func TestExportOfAWholeRunTakesAPlace(t *testing.T) {
	file := filepath.Join(t.TempDir(), "x.ndjson")
	status, _, stderr := call("export", "kudu-3266", "--to", "ndjson", "--out", file, "--at", "8")
	require.Equal(t, exitOK, status)
	assert.Equal(t, "tabletop: --at 8 changes nothing: ndjson holds the whole run\n", stderr)
	assert.FileExists(t, file)
}

func TestExportOfAKnobAndOfACure(t *testing.T) {
	testsize.NeedsRelease(t)
	t.Parallel()
	for _, args := range [][]string{
		{"raft-leader-election", "--to", "knob", "--set", "timeout-spread=2s"},
		{"keeping-copies", "--to", "cure", "--variant", "ask-majority"},
	} {
		status, stdout, stderr := call(append([]string{"export", "--out", "-"}, args...)...)
		require.Equal(t, exitOK, status, stderr)
		picture, err := png.DecodeConfig(strings.NewReader(stdout))
		require.NoError(t, err)
		assert.Equal(t, []int{1920, 1080}, []int{picture.Width, picture.Height})
	}
	screen := func(at ...string) string {
		status, stdout, stderr := call(append(strings.Fields("export raft-partition --variant check-quorum --to cure --out -"), at...)...)
		require.Equal(t, exitOK, status, stderr)
		return stdout
	}
	outcomes := screen()
	first := screen("--at", "1")
	assert.NotEqual(t, outcomes, first)
	for args, want := range map[string]string{
		"raft-partition --variant check-quorum --to cure --at 8": "this cure has the screens 1 to 4",
		"raft-partition --to knob":                               "these lessons have one: raft-leader-election, kudu-server-dies, kudu-3266",
		"kudu-3266 --to knob --set client-delay=10m":             "want a time from 0s to",
		"kudu-3266 --to knob --set machine=idle":                 "--set takes only client-delay",
		"kudu-3266 --to knob --seed 7":                           "no seed",
		"kudu-3266 --to cure":                                    "needs --variant; valid: retry, read-index",
		"kudu-3266-recorded --to cure":                           "a variant of a simulated scene",
	} {
		status, stdout, stderr := call(append([]string{"export", "--out", "-"}, strings.Fields(args)...)...)
		assert.Equal(t, exitUsage, status, args)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, want)
	}
}
