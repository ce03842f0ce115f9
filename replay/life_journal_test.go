package replay_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFailuresThatOnlyTheJournalTells(t *testing.T) {
	// The journal's clock is two hours ahead of etcd's stamps, and has no year.
	const (
		zap = `May 06 12:00:00 host-a etcd[700]: ` +
			`{"level":"info","ts":"2025-05-06T10:00:00.000Z","caller":"raft.go:1","msg":"a1 became follower at term 7"}` + "\n" +
			`May 06 12:00:01 host-b etcd[800]: ` +
			`{"level":"info","ts":"2025-05-06T10:00:01.000Z","caller":"raft.go:1","msg":"b2 became leader at term 7"}` + "\n" +
			`May 06 12:03:00 `
		bare = `May 06 10:00:00 host-a etcd[700]: a1 became follower at term 7
May 06 10:00:01 host-b etcd[800]: b2 became leader at term 7
May 06 10:03:00 `
	)
	for line, want := range map[string]string{
		"host-a kernel: Out of memory: Killed process 700 (etcd) total-vm:11213412kB": "kernel: Out of memory: Killed process 700 (etcd)",

		"host-a systemd[1]: etcd.service: A process of this unit has been killed by the OOM killer.":    "by the OOM killer",
		"host-a systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL":              "status=9/KILL",
		"host-a systemd[1]: etcd@a.service: Main process exited, code=exited, status=2/INVALIDARGUMENT": "status=2/INVALIDARGUMENT",
		"host-a systemd[1]: etcd.service: start operation timed out. Terminating.":                      "start operation timed out",
		"host-a systemd[1]: etcd.service: Main process exited, code=killed, status=15/TERM":             "",
		"host-a systemd[1]: etcd-backup.service: Main process exited, code=exited, status=1/FAILURE":    "",
		"host-a kernel: Out of memory: Killed process 900 (java) total-vm:11213412kB":                   "",
		"host-c systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL":              "",
	} {
		for _, before := range []string{zap, bare} {
			r := read(t, []captured{{"journal.log", []byte(before + line + "\n")}}, options()).Report
			require.Len(t, r.Nodes, 2, line)
			if want == "" {
				require.Empty(t, r.Findings, line)
				continue
			}
			require.Len(t, r.Findings, 1, line)
			require.Contains(t, r.Findings[0].Text, want)
			require.Contains(t, r.Findings[0].From, "10:03:00")
			require.Equal(t, []string{"a1"}, r.Findings[0].Nodes)
			require.Contains(t, r.Summary[0], "10:03:00")
		}
	}
}

func TestStartsThatFailWithoutALineDoNotShortenTheDowntime(t *testing.T) {
	log := strings.Join([]string{
		"May 06 10:00:00 h etcd[700]: a1 became leader at term 7",
		"May 06 10:03:00 h systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL",
		"May 06 10:04:00 h systemd[1]: etcd.service: Main process exited, code=exited, status=203/EXEC",
		"May 06 10:05:00 h etcd[900]: etcd Version: 3.3.11",
		"May 06 10:05:01 h etcd[900]: a1 became follower at term 7",
	}, "\n")
	r := read(t, []captured{{"journal.log", []byte(log + "\n")}}, options()).Report
	require.Contains(t, summaryOf(r), "At 10:03:00 (UTC assumed) A exited with an error and restarted 2 min later")
}
