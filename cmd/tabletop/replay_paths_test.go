package main

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/cmd/tabletop/internal/logfs"
	"tabletop/internal/logreader"
	"tabletop/internal/testkit/testsize"
	"tabletop/internal/workerproto"
	"tabletop/replay/report"
)

// logsBelowMarker copies a recording into a folder whose parents have the marker in their names, and returns that folder.
// Beside the logs is a download that broke off, which the report names in a sentence.
func logsBelowMarker(t *testing.T) string {
	logs := filepath.Join(t.TempDir(), marker, "of "+marker+" & co", "logs")
	require.NoError(t, os.CopyFS(logs, os.DirFS("../../scenes/recorded/etcd-rejoin-recorded")))
	require.NoError(t, os.WriteFile(filepath.Join(logs, "old.log.gz"), []byte("\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03\x4b"), 0o600))
	return logs
}

// savedByReplay returns the trace that replay writes of some paths, and what it prints.
func savedByReplay(t *testing.T, args ...string) (trace, stdout, stderr string) {
	out := filepath.Join(t.TempDir(), "t.ndjson")
	_, stdout, stderr = call(append([]string{"replay", "--trace", out}, args...)...)
	text, err := os.ReadFile(out)
	require.NoError(t, err, stderr)
	return string(text), stdout, stderr
}

func exportedTrace(t *testing.T, paths ...string) string {
	text, err := os.ReadFile(handOut(t, append([]string{"export", "--to", "ndjson"}, paths...)...))
	require.NoError(t, err)
	return string(text)
}

func TestTheSameLogsGiveTheSameTraceFromAnyFolder(t *testing.T) {
	logs := logsBelowMarker(t)
	want, _, stderr := savedByReplay(t, logs)
	assert.Contains(t, stderr, holdsTrace)
	assert.Contains(t, want, `"file":"m1.log"`)
	assert.Contains(t, want, "old.log.gz")
	assert.False(t, strings.Contains(want, marker))
	assert.True(t, want == exportedTrace(t, logs), "export writes the same trace")

	aside := filepath.Join(logs, "..", "..", "..", "a", "b")
	require.NoError(t, os.MkdirAll(aside, 0o700))
	fromAside, err := filepath.Rel(aside, logs)
	require.NoError(t, err)
	for _, way := range [][2]string{{logs, "."}, {logs, "*"}, {filepath.Dir(logs), "logs/"}, {aside, fromAside}, {aside, logs + "/*"}} {
		t.Chdir(way[0])
		got, _, _ := savedByReplay(t, way[1])
		assert.True(t, want == got, "%s in %s", way[1], way[0])
	}
}

func TestATraceKeepsEqualNamesApartWithoutTheirFolders(t *testing.T) {
	testsize.NeedsFull(t)
	logs := logsBelowMarker(t)
	var files, folders []string
	for _, member := range []string{"m1", "m2", "m3"} {
		folder := filepath.Join(t.TempDir(), marker+member+"x", "etcd")
		require.NoError(t, os.MkdirAll(folder, 0o700))
		require.NoError(t, os.Rename(filepath.Join(logs, member+".log"), filepath.Join(folder, "etcd.log")))
		files, folders = append(files, filepath.Join(folder, "etcd.log")), append(folders, folder)
	}
	for below, paths := range map[string][]string{"/etcd.log": files, "/etcd/etcd.log": folders} {
		got, _, _ := savedByReplay(t, append(paths, filepath.Join(logs, "old.log.gz"))...)
		assert.False(t, strings.Contains(got, marker), below)
		for _, number := range []string{"2", "3", "4"} {
			assert.True(t, strings.Contains(got, `"file":"`+number+below+`"`), number+below)
		}
		for _, form := range []string{"ndjson", "handout", "ticket"} {
			assert.Empty(t, filesHolding(t, handOut(t, append([]string{"export", "--to", form}, paths...)...), marker), form)
		}
	}
}

func TestTheTerminalCitesAnArchiveAsTypedAndItsTraceDoesNot(t *testing.T) {
	logs := logsBelowMarker(t)
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	require.NoError(t, archive.AddFS(os.DirFS(logs)))
	require.NoError(t, archive.Close())
	require.NoError(t, os.WriteFile(logs+".zip", packed.Bytes(), 0o600))

	got, printed, _ := savedByReplay(t, "--json", logs+".zip")
	assert.False(t, strings.Contains(got, marker))
	assert.True(t, strings.Contains(got, `"file":"logs.zip/m1.log"`))
	_, withoutTrace, _ := call("replay", "--json", logs+".zip")
	assert.Equal(t, withoutTrace, printed)
}

// The clients and keys of several Jepsen tests are told apart by their files, so paths are in the events too.
func TestTheEventsOfATraceNameNoFolderAboveTheLogs(t *testing.T) {
	store := filepath.Join(t.TempDir(), marker)
	for _, value := range []string{"1", "2"} {
		history := "{:process 0, :type :invoke, :f :write, :value V}\n{:process 0, :type :ok, :f :write, :value V}\n"
		require.NoError(t, os.MkdirAll(filepath.Join(store, value), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(store, value, "history.edn"), []byte(strings.ReplaceAll(history, "V", value)), 0o600))
	}
	got, _, _ := savedByReplay(t, store)
	assert.Contains(t, got, "2/history.edn")
	assert.NotContains(t, got, marker)
}

// withFullPaths returns a trace as releases up to dfda7545 wrote it, with the folder of its logs in every citation.
func withFullPaths(t *testing.T, trace, logs string) (file string) {
	folder, err := json.Marshal(filepath.ToSlash(logs) + "/")
	require.NoError(t, err)
	file = filepath.Join(t.TempDir(), "old.ndjson")
	old := strings.ReplaceAll(trace, `"file":"`, `"file":`+strings.TrimSuffix(string(folder), `"`))
	require.NoError(t, os.WriteFile(file, []byte(old), 0o600))
	return file
}

func TestAnOldTraceLosesItsFoldersWhenItIsWrittenAgain(t *testing.T) {
	logs := logsBelowMarker(t)
	want, _, _ := savedByReplay(t, logs)
	old := withFullPaths(t, want, logs)
	_, printed, _ := call("replay", "--json", old)
	assert.True(t, strings.Contains(printed, marker), "the terminal shows what is stored")

	got, _, stderr := savedByReplay(t, old)
	seal := regexp.MustCompile(`"seal":"[^"]*"`) // It tells from which files a trace was made.
	assert.True(t, seal.ReplaceAllString(want, "") == seal.ReplaceAllString(got, ""))
	assert.False(t, strings.Contains(exportedTrace(t, old), marker))
	assert.Contains(t, stderr, holdsTrace)
	assert.Empty(t, filesHolding(t, handOut(t, "export", old, "--to", "handout"), marker))
}

func TestThePageFindsACitedLineAndSavesNoFolders(t *testing.T) {
	logs := logsBelowMarker(t)
	saved, _, _ := savedByReplay(t, logs)
	require.NoError(t, os.WriteFile(filepath.Join(logs, "t.ndjson"), []byte(saved), 0o600))
	files, _, err := logfs.Collect([]string{logs}, nil)
	require.NoError(t, err)
	defer logfs.Close(files)
	for i := range files {
		files[i].Portable = "" // The page knows each file by one name.
	}
	var desk logreader.Desk
	_, opened := desk.Answer(`{"type":"open"}`, files, nil)
	require.NotEmpty(t, opened)
	_, got := desk.Answer(`{"type":"trace"}`, nil, nil)
	assert.True(t, bytes.Contains(got, []byte(`"file":"m1.log"`)))
	assert.False(t, bytes.Contains(got, []byte(marker)))

	request, err := json.Marshal(workerproto.Request{Type: "cited", Refs: []report.Ref{{File: "m1.log", Line: 1}}})
	require.NoError(t, err)
	answer, _ := desk.Answer(string(request), nil, nil)
	var lines []workerproto.Line
	require.NoError(t, json.Unmarshal([]byte(answer), &lines))
	text, err := os.ReadFile(filepath.Join(logs, "m1.log"))
	require.NoError(t, err)
	first, _, _ := strings.Cut(string(text), "\n")
	assert.Equal(t, first, lines[0].Text)
}

func TestATraceOfASceneNeedsNoWarning(t *testing.T) {
	_, _, stderr := savedByReplay(t, handOut(t, "export", "raft-partition", "--to", "ndjson"))
	assert.NotContains(t, stderr, holdsTrace)
}
