package replay_test

import (
	"bytes"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"tabletop/engine/check"
	"tabletop/replay/capturetest"
)

func TestFewLines(t *testing.T) {
	const warn = `{"level":"warn","ts":"2025-05-06T10:09:02.000Z","caller":"a.go:1","msg":`
	raft := func(words string) string {
		return `{"level":"info","ts":"2025-05-06T10:01:02.000Z","caller":"a.go:1","msg":"a1a1a1a1a1a1a1a1 ` + words + "\"}\n"
	}
	for name, c := range map[string]struct{ log, want, not string }{
		"no leader to the end": {log: raft("became leader at term 7") + raft("stepped down to follower since quorum is not active") +
			raft("became follower at term 7") + warn + `"serving /health false; no leader"}`, want: "A knew of no leader from 10:01:02 on, for at least 8 min (the logs show no end)"},
		"a cause in warnings alone": {log: warn + `"rejected connection","error":"remote error: tls: bad certificate"}`, want: "finding tls-failure"},
		"a cause at level info": {log: `2025-05-06 10:00:00.100000 I | embed: rejected connection from "10.0.0.9:4445" (error "tls: bad certificate")`,
			want: "finding tls-failure"},
		"a concurrent collector": {log: "WARN  [Notification Thread] 2025-05-06 10:00:34,010 GCInspector.java:282 - ZGC Cycles GC in 14000ms.  ZHeap: 8 -> 9;",
			want: "ZGC Cycles", not: "paused"},
		"an error before warnings": {log: "WARN  [a] 2025-05-06 10:01:00,000 A.java:1 - Read 10 rows\nWARN  [a] 2025-05-06 10:02:00,000 A.java:1 - Read 11 rows\n" +
			"ERROR [b] 2025-05-06 10:03:00,000 B.java:2 - Stopping transports", want: "Stopping transports"},
		"registers with versions": {log: "{:type :invoke, :f :write, :value [0 [nil 3]], :process 0}\n{:type :ok, :f :write, :value [0 [1 3]], :process 0}\n" +
			"{:type :invoke, :f :cas, :value [0 [nil [3 4]]], :process 0}\n{:type :ok, :f :cas, :value [0 [2 [3 4]]], :process 0}\n" +
			"{:type :invoke, :f :read, :value [0 [nil nil]], :process 0}\n{:type :ok, :f :read, :value [0 [2 4]], :process 0}", want: "linearizable true"},
	} {
		got := gist(read(t, []captured{{"a.log", []byte(c.log + "\n")}}, options()).Report)
		require.Contains(t, got, c.want, name)
		if c.not != "" {
			require.NotContains(t, got, c.not, name)
		}
	}
}

func changedLines(t *testing.T, path string, change func([][]byte) [][]byte) (logs []captured) {
	for _, c := range capturedBelow(t, capturetest.Path(t, path)) {
		if regexp.MustCompile(`m\d\.log|kudu-master.*INFO`).MatchString(c.name) {
			logs = append(logs, captured{c.name, bytes.Join(change(slices.Collect(bytes.Lines(c.data))), nil)})
		}
	}
	require.NotEmpty(t, logs)
	return logs
}

func TestLeaderWhoseStepDownWasFilteredOut(t *testing.T) {
	r := read(t, changedLines(t, "captures/kudu/run2-ddl", func(lines [][]byte) [][]byte {
		return slices.DeleteFunc(lines, func(line []byte) bool { return !bytes.Contains(bytes.ToLower(line), []byte("leader")) })
	}), options()).Report
	require.Len(t, texts(r, check.DualLeader), 1, "the other leaders were killed")
}

func TestNewestFirst(t *testing.T) {
	forward := read(t, changedLines(t, "captures/etcd/run1", func(lines [][]byte) [][]byte { return lines }), options()).Report
	backward := read(t, changedLines(t, "captures/etcd/run1", func(lines [][]byte) [][]byte {
		slices.Reverse(lines)
		return lines
	}), options()).Report
	require.Empty(t, texts(backward, check.ClockStep))
	require.Len(t, backward.Pauses, len(forward.Pauses))
	require.Equal(t, forward.Downtimes, backward.Downtimes)
}

func TestFirstStartOfCassandra2LosesNoDisk(t *testing.T) {
	r := read(t, capturedBelow(t, capturetest.Path(t, "captures/cassandra-oss-3node")), options()).Report
	require.Empty(t, texts(r, check.IdentityChanged))
}
