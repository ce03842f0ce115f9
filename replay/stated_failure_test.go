package replay_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"tabletop/replay/capturetest"
)

func TestFailuresThatLookedLikeRestarts(t *testing.T) {
	for folder, c := range map[string]caseRow{
		"etcd-corrupt": {[]string{"shutdown stated m2", "error stated m2"},
			[]string{"the data of m2 differs from that of m1", "refused writes from 16:29:56 UTC until the logs end", "delete nothing"}, []string{"open true"}},
		"cassandra-disk-failure": {[]string{"error stated B"}, []string{"disk_failure_policy", "No space left on device", "Usual next step"},
			[]string{"its failure policy had stopped the gossip", "!an operator", "!shut down"}},
	} {
		t.Run(folder, func(t *testing.T) {
			r := c.check(t, logsOf(t, capturetest.Path(t, "cases/advice/"+folder)))
			assert.Equal(t, "error", string(r.Incidents[r.MainIncident(0)].Cause.Kind))
		})
	}
}

// Each failure has a twin: a line of the same place that is no failure.
func TestStatedFailures(t *testing.T) {
	const replica = "T 0123456789abcdef0123456789abcdef P 8326fd6e78e84f4bb9efad9554a558a6"
	kudu := func(level, file, message string) (log string) {
		for s := range 3 {
			log += fmt.Sprintf("%s20261121 05:04:1%d.000000 15435 %s:100] %s\n", level, s, file, message)
		}
		return log
	}
	cassandra := func(file, message string) string {
		return "INFO  [main] 2026-01-10 10:00:00,000 CassandraDaemon.java:631 - JVM vendor/version: OpenJDK\n" +
			fmt.Sprintf("ERROR [main] 2026-01-10 10:00:05,000 %s:70 - %s\n", file, message)
	}
	etcd := func(message string, fields ...string) string {
		return zap(0, member(0)+" became leader at term 2") + zapAt("warn", 9e6, message, fields...)
	}
	old := func(message string) string {
		return "2019-01-21 05:04:00.000000 I | raft: 8e9e05c52164694d became leader at term 2\n2019-01-21 05:04:17.123456 W | etcdserver: " + message + "\n"
	}
	for words, c := range map[string]struct{ failed, twin, link string }{
		"a defragmentation of": {etcd("failed to defragment", `,"error":"no space left on device"`), etcd("finished defragment"), "etcd.io"},
		"refused to change the cluster's members": {etcd("rejecting member add request; not enough healthy members"),
			etcd("rejecting HTTP request to prevent DNS rebinding attacks"), "etcd.io"},
		"rejecting remove member":   {old("reconfigure breaks active quorum, rejecting remove member 91bc3c398fb3c146"), old("applied a change"), "etcd.io"},
		"logged a corruption alarm": {etcd("alarm raised", `,"alarm":"CORRUPT"`), etcd("alarm raised", `,"alarm":"NONE"`), "etcd.io"},
		"differs from that of":      {old("hash 1 at revision 9 from member 91bc3c398fb3c146, expected hash 2"), old("finished peer corruption check"), "etcd.io"},

		"failed: Directory /data/1 marked": {kudu("E", "dir_manager.cc", "Directory /data/1 marked as failed"), kudu("I", "dir_manager.cc", "Directory /data/1 opened"), "kudu.apache.org"},
		"was full: Insufficient disk space": {kudu("W", "dir_manager.cc", "Insufficient disk space under path /data/1: will retry after 10 seconds"),
			kudu("I", "dir_manager.cc", "Time spent opening directories"), "kudu.apache.org"},
		"a log segment of": {kudu("W", "ts_tablet_manager.cc", replica+": Tablet failed to bootstrap: Corruption: Log file corruption detected."),
			kudu("I", "log_util.cc", "Ignoring log segment corruption in /wal/wal-01 because there are no log entries following the corrupted one."), "kudu.apache.org"},
		"over its memory limit": {kudu("W", "tablet_service.cc", "rejecting write request: soft memory limit exceeded (at 93.10% of capacity)"),
			kudu("I", "tablet_service.cc", "rejecting write request: throttled"), "kudu.apache.org"},
		"Rejecting consensus request": {kudu("W", "raft_consensus.cc", replica+" [term 2 FOLLOWER]: Rejecting consensus request: Soft memory limit exceeded (at 95.00% of capacity)"),
			kudu("I", "raft_consensus.cc", replica+" [term 2 FOLLOWER]: Deduplicated request from leader"), "kudu.apache.org"},
		"a service queue of": {kudu("W", "service_pool.cc", "Write request on kudu.tserver.TabletServerService from 192.0.2.9:4 dropped due to backpressure: service queue is full with 50 items"),
			kudu("W", "service_pool.cc", "Starting worker threads"), "kudu.apache.org"},
		"a master that does not lead": {kudu("W", "heartbeater.cc", "Failed to heartbeat to m:7051 (0 consecutive failures): Remote error: Failed to send heartbeat to master: "+
			"Illegal state: Failed to process tablet report: Replica 5a is not leader of this config. Role: FOLLOWER."),
			kudu("I", "heartbeater.cc", "Connected to a master server at m:7051"), "kudu.apache.org"},
		"master is no longer the leader": {kudu("W", "heartbeater.cc", "Failed to heartbeat to m:7051: Service unavailable: master is no longer the leader"),
			kudu("I", "heartbeater.cc", "Connected to a leader master server at m:7051"), "kudu.apache.org"},

		"as its commit_failure_policy says": {cassandra("CommitLog.java", "Failed to persist commits to disk. Commit disk failure policy is stop; terminating thread"),
			cassandra("CommitLog.java", "Replaying /log/1.log"), "cassandra.apache.org"},
		"failed to start: Insufficient permissions": {cassandra("CassandraDaemon.java", "Insufficient permissions on directory /data"),
			cassandra("CassandraDaemon.java", "Directory /data doesn't exist"), "cassandra.apache.org"},
	} {
		t.Run(words, func(t *testing.T) {
			r := read(t, []captured{{"a.log", []byte(c.failed)}}, options()).Report
			requireSoundIncidents(t, r)
			require.Len(t, r.Incidents, 1)
			assert.Contains(t, r.Incidents[0].Headline, words)
			assert.True(t, strings.HasPrefix(causes(r)[0], "error stated"), causes(r))
			require.NotNil(t, r.Incidents[0].NextStep)
			assert.Contains(t, r.Incidents[0].NextStep.Link, "https://"+c.link+"/")
			assert.Contains(t, strings.Join(r.Summary, "\n"), r.Incidents[0].NextStep.Link)
			assert.Empty(t, read(t, []captured{{"a.log", []byte(c.twin)}}, options()).Report.Incidents)
		})
	}
}
