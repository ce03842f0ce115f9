package main

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
	"tabletop/replay/report"
)

func TestVisible(t *testing.T) {
	for text, want := range map[string]string{
		"plain – µ ± ✓ é": "plain – µ ± ✓ é",
		"a\x1b[31mb\n\tc": `a\x1b[31mb\n\tc`,
		"\u202egol.exe":   `\u202egol.exe`,
		"\u009b31m":       `\u009b31m`,
		"\xff\xfe \ufffd": `\xff\xfe ` + "\ufffd",
	} {
		require.Equal(t, want, visible(text))
	}
}

// hostile is a name that clears a terminal and begins a line of its own.
const hostile = "\x1b[2J\nLeaders"

// Others' texts, names of files and nodes and what clients were told, do not act on the terminal.
func TestReplayPrintsWhatATerminalWouldActOn(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows allows no control characters in names of files, and this test's have some")
	}
	dir := t.TempDir()
	line := func(clock, words string) string {
		return "I20261121 " + clock + " 1 raft_consensus.cc:1] T 00000000000000000000000000000000 P 11111111111111111111111111111111 [term 1 FOLLOWER]: " + words + "\n"
	}
	log := line("05:00:00.000000", "Starting leader election (detected failure of leader 22222222222222222222222222222222)")
	require.NoError(t, os.WriteFile(filepath.Join(dir, hostile+".log"), []byte(log), 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(dir, hostile), []byte("nothing\n"), 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "members.json"),
		[]byte(`{"members":{"11111111111111111111111111111111":"\u001b[2J\nLeaders"}}`), 0o644))
	status, stdout, stderr := call("replay", dir)
	require.Equal(t, exitOK, status)
	require.Contains(t, stdout, `\x1b[2J\nLeaders  –    11111111111111111111111111111111`)
	require.Contains(t, stderr, `\x1b[2J\nLeaders: unknown format`)
	require.NotContains(t, stdout+stderr, "\x1b")
	require.NotContains(t, stdout, "\nLeaders  ")

	status, _, stderr = call("replay", filepath.Join(dir, hostile))
	require.Equal(t, exitFail, status)
	require.Contains(t, stderr, `\x1b[2J\nLeaders: unknown format`)
	require.NotContains(t, stderr, "\x1b")

	status, stdout, _ = call("replay", dir, "--json")
	require.Equal(t, exitOK, status)
	require.Contains(t, stdout, `\u001b[2J\nLeaders`, "JSON is exact")
}

// What is alike is printed a few times and then counted.
func TestReplayCountsWhatIsAlike(t *testing.T) {
	var packed bytes.Buffer
	w := zip.NewWriter(&packed)
	for i := range 500 {
		m, err := w.Create(fmt.Sprintf("%03d.txt", i))
		require.NoError(t, err)
		_, err = m.Write([]byte("nothing\n"))
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	path := filepath.Join(t.TempDir(), "x.zip")
	require.NoError(t, os.WriteFile(path, packed.Bytes(), 0o644))
	status, _, stderr := call("replay", path)
	require.Equal(t, exitFail, status)
	require.Equal(t, mostAlike+2, strings.Count(stderr, "\n"), stderr)
	require.Contains(t, stderr, "and 480 more files: unknown format: expected a log of Kudu, etcd or Cassandra")

	var r report.Report
	for i := range 100 {
		r.Findings = append(r.Findings, report.Finding{Kind: []string{"dual-leader", "dual-leader", "dual-leader", "slow-disk", "late-line"}[i%5], Text: fmt.Sprint("m", i)})
	}
	var out bytes.Buffer
	writeFindings(&out, r)
	require.Equal(t, mostAlike, strings.Count(out.String(), "dual-leader: "))
	require.Equal(t, mostExplained, strings.Count(out.String(), "late-line: "), "what only explains a line")
	require.Contains(t, out.String(), "  and 40 more dual-leader findings; --json has all\n")
	require.Contains(t, out.String(), "  and 17 more late-line findings; --json has all\n")
	require.Equal(t, mostAlike, strings.Count(out.String(), "slow-disk: "))
	require.NotContains(t, out.String(), "more slow-disk")

	out.Reset()
	nodesAndLeaders(&out, report.Report{Leaders: make([]report.Leader, 50)})
	require.Contains(t, out.String(), "\n  and 30 more leaders; --json has all\n")
}

func TestPausesAndRestartsStandByTime(t *testing.T) {
	var out bytes.Buffer
	stillAndAnew(&out, report.Report{
		Pauses:   []report.Pause{{Node: "a", From: "2026-11-21T05:00:01.000000000Z"}, {Node: "a", From: "2026-11-21T05:00:03.000000000Z"}},
		Restarts: []report.Restart{{Node: "b", At: "2026-11-21T05:00:02.000000000Z", Abrupt: true}},
	})
	require.Equal(t, "\nPauses and restarts\n"+
		"  2026-11-21 05:00:01.000000  a was paused from the start until the end: it was silent (inferred)\n"+
		"  2026-11-21 05:00:02.000000  b restarted: its previous process did not log a shutdown\n"+
		"  2026-11-21 05:00:03.000000  a was paused from the start until the end: it was silent (inferred)\n", out.String())
}

// What people did on purpose is no accident, and is counted alone, but for who belongs to the cluster.
func TestWhatWasMeantIsNotListed(t *testing.T) {
	var out bytes.Buffer
	writeFindings(&out, report.Report{Findings: []report.Finding{{Kind: "peer-view", Text: "A saw B as down"},
		{Kind: "peer-view", Text: "A saw C as down", Routine: true}, {Kind: "join-phase", Text: "C left the ring", Routine: true}}})
	require.Contains(t, out.String(), "A saw B")
	require.NotContains(t, out.String(), "A saw C")
	require.Contains(t, out.String(), "C left the ring")
	require.Contains(t, out.String(), "  not listed: 1 routine finding, as when a node shuts down properly")
}

// The summary of a trace says that it lacks what only lines show, and a folder that cannot be read is no file.
func TestReplaySaysWhatItLacks(t *testing.T) {
	ticket, file := "../../scenes/recorded/kudu-3266-log/ticket.log", filepath.Join(t.TempDir(), "t.ndjson")
	status, stdout, stderr := call("replay", ticket, filepath.Join(t.TempDir(), "absent"), "--trace", file)
	require.Equal(t, exitOK, status, stderr)
	require.Contains(t, stdout, "1 file, ")
	require.Contains(t, stdout, "; 1 more file could not be read\n")
	require.NotContains(t, stdout, "a trace has no log lines")
	status, stdout, stderr = call("replay", file)
	require.Equal(t, exitOK, status, stderr)
	require.NotContains(t, stdout, "a trace has no log lines", "it keeps its findings")
	saved, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, bytes.Replace(saved, []byte(`"report":`), []byte(`"other":`), 1), 0o644))
	status, stdout, stderr = call("replay", file)
	require.Equal(t, exitOK, status, stderr)
	require.Contains(t, stdout, "a trace has no log lines")
}

func TestATicketOfASavedTraceIsThatOfItsLogs(t *testing.T) {
	logs, file := capturetest.CaseLogs(t, "quorum/all-members-exit"), filepath.Join(t.TempDir(), "t.ndjson")
	status, _, stderr := call("replay", logs, "--trace", file)
	require.Equal(t, exitOK, status, stderr)
	_, want, _ := call("export", logs, "--to", "ticket", "--out", "-")
	status, got, stderr := call("export", file, "--to", "ticket", "--out", "-")
	require.Equal(t, exitOK, status, stderr)
	require.Contains(t, got, "lost its quorum")
	require.Equal(t, want, strings.ReplaceAll(got, strings.ReplaceAll(logs, "_", `\_`)+"/", ""))
}
